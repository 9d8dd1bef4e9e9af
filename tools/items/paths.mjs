// Finds the paths under which users can name the items of a crate.

/** @typedef {any} Json A part of rustdoc's JSON, which the crate rustdoc-types describes. */

/**
 * Returns the items of a module by their names, with those of its `pub use`. A module and a function can have the same name.
 * @param {Json} crate
 * @param {Json} module
 * @returns {[string, number][]}
 */
function members(crate, module) {
  /** @type {[string, number][]} */
  const own = [];
  const globbed = [];
  for (const item of (module.inner.module?.items ?? module.inner.enum.variants).map((id) => crate.index[id])) {
    const { use } = item.inner;
    if (use?.is_glob) globbed.push(...members(crate, crate.index[use.id]));
    else if (!item.inner.module?.is_stripped) own.push(use ? [use.name, use.id] : [item.name, item.id]);
  }
  return [...own, ...globbed.filter(([name]) => !own.some(([known]) => known === name))];
}

/**
 * Returns the names in each module, and the shortest path of each item. Paths are relative to the crate.
 * @param {Json} crate
 * @param {(path: string, item: Json) => boolean} isPromised
 * @returns {{ byModule: Map<string, string[]>, shortest: Map<number, string> }}
 */
export function publicPaths(crate, isPromised) {
  const byModule = new Map();
  const shortest = new Map();
  /** @type {[string, Json][]} */
  const modules = [['', crate.index[crate.root]]];
  for (const [folder, module] of modules) {
    const names = new Set();
    for (const [name, id] of members(crate, module)) {
      const [path, item] = [folder ? `${folder}::${name}` : name, crate.index[id]];
      if (item && !isPromised(path, item)) continue;
      names.add(name);
      if (item?.inner.module) modules.push([path, item]);
      else if (!shortest.has(id) || path.length < shortest.get(id).length) shortest.set(id, path);
    }
    if (names.size > 0) byModule.set(folder, [...names].sort());
  }
  return { byModule, shortest };
}
