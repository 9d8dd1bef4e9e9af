// The list of tools/items.mjs compiles against the library that it was made from, and against no library that breaks a user's program.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';

const LIBRARY = `
#[doc(hidden)]
pub mod hidden {
    pub use crate::private::*;
    pub use crate::private::Kind as Former;
}
mod private {
    #[derive(Clone)]
    pub enum Kind { Lost, Late(u32), Wrong { value: String } }
    #[non_exhaustive]
    pub enum Open { First }
    pub struct Report { pub count: u8 }
    pub struct Run { pub name: String, steps: u8 }
    impl Run {
        pub fn find<T: AsRef<str>>(&self, _name: T, _other: &str) -> Option<&str> { None }
    }
    pub trait Judge { fn judge(&self, run: &Run) -> bool; }
    pub const LIMIT: usize = 1;
}`;

const folder = mkdtempSync(join(tmpdir(), 'crashpoint-'));
after(() => rmSync(folder, { recursive: true }));
const [source, list] = [join(folder, 'sample.rs'), join(folder, 'items.rs')];
const COMMON = ['--edition=2024', '--crate-type=lib', '--cap-lints=allow', '--out-dir', folder];

/**
 * Adds the items of a library to a list, and returns the text of the list.
 * @param {string} file
 * @param {string} library
 * @param {string} commit
 */
function extend(file, library, commit) {
  writeFileSync(source, library);
  const env = { ...process.env, RUSTC_BOOTSTRAP: '1' };
  execFileSync('rustdoc', [...COMMON, '-Zunstable-options', '--output-format=json', '--document-hidden-items', source], { env });
  execFileSync('node', ['tools/items.mjs', join(folder, 'sample.json'), file, commit]);
  return readFileSync(file, 'utf8');
}

const firstList = extend(list, LIBRARY, 'first');

/**
 * Returns the compiler's errors for a list, after a change to the library.
 * @param {string} old
 * @param {string} changed
 * @param {string} file
 */
function errorsAfter(old, changed, file = list) {
  assert.ok(LIBRARY.includes(old), old);
  writeFileSync(source, LIBRARY.replace(old, changed));
  execFileSync('rustc', [...COMMON, '--emit=metadata', source]);
  const library = `--extern=sample=${join(folder, 'libsample.rmeta')}`;
  return spawnSync('rustc', [...COMMON, '--emit=metadata', library, file], { encoding: 'utf8' }).stderr;
}

for (const [name, old, changed] of [
  ['no change', '', ''],
  ['a variant of an enum that is not exhaustive', 'First', 'First, Second'],
  ['a field beside a private one', 'steps: u8', 'steps: u8, pub more: u8'],
  ['a method with a body', 'bool; }', 'bool; fn more(&self) {} }'],
]) {
  test(`the list compiles after ${name}`, () => assert.equal(errorsAfter(old, changed), ''));
}

for (const [name, old, changed, error] of [
  ['a new variant', 'Lost,', 'Lost, Doubt,', 'E0004'],
  ['a new field of a variant', 'value: String', 'value: String, more: u8', 'E0027'],
  ['a new field of a struct that users build', 'count: u8', 'count: u8, pub more: u8', 'E0027'],
  ['another type of a field', 'Late(u32)', 'Late(u64)', 'E0308'],
  ['another type of a constant', 'LIMIT: usize', 'LIMIT: u8', 'E0308'],
  ['a stricter bound', 'T: AsRef<str>', 'T: AsRef<str> + Copy', 'E0277'],
  ['a new required method', 'bool; }', 'bool; fn more(&self); }', 'E0046'],
  ['a lost trait', '#[derive(Clone)]', '', 'E0277'],
  ['a lost alias', 'pub use crate::private::Kind as Former;', '', 'E0432'],
]) {
  test(`the list does not compile after ${name}`, () => assert.match(errorsAfter(old, changed), new RegExp(error)));
}

const laterList = join(folder, 'later.rs');

/** @type {(old: string, changed: string) => string} Extends a copy of the list for a release with this change, and returns its text. */
function listAfter(old, changed) {
  assert.ok(LIBRARY.includes(old), old);
  copyFileSync(list, laterList);
  return extend(laterList, LIBRARY.replace(old, changed), 'second');
}

test('a release without new items leaves the list as it is', () => assert.equal(listAfter('', ''), firstList));

test('a new item adds only its own lines, although it sorts first', () => {
  const [old, changed] = ['pub const LIMIT', 'pub const AGE: u8 = 1; pub const LIMIT'];
  const added = `
// Added for second.
use sample::hidden::AGE as _;
const _: () = { fn check() { let _: &u8 = &hidden::AGE; } };
`;
  assert.equal(listAfter(old, changed), firstList + added);
  assert.equal(errorsAfter(old, changed, laterList), '');
});

test('a removed item stays in the list', () => assert.equal(listAfter('pub const LIMIT: usize = 1;', ''), firstList));

test('to extend the list does not permit a new variant', () => {
  listAfter('Lost,', 'Lost, Doubt,');
  assert.match(errorsAfter('Lost,', 'Lost, Doubt,', laterList), /E0004/);
});
