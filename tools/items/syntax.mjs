// Writes the types, bounds and generic parameters of rustdoc's JSON as Rust.

/** @typedef {import('./paths.mjs').Json} Json */

/** A type of the crate that has no public path. */
export class Unnameable extends Error {}

export class Syntax {
  /**
   * @param {Json} crate
   * @param {Map<number, string>} paths The public path of each item.
   * @param {{ self?: string, elided?: string, isStatic?: boolean }} context What stands for `Self` and for an elided lifetime, and
   *   whether named lifetimes become `'static`.
   */
  constructor(crate, paths, context = {}) {
    this.crate = crate;
    this.paths = paths;
    this.context = context;
  }

  /** @param {Syntax['context']} changes */
  with(changes) {
    return new Syntax(this.crate, this.paths, { ...this.context, ...changes });
  }

  /** @type {(name: string | null) => string} */
  lifetime(name) {
    if (!name || name === "'_") return this.context.elided ?? "'_";
    return this.context.isStatic ? "'static" : name;
  }

  /** @type {(path: Json) => string} */
  path({ id, args }) {
    const { crate_id: owner, path } = this.crate.paths[id] ?? { crate_id: 0 };
    if (owner === 0 && !this.paths.has(id)) throw new Unnameable();
    if (owner === 0) return this.paths.get(id) + this.arguments(args);
    // Rustdoc gives the module that defines an item. The standard library exports it from its first module, other crates from their root.
    const start = ['core', 'alloc', 'std'].includes(path[0]) ? `std::${path[1]}` : path[0].replace(/_(core|builder)$/, '');
    return `::${start}::${path.at(-1)}${this.arguments(args)}`;
  }

  /** @type {(args: Json) => string} */
  arguments(args) {
    if (args?.parenthesized) return this.signature(args.parenthesized.inputs, args.parenthesized.output);
    const { args: list = [], constraints = [] } = args?.angle_bracketed ?? {};
    const all = [
      ...list.map((one) => (one.type ? this.type(one.type) : one.const?.expr ?? this.lifetime(one.lifetime))),
      ...constraints.map(({ name, binding }) => (binding.equality ? `${name} = ${this.type(binding.equality.type)}` : `${name}: ${this.bounds(binding.constraint)}`)),
    ];
    return all.length > 0 ? `<${all.join(', ')}>` : '';
  }

  /** @type {(inputs: Json[], output: Json) => string} That of a closure, which has elided lifetimes of its own. */
  signature(inputs, output) {
    const inner = this.with({ elided: undefined });
    return `(${inputs.map((type) => inner.type(type)).join(', ')})${output ? ` -> ${inner.operand(output)}` : ''}`;
  }

  /** @type {(parameters: Json[]) => string} */
  binder(parameters) {
    return parameters.length > 0 ? `for${this.parameterNames({ params: parameters })} ` : '';
  }

  /** @type {(bounds: Json[]) => string} */
  bounds(bounds) {
    return bounds.map(({ trait_bound: bound, outlives, use }) => {
      if (use) return `use<${use.map((one) => one.param ?? this.lifetime(one.lifetime)).join(', ')}>`;
      if (outlives) return this.lifetime(outlives);
      return `${this.binder(bound.generic_params)}${bound.modifier === 'maybe' ? '?' : ''}${this.path(bound.trait)}`;
    }).join(' + ');
  }

  /** @type {(type: Json) => string} A type after `&`, where a sum needs parentheses. */
  operand(type) {
    return type.dyn_trait || type.impl_trait ? `(${this.type(type)})` : this.type(type);
  }

  /** @type {(type: Json) => string} */
  type(type) {
    const [[kind, inner]] = Object.entries(type);
    switch (kind) {
      case 'primitive': return inner === 'never' ? '!' : inner;
      case 'generic': return inner === 'Self' ? this.context.self ?? inner : inner;
      case 'resolved_path': return this.path(inner);
      case 'tuple': return `(${inner.map((one) => this.type(one)).join(', ')}${inner.length === 1 ? ',' : ''})`;
      case 'slice': return `[${this.type(inner)}]`;
      case 'array': return `[${this.type(inner.type)}; ${inner.len}]`;
      case 'borrowed_ref': return `&${`${this.lifetime(inner.lifetime)} `.replace("'_ ", '')}${inner.is_mutable ? 'mut ' : ''}${this.operand(inner.type)}`;
      case 'impl_trait': return `impl ${this.bounds(inner)}`;
      case 'dyn_trait': {
        const traits = inner.traits.map((one) => this.binder(one.generic_params) + this.path(one.trait));
        return `dyn ${[...traits, ...(inner.lifetime ? [this.lifetime(inner.lifetime)] : [])].join(' + ')}`;
      }
      case 'function_pointer': return `${this.binder(inner.generic_params)}fn${this.signature(inner.sig.inputs.map(([, one]) => one), inner.sig.output)}`;
      case 'qualified_path': return `<${this.type(inner.self_type)} as ${this.path(inner.trait)}>::${inner.name}`;
      default: throw new Error(`tools/items/syntax.mjs cannot write a type of the kind ${kind}`);
    }
  }

  /** @type {(generics: Json) => string} */
  parameterNames({ params }) {
    const names = params.filter((one) => !one.kind.type?.is_synthetic).map((one) => one.name);
    return names.length > 0 ? `<${names.join(', ')}>` : '';
  }

  /** @type {(lists: Json[], extra?: string[]) => string} Declares the parameters of several lists as one. */
  generics(lists, extra = []) {
    const declared = lists.flatMap(({ params }) => params).filter((one) => !one.kind.type?.is_synthetic).map(({ name, kind }) => {
      if (kind.const) return `const ${name}: ${this.type(kind.const.type)}`;
      const bounds = kind.lifetime ? kind.lifetime.outlives.join(' + ') : this.bounds(kind.type.bounds);
      return bounds ? `${name}: ${bounds}` : name;
    });
    const all = [...extra, ...declared].sort((one, other) => Number(other.startsWith("'")) - Number(one.startsWith("'")));
    return all.length > 0 ? `<${all.join(', ')}>` : '';
  }

  /** @type {(lists: Json[]) => string} */
  where(lists) {
    const clauses = lists.flatMap((list) => list.where_predicates).map(({ bound_predicate: bound, lifetime_predicate: longer }) => (
      bound ? `${this.binder(bound.generic_params)}${this.type(bound.type)}: ${this.bounds(bound.bounds)}` : `${longer.lifetime}: ${longer.outlives.join(' + ')}`));
    return clauses.length > 0 ? ` where ${clauses.join(', ')}` : '';
  }
}
