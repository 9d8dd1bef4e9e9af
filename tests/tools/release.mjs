// The steps of a release: `make test-tools`. Cargo is real. It builds a small stand-in, since the program would take ten minutes.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { test } from 'node:test';
import { freePort } from '../../tools/ports.mjs';

/** Answers one request, on the port of its last argument. */
const PROGRAM = String.raw`use std::io::{BufRead, BufReader, Write};
fn main() {
    let port = std::env::args().next_back().unwrap();
    let (mut stream, _) = std::net::TcpListener::bind(format!("127.0.0.1:{port}")).unwrap().accept().unwrap();
    BufReader::new(&stream).lines().find(|line| line.as_ref().unwrap().is_empty());
    write!(stream, "HTTP/1.0 200 OK\r\n\r\n{}", std::env::var("SERVED").unwrap()).unwrap();
}`;

const FILES = {
  'Cargo.toml': '[package]\nname = "crashpoint"\nversion = "1.2.3"\nedition = "2024"\ninclude = ["/src"]\n[workspace]\n',
  'Cargo.lock': 'version = 4\n[[package]]\nname = "crashpoint"\nversion = "1.2.3"\n',
  'src/main.rs': PROGRAM,
  Makefile: 'test-install:\n\tcargo package -q --no-verify\ndist:\n\tmkdir $(DIST) && touch $(DIST)/index.html\n',
  'bin/gh': '#!/bin/sh\necho gh "$@"\n',
  // Answers cargo's questions about the compiler, and compiles nothing.
  'bin/compiler': '#!/bin/sh\ncase "$*" in *--emit=*) echo "cargo has begun to compile" >&2; exit 1 ;; esac\nexec "$@"\n',
};

/**
 * Returns the folder of a workspace with the stand-in and the real scripts.
 * @param {import('node:test').TestContext} context
 */
function checkout(context) {
  const folder = mkdtempSync(join(tmpdir(), 'crashpoint-'));
  context.after(() => rmSync(folder, { recursive: true }));
  for (const path of ['tools/workflow', 'editors', 'README.md', 'LICENSE-MIT', 'rust-toolchain.toml']) {
    cpSync(path, join(folder, path), { recursive: true });
  }
  for (const [path, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: 0o755 });
  }
  return folder;
}

/**
 * Runs a line of the shell in a checkout.
 * @param {string} folder
 * @param {string} line
 * @param {Record<string, string>} variables
 */
function run(folder, line, variables = {}) {
  const env = {
    ...process.env,
    PATH: join(folder, 'bin') + delimiter + process.env.PATH,
    CARGO_TARGET_DIR: join(folder, 'target'),
    CARGO_NET_OFFLINE: 'true',
    CARGO_TERM_COLOR: 'never',
    MAKEFLAGS: '',
    GITHUB_REF_TYPE: 'tag',
    GITHUB_REF_NAME: 'v1.2.3',
    ...variables,
  };
  const { status, stdout, stderr } = spawnSync('bash', ['-c', line], { cwd: folder, env, encoding: 'utf8' });
  return { status, log: stdout + stderr };
}

const BUILD = 'tools/workflow/package && tools/workflow/program release/*.crate linux';

test('a workspace gives a draft with package, page, program and checksums', async (context) => {
  const folder = checkout(context);
  const variables = { PORT: String(await freePort()), SERVED: 'crashpoint_bg.wasm' };
  const { status, log } = run(folder, `${BUILD} && tools/workflow/draft owner/name v1.2.3`, variables);
  assert.equal(status, 0, log);
  assert.doesNotMatch(log, /^warning/m);
  assert.match(run(folder, 'tar -tzf release/crashpoint-linux.tar.gz').log, /^crashpoint-linux\/crashpoint$/m);
  assert.match(run(folder, 'tar -tzf release/crashpoint-page.tar.gz').log, /^crashpoint-page\/index.html$/m);

  const names = ['crashpoint-1.2.3.crate', 'crashpoint-editors.tar.gz', 'crashpoint-linux.tar.gz', 'crashpoint-page.tar.gz'];
  assert.match(log, new RegExp(`^gh release create v1.2.3 --repo owner/name --draft .* ${names.join(' ')} SHA256SUMS$`, 'm'));
  for (const name of names) {
    const sum = createHash('sha256').update(readFileSync(join(folder, 'release', name))).digest('hex');
    assert.ok(readFileSync(join(folder, 'release/SHA256SUMS'), 'utf8').includes(`${sum}  ${name}\n`), name);
  }
});

test('a program without the page is not packed', async (context) => {
  const folder = checkout(context);
  const { status, log } = run(folder, BUILD, { PORT: String(await freePort()), SERVED: 'no page' });
  assert.match(log, /does not serve the page/);
  assert.deepEqual([status, existsSync(join(folder, 'release/crashpoint-linux.tar.gz'))], [1, false]);
});

test('a tag of another version is refused', (context) => {
  const { status, log } = run(checkout(context), 'tools/workflow/package', { GITHUB_REF_NAME: 'v1.2.4' });
  assert.equal(status, 1);
  assert.match(log, /the tag is v1.2.4, but Cargo.toml has the version 1.2.3/);
});

test('cargo accepts the real package without a warning', (context) => {
  const folder = checkout(context);
  const line = 'mkdir page && "$PROJECT/tools/package" "$PWD/page" "$PWD/target" && tools/workflow/program target/package/*.crate linux';
  // With more jobs, cargo would warn that it waits for them.
  const { log } = run(folder, line, { PROJECT: process.cwd(), RUSTC_WRAPPER: join(folder, 'bin/compiler'), CARGO_BUILD_JOBS: '1' });
  assert.match(log, /cargo has begun to compile/);
  assert.doesNotMatch(log, /^warning/m);
});
