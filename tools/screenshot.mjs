// Draws the picture for the README and for chat programs from a built page: `node tools/screenshot.mjs dist page/screenshot.png`.
// It shows preset O10 as it opens, and fails unless the outbox, the inbox and the refused copy are in the window.
import { writeFileSync } from 'node:fs';
import { withChromium } from './chromium.mjs';
import { open, rest } from './gestures.mjs';

const [folder, file] = process.argv.slice(2);
if (!file) {
  console.error('usage: node tools/screenshot.mjs DIST FILE.png');
  process.exit(2);
}
const WORDS = ['outbox', 'inbox', 'already'];

/** Runs in the page: the texts of the system picture that are inside the window. */
function drawnTexts() {
  const isInWindow = ({ width, left, top, right, bottom }) => width > 1 && left >= 0 && top >= 0 && right <= innerWidth && bottom <= innerHeight;
  const leaves = [...document.querySelectorAll('.picture-place *')].filter((one) => !one.childElementCount);
  return leaves.filter((one) => isInWindow(one.getBoundingClientRect())).map((one) => one.textContent).join(' ');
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
});
