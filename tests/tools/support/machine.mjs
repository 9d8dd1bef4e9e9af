// A machine whose programs and hosts are stand-ins. Its PATH has nothing else but the basic commands.
import { execFile, execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';

export const shell = (script) => execFileSync('bash', ['-c', script], { encoding: 'utf8' }).trim();
export const [TRUNK, BINDGEN, RUST] = shell('. tools/env.sh; echo $TRUNK_VERSION $BINDGEN_VERSION $RUST_VERSION').split(' ');
const BASICS = 'awk bash cat chmod curl cut dirname env find grep gzip head id ln make mkdir mktemp mv rm sed sha256sum shasum sleep sort tail tar tee uname';

/** Shell function for the mocks: `provide FOLDER TOOL` writes the programs of a tool at its pinned version. */
const PROVIDE = `provide() {
  mkdir -p "$1"
  case $2 in trunk*) set -- "$1" ${TRUNK} trunk ;; *) set -- "$1" ${BINDGEN} wasm-bindgen wasm-bindgen-test-runner ;; esac
  for name in "\${@:3}"; do printf '#!/bin/sh\\necho %s %s\\n' "$name" "$2" >"$1/$name"; chmod +x "$1/$name"; done
}
after() { while [ "$2" != "$1" ]; do set -- "$1" "\${@:3}"; done; echo "$3"; }`;

/** conda-forge has Trunk, but not wasm-bindgen. */
export const CONDA = '[[ ${!#} = trunk=* ]] && provide "$(after --prefix "$@")/bin" trunk';
export const MOCKS = {
  cargo: `case $1 in
    binstall) exec cargo-binstall "$@" ;;
    install) provide "$(after --root "$@")/bin" "$2" ;;
  esac`,
  cc: '',
  rustc: `[ "$1" = --version ] && echo rustc ${RUST}.0 && exit
    mkdir -p "$HOME/lib/rustlib/wasm32-unknown-unknown/lib"; echo "$HOME"`,
};

/** @typedef {(path: string, response: import('node:http').ServerResponse) => void} Host */

/** @type {Host} */
export const EMPTY_HOST = (_, response) => { response.writeHead(404).end(); };
/** @type {Host} */
export const SILENT_HOST = () => {};

/**
 * Returns a host with the makers' archives and checksum files, in their forms.
 * @param {(archive: Buffer) => Buffer} alter Changes an archive after its checksum was published.
 * @returns {Host}
 */
export function releaseHost(alter = (archive) => archive) {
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
export async function machine(context, programs, host) {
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
  /** @type {(script: string) => Promise<{ failed: boolean, lines: string[] }>} */
  const run = (script) => new Promise((resolve) => execFile('bash', ['--norc', '-c', `${script} 2>&1`], { env }, (error, output) => {
    resolve({ failed: Boolean(error), lines: output.trim().split('\n') });
  }));
  return { setUp, run, tools, requests };
}
