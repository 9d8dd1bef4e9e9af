// Splits the Wasm module of a release build, so that the front page starts before all of it has arrived: `node tools/split.mjs dist`,
// before tools/first-content.mjs. A first visit in Chromium finds the functions of the first part; `page/split.js` loads both.
import { createHash } from 'node:crypto';
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { withChromium } from './chromium.mjs';
import { instrumented, split } from './wasm-parts.mjs';

const folder = process.argv[2];
const LANGUAGES = readdirSync('locales');
const WIDTHS = [390, 1280, 1920];
/** Longer than the pause after which a drag redraws the panels. */
const REST_MS = 250;

const wasm = readdirSync(folder).find((name) => name.endsWith('_bg.wasm'));
const stem = wasm.replace('_bg.wasm', '');
const [bytes, script, html] = [wasm, `${stem}.js`, 'index.html'].map((name) => readFileSync(join(folder, name)));

/** Runs in the page: waits until it has come to rest. */
async function rest() {
  for (let before; before !== document.body.innerHTML; await new Promise((resolve) => setTimeout(resolve, 700))) before = document.body.innerHTML;
}

/** Runs in the page. */
const centres = (selector) => [...document.querySelectorAll(selector)].map((one) => {
  const { x, y, width, height } = one.getBoundingClientRect();
  return { x: x + width / 2, y: y + height / 2 };
});

const mouse = (tab, type, point, buttons) =>
  tab.send('Input.dispatchMouseEvent', { type, ...point, buttons, button: type === 'mouseMoved' && !buttons ? 'none' : 'left', clickCount: 1 });

async function drag(tab, stops) {
  const [handle] = await tab.run(centres, '.marker-handle');
  await mouse(tab, 'mouseMoved', handle, 0);
  await mouse(tab, 'mousePressed', handle, 1);
  for (const { x } of stops) {
    await mouse(tab, 'mouseMoved', { x, y: handle.y }, 1);
    await sleep(REST_MS);
  }
  await mouse(tab, 'mouseReleased', { x: stops.at(-1).x, y: handle.y }, 0);
  await tab.run(rest);
}

/** The first seconds of a visit: point at the results, drag the crash over all of them, move it by keys, turn the phone. */
async function visit(tab, language, width) {
  await tab.load(`?lang=${language}`);
  await tab.started();
  await tab.run(rest);
  const cells = await tab.run(centres, '.cell');
  for (const cell of cells) await mouse(tab, 'mouseMoved', cell, 0);
  await drag(tab, [...cells.toReversed(), ...cells]);
  await drag(tab, cells.slice(0, 1));
  for (const key of ['ArrowRight', 'ArrowLeft', 'Shift']) await tab.send('Input.dispatchKeyEvent', { type: 'keyDown', key });
  await tab.send('Emulation.setDeviceMetricsOverride', { width: width + 400, height: 600, deviceScaleFactor: 1, mobile: false });
  await tab.run(rest);
}

async function calledFunctions() {
  const copy = mkdtempSync(join(tmpdir(), 'crashpoint-'));
  cpSync(folder, copy, { recursive: true });
  writeFileSync(join(copy, wasm), instrumented(bytes));
  writeFileSync(join(copy, `${stem}.js`), `${script}
    const [ownImports, called] = [__wbg_get_imports(), (window.called = new Set())];
    __wbg_get_imports = () => ({ ...ownImports, profile: { called: (number) => called.add(number) } });`);
  const called = new Set();
  await withChromium(copy, async (openTab) => {
    for (const [index, width] of WIDTHS.entries()) {
      const tab = await openTab(width, 860);
      await visit(tab, LANGUAGES[index % LANGUAGES.length], width);
      (await tab.run(() => [...window.called])).forEach((number) => called.add(number));
      await tab.close();
    }
  });
  rmSync(copy, { recursive: true });
  return called;
}

/** The same source can be split differently, so the names get a new hash: a cached part must never meet a part of another split. */
function write([first, second]) {
  const loader = readFileSync('page/split.js', 'utf8');
  const hash = createHash('sha256').update(first).update(second).update(script).update(loader).digest('hex').slice(0, 16);
  const [renamed, secondName] = [`crashpoint-${hash}`, `second-${hash}.wasm`];
  [wasm, `${stem}.js`].forEach((name) => rmSync(join(folder, name)));
  writeFileSync(join(folder, `${renamed}_bg.wasm`), first);
  writeFileSync(join(folder, secondName), second);
  writeFileSync(join(folder, `${renamed}.js`), `${script}\nconst SECOND_PART = '${secondName}';\n${loader}`);
  // The service worker stores the files that the page names.
  const named = String(html).replace('</head>', `<meta name="second-part" content="${secondName}" /></head>`);
  writeFileSync(join(folder, 'index.html'), named.replaceAll(stem, renamed));
}

/** A visit needs nothing of the second part. A click that needs it gets it, also after a failed request. */
const check = () => withChromium(folder, async (openTab) => {
  const tab = await openTab(1280, 860);
  const expect = async (selector, problem) => {
    if (!(await tab.run(centres, selector)).length) throw new Error(problem);
  };
  await tab.send('Network.enable');
  await tab.send('Network.setBlockedURLs', { urls: ['*/second-*'] });
  await visit(tab, LANGUAGES[0], 1280);
  await expect('.page', 'a first visit needs the second part');
  await tab.send('Network.setBlockedURLs', { urls: [] });
  await tab.run(() => document.querySelector('.tab-search').click());
  await tab.run(rest);
  await expect('.search-all', 'a click does not load the second part');
});

const called = await calledFunctions();
write(split(bytes, called));
await check();
console.log(`first part: ${called.size} functions`);
