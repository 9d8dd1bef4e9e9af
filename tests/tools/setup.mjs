// tools/setup takes each tool from the first source that has it: `make test-tools`. Every source is a mock, and the PATH has no other.
import assert from 'node:assert/strict';
import { execFile, execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { test } from 'node:test';

const shell = (script) => execFileSync('bash', ['-c', script], { encoding: 'utf8' }).trim();
const [TRUNK, BINDGEN] = shell('. tools/env.sh; echo $TRUNK_VERSION $BINDGEN_VERSION').split(' ');
const BASICS = 'awk bash cat chmod curl cut dirname env find grep gzip head id ln mkdir mv rm sed sha256sum shasum sleep tail tar uname';

/** Shell function for the mocks: `provide FOLDER TOOL` writes the programs of a tool at its pinned version. */
const PROVIDE = `provide() {
  mkdir -p "$1"
  case $2 in trunk*) set -- "$1" ${TRUNK} trunk ;; *) set -- "$1" ${BINDGEN} wasm-bindgen wasm-bindgen-test-runner ;; esac
  for name in "\${@:3}"; do printf '#!/bin/sh\\necho %s %s\\n' "$name" "$2" >"$1/$name"; chmod +x "$1/$name"; done
}
after() { while [ "$2" != "$1" ]; do set -- "$1" "\${@:3}"; done; echo "$3"; }`;

/** conda-forge has Trunk, but not wasm-bindgen. */
const CONDA = '[[ ${!#} = trunk=* ]] && provide "$(after --prefix "$@")/bin" trunk';
const MOCKS = {
  cargo: `case $1 in
    binstall) exec cargo-binstall "$@" ;;
    install) provide "$(after --root "$@")/bin" "$2" ;;
  esac`,
  cc: '',
  rustc: 'mkdir -p "$HOME/lib/rustlib/wasm32-unknown-unknown/lib"; echo "$HOME"',
};

/** @typedef {(path: string, response: import('node:http').ServerResponse) => void} Host */

/** @type {Host} */
const EMPTY_HOST = (_, response) => { response.writeHead(404).end(); };
/** @type {Host} */
const SILENT_HOST = () => {};

/**
 * Returns a host with the makers' archives and checksum files, in their forms.
 * @param {(archive: Buffer) => Buffer} alter Changes an archive after its checksum was published.
 * @returns {Host}
 */
function releaseHost(alter = (archive) => archive) {
  const packed = (folder, tool) => execFileSync('bash', ['-c', `${PROVIDE}
    cd "$(mktemp -d)"; provide ${folder} ${tool}; tar -czf - *; rm -r "$PWD"`]);
  const [trunk, bindgen] = [packed('.', 'trunk'), packed(`wasm-bindgen-${BINDGEN}-platform`, 'wasm-bindgen')];
  const sum = (archive) => createHash('sha256').update(archive).digest('hex');
  const files = new Map([
    [`/trunk-rs/trunk/releases/download/v${TRUNK}/trunk-*.tar.gz`, alter(trunk)],
    [`/trunk-rs/trunk/releases/download/v${TRUNK}/trunk-*.tar.gz.sha256`, Buffer.from(`${sum(trunk)}\n`)],
    [`/wasm-bindgen/wasm-bindgen/releases/download/${BINDGEN}/wasm-bindgen-${BINDGEN}-*.tar.gz`, alter(bindgen)],
    [`/wasm-bindgen/wasm-bindgen/releases/download/${BINDGEN}/wasm-bindgen-${BINDGEN}-*.tar.gz.sha256sum`, Buffer.from(`${sum(bindgen)}  gh-release/name\n`)],
  ]);
  return (path, response) => {
    const file = files.get(path.replace(/(x86_64|aarch64)-[a-z-]+/, '*'));
    response.writeHead(file ? 200 : 404).end(file);
  };
}

/**
 * Makes a machine with Rust, these further programs and an empty tool cache.
 * @param {import('node:test').TestContext} context
 * @param {Record<string, string>} programs Bash scripts by their names.
 * @param {Host} host
 */
async function machine(context, programs, host) {
  const home = mkdtempSync(join(tmpdir(), 'crashpoint-'));
  const [bin, tools, requests] = [join(home, 'bin'), join(home, 'my tools'), []];
  mkdirSync(bin);
  for (const [name, script] of Object.entries({ ...MOCKS, ...programs })) {
    writeFileSync(join(bin, name), `#!${join(bin, 'bash')}\n${PROVIDE}\n${script}\n`, { mode: 0o755 });
  }
  // After the mocks: one that is written through a link would replace the machine's own program.
  for (const path of shell(`type -P ${BASICS}; true`).split('\n')) {
    if (!existsSync(join(bin, basename(path)))) symlinkSync(path, join(bin, basename(path)));
  }
  const server = createServer(({ url }, response) => {
    requests.push(url);
    host(url, response);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  context.after(() => {
    server.close().closeAllConnections();
    rmSync(home, { recursive: true });
  });
  const address = `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}`;
  const env = { HOME: home, PATH: bin, CHROME: '', CRASHPOINT_TOOLS: tools, CRASHPOINT_RELEASES: address, CONDA_CHANNEL_ALIAS: address };
  env.CRASHPOINT_DOWNLOAD_SECONDS = '2';
  /** @type {(words?: string[]) => Promise<{ failed: boolean, log: string, sources: string[] }>} */
  const setUp = (words = ['page']) => new Promise((resolve) => execFile('tools/setup', words, { env }, (error, _, log) => {
    resolve({ failed: Boolean(error), log, sources: [...log.matchAll(/installed from (.*) in \d+ s/g)].map(([, source]) => source) });
  }));
  return { setUp, tools, requests };
}

const RELEASE = "the makers' release";
/** @type {Array<[string, Record<string, string>, Host, string[]]>} The machine, and the sources of Trunk and wasm-bindgen. */
const CASES = [
  ['installed tools are kept', { trunk: `echo trunk ${TRUNK}`, 'wasm-bindgen': `echo wasm-bindgen ${BINDGEN}` }, releaseHost(), []],
  ['another version does not count', { trunk: 'echo trunk 0.1.0', 'wasm-bindgen': `echo wasm-bindgen ${BINDGEN}1` }, releaseHost(), [RELEASE, RELEASE]],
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
  const root = { id: 'echo 0', 'apt-get': 'mkdir "$CRASHPOINT_TOOLS"' };
  const { setUp, tools, requests } = await machine(context, root, releaseHost());
  const { failed, log } = await setUp(['--announce', 'page', 'release', 'conformance', 'diagrams']);
  assert.equal(failed, false, log);
  for (const name of [`trunk ${TRUNK}, into`, `wasm-bindgen-cli ${BINDGEN}, into`, 'machine: chromium', 'machine: nodejs', '  mermaid ']) {
    assert.equal(log.split(name).length, 2, `${name} in ${log}`);
  }
  assert.deepEqual([existsSync(tools), requests], [false, []]);
  await setUp();
  assert.equal((await setUp(['--announce', 'page'])).log, '');
});

test('the job of `make test` installs nothing, even as root', async (context) => {
  const installs = 'mkdir -p "$CRASHPOINT_TOOLS"';
  const { setUp, tools } = await machine(context, { id: 'echo 0', 'apt-get': installs, cargo: installs, rustup: installs, rustc: '' }, releaseHost());
  assert.deepEqual([await setUp(['cargo']), existsSync(tools)], [{ failed: false, log: '', sources: [] }, false]);
});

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
  const programs = (calls) => ({ node: 'echo 20', npm: 'echo 10', java: '', javac: '', [program]: `[ "$1" != --version ] || exit 0\n${stalling(calls, folder)}` });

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
