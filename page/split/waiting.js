// The calls that wait for the second part of the Wasm module, each with its event as it was. Part of `page/split.js`.
//
// Tells `page/boot.js` what to show, by the event `crashpoint-waiting` with the detail ['late'], ['failed'], ['gone'] or [], and sends
// `crashpoint-whole` when the part has arrived.

/** @type {Array<{ call: () => void, entry?: Function, event?: Event }>} */
let waiting = [];
/** @type {'late' | 'failed' | 'gone'} */
let progress = 'late';

/** Events with the reader's text: each one counts, and so does their order. Of other events only the latest on an element does. */
const TEXT_EVENTS = ['keydown', 'input', 'change', 'paste', 'drop'];

/** Pointing at something is out of date a moment later, so it never waits. */
const isPointing = (event) => event?.type === 'dragover' || (/^(pointer|mouse)(over|out|enter|leave|move)$/.test(event?.type) && !event.buttons);

/** True if the reader has changed this property of a field, and the app does not know yet: it must not write the old value back. */
const hasWaitingInput = (field, property) =>
  ['value', 'checked'].includes(property) && waiting.some(({ event }) => event?.target === field && ['input', 'change'].includes(event.type));

/** @param {'late' | 'failed' | 'gone'} [state] */
function showProgress(state = progress) {
  progress = state;
  dispatchEvent(new CustomEvent('crashpoint-waiting', { detail: waiting.length ? [progress] : [] }));
}

/** @param {DataTransfer} data */
function copyOfTransfer(data) {
  const copy = new DataTransfer();
  for (const type of data.types) if (type !== 'Files') copy.setData(type, data.getData(type));
  for (const file of data.files) copy.items.add(file);
  return copy;
}

/**
 * Returns the call for use after its event has ended, when the browser has emptied the event's path, pasted text and files.
 * @param {() => void} call
 * @param {unknown} event
 * @param {boolean} [defaultPrevented] The value before the first attempt.
 */
function later(call, event, defaultPrevented = event instanceof Event && event.defaultPrevented) {
  if (!(event instanceof Event)) return call;
  const path = event.composedPath();
  const kept = { composedPath: () => path, currentTarget: event.currentTarget, defaultPrevented };
  for (const name of ['clipboardData', 'dataTransfer']) if (event[name]) kept[name] = copyOfTransfer(event[name]);
  return () => {
    for (const [name, value] of Object.entries(kept)) Object.defineProperty(event, name, { value, configurable: true });
    // The app reads the address, which a drag may have changed since.
    if (event instanceof HashChangeEvent) history.replaceState(null, '', event.newURL);
    call();
  };
}

/** A drag whose beginning waits has no listeners yet. Its end is recorded for them, or the marker would stay on the pointer. */
function recordRelease({ pointerId }) {
  const listening = new AbortController();
  const record = (event) => {
    if (event.pointerId !== pointerId) return;
    listening.abort();
    if (!waiting.length) return;
    for (const type of ['pointermove', event.type]) waiting.push({ call: () => dispatchEvent(new PointerEvent(type, event)) });
  };
  for (const type of ['pointerup', 'pointercancel']) addEventListener(type, record, { capture: true, signal: listening.signal });
}

/**
 * Runs a call now if the first part suffices, and otherwise when the second has arrived.
 * @param {(call: () => void) => boolean} attempt
 * @param {() => void} call
 * @param {Function} entry The listener or callback that the browser has called.
 * @param {unknown} [argument] Its first argument.
 */
function runOrWait(attempt, call, entry, argument) {
  const event = argument instanceof Event ? argument : undefined;
  const isSame = (other) => other.entry === entry && other.event?.target === event?.target;
  const [isText, wasWaiting, wasPrevented] = [TEXT_EVENTS.includes(event?.type), waiting.length, event?.defaultPrevented];
  // The app still takes the button for pressed, and would move the marker.
  if (isPointing(event) && waiting.some((other) => other.event?.type === 'pointerup')) return;
  if (!isText) waiting = waiting.filter((other) => !isSame(other));
  if (waiting.some(isSame) || !attempt(call)) {
    // The browser would replace the page by the file.
    if (event instanceof DragEvent && event.dataTransfer?.types.includes('Files')) event.preventDefault();
    if (event instanceof PointerEvent && event.type === 'pointerdown') recordRelease(event);
    if (!isPointing(event)) waiting.push({ call: later(call, event, wasPrevented), entry, event });
  }
  if (!waiting.length !== !wasWaiting) showProgress();
}

/** Runs the waiting calls in their order, each in a task of its own, as the browser would have. */
async function runWaiting() {
  while (waiting.length) {
    try {
      waiting.shift().call();
    } catch (error) {
      reportError(error);
    }
    await new Promise((resolve) => setTimeout(resolve));
  }
  showProgress();
  dispatchEvent(new Event('crashpoint-whole'));
}
