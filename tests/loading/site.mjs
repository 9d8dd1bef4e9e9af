// The built page in two parts, on a server whose network a test can break.
import { execFileSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withChromium } from '../../tools/chromium.mjs';

/** @typedef {(response: import('node:http').ServerResponse, sendFile: () => void) => void} Network */

/** @type {Record<string, Network>} */
export const NETWORKS = {
  working: (_, sendFile) => sendFile(),
  offline: (response) => response.destroy(),
  stalled: () => {},
  'stalled in the body': (response) => response.writeHead(200, { 'content-type': 'text/html' }).write('<!doctype html>'.padEnd(2000)),
  'answering 503': (response) => response.writeHead(503).end('Service unavailable'),
  'answering 404': (response) => response.writeHead(404).end('Not found'),
  'answering with the front page': (response) => response.writeHead(200, { 'content-type': 'text/html' }).end(readFileSync(join(folder, 'index.html'))),
  'answering with a login page': (response) => response.writeHead(200, { 'cache-control': 'max-age=600' }).end('Please log in'),
};

export const folder = mkdtempSync(join(tmpdir(), 'crashpoint-'));
process.on('exit', () => rmSync(folder, { recursive: true }));

export const go = (tab, fragment) => tab.run((value) => { location.hash = value; }, fragment);

/** Publishes and splits a copy of the page that Trunk has built. */
export function build() {
  cpSync(process.env.CRASHPOINT_DIST ?? 'dist', folder, { recursive: true });
  for (const script of ['tools/publish.mjs', 'tests/loading/split.mjs']) execFileSync(process.execPath, [script, folder]);
}

/**
 * Calls `work` with a tab and its server. The second part is held back until `server.deliver()`.
 * @param {(tab: any, server: { network: Network, second: Network, script: string, deliver: () => void }) => Promise<void>} work
 */
export function withSite(work) {
  const held = [];
  const server = {
    network: NETWORKS.working,
    /** @type {Network} */
    second: (_, sendFile) => { held.push(sendFile); },
    /** Appended to the script that loads the module. */
    script: '',
    deliver() {
      server.second = (...exchange) => server.network(...exchange);
      held.splice(0).forEach((sendFile) => sendFile());
    },
  };
  const answer = ({ url }, response, sendFile) => {
    if (server.script && /^\/crashpoint-\w+\.js$/.test(url)) {
      response.writeHead(200, { 'content-type': 'text/javascript' }).end(readFileSync(join(folder, url)) + server.script);
    } else {
      (url.startsWith('/second-') ? server.second : server.network)(response, sendFile);
    }
  };
  return withChromium(folder, async (openTab) => work(await openTab(1280, 860), server), { answer });
}

export const shows = (tab, selector) => tab.until((query) => Boolean(document.querySelector(query)), selector);
export const showsScenario = (tab, id) => shows(tab, `[data-scenario="${id}"]`);
