// Draws pictures from a built page: `node tools/screenshot.mjs dist page/screenshot.png [docs/pictures]`.
// The file is for chat programs. It shows preset O10, and must have the outbox, the inbox and the refused copy.
// The folder gets the pictures of docs/first-ten-minutes.md, whose steps are followed on the page.
import { readFileSync, writeFileSync } from 'node:fs';
import { withChromium } from './chromium.mjs';
import { centres, click, drag, mouse, open, rest } from './gestures.mjs';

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
 * Clicks the first visible button whose text or label begins with these words.
 * @param {Tab} tab
 * @param {string} words
 */
async function pressButton(tab, words) {
  await tab.until((/** @type {string} */ start) => {
    const buttons = [...document.querySelectorAll('button')].filter((one) => one.offsetWidth > 0);
    const button = buttons.find((one) => (one.ariaLabel ?? one.innerText).trim().startsWith(start));
    button?.click();
    return Boolean(button);
  }, words);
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
  writeFileSync(`${pictures}/${name}.png`, (await tab.send('Page.captureScreenshot', { clip })).data, 'base64');
  console.log(`screenshot: ${pictures}/${name}.png`);
}

/** @param {Tab} tab */
async function followFirstTenMinutes(tab) {
  await open(tab, '?lang=en&theme=light');
  await expectWords(tab, 'Save, then publish', 'Lost', '1 order → 0 events', 'Replay', 'if it crashed here');
  await savePart(tab, 'lost', '.picture-place');

  await drag(tab, (cells) => [cells[2]]);
  await expectWords(tab, 'Healthy', 'But a crash does harm at 1 of 5 points');
  await savePart(tab, 'dragged', '.stage');

  for (const button of ['Show a failure', 'Fix it', 'Apply']) await pressButton(tab, button);
  await expectWords(tab, 'But a crash does harm at 1 of 8 points');
  await pressButton(tab, 'Show a failure');
  await expectWords(tab, 'Duplicate');
  await savePart(tab, 'duplicate', '.picture-place');

  await pressButton(tab, 'Fix it');
  await expectWords(tab, 'receiver with an inbox');
  await pressButton(tab, 'Apply');
  await expectWords(tab, '1 order → 2 events → 1 effect', 'all 14 crash points hold', 'Try more faults');
  await pressButton(tab, 'Share');
  await expectWords(tab, 'Copy link', 'Copy for a comment', 'Picture', 'Embed');
}

/**
 * Drops the bolt on the box of a service.
 * @param {Tab} tab
 * @param {string} service
 */
async function dropBoltOn(tab, service) {
  const [bolt] = await centres(tab, '.marker-handle, .fault-spare');
  const [box] = await centres(tab, `.picture-part[data-part='service:${service}'] > rect`);
  await mouse(tab, 'mouseMoved', bolt, 0);
  await mouse(tab, 'mousePressed', bolt, 1);
  await mouse(tab, 'mouseMoved', box, 1);
  await rest(tab);
  await mouse(tab, 'mouseReleased', box, 0);
  await rest(tab, 1000);
}

/** @param {Tab} tab */
async function buildYourOwn(tab) {
  await open(tab, '?lang=en&theme=light');
  await click(tab, '.header-new');
  await expectWords(tab, 'Build it by clicking');

  const close = '.box-menu-head .tool';
  const queue = '.picture-part[data-part^="queue:"] > rect';
  const steps = ['.own-build .preset', '[data-add=event]', '[data-add=consumer]', close, queue, '[data-add=copy]', '[data-add=mail]', close];
  for (const selector of steps) {
    await tab.until((/** @type {string} */ query) => Boolean(document.querySelector(query)), selector);
    await click(tab, selector);
    await rest(tab, 1000);
  }

  for (const button of ['Show a failure', 'Fix it']) await pressButton(tab, button);
  // The first offer would mend Warehouse, too.
  await tab.until(() => document.querySelectorAll('.change-take').length > 1);
  await expectWords(tab, 'Add an outbox');
  await tab.run(() => /** @type {HTMLElement} */ (document.querySelectorAll('.change-take')[1]).click());
  await rest(tab, 1000);
  await dropBoltOn(tab, 'Warehouse');
  await expectWords(tab, 'Duplicate');
  await savePart(tab, 'built', '.picture-place');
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
  await followFirstTenMinutes(await openTab(1200, 720));
  await buildYourOwn(await openTab(1200, 740));
});
