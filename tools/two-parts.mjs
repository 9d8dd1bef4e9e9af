// Finds the functions that some visits of a built page call, and rewrites the page so that they are loaded first.
import { createHash } from 'node:crypto';
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withChromium } from './chromium.mjs';
import { instrumented, split } from './wasm-parts.mjs';

const LOADER = ['page/split/download.js', 'page/split/rollback.js', 'page/split/waiting.js', 'page/split.js'];

/** @param {string} folder */
function program(folder) {
  const wasm = readdirSync(folder).find((name) => name.endsWith('_bg.wasm'));
  const stem = wasm.replace('_bg.wasm', '');
  return { wasm, stem, bytes: readFileSync(join(folder, wasm)), script: readFileSync(join(folder, `${stem}.js`), 'utf8') };
}

/**
 * Returns the numbers of the functions that are called in the tabs that `visit` opens and closes.
 * @param {string} folder
 * @param {Parameters<typeof withChromium>[1]} visit
 * @returns {Promise<Set<number>>}
 */
export async function calledFunctions(folder, visit) {
  const { wasm, stem, bytes, script } = program(folder);
  const copy = mkdtempSync(join(tmpdir(), 'crashpoint-'));
  cpSync(folder, copy, { recursive: true });
  writeFileSync(join(copy, wasm), instrumented(bytes));
  writeFileSync(join(copy, `${stem}.js`), `${script}
    const [ownImports, called] = [__wbg_get_imports(), (window.called = new Uint8Array(1 << 18))];
    __wbg_get_imports = () => ({ ...ownImports, profile: { called(number) { called[number] = 1; } } });`);
  const called = new Set();
  const collecting = (tab) => {
    const collect = async () => {
      const numbers = await tab.run(() => [...(window.called?.keys() ?? [])].filter((number) => window.called[number]));
      numbers.forEach((number) => called.add(number));
    };
    return { ...tab, load: (path) => collect().then(() => tab.load(path)), close: () => collect().then(tab.close) };
  };
  try {
    await withChromium(copy, (openTab) => visit(async (...size) => collecting(await openTab(...size))));
  } finally {
    rmSync(copy, { recursive: true });
  }
  return called;
}

/**
 * Replaces the module by its two parts. The same source can be split differently, so the names get a new hash: a cached part must
 * never meet a part of another split.
 * @param {string} folder
 * @param {Set<number>} called
 */
export function writeParts(folder, called) {
  const { wasm, stem, bytes, script } = program(folder);
  const [first, second] = split(bytes, called);
  const loader = LOADER.map((path) => readFileSync(path, 'utf8').replace(/^\s*(\/\/.*|\/\*\*[\s\S]*?\*\/)\n/gm, '')).join('\n');
  const hash = createHash('sha256').update(first).update(second).update(script).update(loader).digest('hex').slice(0, 16);
  const [renamed, secondName] = [`crashpoint-${hash}`, `second-${hash}.wasm`];
  [wasm, `${stem}.js`].forEach((name) => rmSync(join(folder, name)));
  writeFileSync(join(folder, `${renamed}_bg.wasm`), first);
  writeFileSync(join(folder, secondName), second);
  writeFileSync(join(folder, `${renamed}.js`), `${script}\nconst SECOND_PART = '${secondName}';\n${loader}`);
  // The service worker stores the files that the page names.
  const named = readFileSync(join(folder, 'index.html'), 'utf8').replace('</head>', `<meta name="second-part" content="${secondName}" /></head>`);
  writeFileSync(join(folder, 'index.html'), named.replaceAll(stem, renamed));
}
