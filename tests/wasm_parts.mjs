// A module that tools/wasm-parts.mjs has split behaves as the whole one: `make parts`.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { binaryen, instrumented, split } from '../tools/wasm-parts.mjs';

/** Five functions that share a global, the memory and the table, and call each other directly and indirectly. */
const TEXT = `(module
  (type $number (func (result i32)))
  (import "page" "seven" (func $seven (result i32)))
  (memory 1)
  (data (i32.const 0) "\\05")
  (global $count (mut i32) (i32.const 0))
  (table 2 2 funcref)
  (elem (i32.const 0) $stored $counted)
  (func $stored (result i32) (i32.load8_u (i32.const 0)))
  (func $counted (result i32)
    (global.set $count (i32.add (global.get $count) (call $seven)))
    (global.get $count))
  (func $store (export "store") (param i32) (i32.store8 (i32.const 0) (local.get 0)))
  (func $at (export "at") (param i32) (result i32) (call_indirect (type $number) (local.get 0)))
  (func $both (export "both") (result i32 i32) (tuple.make 2 (call $at (i32.const 0)) (call $counted))))`;
const FUNCTIONS = [0, 1, 2, 3, 4];
const page = { seven: () => 7 };

const whole = (() => {
  const module = binaryen.parseText(TEXT);
  module.setFeatures(binaryen.Features.Multivalue);
  return module.emitBinary();
})();
const exportsOf = (bytes, imports) => new WebAssembly.Instance(new WebAssembly.Module(bytes), { page, ...imports }).exports;

/** Instantiates the first part; the second follows when it is asked for. */
function load(called) {
  const [first, second] = split(whole, new Set(called));
  const loaded = { requests: 0 };
  const complete = () => {
    loaded.requests += 1;
    exportsOf(second, { first: loaded.exports });
  };
  loaded.exports = exportsOf(first, { parts: { complete } });
  return loaded;
}

test('every split gives the results of the whole module, and asks for the second part at most once', () => {
  for (let subset = 0; subset < 2 ** FUNCTIONS.length; subset++) {
    const called = FUNCTIONS.filter((number) => (subset >> number) & 1);
    const loaded = load(called);
    const { store, at, both } = loaded.exports;
    assert.deepEqual([at(0), store(9), at(1), both(), at(1)], [5, undefined, 7, [9, 14], 21], `first part: ${called}`);
    assert.equal(loaded.requests, called.length < FUNCTIONS.length ? 1 : 0);
  }
});

test('the functions of a profile run without the second part, which leaves the memory as it is', () => {
  const called = [];
  const profiled = exportsOf(instrumented(whole), { profile: { called: (number) => called.push(number) } });
  profiled.store(9);
  profiled.at(0);
  assert.deepEqual(called, [2, 3, 0]);
  const loaded = load(called);
  loaded.exports.store(9);
  assert.deepEqual([loaded.exports.at(0), loaded.requests], [9, 0]);
  assert.deepEqual([loaded.exports.both(), loaded.requests], [[9, 7], 1]);
});
