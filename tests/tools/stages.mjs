// tools/stages, with a mock of make: `make set-up`. If it missed a failure, every other test would be in vain.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';

/** The stage `waits` ends only after `signals` has started. */
const MAKE = `#!/bin/sh
echo "output of $2"
case $2 in
  fails) exit 1 ;;
  signals) touch "$0.signal" ;;
  waits) until [ -e "$0.signal" ]; do sleep 0.1; done ;;
esac`;

/**
 * Returns the exit status, the output, and stage and result of each row of the table.
 * @param {string[]} phases
 */
function run(...phases) {
  const folder = mkdtempSync(join(tmpdir(), 'crashpoint-'));
  writeFileSync(join(folder, 'make'), MAKE, { mode: 0o755 });
  const env = { ...process.env, MAKE: join(folder, 'make'), STAGE_LOGS: join(folder, 'logs') };
  const { status, stdout } = spawnSync('tools/stages', phases, { env, encoding: 'utf8', timeout: 60_000 });
  rmSync(folder, { recursive: true });
  return { status, stdout, rows: [...stdout.matchAll(/^(\w+) +\d+:\d\d {2}(\w+)$/gm)].map(([, stage, result]) => `${stage} ${result}`) };
}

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
