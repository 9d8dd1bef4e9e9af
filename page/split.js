// Runs the Wasm module while only its first part has arrived. `tools/two-parts.mjs` appends the constant SECOND_PART, the files of
// `page/split/` and this one to the script that wasm-bindgen writes, some of whose functions are wrapped here.
//
// Wasm cannot wait in the middle of a call, and nobody knows before a call whether it needs the second part. So each call from the
// browser (start, event, timer, promise) is a transaction, a *turn*. A turn that reaches a missing function is rolled back, waits,
// and runs again when the part has arrived. Other turns go on meanwhile.

/**
 * @typedef {object} Turn
 * @property {Array<() => void>} calls The browser's call, then the microtasks and events that it has caused.
 * @property {Array<() => void>} onCommit
 * @property {Array<() => void>} onRollback Run last to first.
 * @property {number} began Time in milliseconds.
 * @property {boolean} isIncomplete A function of the second part was called.
 */
/** @type {Turn | undefined} */
let turn;
/** The second part is instantiated: calls are plain calls. */
let isWhole = false;
/** @type {Array<{ own: Function, isDropped: boolean }>} Closures from before that, kept so that no destructor runs outside a turn. */
const earlyClosures = [];

const [ownImports, ownStart, ownHandleError] = [__wbg_get_imports(), __wbg_finalize_init, handleError];

function abortTurn() {
  turn.isIncomplete = true;
  throw new Error('the second part of the module is missing');
}

/**
 * Runs a call as a turn. Returns false if it was rolled back.
 * @param {() => void} call
 */
function attempt(call) {
  const [restoreInstance, page, errors] = [saveInstance(wasm), watchPage(), []];
  const current = (turn = { calls: [call], onCommit: [], onRollback: [], began: Date.now(), isIncomplete: false });
  for (const next of current.calls) {
    try {
      next();
    } catch (error) {
      if (current.isIncomplete) break;
      errors.push(error);
    }
  }
  if (current.isIncomplete) {
    current.onRollback.reverse().forEach((undo) => undo());
    page.restore();
    useInstance(restoreInstance(new WebAssembly.Instance(wasmModule, __wbg_get_imports()).exports), wasmModule);
  }
  page.stop();
  turn = undefined;
  if (!current.isIncomplete) current.onCommit.forEach((effect) => effect());
  errors.forEach((error) => reportError(error));
  return !current.isIncomplete;
}

/** Points wasm-bindgen's script at an instance, without running its main function. */
function useInstance(exports, module) {
  ownStart({ exports: Object.create(exports, { __wbindgen_start: { value() {} } }) }, module);
  wasm = exports;
}

/** Adapts a function that Wasm imports, so that a turn that calls it can be rolled back. */
function transactional(name, own) {
  const inTurn = (instead) => (...args) => (turn ? instead : own)(...args);
  // Yew updates and draws in a microtask, which must be rolled back together with its event.
  if (/^\s*queueMicrotask\(/m.test(own)) return inTurn((task) => turn.calls.push(task));
  // After 16 ms Yew's scheduler would continue in a turn of its own. If that one waited, all later messages would.
  if (/\bDate\.now\(\)/.test(own)) return inTurn(() => turn.began);
  // These cannot be undone. Their opposites need no undoing: a closure from a turn that was rolled back does nothing.
  if (/^__wbg_(clear(Timeout|Interval)|cancelAnimationFrame|removeEventListener|disconnect|unobserve|terminate)_/.test(name)) {
    return inTurn((...args) => turn.onCommit.push(() => own(...args)));
  }
  const [, property] = /^\s*arg0\.(\w+) = /m.exec(own) ?? [];
  if (!property) return own;
  return (target, ...args) => {
    if (hasWaitingInput(target, property)) return;
    const before = turn && target[property];
    turn?.onRollback.push(() => { target[property] = before; });
    own(target, ...args);
  };
}

/** Adapts a function that makes closures. They are the only way from the browser into Wasm. */
const entering = (make) => (...made) => {
  if (isWhole) return make(...made);
  const closure = { own: make(...made), isDropped: false };
  let isLive = true;
  earlyClosures.push(closure);
  turn.onRollback.push(() => { isLive = false; });
  const entry = (...args) => {
    const call = () => isLive && closure.own(...args);
    if (isWhole) return call();
    // A call from inside a turn, as `focus()` causes one, follows in the same turn.
    if (turn) turn.calls.push(later(call, args[0]));
    else if (isLive) runOrWait(attempt, call, entry, args[0]);
  };
  entry._wbg_cb_unref = () => {
    const drop = () => {
      isLive = false;
      closure.isDropped = true;
    };
    if (turn) return void turn.onCommit.push(drop);
    drop();
    closure.own._wbg_cb_unref();
  };
  return entry;
};

const imports = Object.fromEntries(Object.entries(ownImports).map(([space, functions]) =>
  [space, Object.fromEntries(Object.entries(functions).map(([name, own]) => [name, transactional(name, own)]))]));
__wbg_get_imports = () => ({ ...imports, parts: { complete: abortTurn } });
// wasm-bindgen writes only the functions that the module uses.
if (typeof makeClosure === 'function') makeClosure = entering(makeClosure);
if (typeof makeMutClosure === 'function') makeMutClosure = entering(makeMutClosure);
// An import that hands exceptions to Rust must not hand over this one.
handleError = (call, args) => {
  const result = ownHandleError(call, args);
  return turn?.isIncomplete ? abortTurn() : result;
};

__wbg_finalize_init = async (instance, module) => {
  useInstance(instance.exports, module);
  // Requested only now, so that it does not slow down the first part.
  const whole = download(new URL(SECOND_PART, import.meta.url), showProgress).then(async (second) => {
    // A rollback may replace the first instance meanwhile.
    for (let first; first !== wasm;) await WebAssembly.instantiate(second, { ...imports, first: (first = wasm) });
    isWhole = true;
    earlyClosures.filter(({ isDropped }) => isDropped).forEach(({ own }) => own._wbg_cb_unref());
    await runWaiting();
  });
  const start = () => wasm.__wbindgen_start();
  // A worker needs the second part for all that it does.
  if (typeof document === 'undefined') await whole.then(start);
  else await new Promise((started) => runOrWait(attempt, () => { start(); afterTurn(started); }, start));
  return wasm;
};

/** Runs an effect if and when the running call has succeeded. */
function afterTurn(effect) {
  if (turn) turn.onCommit.push(effect);
  else effect();
}
