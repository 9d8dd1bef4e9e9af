// tools/stages, with a mock of make: `make test-tools`. If it missed a failure, every other test would be in vain.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { test } from 'node:test';

/** The stage `waits` ends only after `signals` has started. `hangs` has the run ended from outside, as a time limit would. */
const MAKE = `#!/bin/sh
echo "output of $2"
case $2 in
  fails) exit 1 ;;
  lacks) echo 'setup: not found: chromium. Please install it.'; echo 'make: *** [Makefile:9: tools-browser] Error 1'; exit 2 ;;
  leaves) echo 'skipped: no NATS'; echo 'skipped: no RabbitMQ' ;;
  disagrees) echo 'setup: not found: nats-server.'; echo 'skipped: no NATS'; echo 'make: *** [Makefile:9: conformance] Error 1'; exit 2 ;;
  breaks) echo 'npm error'; echo 'make: *** [Makefile:9: tools-lint] Error 1'; exit 2 ;;
  hangs) echo 'downloading'; kill -TERM "$(cat "$0.pid")"; sleep 50 ;;
  signals) touch "$0.signal" ;;
  waits) until [ -e "$0.signal" ]; do sleep 0.1; done ;;
esac`;

/**
 * Returns the exit status, the output, and stage and result of each row of the table.
 * @param {Record<string, string>} variables
 * @param {string[]} phases
 */
function runWith(variables, phases) {
  const folder = mkdtempSync(join(tmpdir(), 'crashpoint-'));
  writeFileSync(join(folder, 'make'), MAKE, { mode: 0o755 });
  const env = { ...process.env, MAKE: join(folder, 'make'), STAGE_LOGS: join(folder, 'logs'), CI: '', ...variables };
  const script = `echo $$ >'${folder}/make.pid'; exec tools/stages "$@"`;
  const { status, stdout } = spawnSync('bash', ['-c', script, 'bash', ...phases], { env, encoding: 'utf8', timeout: 60_000 });
  rmSync(folder, { recursive: true });
  return { status, stdout, rows: [...stdout.matchAll(/^([\w-]+) +\d+:\d\d {2}(\w+)$/gm)].map(([, stage, result]) => `${stage} ${result}`) };
}

const run = (...phases) => runWith({}, phases);

test('lanes run at the same time, and each stage has its time', () => {
  const { status, rows } = run('first', 'waits | signals', 'last');
  assert.equal(status, 0);
  assert.deepEqual([rows[0], rows.slice(1, 3).sort(), rows[3]], ['first passed', ['signals passed', 'waits passed'], 'last passed']);
});

for (const phase of ['fails next', 'fails next | other', 'other | fails next']) {
  test(`a failure in "${phase}" is shown, fails the run and stops later stages`, () => {
    const { status, stdout, rows } = run(phase, 'last');
    assert.equal(status, 1);
    assert.match(stdout, /output of fails/);
    assert.deepEqual(rows.filter((row) => row !== 'other passed'), ['fails FAILED']);
  });
}

test('an interrupted run names the stage that had not ended, with its last lines', () => {
  const { status, stdout } = run('first', 'hangs next');
  assert.equal(status, 130);
  assert.equal(stdout.slice(stdout.search(/== \w+ was interrupted/)), '== hangs was interrupted. Its last lines:\noutput of hangs\ndownloading\n');
});

const MISSING = 'lacks (not found: chromium. Please install it.); leaves (no NATS, no RabbitMQ)';

test('the last line names what was skipped, and later stages run', () => {
  const { status, stdout, rows } = run('lacks leaves', 'last');
  assert.deepEqual([status, rows], [0, ['lacks skipped', 'leaves partly', 'last passed']]);
  assert.equal(stdout.trimEnd().split('\n').at(-1), `SKIPPED: ${MISSING}`);
});

for (const [stage, what] of [['lacks', 'chromium'], ['leaves', 'NATS']]) {
  test(`with CI=true the gap of "${stage}" fails the run`, () => {
    const { status, stdout } = runWith({ CI: 'true' }, [stage]);
    assert.equal(status, 1);
    assert.match(stdout.trimEnd().split('\n').at(-1), new RegExp(`^FAILED.*${what}`));
  });
}

for (const stage of ['disagrees', 'breaks']) {
  test(`the failure of "${stage}" is not taken for a missing program`, () => {
    const { status, stdout, rows } = run(stage);
    assert.deepEqual([status, rows], [1, [`${stage} FAILED`]]);
    assert.doesNotMatch(stdout, /SKIPPED/);
  });
}

test('a stage of the real Makefile is skipped on a machine without its program', () => {
  const bin = mkdtempSync(join(tmpdir(), 'crashpoint-'));
  const basics = 'awk bash cat dirname env find grep head id make mkdir nice rm sed tail';
  for (const path of spawnSync('bash', ['-c', `type -P ${basics}`], { encoding: 'utf8' }).stdout.trim().split('\n')) {
    symlinkSync(path, join(bin, basename(path)));
  }
  const { status, stdout, rows } = runWith({ PATH: bin, MAKE: 'make', MAKEFLAGS: '', CHROME: '', CRASHPOINT_TOOLS: bin }, ['test-browser']);
  rmSync(bin, { recursive: true });
  assert.deepEqual([status, rows], [0, ['test-browser skipped']], stdout);
  assert.match(stdout, /\nSKIPPED: test-browser \(not found: chromium\. .*\)\n$/);
});
