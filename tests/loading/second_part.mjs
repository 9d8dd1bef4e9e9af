// A second part of the Wasm module that is late or fails: the action waits with a notice, and the page goes on.
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { centres, click, drag, mouse, offersFound, open, press, reach, rest } from '../../tools/gestures.mjs';
import { NETWORKS, folder, go, shows, showsScenario, withSite } from './site.mjs';

const OWN_TEXT = readFileSync('src/catalog/scenarios/inbox/I2.crash', 'utf8').replace(/^scenario I2/, 'scenario from-outside');
/** The drawn page, one line for each node. The order of attributes means nothing. */
const html = (tab) => tab.run(() => {
  const attributes = (node) => [...node.attributes ?? []].map(({ name, value }) => `${name}=${value}`).sort();
  const lines = (node) => [[node.nodeName, node.data, node.value, ...attributes(node)].join(' '), ...[...node.childNodes].flatMap(lines), 'end'];
  return lines(document.getElementById('app')).join('\n');
});
const verdict = (tab) => tab.run(() => document.querySelector('.verdict-sentence').textContent);
/** On a slow machine a late part may count as failed, so most tests name no state. */
const waits = (tab, state) => shows(tab, `.boot-waiting[role=status]${state ? `[data-state=${state}]` : ''} p`);
const noticeEnds = (tab) => shows(tab, '.boot-waiting:empty');

/** Pastes through the clipboard: the browser empties the text of a real event when the event ends. */
async function paste(tab, text) {
  await tab.send('Emulation.setFocusEmulationEnabled', { enabled: true });
  await tab.send('Runtime.evaluate', { expression: `navigator.clipboard.writeText(${JSON.stringify(text)})`, userGesture: true, awaitPromise: true });
  await tab.send('Input.dispatchKeyEvent', { type: 'keyDown', key: 'v', modifiers: 2, commands: ['paste'] });
}

async function dropFile(tab, text) {
  const file = join(folder, 'dropped.crash');
  writeFileSync(file, text);
  for (const type of ['dragEnter', 'dragOver', 'drop']) {
    await tab.send('Input.dispatchDragEvent', { type, x: 600, y: 400, data: { items: [], files: [file], dragOperationsMask: 1 } });
  }
}

/**
 * Each way into the module, and what shows that it has had its effect.
 * @type {Record<string, [(tab: any) => Promise<void>, string]>}
 */
const ACTIONS = {
  click: [(tab) => click(tab, '.tab-search'), '.search-all'],
  key: [(tab) => press(tab, '?'), 'dialog[open]'],
  'new fragment': [(tab) => go(tab, 'P5'), '[data-scenario=P5]'],
  paste: [(tab) => paste(tab, OWN_TEXT), '[data-scenario=from-outside]'],
  'dropped file': [(tab) => dropFile(tab, OWN_TEXT), '[data-scenario=from-outside]'],
};

for (const [name, [act, effect]] of Object.entries(ACTIONS)) {
  test(`a ${name} waits for a late second part, and a drag works meanwhile`, () => withSite(async (tab, server) => {
    await open(tab, '');
    const before = await verdict(tab);
    await act(tab);
    await waits(tab);
    await drag(tab, (cells) => cells.slice(0, 1));
    assert.notEqual(await verdict(tab), before);
    assert.deepEqual(await centres(tab, effect), []);
    server.deliver();
    await shows(tab, effect);
    await noticeEnds(tab);
  }));
}

for (const network of ['offline', 'answering 503', 'answering with a login page']) {
  test(`pasted text is kept while the network is ${network}, and the download is tried again`, () => withSite(async (tab, server) => {
    server.second = NETWORKS[network];
    await open(tab, '');
    assert.deepEqual(await centres(tab, '.boot-waiting p'), [], 'nothing waits yet');
    await paste(tab, OWN_TEXT);
    await waits(tab, 'failed');
    await showsScenario(tab, 'O1');
    server.deliver();
    await showsScenario(tab, 'from-outside');
    await noticeEnds(tab);
  }));
}

for (const network of ['answering 404', 'answering with the front page']) {
  test(`a reload is offered if the second part is gone, and the host is ${network}`, () => withSite(async (tab, server) => {
    server.second = NETWORKS[network];
    await open(tab, '');
    await click(tab, '.tab-search');
    await waits(tab, 'gone');
    await click(tab, '.boot-waiting button');
    await tab.until(() => performance.getEntriesByType('navigation')[0].toJSON().type === 'reload');
    server.deliver();
    await tab.started();
    await showsScenario(tab, 'O1');
  }));
}

