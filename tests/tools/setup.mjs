// tools/setup takes each tool from the first source that has it: `make test-tools`. Every source is a mock, and the PATH has no other.
import assert from 'node:assert/strict';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { BINDGEN, CONDA, EMPTY_HOST, RUST, SILENT_HOST, TRUNK, machine, releaseHost, shell } from './support/machine.mjs';

/** @typedef {import('./support/machine.mjs').Host} Host */

const RELEASE = "the makers' release";
/** @type {Array<[string, Record<string, string>, Host, string[]]>} The machine, and the sources of Trunk and wasm-bindgen. */
const CASES = [
  ['installed tools are kept', { trunk: `echo trunk ${TRUNK}`, 'wasm-bindgen': `echo wasm-bindgen ${BINDGEN}` }, releaseHost(), []],
  ['another version does not count', { trunk: 'echo trunk 0.1.0', 'wasm-bindgen': `echo wasm-bindgen ${BINDGEN}1` }, releaseHost(), [RELEASE, RELEASE]],
  ['Trunk 0.22 is kept', { trunk: 'echo trunk 0.22.1' }, releaseHost(), [RELEASE]],
  ['Trunk 0.21.9 is too old', { trunk: 'echo trunk 0.21.9' }, releaseHost(), [RELEASE, RELEASE]],
  ['Trunk 0.23 is too new', { trunk: 'echo trunk 0.23.0' }, releaseHost(), [RELEASE, RELEASE]],
  ['binstall comes first', { 'cargo-binstall': 'provide "$(after --root "$@")/bin" "${!#}"', conda: CONDA }, releaseHost(), ['cargo binstall', 'cargo binstall']],
  ['the release follows binstall and precedes conda-forge', { 'cargo-binstall': 'exit 1', conda: CONDA }, releaseHost(), [RELEASE, RELEASE]],
  ['a source that brings nothing is passed over', { 'cargo-binstall': '' }, releaseHost(), [RELEASE, RELEASE]],
  ['micromamba', { micromamba: CONDA }, EMPTY_HOST, ['conda-forge', 'source']],
  ['conda', { conda: CONDA }, EMPTY_HOST, ['conda-forge', 'source']],
  ['pixi', { pixi: '[[ ${!#} = trunk=* ]] && provide "$PIXI_HOME/bin" trunk' }, EMPTY_HOST, ['conda-forge', 'source']],
  ['a silent host and a package manager that hangs are given up', { 'wasm-bindgen': `echo ${BINDGEN}`, conda: 'sleep 20; exit 1' }, SILENT_HOST, ['source']],
];

for (const [name, programs, host, sources] of CASES) {
  test(name, { timeout: 120_000 }, async (context) => {
    const { setUp, requests } = await machine(context, programs, host);
    const first = await setUp();
    assert.deepEqual([first.failed, first.sources], [false, sources], first.log);
    assert.equal(first.log.includes('no result after'), host === SILENT_HOST, first.log);
    requests.length = 0;
    assert.deepEqual([(await setUp()).log, requests], ['', []], 'a second run does nothing');
  });
}

test('an announcement names each missing tool once, and installs nothing', async (context) => {
  const root = { id: 'echo 0', 'apt-get': 'mkdir "$CRASHPOINT_TOOLS"', conda: CONDA };
  const { setUp, tools, requests } = await machine(context, root, releaseHost());
  const { failed, log } = await setUp(['--announce', 'page', 'release', 'conformance', 'diagrams']);
  assert.equal(failed, false, log);
  for (const name of [`trunk ${TRUNK}, into`, `wasm-bindgen-cli ${BINDGEN}, into`, 'machine: chromium', '  nodejs 26, into', '  mermaid ']) {
    assert.equal(log.split(name).length, 2, `${name} in ${log}`);
  }
  assert.deepEqual([existsSync(tools), requests], [false, []]);
  await setUp();
  assert.equal((await setUp(['--announce', 'page'])).log, '');
});

test('the job of `make test` installs nothing, even as root', async (context) => {
  const installs = 'mkdir -p "$CRASHPOINT_TOOLS"';
  const { setUp, tools } = await machine(context, { id: 'echo 0', 'apt-get': installs, cargo: installs, rustup: installs, rustc: `echo rustc ${RUST}.0` }, releaseHost());
  assert.deepEqual([await setUp(['cargo']), existsSync(tools)], [{ failed: false, log: '', sources: [] }, false]);
});

