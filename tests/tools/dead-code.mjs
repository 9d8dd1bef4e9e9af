// tools/dead-code.mjs, on messages such as the compiler writes.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';

const folder = mkdtempSync(join(tmpdir(), 'dead-code-'));
after(() => rmSync(folder, { recursive: true }));

function unused(file, line, ownerLine) {
  const span = (at, is_primary) => ({ file_name: file, line_start: at, byte_start: 100 * at, byte_end: 100 * at + 9, is_primary });
  const spans = ownerLine ? [span(ownerLine, false), span(line, true)] : [span(line, true)];
  return JSON.stringify({ message: { code: { code: 'dead_code' }, message: '`x` is never used', spans } });
}

/** Returns the exit status and the reported places. */
function report(native, wasm) {
  const files = Object.entries({ native, wasm }).map(([name, lines]) => {
    writeFileSync(join(folder, name), [...lines, '{"reason":"build-finished"}'].join('\n'));
    return join(folder, name);
  });
  const { status, stderr } = spawnSync(process.execPath, ['tools/dead-code.mjs', ...files], { encoding: 'utf8' });
  return [status, ...(stderr.match(/^src\S+(?=:)/gm) ?? [])];
}

test('an item is dead only if both builds leave it unused', () => {
  assert.deepEqual(report([unused('src/base.rs', 1)], [unused('src/base.rs', 2)]), [0]);
  assert.deepEqual(report([unused('src/base.rs', 1)], [unused('src/base.rs', 1)]), [1, 'src/base.rs:1']);
});

test('one build decides about a room that only it has', () => {
  assert.deepEqual(report([unused('src/cli/run.rs', 1)], [unused('src/app.rs', 2)]), [1, 'src/cli/run.rs:1', 'src/app.rs:2']);
});

test('an unread field is dead if the other build does not use its struct', () => {
  assert.deepEqual(report([unused('src/base.rs', 1)], [unused('src/base.rs', 2, 1)]), [1, 'src/base.rs:2']);
});
