// Splits the Wasm module of a release build, so that the page starts before all of it has arrived: `node tools/split.mjs dist`,
// before tools/first-content.mjs. Visits in Chromium find the functions of the first part; `page/split.js` loads both.
import { readdirSync } from 'node:fs';
import { withChromium } from './chromium.mjs';
import { centres, click, drag, mouse, press, rest } from './gestures.mjs';
import { calledFunctions, writeParts } from './two-parts.mjs';

const folder = process.argv[2];
const LANGUAGES = readdirSync('locales');
const WIDTHS = [390, 1280, 1920];
/** Links to these presets start with the first part alone. */
const PRESETS = ['outbox', 'inbox', 'channel'].flatMap((name) => readdirSync(`src/scenarios/${name}`)).map((file) => file.replace('.crash', ''));

async function open(tab, path) {
  // Without this step, a new fragment would not load the page again.
  await tab.load('icon-192.png');
  await tab.load(path);
  await tab.started();
  await rest(tab);
}

const address = (tab) => tab.run(() => location.search + location.hash);

/** The first seconds on the front page: point at things, drag the crash, use keys, turn the phone, follow the links that result. */
async function visitFront(tab, language, width) {
  await open(tab, `?lang=${language}`);
  for (const point of await centres(tab, '.cell, [data-item]')) await mouse(tab, 'mouseMoved', point, 0);
  await drag(tab, (cells) => [...cells.toReversed(), ...cells]);
  await drag(tab, (cells) => cells.slice(0, 1));
  for (const key of ['ArrowRight', 'ArrowLeft', 'Shift']) await press(tab, key);
  await tab.send('Emulation.setDeviceMetricsOverride', { width: width + 400, height: 600, deviceScaleFactor: 1, mobile: false });
  await rest(tab);
  await tab.send('Emulation.setDeviceMetricsOverride', { width, height: 860, deviceScaleFactor: 1, mobile: false });
  const links = [await address(tab)];
  for (const button of ['.pattern', '.story:last-child']) {
    if (!(await centres(tab, button)).length) continue;
    await click(tab, button);
    await rest(tab);
    links.push(await address(tab));
  }
  for (const link of [...links, `?embed=1&lang=${language}#1/O5.kzym`]) await open(tab, link);
}

async function visitPresets(tab, language, presets) {
  await open(tab, `?lang=${language}#${presets[0]}`);
  for (const id of presets) {
    await tab.run((fragment) => { location.hash = fragment; }, id);
    await rest(tab, 100);
  }
}

async function visit(openTab, widths) {
  for (const [index, width] of widths.entries()) {
    const [tab, language] = [await openTab(width, 860), LANGUAGES[index % LANGUAGES.length]];
    await visitFront(tab, language, width);
    if (index < LANGUAGES.length) await visitPresets(tab, language, PRESETS);
    await tab.close();
  }
}

/** Fails if a visit waits for the second part, or if an action that waits is not carried out when the part arrives. */
async function check() {
  let isBlocked = true;
  const answer = (request, response, sendFile) => (isBlocked && request.url.includes('/second-') ? response.writeHead(503).end() : sendFile());
  await withChromium(folder, async (openTab) => {
    const tab = await openTab(1280, 860);
    await open(tab, '');
    await drag(tab, (cells) => cells);
    await visitPresets(tab, LANGUAGES[0], PRESETS);
    if ((await centres(tab, '.boot-waiting p')).length) throw new Error('a first visit needs the second part');
    await click(tab, '.tab-search');
    await tab.until(() => Boolean(document.querySelector('.boot-waiting p')));
    isBlocked = false;
    await tab.until(() => Boolean(document.querySelector('.search-all')));
  }, { answer });
}

const called = await calledFunctions(folder, (openTab) => visit(openTab, WIDTHS));
writeParts(folder, called);
await check();
console.log(`first part: ${called.size} functions`);
