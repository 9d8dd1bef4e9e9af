// Splits the Wasm module of a release build, so that the page starts before all of it has arrived: `node tools/split.mjs dist`,
// before tools/first-content.mjs. Visits in Chromium find the functions of the first part; `page/split.js` loads both.
import { readFileSync, readdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { withChromium } from './chromium.mjs';
import { centres, click, drag, mouse, open, press, rest, touchMarker } from './gestures.mjs';
import { calledFunctions, writeParts } from './two-parts.mjs';

const folder = process.argv[2];
const LANGUAGES = readdirSync('locales');
/** Windows of a phone, a laptop, a monitor and a tablet. The height matters, too: a low window gets a more compact timeline. */
const WINDOWS = [[390, 664], [1366, 680], [1920, 950], [820, 1100]];
/** Links to the stories of the tours start with the first part alone. All basic presets would add over 100 kB to each first visit. */
const PRESETS = [...readFileSync('src/app/picker/patterns.rs', 'utf8').matchAll(/stories: &(\[".*"\])/g)].flatMap(([, ids]) => JSON.parse(ids));
if (!PRESETS.length) throw new Error('src/app/picker/patterns.rs names no stories');
/** A second visit, a chosen theme, an embedded run, and released links without and with a play head. */
const OTHER_STARTS = ['', '?theme=dark', '?embed=1#1/O5.kzym', '#1/O5.kzym', '#1/O5~kzym/own/event,11/38xz292'];
/** Crash points at which a drag in a preset stops. */
const STOPS_MAX = 8;
/** Long enough for two steps. */
const PLAY_MS = 3000;

const address = (tab) => tab.run(() => location.search + location.hash);

/** The first seconds on the front page: point at things, drag the crash, use keys, play, turn the phone, follow the links that result. */
async function visitFront(tab, language, [width, height]) {
  await open(tab, `?lang=${language}`);
  for (const point of await centres(tab, '.cell, [data-item]')) await mouse(tab, 'mouseMoved', point, 0);
  await drag(tab, (cells) => [...cells.toReversed(), ...cells]);
  await drag(tab, (cells) => cells.slice(0, 1));
  for (const key of ['ArrowRight', 'ArrowLeft', 'Shift']) await press(tab, key);
  await click(tab, '.player-play');
  await sleep(PLAY_MS);
  for (const key of ['p', 'PageDown', 'PageUp']) await press(tab, key);
  await tab.send('Emulation.setDeviceMetricsOverride', { width: width + 400, height: 600, deviceScaleFactor: 1, mobile: false });
  await rest(tab);
  await tab.send('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: 1, mobile: false });
  const links = [await address(tab)];
  for (const button of ['.pattern', '.story-next']) {
    if (!(await centres(tab, button)).length) continue;
    await click(tab, button);
    await rest(tab);
    links.push(await address(tab));
  }
  for (const link of [...links, ...OTHER_STARTS]) await open(tab, link);
  await open(tab, '');
  await touchMarker(tab);
}

/** Each window opens its share of the presets by their links and drags there, and looks at all the others. */
const ownPresets = (windowIndex) => PRESETS.filter((_, index) => index % WINDOWS.length === windowIndex);
const languageOf = (index) => LANGUAGES[index % LANGUAGES.length];

async function visitPresets(tab, windowIndex) {
  for (const id of ownPresets(windowIndex)) {
    await open(tab, `?lang=${languageOf(windowIndex)}#${id}`);
    await drag(tab, (cells) => cells.filter((_, index) => index % Math.ceil(cells.length / STOPS_MAX) === 0), 0);
  }
  for (const id of PRESETS) {
    await tab.run((fragment) => { location.hash = fragment; }, id);
    await rest(tab, 30);
  }
}

/**
 * Opens each preset by its link, in each window, with nothing stored. A first visit runs other code than a later one.
 * The recording and the check share this function, so that the check asks for no visit that was not recorded.
 * @param {(width: number, height: number) => Promise<object>} openTab
 */
async function visitAsNewcomer(openTab) {
  for (const [windowIndex, [width, height]] of WINDOWS.entries()) {
    console.log(`opening ${PRESETS.length} stories by their links: window ${windowIndex + 1} of ${WINDOWS.length}`);
    for (const [presetIndex, id] of PRESETS.entries()) {
      const tab = await openTab(width, height);
      await tab.load(`?lang=${languageOf(windowIndex + presetIndex)}#${id}`);
      await tab.started().catch((cause) => {
        throw new Error(`at ${width} × ${height}, a link to ${id} does not start without the second part`, { cause });
      });
      await rest(tab, 30);
      await tab.close();
    }
  }
}

async function visit(openTab) {
  for (const [windowIndex, size] of WINDOWS.entries()) {
    console.log(`recording what a drag needs: window ${windowIndex + 1} of ${WINDOWS.length}`);
    const tab = await openTab(...size);
    await visitFront(tab, languageOf(windowIndex), size);
    await visitPresets(tab, windowIndex);
    await tab.close();
  }
  await visitAsNewcomer(openTab);
}

/** Fails if the first drag or a preset's link waits for the second part, or if a click that waits is not carried out later. */
async function check() {
  let isBlocked = true;
  const answer = (request, response, sendFile) => (isBlocked && request.url.includes('/second-') ? response.writeHead(503).end() : sendFile());
  await withChromium(folder, async (openTab) => {
    await visitAsNewcomer(openTab);

    const tab = await openTab(...WINDOWS[1]);
    await open(tab, '');
    await drag(tab, (cells) => cells);
    if ((await centres(tab, '.boot-waiting p')).length) throw new Error('the first drag needs the second part');
    await click(tab, '.tab-search');
    await tab.until(() => Boolean(document.querySelector('.boot-waiting p')));
    isBlocked = false;
    await tab.until(() => Boolean(document.querySelector('.search-all')));
  }, { answer });
}

const called = await calledFunctions(folder, visit);
console.log('writing the two parts');
writeParts(folder, called);
console.log('checking that the first part is enough');
await check();
console.log(`first part: ${called.size} functions`);