const OLD_RUNTIMES = { node: 'echo v20.19.0', java: 'echo openjdk 17.0.1', javac: 'echo javac 17.0.1' };
for (const [job, needed] of [['binaryen', 'node, version 26'], ['java', 'javac, version 25']]) {
  test(`the job ${job} refuses a runtime that is too old`, async (context) => {
    const { setUp } = await machine(context, OLD_RUNTIMES, EMPTY_HOST);
    const { failed, log } = await setUp([job]);
    assert.deepEqual([failed, log.includes(`${needed} or later`)], [true, true], log);
  });
}

test("a Mac's Chrome is found, unless CHROME names another browser", (context) => {
  const home = mkdtempSync(join(tmpdir(), 'crashpoint-'));
  context.after(() => rmSync(home, { recursive: true }));
  const folder = join(home, 'Applications/Google Chrome.app/Contents/MacOS');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'Google Chrome'), '', { mode: 0o755 });
  assert.equal(shell(`unset CHROME; HOME='${home}' tools/with printenv CHROME`), join(folder, 'Google Chrome'));
  assert.equal(shell(`HOME='${home}' CHROME=other tools/with printenv CHROME`), 'other');
});

test('an archive without its checksum is refused, and the build says how long it takes', async (context) => {
  const { setUp } = await machine(context, {}, releaseHost((archive) => Buffer.concat([archive, Buffer.alloc(1)])));
  const { log, sources } = await setUp();
  assert.deepEqual(sources, ['source', 'source']);
  assert.match(log, /trunk-\S+ does not have its published checksum\n.*building trunk \S+ from source: about \d+ minutes/);
});

test('if no source has a tool, set-up fails and leaves nothing', async (context) => {
  const { setUp, tools } = await machine(context, { cargo: '[ "$1" != install ]' }, EMPTY_HOST);
  const { failed, log } = await setUp();
  assert.ok(failed);
  assert.match(log, /could not install trunk/);
  assert.ok(!existsSync(join(tools, `trunk-${TRUNK}`)));
});

/** Returns a mock that writes a part of its download into the folder, and then stalls, in so many of its first calls. */
const stalling = (calls, folder) => `folder=${folder}; mkdir -p "$folder"; echo >>"$HOME/calls"
  if [ "$(grep -c '' "$HOME/calls")" -le ${calls} ]; then exec sleep 100 >"$folder/part"; fi
  : >"$folder/whole"`;
const DOWNLOADS = [
  ['binaryen', 'npm', '$(after --prefix "$@")/node_modules/binaryen'],
  ['java', 'mvn', '${!#}; folder=${folder#*=}'],
];

for (const [job, program, folder] of DOWNLOADS) {
  const programs = (calls) => ({ node: 'echo v26.1.0', npm: 'echo 11', java: 'echo openjdk 25', javac: 'echo javac 25', [program]: `[ "$1" != --version ] || exit 0\n${stalling(calls, folder)}` });

  test(`${program} starts again if its download stalls`, { timeout: 60_000 }, async (context) => {
    const { setUp, tools } = await machine(context, programs(1), EMPTY_HOST);
    const { failed, log } = await setUp([job]);
    assert.deepEqual([failed, log.match(/no result after \d+ s/g)], [false, ['no result after 2 s']], log);
    assert.equal(shell(`find '${tools}' -name whole -not -path '*.new/*' | wc -l`), '1');
    assert.equal((await setUp([job])).log, '', 'a second run does nothing');
  });

  test(`${program} is given up after three stalls, and its part does not count as installed`, { timeout: 60_000 }, async (context) => {
    const { setUp } = await machine(context, programs(3), EMPTY_HOST);
    const { failed, log } = await setUp([job]);
    assert.deepEqual([failed, log.match(/(?<=no result after )\d+/g)], [true, ['2', '4', '8']], log);
    assert.match(log, /did not finish in three tries.*CRASHPOINT_DOWNLOAD_SECONDS/);
    const next = await setUp([job]);
    assert.deepEqual([next.failed, next.log.startsWith('setup: installing')], [false, true], next.log);
  });
}
