// Divides the functions of a Wasm module between two modules that share memory, tables and globals.
// Binaryen's `wasm-split` does the same, but its npm package lacks it and Debian's version cannot read our module.
import { pathToFileURL } from 'node:url';

export const { default: binaryen } = await import(pathToFileURL(`${process.env.CRASHPOINT_BINARYEN}/node_modules/binaryen/index.js`));
const { BulkMemory, BulkMemoryOpt, Multivalue, MutableGlobals, NontrappingFPToInt, ReferenceTypes, SignExt } = binaryen.Features;
const FEATURES = BulkMemory | BulkMemoryOpt | Multivalue | MutableGlobals | NontrappingFPToInt | ReferenceTypes | SignExt;
const { i32, none, funcref } = binaryen.Type;

/** Import namespace of the second part for the exports of the first. */
const FIRST = 'first';
/** Table through which the first part calls the second. It is empty until the second part is instantiated. */
const SECOND = 'second';
const MEMORY = '0';
const [CUSTOM_SECTIONS, DATA_SECTIONS] = [[0], [11, 12]];

const list = (count, at) => Array.from({ length: count }, (_, index) => at(index));
const functions = (module) => list(module.getNumFunctions(), (index) => binaryen.getFunctionInfo(module.getFunctionByIndex(index)));
const defined = (module) => functions(module).filter((own) => !own.module);
const globals = (module) => list(module.getNumGlobals(), (index) => binaryen.getGlobalInfo(module.getGlobalByIndex(index)));
const tables = (module) => list(module.getNumTables(), (index) => binaryen.getTableInfo(module.getTableByIndex(index)));

function changed(bytes, change) {
  // Without the names of a debug build, functions are numbered, and so cannot clash with an export.
  const module = binaryen.readBinary(without(CUSTOM_SECTIONS, bytes));
  module.setFeatures(FEATURES);
  change(module);
  if (!module.validate()) throw new Error('the changed Wasm module is not valid');
  const result = module.emitBinary();
  module.dispose();
  return result;
}

/** Returns the module with a call of the import `profile.called(number)` at the beginning of each function. */
export const instrumented = (bytes) => changed(bytes, (module) => {
  defined(module).forEach(({ name, body, results }, number) => {
    const call = module.call('called', [module.i32.const(number)], none);
    binaryen.Function.setBody(module.getFunction(name), module.block(null, [call, body], results));
  });
  module.addFunctionImport('called', 'profile', 'called', i32, none);
});

/** Replaces functions by imports, and returns those of them that are still used. */
function imported(module, replaced) {
  for (const { name, params, results } of replaced) {
    module.removeFunction(name);
    module.addFunctionImport(name, FIRST, name, params, results);
  }
  // The pass keeps what is exported.
  const kept = defined(module).map(({ name }) => name);
  kept.forEach((name) => module.addFunctionExport(name, `kept ${name}`));
  module.runPasses(['remove-unused-module-elements']);
  kept.forEach((name) => module.removeExport(`kept ${name}`));
  return functions(module).filter((own) => own.module === FIRST);
}

/** Removes the sections with these ids. Binaryen has no function for it. */
function without(sections, bytes) {
  const kept = [bytes.subarray(0, 8)];
  for (let start = 8, end; start < bytes.length; start = end) {
    let size = 0;
    end = start + 1;
    for (let shift = 0, more = true; more; shift += 7, end++) [size, more] = [size | (bytes[end] & 127) << shift, bytes[end] > 127];
    end += size;
    if (!sections.includes(bytes[start])) kept.push(bytes.subarray(start, end));
  }
  return Buffer.concat(kept);
}

/** Replaces the imports from the second part by calls through its table. An empty place calls the import `parts.complete`. */
function addStubs(module, entries) {
  const place = () => module.local.get(0, i32);
  const ensure = module.if(module.ref.is_null(module.table.get(SECOND, place(), funcref)), module.call('complete', [], none));
  module.addTable(SECOND, entries.length, entries.length);
  module.addTableExport(SECOND, SECOND);
  module.addFunctionImport('complete', 'parts', 'complete', none, none);
  module.addFunction('place', i32, i32, [], module.block(null, [ensure, place()], i32));
  entries.forEach(({ name, params, results }, at) => {
    const values = binaryen.expandType(params).map((type, index) => module.local.get(index, type));
    const target = module.call('place', [module.i32.const(at)], i32);
    module.removeFunction(name);
    module.addFunction(name, params, results, [], module.call_indirect(SECOND, target, values, params, results));
  });
}

/** Returns both parts. The first has the functions with the numbers in `called`, as `instrumented` counts them. */
export function split(bytes, called) {
  const part = (module, isFirst) => defined(module).filter((_, number) => called.has(number) === isFirst);
  const shared = (module) => {
    module.addMemoryExport(MEMORY, 'shared memory');
    tables(module).forEach(({ name }) => module.addTableExport(name, `table ${name}`));
    globals(module).forEach(({ name }) => module.addGlobalExport(name, `global ${name}`));
  };
  let second;
  const first = changed(bytes, (module) => {
    shared(module);
    const entries = imported(module, part(module, false));
    // A second instance with the data would overwrite the memory.
    second = changed(without(DATA_SECTIONS, bytes), (other) => {
      list(other.getNumExports(), (index) => binaryen.getExportInfo(other.getExportByIndex(index)).name).forEach((name) => other.removeExport(name));
      list(other.getNumElementSegments(), (index) => binaryen.getElementSegmentInfo(other.getElementSegmentByIndex(index)).name)
        .forEach((name) => other.removeElementSegment(name));
      other.addMemoryImport(MEMORY, FIRST, 'shared memory');
      tables(other).forEach(({ name }) => other.addTableImport(name, FIRST, `table ${name}`));
      for (const { name, type, mutable } of globals(other)) {
        other.removeGlobal(name);
        other.addGlobalImport(name, FIRST, `global ${name}`, type, mutable);
      }
      imported(other, part(other, true)).forEach(({ name }) => module.addFunctionExport(name, name));
      other.addTable(SECOND, entries.length, entries.length);
      other.addTableImport(SECOND, FIRST, SECOND);
      other.addActiveElementSegment(SECOND, SECOND, entries.map(({ name }) => name), other.i32.const(0));
    });
    addStubs(module, entries);
  });
  return [first, second];
}
