// Uses the page at random, and prints its memory and its errors: `node benches/soak.mjs DIST [MINUTES]`.
import { withChromium } from '../tools/chromium.mjs';

const [folder, minutes = 60] = process.argv.slice(2);

/** Runs in the page: clicks, drags and types for a minute. */
async function useForAMinute() {
  const one = (list) => list[Math.floor(Math.random() * list.length)];
  const any = (selector) => one([...(document.querySelector(':modal') ?? document).querySelectorAll(selector)].filter((each) => each.checkVisibility()));
  const rest = () => new Promise((resolve) => setTimeout(resolve, 300));
  const point = (target, kind, place) => {
    const { x, y } = place?.getBoundingClientRect() ?? { x: 0, y: 0 };
    target?.dispatchEvent(new PointerEvent(kind, { bubbles: true, pointerId: 7, buttons: 1, clientX: x + 9, clientY: y + 9 }));
  };
  const click = (selector) => () => any(selector)?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
  const drag = async () => {
    const marker = any('.marker-target');
    point(marker, 'pointerdown', marker);
    for (const kind of ['pointermove', 'pointermove', 'pointerup']) await rest().then(() => point(window, kind, any('.cell')));
  };
  const type = () => {
    const field = any('.program-field');
    if (!field) return;
    field.focus();
    field.selectionStart = field.selectionEnd = Math.random() * field.value.length;
    document.execCommand('insertText', false, one([' ', '1', 'x', '\n']));
  };
  const actions = [click('button:enabled, .cell'), click('button:enabled'), click('.tab'), click('.header-scenario, .preset'), drag, type];
  for (const end = Date.now() + 60_000; Date.now() < end; await rest()) await one(actions)();
}

await withChromium(folder, async (openTab) => {
  const tab = await openTab(1280, 860);
  await tab.load('');
  await tab.started();
  await tab.run(() => {
    window.errors = [];
    console.error = (...parts) => errors.push(parts.join(' '));
    for (const kind of ['error', 'unhandledrejection', 'crashpoint-panic']) {
      addEventListener(kind, (event) => errors.push(String(event.message ?? event.reason ?? event.detail)));
    }
  });
  let first;
  for (let minute = 1; minute <= minutes; minute++) {
    await tab.run(useForAMinute);
    await tab.send('HeapProfiler.collectGarbage');
    const { usedSize, embedderHeapUsedSize = 0 } = await tab.send('Runtime.getHeapUsage');
    const wasm = await tab.run(async () => (await wasmBindings.default()).memory.buffer.byteLength);
    const all = usedSize + embedderHeapUsedSize + wasm;
    first ??= all;
    const errors = await tab.run(() => errors.splice(0));
    console.log(`minute ${minute}: ${all >> 20} MiB (Wasm ${wasm >> 20}), ${(all / first).toFixed(2)} of the first`, ...errors);
    if (errors.length) process.exitCode = 1;
  }
});
