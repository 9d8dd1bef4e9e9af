// Part of the page only under `crashpoint open`, which serves it. Asks the server for the followed file, and sends each change to the
// app as the event `crashpoint-file`, with [kind, name, text] as detail. The app asks for the first one by `crashpoint-file-wanted`.
(() => {
  'use strict';
  const [POLL_MS, RETRY_MS] = [200, 1000];
  /** Key in the session storage: the path of the file that this tab follows. */
  const FOLLOWS = 'crashpoint.follows';

  /**
   * @typedef {object} FollowedFile
   * @property {string} path Its path on the server.
   * @property {string} version Changes with its content.
   * @property {string} name Empty for standard input, which is read only once.
   * @property {'scenario' | 'import' | 'missing' | 'unreadable' | 'stopped'} kind
   * @property {string} text
   */

  // A published page may have been served at this address before. Its service worker would answer with stored files.
  navigator.serviceWorker?.getRegistration().then(async (registration) => {
    if ((await registration?.unregister()) && navigator.serviceWorker.controller) location.reload();
  }).catch(() => {});

  /** @type {FollowedFile | null} */
  let file = JSON.parse(document.getElementById('followed-file').textContent);

  /** A tab that was opened by a link shows the link. A reloaded tab has a link in its address, too. */
  const follows = () => {
    const isBare = location.hash.length < 2;
    try {
      if (isBare) sessionStorage.setItem(FOLLOWS, file.path);
      return sessionStorage.getItem(FOLLOWS) === file.path;
    } catch {
      return isBare;
    }
  };
  if (!file || !follows()) return;

  const report = () => dispatchEvent(new CustomEvent('crashpoint-file', { detail: [file.kind, file.name, file.text] }));

  /** @returns {Promise<FollowedFile>} */
  const latest = async () => {
    try {
      const response = await fetch(`${file.path}?version=${file.version}`, { cache: 'no-store' });
      if (response.ok) return response.status === 204 ? file : await response.json();
    } catch {
      // The server has ended.
    }
    return { ...file, kind: 'stopped', version: '', text: '' };
  };

  let timer = 0;
  const poll = async () => {
    timer = 0;
    const before = file;
    file = await latest();
    if (file.version !== before.version) report();
    timer = window.setTimeout(poll, file.kind === 'stopped' ? RETRY_MS : POLL_MS);
  };

  addEventListener('crashpoint-file-wanted', report);
  if (file.name) addEventListener('crashpoint-file-wanted', poll, { once: true });
  // Browsers slow down the timers of a hidden tab to one a minute.
  document.addEventListener('visibilitychange', () => {
    if (document.hidden || !timer) return;
    clearTimeout(timer);
    poll();
  });
})();