test('text that is pasted and typed into the program stays there while it waits', () => withSite(async (tab, server) => {
  const text = () => tab.run(() => /** @type {HTMLTextAreaElement} */ (document.querySelector('.program-field')).value);
  await open(tab, '');
  await click(tab, '.tab-program');
  await click(tab, '.program-field');
  await tab.run(() => /** @type {HTMLTextAreaElement} */ (document.querySelector('.program-field')).select());
  await paste(tab, OWN_TEXT);
  await tab.send('Input.insertText', { text: '-- typed' });
  await waits(tab);
  // The drag draws the program again.
  await drag(tab, (cells) => cells.slice(0, 1));
  assert.equal(await text(), `${OWN_TEXT}-- typed`);
  server.deliver();
  await showsScenario(tab, 'from-outside');
  assert.equal(await text(), `${OWN_TEXT}-- typed`);
}));

test('a download that stalls is given up and started again', () => withSite(async (tab, server) => {
  server.second = NETWORKS['stalled in the body'];
  await open(tab, '');
  await click(tab, '.tab-search');
  await waits(tab, 'late');
  server.deliver();
  await shows(tab, '.search-all');
}));

test('a link that needs the second part keeps the placeholder, and starts after a failure', () => withSite(async (tab, server) => {
  server.second = NETWORKS['answering 503'];
  await tab.load('?lang=de#P5');
  await waits(tab, 'failed');
  await shows(tab, '#app > .boot-skeleton');
  server.deliver();
  await tab.run(() => /** @type {HTMLElement} */ (document.querySelector('.boot-waiting button'))?.click());
  await tab.started();
  await showsScenario(tab, 'P5');
}));

test('the worker of a search tries again, too', () => withSite(async (tab, server) => {
  server.deliver();
  await open(tab, '');
  await tab.send('Network.enable');
  await tab.send('Network.setBypassServiceWorker', { bypass: true });
  await click(tab, '.tab-search');
  await shows(tab, '.search-begin');
  server.second = (response, sendFile) => {
    server.deliver();
    NETWORKS['answering 503'](response, sendFile);
  };
  await click(tab, '.search-begin');
  await shows(tab, '.search-show:not([hidden])');
}));

/** Makes the call of an import with the number `window.failAt` stand for a missing function. */
const FAILING_IMPORT = `
  const plainImports = __wbg_get_imports();
  const counted = (own) => (...args) => (turn && ++window.calls === window.failAt ? abortTurn() : own(...args));
  __wbg_get_imports = () => Object.fromEntries(Object.entries(plainImports).map(([space, functions]) =>
    [space, Object.fromEntries(Object.entries(functions).map(([name, own]) => [name, counted(own)]))]));`;

test('a turn that ends anywhere in its drawing leaves no trace', () => withSite(async (tab, server) => {
  server.script = FAILING_IMPORT;
  /** Returns the number of imports that the turn has called. */
  const openO5 = (failAt) => tab.run((number) => {
    history.replaceState(null, '', '#O5');
    Object.assign(window, { calls: 0, failAt: number });
    dispatchEvent(new HashChangeEvent('hashchange', { newURL: location.href }));
    return globalThis.calls;
  }, failAt);
  await open(tab, '');
  const calls = await openO5(-1);
  await showsScenario(tab, 'O5');
  await offersFound(tab);
  await rest(tab, 1000);
  const expected = await html(tab);

  await tab.run(() => localStorage.clear());
  await open(tab, '');
  const before = await html(tab);
  for (let step = 1; step < 40; step++) {
    await openO5(Math.floor((calls * step) / 40));
    assert.equal(await html(tab), before, `step ${step} of ${calls} calls`);
  }
  await waits(tab);
  server.deliver();
  await noticeEnds(tab);
  await offersFound(tab);
  await rest(tab, 1000);
  assert.equal(await html(tab), expected);
}));

test('a drag whose beginning waits ends where it was released', () => withSite(async (tab, server) => {
  server.script = FAILING_IMPORT;
  await open(tab, '');
  await drag(tab, (cells) => cells.slice(0, 1));
  const expected = await verdict(tab);

  await open(tab, '');
  const before = await verdict(tab);
  await tab.run(() => addEventListener('pointerdown', () => Object.assign(window, { calls: 0, failAt: 1 }), true));
  const start = await reach(tab, '.marker-handle');
  await drag(tab, (cells) => cells.slice(0, 1));
  assert.equal(await verdict(tab), before);
  server.deliver();
  await noticeEnds(tab);
  await mouse(tab, 'mouseMoved', start, 0);
  await rest(tab);
  assert.equal(await verdict(tab), expected);
}));
