// What iOS and older versions of Safari need, as far as Chromium can show it: `make safari`.
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { withChromium } from '../../tools/chromium.mjs';
import { click, mouse, open, reach } from '../../tools/gestures.mjs';

const FOLDER = process.env.CRASHPOINT_DIST ?? 'dist';
const STYLES = readFileSync(join(FOLDER, readdirSync(FOLDER).find((name) => /^index-.*\.css$/.test(name))), 'utf8');

/** Runs in the page. */
function fingerScrolls() {
  return document.querySelector('.marker-handle').dispatchEvent(new TouchEvent('touchmove', { bubbles: true, cancelable: true }));
}

/** @param {any} tab */
async function heldMarkerStopsScrolling(tab) {
  const handle = await reach(tab, '.marker-handle');
  await mouse(tab, 'mousePressed', handle, 1);
  assert.equal(await tab.run(fingerScrolls), false);
  await mouse(tab, 'mouseReleased', handle, 0);
  assert.equal(await tab.run(fingerScrolls), true);
}

/** @param {any} tab */
async function editorSuitsTouchScreen(tab) {
  await click(tab, '.tab-program');
  await tab.send('Emulation.setTouchEmulationEnabled', { enabled: true });
  await tab.until(() => ['.program-field', '.code'].every((name) => getComputedStyle(document.querySelector(name)).fontSize === '16px'));
  assert.equal(await tab.run(() => document.querySelector('.program-field').getAttribute('autocorrect')), 'off');
}

/**
 * Runs in the page. Returns the colour of each token, for each choice of a theme, with these styles in place of the page's.
 * @param {string} styles
 * @param {string[]} tokens
 */
function coloursWith(styles, tokens) {
  document.querySelectorAll('link[rel=stylesheet]').forEach((link) => link.remove());
  document.adoptedStyleSheets = [new CSSStyleSheet()];
  document.adoptedStyleSheets[0].replaceSync(styles);
  const probe = document.head;
  const colours = {};
  for (const theme of ['system', 'light', 'dark']) {
    document.documentElement.dataset.theme = theme;
    for (const token of tokens) {
      probe.style.fill = `var(${token})`;
      colours[`${theme} ${token}`] = getComputedStyle(probe).fill;
    }
  }
  return colours;
}

/** @param {any} tab */
async function coloursNeedNoLightDark(tab) {
  const tokens = readFileSync('styles/tokens.css', 'utf8').match(/--[\w-]+(?=: light-dark)/g);
  for (const value of ['light', 'dark']) {
    await tab.send('Emulation.setEmulatedMedia', { features: [{ name: 'prefers-color-scheme', value }] });
    const expected = await tab.run(coloursWith, STYLES, tokens);
    assert.notEqual(expected['light --text'], expected['dark --text']);
    assert.deepEqual(await tab.run(coloursWith, STYLES.replaceAll('light-dark(', 'unknown('), tokens), expected);
  }
}

test('Chromium in place of Safari', (context) => withChromium(FOLDER, async (openTab) => {
  const tab = await openTab(1280, 860);
  await open(tab, '#O5');
  await context.test('a finger does not scroll while a marker is held', () => heldMarkerStopsScrolling(tab));
  await context.test('the editor has 16 px and no autocorrection on a touch screen', () => editorSuitsTouchScreen(tab));
  await context.test('the colours are the same without light-dark()', () => coloursNeedNoLightDark(tab));
}));

test('each user-select has its prefix', () => {
  for (const rule of STYLES.match(/[^{}]*user-select[^{}]*/g)) assert.match(rule, /-webkit-user-select/);
});
