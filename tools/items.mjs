// Extends a Rust file that compiles only while the library keeps all that was public: `node tools/items.mjs RUSTDOC.json LIST.rs COMMIT`.
// Each line is one check that needs no other. The tool appends those that the list lacks, and changes no line.
// `make list-items` calls it. Tools such as cargo-semver-checks pass over hidden items, but ours are promised too.
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { publicPaths } from './items/paths.mjs';
import { Syntax, Unnameable } from './items/syntax.mjs';

/** @typedef {import('./items/paths.mjs').Json} Json */

const FORMAT_VERSION = 57;
/** Users cannot name the first two, and the others are not promised. */
const IGNORED_TRAITS = ['StructuralPartialEq', 'TrivialClone', 'Freeze', 'Unpin', 'UnsafeUnpin', 'UnwindSafe', 'RefUnwindSafe'];

const [file, listFile, commit] = process.argv.slice(2);
if (!commit) {
  console.error('usage: node tools/items.mjs RUSTDOC.json LIST.rs COMMIT');
  process.exit(2);
}
/** @type {Json} */
const crate = JSON.parse(readFileSync(file, 'utf8'));
if (crate.format_version !== FORMAT_VERSION) {
  console.error(`${file} has format ${crate.format_version}. Adapt tools/items.mjs, which reads format ${FORMAT_VERSION}.`);
  process.exit(2);
}

/** @type {(path: string, item: Json) => boolean} The page's view types and the generated texts change with the page. */
const isPromised = (path, item) => !/(^|::)columns$/.test(path) && !(item.inner.function && item.span?.filename.endsWith('/out/texts.rs'));
const { byModule, shortest } = publicPaths(crate, isPromised);
const plain = new Syntax(crate, shortest);
/** @type {(ids: (number | null)[]) => Json[]} Private fields have no id. */
const items = (ids) => ids.filter((id) => id !== null).map((id) => crate.index[id]);
/** @type {(item: Json) => boolean} */
const isOpen = (item) => item.attrs.includes('non_exhaustive');

/**
 * Returns a text, or the fallback if it needs a type that users cannot name.
 * @param {() => string} write
 * @param {string} fallback
 */
function or(write, fallback = '') {
  try {
    return write();
  } catch (error) {
    if (error instanceof Unnameable) return fallback;
    throw error;
  }
}

/**
 * Returns the pattern of a struct or variant, and statements about the types of its fields. Without `..` the pattern stops a new field.
 * @param {string} path
 * @param {Json} item
 * @param {Json} kind
 * @param {Syntax} syntax
 * @returns {[string, string]}
 */
function pattern(path, item, kind, syntax) {
  if (typeof kind === 'string') return [isOpen(item) ? `${path} { .. }` : path, ''];
  const named = kind.plain ?? kind.struct;
  const fields = items(kind.tuple ?? named.fields);
  const hasMore = isOpen(item) || (named ? named.has_stripped_fields : kind.tuple.includes(null));
  const bound = fields.map((field) => (named ? field.name : `${field.name}: _${field.name}`));
  const typed = fields.map((field) => or(() => `let _: &${syntax.operand(field.inner.struct_field)} = ${named ? '' : '_'}${field.name}; `));
  return [`${path} { ${[...bound, ...(hasMore ? ['..'] : [])].join(', ')} }`, typed.join('')];
}

/** @type {(path: string, item: Json) => string} A complete `match`, which stops a new variant. */
function matchOf(path, item) {
  const { generics, variants, kind } = item.inner.enum ?? item.inner.struct;
  const self = path + plain.parameterNames(generics);
  const syntax = plain.with({ self });
  const cases = variants ? items(variants).map((one) => pattern(`${path}::${one.name}`, one, one.inner.variant.kind, syntax)) : [pattern(path, item, kind, syntax)];
  if (variants && isOpen(item)) cases.push(['_', '']);
  const arms = cases.map(([left, right]) => `${left} => { ${right}}`).join(' ');
  return `${syntax.generics([generics])}(value: &${self})${syntax.where([generics])} { match value { ${arms} } }`;
}

/**
 * Returns a function with the signature of another one, which it calls.
 * @param {string} callee
 * @param {Json} item
 * @param {Syntax} syntax
 * @param {Json[]} outer The generics of the `impl` or trait.
 * @param {string[]} extra Further generic parameters.
 */
function callOf(callee, item, syntax = plain, outer = [], extra = []) {
  const { sig, generics } = item.inner.function;
  // A method's result borrows from `self`. As a function, it has to say so.
  const borrowing = syntax.with({ elided: "'own" });
  const isMethod = sig.inputs[0]?.[0] === 'self' && sig.inputs[0][1].borrowed_ref;
  const output = or(() => (sig.output ? ` -> ${borrowing.type(sig.output)}` : ''));
  const isBorrowed = /'own\b/.test(output);
  const types = sig.inputs.map(([, type], at) => or(() => (isBorrowed && (at === 0 || !isMethod) ? borrowing : syntax).type(type)));
  const parameters = types.flatMap((type, at) => (type ? [`a${at}: ${type}`] : []));
  const turbofish = plain.parameterNames({ params: generics.params.filter((one) => !one.kind.lifetime) });
  const call = `${callee}${turbofish && '::'}${turbofish}(${types.map((type, at) => (type ? `a${at}` : 'any()')).join(', ')})`;
  const all = [...outer, generics];
  return `${syntax.generics(all, [...(isBorrowed ? ["'own"] : []), ...extra])}(${parameters.join(', ')})${output}${syntax.where(all)} { ${call}${output ? '' : ';'} }`;
}

