// A smoke test in WebKit, on a window that is large enough for the timeline to be enlarged: `make safari`.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { serve } from '../../tools/chromium.mjs';
import { portOf } from '../../tools/ports.mjs';
import { withWebKit } from '../../tools/webkit.mjs';

/** @typedef {import('../../tools/webkit.mjs').WebKit} WebKit */
/** @typedef {{ x: number, y: number }} Point */

const ESCAPE = '\uE00C';

/**
 * Runs in the page. Returns the centre of an element of the timeline in the window, whether or not its bounds include the zoom.
 * @param {string} selector
 * @param {number} index
 * @returns {Point}
 */
function centre(selector, index) {
  const sheet = document.querySelector('.timeline-sheet');
  const scale = (Number(getComputedStyle(sheet).zoom) * sheet.clientWidth) / sheet.getBoundingClientRect().width;
  const { x, y, width, height } = document.querySelectorAll(selector)[index].getBoundingClientRect();
  return { x: Math.round((x + width / 2) * scale), y: Math.round((y + height / 2) * scale) };
}

/**
 * Presses the mouse at one point, and releases it at another.
 * @param {WebKit} browser
 * @param {Point} from
 * @param {Point} to
 */
function drag(browser, from, to) {
  const actions = [{ type: 'pointerMove', ...from }, { type: 'pointerDown', button: 0 }, { type: 'pointerMove', ...to }, { type: 'pointerUp', button: 0 }];
  return browser.send('actions', { actions: [{ type: 'pointer', id: 'mouse', actions }] });
}

/** @param {WebKit} browser */
async function timelineFits(browser) {
  assert.ok(await browser.run(() => Number(getComputedStyle(document.querySelector('.timeline-sheet')).zoom) > 1));
  await browser.until(() => {
    const scroller = document.querySelector('.timeline-scroller');
    return scroller.scrollWidth <= scroller.clientWidth + 1;
  });
}

/** @param {WebKit} browser */
async function crashLandsUnderPointer(browser) {
  await drag(browser, await browser.run(centre, '.marker-handle', 0), await browser.run(centre, '.cell', 2));
  await browser.until(() => location.hash.includes('crash,after,Shop.insert-orders.1'));
}

/** @param {WebKit} browser */
async function escapeClosesExamples(browser) {
  await browser.run(() => [...document.querySelectorAll('button')].find((button) => button.textContent.includes('Examples')).click());
  await browser.until(() => document.activeElement.matches('.picker-search'));
  const actions = [{ type: 'keyDown', value: ESCAPE }, { type: 'keyUp', value: ESCAPE }];
  await browser.send('actions', { actions: [{ type: 'key', id: 'keyboard', actions }] });
  await browser.until(() => !document.querySelector('.picker'));
}

test('WebKit', (context) => withWebKit(async (browser) => {
  const server = await serve(process.env.CRASHPOINT_DIST ?? 'dist', {});
  context.after(() => server.close().closeAllConnections());
  await browser.send('window/rect', { width: 1920, height: 1080 });
  await browser.send('url', { url: `http://127.0.0.1:${portOf(server)}/?lang=en#O5` });
  await browser.until(() => Boolean(document.querySelector('[data-scenario=O5]') && document.querySelector('.cell')));
  // The first drawing is made before the window is measured.
  await browser.until(async () => {
    const before = document.body.innerHTML;
    await new Promise((resolve) => setTimeout(resolve, 1000));
    return before === document.body.innerHTML;
  });

  await context.test('the enlarged timeline fits its window', () => timelineFits(browser));
  await context.test('a crash lands under the pointer', () => crashLandsUnderPointer(browser));
  await context.test('Escape closes the examples', () => escapeClosesExamples(browser));
}));
