// The page as `make dist` ships it, in Chromium and Firefox: `make shipped`. It is optimised, in two parts, and has its first view and a
// strict content security policy.
import assert from 'node:assert/strict';
import { accessSync, constants, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import puppeteer from 'puppeteer-core';
import { serve } from '../tools/chromium.mjs';

/** @typedef {import('puppeteer-core').Page} Page */
/** @typedef {{ page: Page, origin: string, deliver: () => void }} Visit `deliver` lets the second part through. */

const FOLDER = process.env.CRASHPOINT_SHIPPED ?? 'dist';
const WAIT_MS_MAX = 60_000;
/** As released. */
const SHARE_LINK = 'q/outbox-with-a-polling-relay-crash-after-publishing/#1/O5~kzym/own/event,11/38xz292';

/** @param {string} path */
function isProgram(path) {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

/**
 * Returns the path in an environment variable, or else that of the first of these programs on the PATH.
 * @param {string} variable
 * @param {string[]} names
 */
function program(variable, names) {
  const paths = names.flatMap((name) => process.env.PATH.split(delimiter).map((folder) => join(folder, name)));
  return process.env[variable] ?? paths.find(isProgram) ?? assert.fail(`${names[0]} was not found. Install it, or set ${variable} to its path.`);
}

/** @type {Record<string, () => import('puppeteer-core').LaunchOptions>} */
const BROWSERS = {
  Chromium: () => ({
    executablePath: program('CHROME', ['chromium', 'chromium-browser', 'google-chrome']),
    // The sandbox does not start for root, nor on many build servers.
    args: ['--lang=en-US', '--accept-lang=en-US', '--disable-gpu', '--disable-component-update', ...(process.getuid?.() === 0 || process.env.CI ? ['--no-sandbox'] : [])],
  }),
  Firefox: () => ({
    browser: 'firefox',
    executablePath: program('FIREFOX', ['firefox-esr', 'firefox']),
    extraPrefsFirefox: { 'intl.accept_languages': 'en-US' },
  }),
};

/**
 * Calls `work` with a new tab and a new server, which holds the second part back. Any error of the page fails the test.
 * @param {import('puppeteer-core').Browser} browser
 * @param {(visit: Visit) => Promise<void>} work
 */
async function visit(browser, work) {
  let deliver = () => {};
  const delivered = new Promise((resolve) => { deliver = () => resolve(undefined); });
  const answer = ({ url }, _response, sendFile) => (url.startsWith('/second-') ? delivered.then(sendFile) : sendFile());
  const server = await serve(FOLDER, { answer });
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
  const page = await browser.newPage();
  const errors = [];
  page.setDefaultTimeout(WAIT_MS_MAX);
  page.on('pageerror', (error) => errors.push(String(error)));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  try {
    await work({ page, origin: `http://127.0.0.1:${port}`, deliver });
    assert.deepEqual(errors, []);
  } finally {
    await page.close();
    server.close().closeAllConnections();
  }
}

/**
 * Waits until the module has drawn this scenario; the first view in the HTML does not count.
 * @param {Page} page
 * @param {string} id
 */
const started = (page, id) => page.waitForSelector(`html[data-started] #app > .page [data-scenario="${id}"]`);

/**
 * @param {Page} page
 * @param {string} word
 */
const verdictBecomes = (page, word) =>
  page.waitForFunction((expected) => document.querySelector('.verdict-word')?.textContent.includes(expected), {}, word);

/**
 * Drags the crash to the first crash point of its service.
 * @param {Page} page
 */
async function dragToFirstPoint(page) {
  const [handle, cell] = [await page.waitForSelector('.marker-handle'), await page.waitForSelector('.cell')];
  await handle.scrollIntoView();
  const [from, to] = [await handle.boundingBox(), await cell.boundingBox()];
  const y = from.y + from.height / 2;
  await page.mouse.move(from.x + from.width / 2, y);
  await page.mouse.down();
  await page.mouse.move(to.x + to.width / 2, y, { steps: 8 });
  await page.mouse.up();
}

test('the module has two parts', () => {
  assert.equal(readdirSync(FOLDER).filter((name) => name.endsWith('.wasm')).length, 2);
});

for (const [name, options] of Object.entries(BROWSERS)) {
  describe(name, () => {
    /** @type {import('puppeteer-core').Browser} */
    let browser;
    before(async () => {
      browser = await puppeteer.launch({ ...options(), defaultViewport: { width: 1280, height: 860 }, timeout: 2 * WAIT_MS_MAX });
    });
    after(() => browser?.close());

    test('a crash is dragged with the first part alone, and the search waits for the second', () => visit(browser, async ({ page, origin, deliver }) => {
      await page.goto(origin);
      await started(page, 'O1');
      await verdictBecomes(page, 'Lost');
      // The first part knows the page after its search for repairs.
      await page.waitForSelector('.verdict-why', { hidden: true });
      await dragToFirstPoint(page);
      await verdictBecomes(page, 'Healthy');
      await page.click('.tab-search');
      await page.waitForSelector('.boot-waiting p');
      deliver();
      await page.waitForSelector('.search-all');
    }));

    test('a released share link opens through its plain page, and the worker finds a fault', () => visit(browser, async ({ page, origin, deliver }) => {
      deliver();
      await page.goto(`${origin}/${SHARE_LINK}`);
      await started(page, 'O5');
      await page.click('.tab-search');
      await page.locator('.search-begin').click();
      await page.waitForSelector('.search-show:not([hidden])');
    }));

    test('a German link that needs the second part starts when it arrives', () => visit(browser, async ({ page, origin, deliver }) => {
      await page.goto(`${origin}/?lang=de#C15`, { waitUntil: 'domcontentloaded' });
      await page.waitForSelector('.boot-waiting p');
      deliver();
      await started(page, 'C15');
      assert.equal(await page.evaluate(() => document.documentElement.lang), 'de');
    }));
  });
}
