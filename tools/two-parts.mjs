// Finds the functions that some visits of a built page call, and rewrites the page so that they are loaded first.
import { createHash } from 'node:crypto';
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withChromium } from './chromium.mjs';
import { instrumented, split } from './wasm-parts.mjs';

const LOADER = ['page/split/download.js', 'page/split/rollback.js', 'page/split/waiting.js', 'page/split.js'];
/** Appended to the loader of a module that `instrumented` has changed. */
const PROFILER = `
  const called = (window.called = new Uint8Array(1 << 18));
  const profiledImports = { ...__wbg_get_imports(), profile: { called(number) { called[number] = 1; } } };
  __wbg_get_imports = () => profiledImports;`;

/**
 * Replaces the module by two parts and their loader. The same source can be split differently, so the names get a new hash: a
 * cached part must never meet a part of another split.
 * @param {string} folder
 * @param {(whole: Uint8Array) => Uint8Array[]} divide
 * @param {string} [appendix] Script that follows the loader.
 */
function rewrite(folder, divide, appendix = '') {
  const wasm = readdirSync(folder).find((name) => name.endsWith('_bg.wasm'));
  const stem = wasm.replace('_bg.wasm', '');
  const [bytes, script, html] = [wasm, `${stem}.js`, 'index.html'].map((name) => readFileSync(join(folder, name)));
  const [first, second] = divide(bytes);
  const loader = LOADER.map((path) => readFileSync(path, 'utf8').replace(/^\s*(\/\/.*|\/\*\*[\s\S]*?\*\/)\n/gm, '')).join('\n');
  const hash = createHash('sha256').update(first).update(second).update(script).update(loader).digest('hex').slice(0, 16);
  const [renamed, secondName] = [`crashpoint-${hash}`, `second-${hash}.wasm`];
  [wasm, `${stem}.js`].forEach((name) => rmSync(join(folder, name)));
  writeFileSync(join(folder, `${renamed}_bg.wasm`), first);
  writeFileSync(join(folder, secondName), second);
  writeFileSync(join(folder, `${renamed}.js`), `${script}\nconst SECOND_PART = '${secondName}';\n${loader}${appendix}`);
  // The service worker stores the files that the page names.
  const named = String(html).replace('</head>', `<meta name="second-part" content="${secondName}" /></head>`);
  writeFileSync(join(folder, 'index.html'), named.replaceAll(stem, renamed));
}

/**
 * Returns the numbers of the functions that are called in the tabs that `visit` opens and closes. The page runs as it does before
 * its second part has arrived, where Yew's scheduler takes other paths.
 * @param {string} folder
 * @param {Parameters<typeof withChromium>[1]} visit
 * @returns {Promise<Set<number>>}
 */
export async function calledFunctions(folder, visit) {
  const copy = mkdtempSync(join(tmpdir(), 'crashpoint-'));
  cpSync(folder, copy, { recursive: true });
  rewrite(copy, (whole) => [instrumented(whole), new Uint8Array()], PROFILER);
  const called = new Set();
  const collecting = (tab) => {
    const collect = async () => {
      const numbers = await tab.run(() => [...(globalThis.called?.keys() ?? [])].filter((number) => globalThis.called[number]));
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
 * Splits the page's module. The first part gets the functions with these numbers.
 * @param {string} folder
 * @param {Set<number>} called
 */
export const writeParts = (folder, called) => rewrite(folder, (whole) => split(whole, called));
