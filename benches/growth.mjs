// Measures how time and memory grow with the job: each command on a small and on a ten times larger input. Needs an idle machine.
// `node benches/growth.mjs PROGRAM [EARLIER_PROGRAM]` prints one table, the worst row first.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/** @typedef {{ ms: number, megabytes: number, isStopped: boolean }} Cost */
/** @typedef {(size: number) => Record<string, string>} Input The files of an input of this size, by name. */

const WAIT_MAX_MS = 60_000;
/** A shorter command is repeated, and its best time counts. */
const REPEATED_BELOW_MS = 1_000;

/** @type {(count: number, line: (index: number) => string) => string} */
const lines = (count, line) => Array.from({ length: count }, (_, index) => `${line(index)}\n`).join('');

/**
 * A shop with an outbox, and consumers that each write a row for each order.
 * @param {{ items?: number, consumers?: number, tables?: number, isSound?: boolean }} size
 */
function system({ items = 3, consumers = 1, tables = 0, isSound = true }) {
  const queues = Array.from({ length: consumers }, (_, index) => `q${index}`);
  return `scenario growth
database shop
  table orders (id text primary key)
  table outbox (id text primary key, sent boolean not null default false)
${lines(tables, (index) => `  table details${index} (order_id text primary key, note text)`)}\
${lines(consumers, (index) => `database d${index}\n  table parcels (id serial primary key, order_id text${isSound ? ' unique' : ''})`)}\
broker bus
${lines(consumers, (index) => `  queue q${index}`)}\
  topic events to ${queues.join(', ')}
service Shop on shop
  at 0s times ${items} every 1s
    id = fresh('order')
    begin
    insert into orders (id) values (:id)
${lines(tables, (index) => `    insert into details${index} (order_id) values (:id)`)}\
    insert into outbox (id) values (:id)
    commit
service Relay on shop
  every 10s
    rows = select id from outbox where not sent order by id
    for row in rows
      publish events (id = row.id)
      update outbox set sent = true where id = :row.id
${lines(consumers, (index) => `service W${index} on d${index}
  receive q${index} as m
    insert into parcels (order_id) values (:m.id)${isSound ? ' on conflict do nothing' : ''}
    ack m`)}\
${lines(consumers, (index) => `promise one d${index}.parcels for each shop.orders matching effect.order_id = cause.id`)}`;
}

/** @param {number} count */
function diagram(count) {
  const arrow = (/** @type {number} */ index) => `  Shop->>${index % 2 ? 'Postgres: insert row' : 'Kafka: publish Event'}${index}`;
  return `sequenceDiagram\n  User->>Shop: order\n${lines(count - 1, arrow)}`;
}

/** @type {(size: Parameters<typeof system>[0]) => Record<string, string>} */
const beforeAndAfter = (size) => ({ 'before.crash': system({ ...size, isSound: false }), 'after.crash': system(size) });

const OF_DESIGNS = ['run after.crash', 'check after.crash', 'check before.crash', 'repair before.crash', 'share before.crash after.crash --as markdown'];

/** @type {[what: string, small: number, large: number, input: Input, commands: string[]][]} */
const ROWS = [
  ['items', 3, 30, (items) => beforeAndAfter({ items }), OF_DESIGNS],
  ['items', 30, 300, (items) => beforeAndAfter({ items }), OF_DESIGNS],
  ['services', 2, 20, (consumers) => beforeAndAfter({ consumers }), OF_DESIGNS],
  ['tables', 3, 30, (tables) => beforeAndAfter({ tables }), OF_DESIGNS],
  ['tables', 30, 300, (tables) => ({ 'tables.sql': lines(tables, (index) => `create table t${index} (id serial primary key, note text unique);`) }), ['import tables.sql']],
  ['arrows', 10, 100, (arrows) => ({ 'flow.mmd': diagram(arrows) }), ['import flow.mmd', 'check flow.mmd']],
  ['arrows', 100, 400, (arrows) => ({ 'flow.mmd': diagram(arrows) }), ['import flow.mmd', 'check flow.mmd']],
  ['files', 10, 100, (files) => Object.fromEntries(Array.from({ length: files }, (_, index) => [`${index}.crash`, system({}).replace('growth', `growth-${index}`)])), ['check .']],
];

/**
 * Returns the most memory that a process has had so far; 0 where the system does not tell.
 * @param {number | undefined} id
 */
function peakMegabytes(id) {
  try {
    return Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[1] ?? 0) / 1024;
  } catch {
    return 0;
  }
}

/**
 * @param {string} program
 * @param {string} command
 * @param {string} folder
 * @returns {Promise<Cost>}
 */
async function measureOnce(program, command, folder) {
  const words = command.split(' ').concat(command.startsWith('check') ? ['--threads', '1'] : []);
  const start = performance.now();
  const child = spawn(program, words, { cwd: folder, stdio: 'ignore', timeout: WAIT_MAX_MS });
  let megabytes = 0;
  const watching = setInterval(() => { megabytes = Math.max(megabytes, peakMegabytes(child.pid)); }, 2);
  const [status, signal] = await once(child, 'exit');
  clearInterval(watching);
  if (status === 2) throw new Error(`\`${command}\` refuses its input in ${folder}`);
  return { ms: performance.now() - start, megabytes, isStopped: Boolean(signal) };
}

/**
 * @param {string} program
 * @param {string} command
 * @param {string} folder
 * @param {Record<string, string>} files
 */
async function measure(program, command, folder, files) {
  mkdirSync(folder);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const costs = [await measureOnce(program, command, folder)];
  while (costs[0].ms < REPEATED_BELOW_MS && costs.length < 3) costs.push(await measureOnce(program, command, folder));
  rmSync(folder, { recursive: true });
  return costs.reduce((best, cost) => (cost.ms < best.ms ? cost : best));
}

/** @type {(costs: [Cost, Cost]) => string} */
function cells([small, large]) {
  const over = large.isStopped ? 'over ' : '';
  const memory = small.megabytes ? (large.megabytes / small.megabytes).toFixed(1) : '';
  return `${small.ms.toFixed(0)} | ${over}${large.ms.toFixed(0)} | ${over}${(large.ms / small.ms).toFixed(1)} | ${memory}`;
}

const programs = process.argv.slice(2).map((path) => resolve(path));
if (!programs.length) throw new Error('usage: growth.mjs PROGRAM [EARLIER_PROGRAM]');
const root = mkdtempSync(join(tmpdir(), 'crashpoint-'));
const results = [];
for (const [what, small, large, input, commands] of ROWS) {
  for (const command of commands) {
    /** @type {[Cost, Cost][]} */
    const costs = [];
    for (const program of programs) {
      const at = (/** @type {number} */ size) => measure(program, command, join(root, 'input'), input(size));
      costs.push([await at(small), await at(large)]);
    }
    const excess = costs[0][1].ms / costs[0][0].ms / (large / small);
    results.push({ excess, row: `| ${command} | ${small} → ${large} ${what} | ${costs.map(cells).join(' | ')} |` });
  }
}
rmSync(root, { recursive: true });

const heads = programs.flatMap((_, index) => [`${index ? 'earlier: ' : ''}small, ms`, 'large, ms', 'time ratio', 'memory ratio']);
console.log(`| command | size | ${heads.join(' | ')} |\n|${'---|'.repeat(2 + heads.length)}`);
for (const { row } of results.toSorted((one, other) => other.excess - one.excess)) console.log(row);
