// Measures the waits at real size, beside an earlier release. Needs an idle machine.
// `node benches/waits.mjs commands PROGRAM [EARLIER_PROGRAM]`, or `node benches/waits.mjs page|drags|answers PROGRAM DIST [EARLIER_DIST]`.
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { withChromium } from '../tools/chromium.mjs';
import { centres, click, mouse } from '../tools/gestures.mjs';

/** @typedef {Record<string, number>} Times Milliseconds, by the name of the wait. */
/** @typedef {Parameters<typeof click>[0]} Tab */

/** A longer wait is ended, and printed as "over". */
const WAIT_MAX_MS = 30_000;
/** The modifier key, as the browser's protocol numbers it. */
const CONTROL = 2;
const WAITS = 'tests/fixtures/waits';
const TEMPLATES = ['orders', 'jobs', 'ledger'].map((name) => `src/app/saved/templates/${name}`);
const LARGE = ['saga', 'fan-out'].map((name) => `tests/fixtures/size/${name}`);
const SYSTEMS = ['offers/two-parties', ...['four-built', 'rides', 'hotel', 'parcel-labels', 'usage-billing'].map((name) => `size/${name}`)]
  .map((name) => `tests/fixtures/${name}`);
const FAILING = [
  `${WAITS}/slow-fix`,
  'tests/fixtures/size/spring-kafka-stripe',
  ...TEMPLATES,
];
const ENDLESS = [
  ...['sqs-no-ack', 'no-commit', 'continue-skips-mark', 'error-history', 'mails-again', 'long-job-no-ack'].map((name) => `${WAITS}/${name}`),
  'tests/fixtures/public-reports/fetch-outlasts-visibility',
];

/** @param {string} path */
const textOf = (path) => readFileSync(`${path}.crash`, 'utf8');

/**
 * @param {string} name
 * @param {Times[]} results This build's, then the earlier one's.
 */
function print(name, [now, earlier]) {
  /** @param {number} time */
  const shown = (time) => `${time >= WAIT_MAX_MS ? `over ${WAIT_MAX_MS}` : time.toFixed(time < 100 ? 1 : 0)} ms`;
  for (const [wait, time] of Object.entries(now)) {
    const ratio = earlier?.[wait] ? `, earlier ${shown(earlier[wait])}, ratio ${(time / earlier[wait]).toFixed(2)}` : '';
    console.log(`${name.split('/').at(-1)}: ${wait}: ${shown(time)}${ratio}`);
  }
}

/**
 * @param {string} program
 * @param {string[]} commands
 * @param {string} input
 * @returns {Times}
 */
function timeCommands(program, commands, input) {
  return Object.fromEntries(commands.map((command) => {
    const start = performance.now();
    const { stdout, signal, stderr } = spawnSync(program, [...command.split(' '), '-'], { input, timeout: WAIT_MAX_MS, maxBuffer: 2 ** 30 });
    if (!signal && !stdout?.length && !/Checked|limit/.test(String(stderr))) throw new Error(`${program} ${command}: ${stderr}`);
    return [command, performance.now() - start];
  }));
}

/** @param {string[]} programs */
function measureCommands(programs) {
  /** @type {(name: string, commands: string[], text?: string) => void} */
  const measure = (name, commands, text = textOf(name)) => print(name, programs.map((program) => timeCommands(program, commands, text)));
  for (const path of FAILING) measure(path, ['repair']);
  for (const path of ENDLESS) measure(path, ['run', 'check', 'share --as markdown']);
  for (const path of [`${WAITS}/lease-token`, 'tests/fixtures/brokers/quorum-nacks-uncounted']) measure(path, ['run']);
}

/**
 * Returns the time from an action until a condition holds in the page.
 * @param {Tab} tab
 * @param {() => Promise<unknown>} action
 * @param {() => boolean} condition
 */
async function timeUntil(tab, action, condition) {
  const start = performance.now();
  await action();
  while (!await tab.run(condition) && performance.now() - start < WAIT_MAX_MS) await sleep(30);
  return performance.now() - start;
}

const hasOffer = () => Boolean(document.querySelector('.change-take'));
const saysHarm = () => /does harm|too many/.test(document.querySelector('.verdict-design')?.textContent ?? '');
const hasCount = () => /[^…]$/.test(document.querySelector('.verdict-count')?.textContent ?? '');

/**
 * @param {Tab} tab
 * @param {string} fragment
 */
const openLink = (tab, fragment) => tab.run((/** @type {string} */ hash) => new Promise((resolve) => {
  addEventListener('hashchange', () => setTimeout(resolve));
  location.hash = hash;
}), fragment);

/**
 * Returns the longest task since the last call. The browser reports none below 50 ms.
 * @param {Tab} tab
 * @returns {Promise<number>}
 */
