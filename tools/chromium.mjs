// Opens the files of a built page in Chromium, for the other scripts of this folder.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { brotliCompressSync, gzipSync } from 'node:zlib';

const TYPES = { '.html': 'text/html', '.js': 'text/javascript', '.wasm': 'application/wasm', '.css': 'text/css', '.svg': 'image/svg+xml' };
const [ANSWER_MS_MAX, WAIT_MS_MAX] = [120_000, 60_000];
const COMPRESSORS = { br: brotliCompressSync, gzip: gzipSync };

/**
 * @typedef {object} ServerOptions
 * @property {'br' | 'gzip'} [encoding]
 * @property {(request: IncomingMessage, response: ServerResponse, sendFile: () => void) => void} [answer] Stands for a bad network.
 */

/**
 * Serves the folder on a free port.
 * @param {string} folder
 * @param {ServerOptions} options
 */
export async function serve(folder, { encoding, answer = (_request, _response, sendFile) => sendFile() }) {
  const packed = new Map();
  const server = createServer((request, response) => answer(request, response, () => {
    const file = join(folder, new URL(request.url, 'http://localhost').pathname.replace(/\/$/, '/index.html'));
    if (!existsSync(file)) return response.writeHead(404).end();
    response.setHeader('content-type', TYPES[extname(file)] ?? 'application/octet-stream');
    if (!encoding) return response.end(readFileSync(file));
    if (!packed.has(file)) packed.set(file, COMPRESSORS[encoding](readFileSync(file)));
    response.setHeader('content-encoding', encoding).end(packed.get(file));
  }));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
}

/** Starts Chromium and returns a function that sends it a command of the DevTools protocol. */
function start(profile) {
  const names = [process.env.CHROME, 'chromium', 'chromium-browser', 'google-chrome'];
  const program = names.find((name) => name && !spawnSync(name, ['--version']).error);
  if (!program) throw new Error('Chromium was not found. Install it, or set CHROME to its path.');
  const flags = ['--headless', '--disable-gpu', '--hide-scrollbars', '--disable-background-networking', '--remote-debugging-pipe'];
  // The sandbox does not start for root, nor on many build servers.
  if (process.getuid?.() === 0 || process.env.CI) flags.push('--no-sandbox');
  const browser = spawn(program, [...flags, `--user-data-dir=${profile}`], { stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'] });
  let [last, rest] = [0, ''];
  browser.stdio[4].setEncoding('utf8').on('data', (data) => {
    const messages = (rest + data).split('\0');
    rest = messages.pop();
    for (const message of messages.map((text) => JSON.parse(text))) browser.emit(`devtools ${message.id ?? message.method}`, message);
  });
  const next = async (name) => (await once(browser, `devtools ${name}`, { signal: AbortSignal.timeout(ANSWER_MS_MAX) }))[0];
  const send = async (method, params = {}, sessionId = undefined) => {
    browser.stdio[3].write(`${JSON.stringify({ id: ++last, method, params, sessionId })}\0`);
    const { result, error } = await next(last);
    if (error) throw new Error(`${method}: ${error.message}`);
    return result;
  };
  return { browser, send, next };
}

/** Opens a tab with an empty cache and storage. */
async function openTab({ send, next }, origin, width, height) {
  const context = await send('Target.createBrowserContext');
  const target = await send('Target.createTarget', { url: 'about:blank', ...context });
  const { sessionId } = await send('Target.attachToTarget', { ...target, flatten: true });
  const navigate = (url) => Promise.all([next('Page.loadEventFired'), tab.send('Page.navigate', { url })]);
  const tab = {
    send: (method, params) => send(method, params, sessionId),
    /** Loads a page anew, even if only its fragment differs. */
    async load(path) {
      if (await tab.run(() => location.href !== 'about:blank')) await navigate('about:blank');
      await navigate(`${origin}/${path}`);
    },
    /** Calls a function in the page. */
    async run(code, ...values) {
      const expression = `(${code})(...${JSON.stringify(values)})`;
      const { result, exceptionDetails } = await tab.send('Runtime.evaluate', { expression, awaitPromise: true, returnByValue: true });
      if (exceptionDetails) throw new Error(result.description);
      return result.value;
    },
    /** Waits until a function in the page returns something true. The page may be replaced meanwhile, as by a share link. */
    async until(code, ...values) {
      for (const end = Date.now() + WAIT_MS_MAX; !(await tab.run(code, ...values).catch(() => false)); await sleep(20)) {
        if (Date.now() > end) throw new Error(`never true: ${code} with ${JSON.stringify(values)}`);
      }
    },
    /** Waits until the Wasm module has drawn the page. */
    started: () => tab.until(() => 'started' in document.documentElement.dataset && Boolean(document.querySelector('#app > .page'))),
    close: () => send('Target.disposeBrowserContext', context),
  };
  await tab.send('Page.enable');
  await tab.send('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: 1, mobile: false });
  return tab;
}

/**
 * Calls `work` with a function that opens a tab of a given width and height.
 * @param {string} folder
 * @param {(openTab: (width: number, height: number) => Promise<any>) => Promise<void>} work
 * @param {ServerOptions} [options]
 */
export async function withChromium(folder, work, options = {}) {
  if (!folder) throw new Error(`usage: node ${process.argv[1]} DIST`);
  const profile = mkdtempSync(join(tmpdir(), 'crashpoint-'));
  const chromium = start(profile);
  const server = await serve(folder, options);
  try {
    await work((width, height) => openTab(chromium, `http://127.0.0.1:${server.address().port}`, width, height));
  } finally {
    if (chromium.browser.kill()) await once(chromium.browser, 'exit');
    server.close().closeAllConnections();
    // Chromium's child processes may still write there. A temporary folder that stays must not fail the build.
    await rm(profile, { recursive: true, force: true, maxRetries: 10 }).catch((error) => console.warn(error.message));
  }
}
