// Saves and restores what a turn changes: the Wasm instance and the page. Part of `page/split.js`.
//
// Effects outside of both (storage, clipboard, history entries) stay, and happen again when the turn is repeated.

/** @typedef {{ memory: WebAssembly.Memory, __wbindgen_externrefs: WebAssembly.Table }} StateExports */

const WASM_PAGE_BYTES = 65_536;
/** Used again for each turn: a drag has many. */
let savedMemory = new Uint8Array();

/**
 * Saves memory and JavaScript references between two calls, when the only mutable global, the stack pointer, has its initial value.
 * Returns a function that writes them into a new instance: memory and tables of the old one cannot shrink.
 * @param {StateExports} exports
 * @returns {(fresh: StateExports) => StateExports}
 */
function saveInstance({ memory, __wbindgen_externrefs: table }) {
  if (savedMemory.length !== memory.buffer.byteLength) savedMemory = new Uint8Array(memory.buffer.byteLength);
  savedMemory.set(new Uint8Array(memory.buffer));
  const references = Array.from({ length: table.length }, (_, index) => table.get(index));
  return (fresh) => {
    fresh.memory.grow((savedMemory.length - fresh.memory.buffer.byteLength) / WASM_PAGE_BYTES);
    new Uint8Array(fresh.memory.buffer).set(savedMemory);
    fresh.__wbindgen_externrefs.grow(references.length - fresh.__wbindgen_externrefs.length);
    references.forEach((value, index) => fresh.__wbindgen_externrefs.set(index, value));
    return fresh;
  };
}

/** @param {Omit<MutationRecord, 'target' | 'addedNodes'> & { target: any, addedNodes: any }} change Its type decides the class of the nodes. */
function undoChange({ type, target, addedNodes, removedNodes, nextSibling, attributeName, attributeNamespace, oldValue }) {
  if (type === 'characterData') {
    target.data = oldValue;
  } else if (type === 'childList') {
    addedNodes.forEach((node) => node.remove());
    removedNodes.forEach((node) => target.insertBefore(node, nextSibling));
  } else if (oldValue !== null) {
    target.setAttributeNS(attributeNamespace, attributeName, oldValue);
  } else if (attributeName === 'open' && target.localName === 'dialog') {
    // Without its attribute, a modal dialog would still block the page.
    target.close();
  } else {
    target.removeAttributeNS(attributeNamespace, attributeName);
  }
}

/**
 * Records changes of the document, the focus and the address, until the next microtask.
 * @returns {{ restore: () => void, stop: () => void }}
 */
function watchPage() {
  const focused = /** @type {HTMLElement | null} */ (document.activeElement);
  const [address, observer] = [location.href, new MutationObserver(() => {})];
  observer.observe(document, { subtree: true, childList: true, attributeOldValue: true, characterDataOldValue: true });
  return {
    restore() {
      observer.takeRecords().reverse().forEach(undoChange);
      if (document.activeElement !== focused) focused?.focus({ preventScroll: true });
      if (location.href !== address) history.replaceState(null, '', address);
    },
    stop: () => observer.disconnect(),
  };
}