const longestTask = (tab) => tab.run(() => {
  const tasks = performance.getEntriesByName('long task').map(({ duration }) => duration);
  performance.clearMeasures();
  return Math.max(50, ...tasks);
});

/** @param {number[]} values */
const median = (values) => values.toSorted((one, other) => one - other)[values.length >> 1];

/**
 * Returns the time of the main thread for a mouse event and the frame that shows it.
 * @param {Tab} tab
 * @param {() => Promise<unknown>} action
 */
async function timeFrame(tab, action) {
  /** @returns {Promise<number>} */
  const busy = async () => (await tab.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration').value * 1000;
  const before = await busy();
  await action();
  await tab.run(() => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve))));
  return await busy() - before;
}

/**
 * Drags the crash several times over the dots of all lanes, and drops it on another one each time. The times are medians.
 * The pages take turns at each step, because the speed of a machine drifts by more than they differ.
 * @param {Tab[]} tabs
 * @param {string} fragment
 * @returns {Promise<Times[]>}
 */
async function timeDrags(tabs, fragment) {
  /** @type {{ tab: Tab, stops: { x: number, y: number }[], steps: number[], drops: number[] }[]} */
  const pages = tabs.map((tab) => ({ tab, stops: [], steps: [], drops: [] }));
  for (const { tab } of pages) {
    await tab.load(fragment);
    await tab.started();
    await tab.until(hasCount);
    await tab.send('Performance.enable', { timeDomain: 'threadTicks' });
  }
  for (let round = 0; round < 5; round++) {
    await sleep(2500);
    for (const page of pages) {
      const visible = (await centres(page.tab, '.cell')).filter(({ x, y }) => x > 0 && x < 1366 && y > 0 && y < 680);
      page.stops = visible.slice(0, Math.min(30, visible.length) - round % 2);
      await mouse(page.tab, 'mousePressed', (await centres(page.tab, '.marker-handle'))[0], 1);
    }
    for (const index of pages[0].stops.keys()) {
      for (const { tab, stops, steps } of pages) steps.push(await timeFrame(tab, () => mouse(tab, 'mouseMoved', stops[index] ?? stops[0], 1)));
    }
    for (const { tab, stops, drops } of pages) drops.push(await timeFrame(tab, () => mouse(tab, 'mouseReleased', stops.at(-1), 0)));
  }
  return pages.map(({ steps, drops }) => ({ 'drag step': median(steps), drop: median(drops) }));
}

/**
 * @param {Tab} tab
 * @param {string} fragment
 * @param {boolean} fails
 * @returns {Promise<Times>}
 */
async function timePage(tab, fragment, fails) {
  // The module is loaded before the link opens, so that its download and start do not count.
  await tab.load('#O5');
  await tab.started();
  await sleep(1000);
  await tab.run(() => new PerformanceObserver((tasks) => {
    for (const { startTime, duration } of tasks.getEntries()) performance.measure('long task', { start: startTime, duration });
  }).observe({ type: 'longtask' }));

  /** @type {Times} */
  const times = { 'link to count': await timeUntil(tab, () => openLink(tab, fragment), hasCount) };
  await sleep(2000);
  times['longest task, opening'] = await longestTask(tab);

  if (fails) {
    // Without a crash in the text, the button first shows one.
    if (!(await centres(tab, '.marker-handle')).length) await click(tab, '.verdict .offer');
    await sleep(500);
    times['first offer'] = await timeUntil(tab, () => click(tab, '.verdict .offer'), hasOffer);
    await click(tab, '.dialog-head button');
  }

  await click(tab, '.tab-program');
  await tab.until(() => Boolean(document.querySelector('.program-field')));
  await sleep(500);
  await longestTask(tab);
  await tab.run(() => {
    const field = document.querySelector('textarea');
    field.focus();
    field.setSelectionRange(field.value.length, field.value.length);
    document.execCommand('insertText', false, '\noutside audit (id int)\n');
  });
  await sleep(3000);
  times['longest task, typing'] = await longestTask(tab);
  return times;
}

/**
 * Returns the time from an edit until the card has the count of the new design. For a moment it still shows the old one.
 * @param {Tab} tab
 * @param {() => Promise<unknown>} edit
 */
async function timeNewCount(tab, edit) {
  await tab.run(() => { document.body.dataset.oldCard = document.querySelector('.verdict').textContent; });
  const untilDrawn = await timeUntil(tab, edit, () => document.querySelector('.verdict').textContent !== document.body.dataset.oldCard);
  return untilDrawn + await timeUntil(tab, () => sleep(0), hasCount);
}

/**
 * Goes from a link to the applied offer and back, and clicks each button as soon as it is there.
 * @param {Tab} tab
 * @param {string} fragment
 * @returns {Promise<Times>}
 */
