// Reports the code that neither the program nor the page uses: `node tools/dead-code.mjs NATIVE.json WASM.json`.
//
// Each file has the JSON messages of one build. `make dead-code` writes them. One build alone would also report all that only the other uses.
import { readFileSync } from 'node:fs';

/**
 * A place in a message of the compiler.
 * @typedef {{ file_name: string, line_start: number, byte_start: number, byte_end: number, is_primary: boolean }} Span
 */

/**
 * An unused item. `owners` has the struct or enum of a field or variant.
 * @typedef {{ span: Span, owners: Span[], message: string }} UnusedItem
 */

/**
 * @param {string} file
 * @returns {UnusedItem[]}
 */
function unusedItems(file) {
  const lines = readFileSync(file, 'utf8').split('\n').filter(Boolean);
  /** @type {{ message: string, code?: { code: string }, spans: Span[] }[]} */
  const messages = lines.map((line) => JSON.parse(line).message);
  // The lint also reports useless assignments, which the macros of clap write.
  const warnings = messages.filter((entry) => entry?.code?.code === 'dead_code' && entry.message.includes(' never '));
  return warnings.flatMap(({ message, spans }) => {
    const owners = spans.filter((span) => !span.is_primary);
    return spans.filter((span) => span.is_primary).map((span) => ({ span, owners, message }));
  });
}

/**
 * @param {Span} inner
 * @param {Span} outer
 * @returns {boolean}
 */
function isWithin(inner, outer) {
  return inner.file_name === outer.file_name && outer.byte_start <= inner.byte_start && inner.byte_end <= outer.byte_end;
}

/**
 * Returns the items of one build that the other does not use either. Of an unused type the compiler names no fields or variants.
 * @param {UnusedItem[]} items
 * @param {UnusedItem[]} others
 * @param {string} room The room that only this build has.
 * @returns {UnusedItem[]}
 */
function deadItems(items, others, room) {
  /** @param {Span} span */
  const isUnusedThere = (span) => others.some((other) => isWithin(span, other.span));
  /** @param {Span} span */
  const isInRoom = (span) => span.file_name.split(/[./\\]/)[1] === room;
  return items.filter(({ span, owners }) => isInRoom(span) || isUnusedThere(span) || owners.some(isUnusedThere));
}

const files = process.argv.slice(2);
if (files.length !== 2) {
  console.error('usage: node tools/dead-code.mjs NATIVE.json WASM.json');
  process.exit(2);
}

const [native, wasm] = files.map(unusedItems);
const dead = [...deadItems(native, wasm, 'cli'), ...deadItems(wasm, native, 'app')];
const places = new Map(dead.map(({ span, message }) => [`${span.file_name}:${span.line_start}`, message]));
for (const [place, message] of places) console.error(`${place}: ${message}`);
if (places.size > 0) {
  console.error('Neither the program nor the page uses these. Delete them, or move them to the tests that need them.');
  process.exit(1);
}
