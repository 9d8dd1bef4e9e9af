// Part of the page only under `crashpoint open`, which serves it. Asks the server for the followed file, and sends each change to the
// app as the event `crashpoint-file`, with [kind, name, text] as detail. The app asks for the first one by `crashpoint-file-wanted`.
(() => {
  'use strict';
  const [POLL_MS, RETRY_MS] = [200, 1000];
  /** In the session storage: the id of the file that this tab follows. */
  const FOLLOWS = 'crashpoint.follows';
  /** In the local storage: the key to the file. So a tab of an earlier command gets the key of the present one. */
  const KEY = 'crashpoint.file-key';

  /**
   * @typedef {object} FollowedFile
   * @property {string} id Changes with its path.
   * @property {string} key Lets the next request in.
   * @property {string} version Changes with its content.
   * @property {string} name Empty for standard input, which is read only once.
   * @property {'scenario' | 'import' | 'lesson' | 'missing' | 'unreadable' | 'stopped' | 'locked'} kind
   * @property {string} text Of a lesson, the fragment of its link.
   */

  // A published page may have been served at this address before. Its service worker would answer with stored files.
  navigator.serviceWorker?.getRegistration().then(async (registration) => {
    if ((await registration?.unregister()) && navigator.serviceWorker.controller) location.reload();
  }).catch(() => {});

  if (!document.currentScript.hasAttribute('data-has-file')) return;

  // The key leaves the address at once: people copy and share that.
  const address = new URL(location.href);
  const key = address.searchParams.get('key') ?? '';
  const isBare = address.hash.length < 2;
  address.searchParams.delete('key');
  history.replaceState(history.state, '', address);

  /**
   * Stores a value if one is given, and returns the stored one. The browser may forbid both.
   * @param {'localStorage' | 'sessionStorage'} storage
   * @param {string} name
   * @param {string} value
   * @returns {string}
   */
  const remember = (storage, name, value = '') => {
    try {
      if (value) window[storage].setItem(name, value);
      return window[storage].getItem(name) ?? '';
    } catch {
      return value;
    }
  };

  /** @type {FollowedFile} */
  let file = { id: '', key, version: '', name: '', kind: 'locked', text: '' };

  const report = () => dispatchEvent(new CustomEvent('crashpoint-file', { detail: [file.kind, file.name, file.text] }));

  /** @returns {Promise<FollowedFile>} */
  const latest = async () => {
    try {
      const query = new URLSearchParams([['key', file.key], ['key', remember('localStorage', KEY)], ['version', file.version]]);
      const response = await fetch(`file?${query}`, { cache: 'no-store' });
      if (response.status === 204) return file;
      /** @type {FollowedFile} */
      const answer = await response.json();
      remember('localStorage', KEY, answer.key);
      if (!file.id || answer.id === file.id) return answer;
    } catch {
      // The server has ended, or has refused the keys.
    }
    return { ...file, kind: file.id ? 'stopped' : 'locked', version: '', text: '' };
  };

  let timer = 0;
  const poll = async () => {
    timer = 0;
    const before = file;
    file = await latest();
    if (file.version !== before.version) report();
    timer = window.setTimeout(poll, file.kind === 'stopped' ? RETRY_MS : POLL_MS);
  };

  /** A tab that was opened by a link shows the link. A reloaded tab has a link in its address, too. */
  const follows = () => {
    if (file.kind === 'locked') return isBare || key !== '' || remember('sessionStorage', FOLLOWS) !== '';
    return remember('sessionStorage', FOLLOWS, isBare ? file.id : '') === file.id;
  };

  const first = latest().then((answer) => {
    file = answer;
    if (file.kind === 'lesson' && isBare) location.replace(`#${file.text}`);
    return file.kind !== 'lesson' && follows();
  });
  addEventListener('crashpoint-file-wanted', async () => {
    if (!(await first)) return;
    report();
    if (file.name) poll();
  }, { once: true });
  // Browsers slow down the timers of a hidden tab to one a minute.
  document.addEventListener('visibilitychange', () => {
    if (document.hidden || !timer) return;
    clearTimeout(timer);
    poll();
  });
})();