async function timeAnswers(tab, fragment) {
  await tab.load('#O10');
  await tab.started();
  await sleep(1000);

  /** @type {Times} */
  const times = { 'link to harm': await timeUntil(tab, () => openLink(tab, fragment), saysHarm) };
  if (!await tab.run(() => document.querySelector('.verdict-design').textContent.includes('does harm'))) return {};
  if (!(await centres(tab, '.marker-handle')).length) await click(tab, '.verdict .offer');
  await tab.until(() => Boolean(document.querySelector('.verdict .offer[aria-haspopup]')));
  times['first offer'] = await timeUntil(tab, () => click(tab, '.verdict .offer'), hasOffer);

  const isChecked = () => /[^…]$/.test(document.querySelector('.change .design-result')?.textContent ?? '');
  times['that offer checked'] = times['first offer'] + await timeUntil(tab, () => sleep(0), isChecked);
  if (!await tab.run(() => Boolean(document.querySelector('.change-counts')?.textContent))) return times;
  times['Apply to count'] = await timeNewCount(tab, () => click(tab, '.change-take'));
  const undo = () => tab.send('Input.dispatchKeyEvent', { type: 'keyDown', key: 'z', code: 'KeyZ', modifiers: CONTROL });
  times['Undo to count'] = await timeNewCount(tab, undo);
  const choosePicture = async () => {
    await click(tab, '.header-share');
    await tab.until(() => Boolean(document.querySelector('dialog[open] .sharing-choice')));
    await click(tab, '.sharing-choice:nth-child(3)');
  };
  times['Share to picture'] = await timeUntil(tab, choosePicture, () => Boolean(document.querySelector('.sharing-picture')));
  return times;
}

/** @type {(program: string, input: string) => string} */
const fragmentOf = (program, input) =>
  new URL(execFileSync(program, ['link', '-', '--url', 'http://localhost/'], { input, encoding: 'utf8', stdio: 'pipe' })).hash;

/**
 * @param {string[]} paths The program that makes the links, then the folders of the pages.
 * @param {string} input
 * @param {(tab: Tab, fragment: string) => Promise<Times>} time
 */
async function inEachPage([program, ...folders], input, time) {
  const fragment = fragmentOf(program, input);
  /** @type {Times[]} */
  const results = [];
  for (const folder of folders) {
    await withChromium(folder, async (openTab) => {
      results.push(await time(await openTab(1366, 680), fragment));
    });
  }
  return results;
}

/** @param {string[]} paths */
async function measurePages(paths) {
  for (const path of [...FAILING, `${WAITS}/lease-token`, 'src/catalog/scenarios/outbox/O10']) {
    print(path, await inEachPage(paths, textOf(path), (tab, fragment) => timePage(tab, fragment, FAILING.includes(path))));
  }
}

/** @param {string[]} paths */
async function measureAnswers(paths) {
  for (const path of [...SYSTEMS, ...LARGE, ...TEMPLATES]) print(path, await inEachPage(paths, textOf(path), timeAnswers));
  for (const path of LARGE) {
    const larger = textOf(path).replace(/ times \d+/, (words) => `${words}0`);
    print(`${path}, ten times the items`, await inEachPage(paths, larger, timeAnswers));
  }
}

/**
 * Opens a tab for each folder, all at the same time.
 * @param {string[]} folders
 * @param {(tabs: Tab[]) => Promise<void>} work
 * @param {Tab[]} tabs
 * @returns {Promise<void>}
 */
function withTabs([folder, ...rest], work, tabs = []) {
  return folder ? withChromium(folder, async (openTab) => withTabs(rest, work, [...tabs, await openTab(1366, 680)])) : work(tabs);
}

/** @param {string[]} paths */
async function measureDrags([program, ...folders]) {
  const stories = ['outbox/O1', 'outbox/O5', 'inbox/I1'].map((name) => `src/catalog/scenarios/${name}`);
  const texts = [...stories, 'tests/fixtures/size/rides'].map((path) => [path, textOf(path)]);
  texts.push(['a built saga', `${textOf('tests/fixtures/answers/refusal-repaired')}crash after Shop.commit.1 restart 5s\n`]);
  await withTabs(folders, async (tabs) => {
    for (const [name, text] of texts) print(name, await timeDrags(tabs, fragmentOf(program, text)));
  });
}

const [part, ...paths] = process.argv.slice(2);
if (part === 'commands' && paths.length > 0) measureCommands(paths);
else if (part === 'page' && paths.length > 1) await measurePages(paths);
else if (part === 'drags' && paths.length > 1) await measureDrags(paths);
else if (part === 'answers' && paths.length > 1) await measureAnswers(paths);
else throw new Error('usage: waits.mjs commands PROGRAM [EARLIER_PROGRAM] | page|drags|answers PROGRAM DIST [EARLIER_DIST]');
