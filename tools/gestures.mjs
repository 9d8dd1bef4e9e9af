// What a reader does in a tab of tools/chromium.mjs.
import { setTimeout as sleep } from 'node:timers/promises';

/** Longer than the pause after which a drag redraws the panels. */
const REST_MS = 250;

/** Waits until the page has stopped changing. */
export const rest = (tab, milliseconds = REST_MS) => tab.run(async (pause) => {
  for (let before; before !== document.body.innerHTML; await new Promise((resolve) => setTimeout(resolve, pause))) before = document.body.innerHTML;
}, milliseconds);

export async function open(tab, path) {
  await tab.load(path);
  await tab.started();
  await rest(tab);
  if (!path.includes('#')) await offersFound(tab);
}

/** Waits until the search for the repairs of a broken run has ended. It changes nothing on the page before that. */
export async function offersFound(tab) {
  await tab.until(() => !document.querySelector('.verdict-why:not(:has(small))'));
  await rest(tab);
}

/**
 * Returns the centres of the elements that are drawn.
 * @returns {Promise<Array<{ x: number, y: number }>>}
 */
export const centres = (tab, selector) => tab.run((query) => [...document.querySelectorAll(query)]
  .map((one) => one.getBoundingClientRect())
  .filter(({ width }) => width > 0)
  .map(({ x, y, width, height }) => ({ x: x + width / 2, y: y + height / 2 })), selector);

/** Scrolls to the first such element, and returns its centre. */
export async function reach(tab, selector) {
  await tab.run((query) => document.querySelector(query)?.scrollIntoView({ block: 'center', inline: 'nearest' }), selector);
  return (await centres(tab, selector))[0];
}

/** @param {0 | 1} buttons 1 while the left button is down. */
export const mouse = (tab, type, point, buttons) =>
  tab.send('Input.dispatchMouseEvent', { type, ...point, buttons, button: type === 'mouseMoved' && !buttons ? 'none' : 'left', clickCount: 1 });

export async function click(tab, selector) {
  const point = await reach(tab, selector);
  if (!point) throw new Error(`nothing to click: ${selector}`);
  await mouse(tab, 'mouseMoved', point, 0);
  await mouse(tab, 'mousePressed', point, 1);
  await mouse(tab, 'mouseReleased', point, 0);
}

export async function press(tab, key) {
  for (const type of ['keyDown', 'keyUp']) await tab.send('Input.dispatchKeyEvent', { type, key });
}

/**
 * Drags the first marker, or else the spare crash, over some of the crash points, if there are any.
 * @param {(cells: Array<{ x: number, y: number }>) => Array<{ x: number, y: number }>} choose
 */
export async function drag(tab, choose, restMs = REST_MS) {
  const marker = await reach(tab, '.marker-handle');
  const handle = marker ?? await reach(tab, '.fault-spare');
  const stops = choose(await centres(tab, '.cell')).map(({ x, y }) => ({ x, y: marker?.y ?? y }));
  if (!handle || !stops.length) return;
  await mouse(tab, 'mouseMoved', handle, 0);
  await mouse(tab, 'mousePressed', handle, 1);
  for (const stop of stops) {
    await mouse(tab, 'mouseMoved', stop, 1);
    await sleep(restMs);
  }
  await mouse(tab, 'mouseReleased', stops.at(-1), 0);
  await rest(tab);
}

/** Holds the first marker with a finger, and moves that a little. */
export async function touchMarker(tab) {
  const { x, y } = await reach(tab, '.marker-handle');
  await tab.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
  await tab.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x: x - 40, y }] });
  await tab.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
  await rest(tab);
}