/** @type {(type: Json, path: string, syntax?: Syntax) => string} */
const constantOf = (type, path, syntax = plain) => `() { let _: &${or(() => syntax.operand(type), '_')} = &${path}; }`;

/** @type {(ids: number[]) => string[]} The methods, constants and traits of a type. */
function membersOf(ids) {
  const found = [];
  /** @type {Map<string, string[]>} */
  const traits = new Map();
  for (const { inner: { impl } } of items(ids)) {
    if (impl.trait) {
      const isConcrete = !impl.blanket_impl && !impl.is_negative && impl.generics.params.every((one) => one.kind.lifetime);
      const fixed = plain.with({ elided: "'static", isStatic: true });
      const [self, trait] = isConcrete ? [or(() => fixed.type(impl.for)), or(() => fixed.path(impl.trait))] : [];
      if (self && trait && !IGNORED_TRAITS.includes(trait.split('::').at(-1))) traits.set(self, [...(traits.get(self) ?? []), trait]);
      continue;
    }
    const self = or(() => plain.with({ elided: "'inner" }).type(impl.for));
    const syntax = plain.with({ self });
    for (const member of self ? items(impl.items) : []) {
      const path = `<${self}>::${member.name}`;
      const constant = member.inner.assoc_const;
      found.push(constant ? constantOf(constant.type, path, syntax) : callOf(path, member, syntax, [impl.generics], /'inner\b/.test(self) ? ["'inner"] : []));
    }
  }
  return [...found, ...[...traits].map(([self, list]) => `() { fn has<T: ?Sized + ${list.sort().join(' + ')}>() {} has::<${self}>(); }`)];
}

/** @type {(path: string, item: Json) => string[]} Calls of a trait's methods, and an implementation, which stops a new required method. */
function usesOfTrait(path, item) {
  const { generics, bounds, items: ids, implementations } = item.inner.trait;
  const trait = path + plain.parameterNames(generics);
  const methods = items(ids).filter((member) => member.inner.function);
  const calls = methods.map((method) => callOf(`<User as ${trait}>::${method.name}`, method, plain.with({ self: 'User' }), [generics], [`User: ${trait}`]));
  const required = () => methods.filter((method) => !method.inner.function.has_body).map(({ name, inner: { function: { sig, generics: own } } }) => {
    const parameters = sig.inputs.map(([parameter, type]) => `${parameter === 'self' ? 'self' : '_'}: ${plain.type(type)}`);
    return `fn ${name}${plain.generics([own])}(${parameters.join(', ')})${sig.output ? ` -> ${plain.type(sig.output)}` : ''}${plain.where([own])} { any() }`;
  });
  const implementation = bounds.length > 0 ? '' : or(() => `() { struct User; impl${plain.generics([generics])} ${trait} for User { ${required().join(' ')} } }`);
  return [...calls, implementation, ...membersOf(implementations.filter((id) => !shortest.has(crate.index[id].inner.impl.for.resolved_path?.id)))];
}

/** @type {(path: string, item: Json) => string[]} Functions, each without `fn` and its name. */
function usesOf(path, item) {
  const { inner } = item;
  if (inner.function) return [callOf(path, item)];
  if (inner.constant || inner.static) return [constantOf((inner.constant ?? inner.static).type, path)];
  if (inner.enum || inner.struct) return [matchOf(path, item), ...membersOf((inner.enum ?? inner.struct).impls)];
  if (inner.trait) return usesOfTrait(path, item);
  if (!inner.type_alias) return [];
  const { generics, type } = inner.type_alias;
  return [or(() => `${plain.generics([generics])}(value: ${path}${plain.parameterNames(generics)}) -> ${plain.type(type)} { value }`)];
}

/** @type {string} */
const crateName = crate.index[crate.root].name;

/** @returns {string[]} An import of each path, then the uses of each item. */
function checks() {
  const paths = [...byModule].flatMap(([module, names]) => names.map((name) => (module ? `${module}::${name}` : name)));
  const sorted = [...shortest].filter(([id]) => crate.index[id]).sort(([, one], [, other]) => (one < other ? -1 : 1));
  const functions = sorted.flatMap(([id, path]) => usesOf(path, crate.index[id])).filter(Boolean);
  // An unnamed constant is a scope, so all functions can have the same name.
  return [...paths.map((path) => `use ${crateName}::${path} as _;`), ...functions.map((text) => `const _: () = { fn check${text} };`)];
}

const HEADER = `// All that was public in a release, except the page's view types and the generated texts. \`make list-items\` adds lines; never remove one.
// It does not compile if a path, signature, field or trait is gone, if an enum has a new variant, or a struct that users build a new field.

use ${crateName}::*;

fn any<T>() -> T {
    unreachable!("never called")
}
`;

if (!existsSync(listFile)) writeFileSync(listFile, HEADER);
const listed = new Set(readFileSync(listFile, 'utf8').split('\n'));
const added = [...new Set(checks())].filter((line) => !listed.has(line));
if (added.length > 0) appendFileSync(listFile, `\n// Added for ${commit}.\n${added.join('\n')}\n`);
console.log(`new checks in ${listFile}: ${added.length}`);
