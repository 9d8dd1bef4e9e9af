// Draws pictures from a built page: `node tools/screenshot.mjs dist page/screenshot.png [docs/pictures]`.
// The file is for chat programs. It shows preset O10, and must have the outbox, the inbox and the refused copy.
// The folder gets the pictures of docs/first-ten-minutes.md, whose steps are followed on the page.
import { readFileSync, writeFileSync } from 'node:fs';
import { withChromium } from './chromium.mjs';
import { click, drag, mouse, open, rest } from './gestures.mjs';

const [folder, file, pictures] = process.argv.slice(2);
if (!file) {
  console.error('usage: node tools/screenshot.mjs DIST FILE.png [FOLDER]');
  process.exit(2);
}
const WORDS = ['outbox', 'inbox', 'already'];

/** Runs in the page: the texts of the system picture that are inside the window. */
function drawnTexts() {
  const isInWindow = ({ width, left, top, right, bottom }) => width > 1 && left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
  const leaves = [...document.querySelectorAll('.picture-place *')].filter((one) => !one.childElementCount);
  return leaves.filter((one) => isInWindow(one.getBoundingClientRect())).map((one) => one.textContent).join(' ');
}

/** @typedef {Parameters<typeof open>[0]} Tab */

/**
 * Clicks the first visible button whose text or label begins with these words. It uses the mouse, because only then may the page copy.
 * @param {Tab} tab
 * @param {string} words
 */
async function pressButton(tab, words) {
  await tab.until((/** @type {string} */ start) => {
    const buttons = [...document.querySelectorAll('button')].filter((one) => one.offsetWidth > 0);
    const button = buttons.find((one) => (one.ariaLabel ?? one.innerText).trim().startsWith(start));
    for (const one of document.querySelectorAll('button')) one.toggleAttribute('data-to-press', one === button);
    return Boolean(button);
  }, words);
  await click(tab, '[data-to-press]');
  await rest(tab, 1000);
}

/**
 * Fails unless the page shows each of these words, and the manual has them too.
 * @param {Tab} tab
 * @param {string[]} quotations
 */
async function expectWords(tab, ...quotations) {
  const manual = readFileSync(new URL('../docs/first-ten-minutes.md', import.meta.url), 'utf8').replace(/\s+/g, ' ');
  for (const words of quotations) {
    if (!manual.includes(words)) throw new Error(`docs/first-ten-minutes.md does not say: ${words}`);
    await tab.until((/** @type {string} */ part) => document.body.innerText.replace(/\s+/g, ' ').includes(part), words);
  }
}

/**
 * @param {Tab} tab
 * @param {string} name
 * @param {{ x: number, y: number, width: number, height: number, scale: number }} clip
 */
async function save(tab, name, clip) {
  writeFileSync(`${pictures}/${name}.png`, (await tab.send('Page.captureScreenshot', { clip })).data, 'base64');
  console.log(`screenshot: ${pictures}/${name}.png`);
}

/**
 * Saves the page from the top of the result to the bottom of an element.
 * @param {Tab} tab
 * @param {string} name
 * @param {string} last Selector of that element.
 */
async function savePart(tab, name, last) {
  // A pointer that rests on an item highlights its whole way.
  await mouse(tab, 'mouseMoved', { x: 0, y: 0 }, 0);
  await rest(tab);
  const clip = await tab.run((/** @type {string} */ selector) => {
    const y = document.querySelector('.verdict').getBoundingClientRect().top - 4;
    const { x, width } = document.querySelector('main').getBoundingClientRect();
    return { x, y, width, height: document.querySelector(selector).getBoundingClientRect().bottom - y, scale: 1 };
  }, last);
  await save(tab, name, clip);
}

/**
 * Saves one element.
 * @param {Tab} tab
 * @param {string} name
 * @param {string} selector
 */
async function saveElement(tab, name, selector) {
  const clip = await tab.run((/** @type {string} */ query) => {
    const { x, y, width, height } = document.querySelector(query).getBoundingClientRect();
    return { x, y, width, height, scale: 1 };
  }, selector);
  await save(tab, name, clip);
}

/**
 * Clicks a button that the manual names.
 * @param {Tab} tab
 * @param {string} label
 */
async function pressNamed(tab, label) {
  await expectWords(tab, label);
  await pressButton(tab, label);
}

/** @param {Tab} tab */
async function readAndDrag(tab) {
  await open(tab, '?lang=en&theme=light');
  await expectWords(tab, 'Save, then publish', 'Lost', '1 order → 0 events', 'Replay', 'if it crashed here');
  await savePart(tab, 'lost', '.picture-place');

  await drag(tab, (cells) => [cells[2]]);
  await expectWords(tab, 'Healthy', 'But a crash does harm at 1 of 5 points');
  await savePart(tab, 'dragged', '.stage');
}

/** @param {Tab} tab */
async function build(tab) {
  const closeMenu = async () => {
    await click(tab, '.box-menu-head .tool');
    await rest(tab, 1000);
  };
  await click(tab, '.header-new');
  const labels = ['Build it by clicking', 'sends an event', 'a consumer', 'sends an event', 'read by Shop'];
  for (const label of labels) await pressNamed(tab, label);
  await closeMenu();
  await click(tab, '.picture-part[data-part="service:Warehouse"] > rect');
  await pressNamed(tab, 'can refuse');
  await expectWords(tab, 'At risk', 'a crash does harm at 4 of 19 points', 'packed', 'cancelled');
  await closeMenu();

  await pressNamed(tab, 'Show a failure');
  await expectWords(tab, 'Duplicate', '↩ Shop');
  await savePart(tab, 'built', '.picture-place');
}

/** @param {Tab} tab */
async function repairAndShare(tab) {
  await pressNamed(tab, 'Fix it');
  await expectWords(tab, 'Add an outbox, add an inbox');
  await pressNamed(tab, 'Apply');
  await expectWords(tab, 'all 39 crash points hold');
  await savePart(tab, 'repaired', '.picture-place');

  for (const label of ['Share', 'Copy for a comment']) await pressNamed(tab, label);
  await expectWords(tab, 'What to change');
  await saveElement(tab, 'review', 'dialog[open]');
}

await withChromium(folder, async (openTab) => {
  const tab = await openTab(1280, 860);
  // The hint for a first drag would cover a part of the run.
  await tab.send('Page.addScriptToEvaluateOnNewDocument', { source: "localStorage['crashpoint.first-drag-done'] = '1'" });
  await open(tab, '?lang=en&theme=light#O10');
  await rest(tab, 1000);
  const texts = await tab.run(drawnTexts);
  const missing = WORDS.filter((word) => !texts.includes(word));
  if (missing.length) throw new Error(`the system picture of O10 does not show: ${missing.join(', ')}`);
  writeFileSync(file, (await tab.send('Page.captureScreenshot')).data, 'base64');
  console.log(`screenshot: ${file}`);
  if (!pictures) return;
  const reader = await openTab(1200, 740);
  for (const follow of [readAndDrag, build, repairAndShare]) await follow(reader);
});
