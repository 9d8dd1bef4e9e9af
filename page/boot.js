// Runs before the first paint: sets theme and language without a flash, and shows an error page if the Wasm module does not
// load or panics. Interface to the app:
//   localStorage `crashpoint.theme` (`light`, `dark`; otherwise the system's) -> <html data-theme>
//   localStorage `crashpoint.language` (a code; otherwise the browser's)      -> <html lang>
//   events on window, sent by the app, with a list of texts as detail:
//     `crashpoint-panic` [message], `crashpoint-save-png` [file name, SVG], `crashpoint-share` [title, address]
//   events on window, sent by `page/split/waiting.js`: `crashpoint-waiting` and `crashpoint-whole`; `crashpoint-retry` is sent to it
//   <html data-can-share>, where the browser has a menu for sharing
//   address `?theme=dark&lang=de`                                             -> the same, instead of the stored values
//   address `?embed=1`                                                        -> <html data-embed>; see docs/embed.md
//   event `crashpoint-new-version` on window, sent to the app when a newer version than this one is stored.
// `tools/boot` puts two constants in front: ICON, and TEXTS with the messages `boot-*` of `locales/` for each language.
// It sets <html data-started> once the module's main function has returned.
(() => {
  'use strict';
  const page = document.documentElement;

  const stored = (key, allowed) => {
    let value = null;
    try {
      value = localStorage.getItem(key);
    } catch {
      // Storage is blocked: use the defaults.
    }
    return allowed.includes(value) ? value : null;
  };

  // A reload opens the address that it began with. The app writes the last typed keys into the address only after that.
  if (parent === window) {
    try {
      const last = sessionStorage.getItem('crashpoint.address');
      sessionStorage.removeItem('crashpoint.address');
      if (last && performance.getEntriesByType('navigation')[0].type === 'reload') history.replaceState(null, '', last);
      addEventListener('pagehide', () => sessionStorage.setItem('crashpoint.address', location.href));
    } catch {
      // Storage is blocked: the address stays.
    }
  }

  const query = new URLSearchParams(location.search);
  const asked = (name, allowed) => allowed.find((value) => value === query.get(name));
  const themes = ['light', 'dark'];
  const theme = asked('theme', themes) || stored('crashpoint.theme', themes);
  if (theme) page.dataset.theme = theme;
  const spoken = (navigator.languages || []).map((tag) => tag.slice(0, 2).toLowerCase());
  const languages = Object.keys(TEXTS);
  page.lang =
    asked('lang', languages) ||
    stored('crashpoint.language', languages) ||
    spoken.find((tag) => languages.includes(tag)) ||
    'en';

  // Chromium requests an icon file again whenever the address changes, which is with every edit.
  addEventListener('DOMContentLoaded', () => {
    document.querySelector('link[rel=icon]').href = `data:image/svg+xml,${encodeURIComponent(ICON)}`;
  });

  // Tells the page around an embedded one how high it is. The message never changes: docs/embed.md promises it.
  if (query.has('embed')) {
    page.dataset.embed = '';
    const tellHeight = () => {
      // The picture's place fills a frame that is too high.
      const [all, place, picture] = ['body', '.picture-place', '.picture'].map((name) => document.querySelector(name)?.getBoundingClientRect().height ?? 0);
      parent.postMessage({ type: 'crashpoint-height', height: Math.ceil(all - place + picture) }, '*');
    };
    const sizes = new ResizeObserver(tellHeight);
    addEventListener('DOMContentLoaded', () => sizes.observe(document.body));
    // A low frame begins at the marker. `scrollIntoView` would scroll the page around it, too.
    addEventListener('TrunkApplicationStarted', () => requestAnimationFrame(() => {
      document.querySelectorAll('.picture-place, .picture').forEach((part) => sizes.observe(part));
      const [marker, footer] = ['.marker-handle', '.embedded-source'].map((name) => document.querySelector(name)?.getBoundingClientRect());
      if (marker) scrollBy(0, marker.bottom + 8 - footer.top);
    }));
  }

  const element = (name, text, ...children) => {
    const made = document.createElement(name);
    if (text) made.textContent = text;
    made.append(...children);
    return made;
  };

  const button = (text, action) => {
    const made = element('button', text);
    made.type = 'button';
    made.addEventListener('click', action);
    return made;
  };

  // A published page works offline (page/sw.js). While developing, a stored page would hide changes.
  const offline = page.dataset.published !== undefined && parent === window && navigator.serviceWorker;
  if (offline) {
    const folder = new URL('.', document.baseURI).href;
    const isOutdated = (html) => document.head.innerHTML.match(/[\w-]+-[0-9a-f]{12,16}\w*\.\w+/g).some((file) => !html.includes(file));
    // It downloads all files, which would slow down those that the page waits for.
    for (const type of ['TrunkApplicationStarted', 'crashpoint-whole']) {
      addEventListener(type, () => {
        if (type === 'crashpoint-whole' || !document.querySelector('meta[name=second-part]')) offline.register(`${folder}sw.js`).catch(() => {});
      });
    }
    offline.addEventListener('message', ({ data }) => {
      if (isOutdated(data)) dispatchEvent(new Event('crashpoint-new-version'));
    });
    // The service worker stores the answer, and reports another version.
    let checked = Date.now();
    document.addEventListener('visibilitychange', () => {
      if (document.hidden || Date.now() - checked < 600000) return;
      checked = Date.now();
      fetch(folder, { cache: 'no-cache' }).catch(() => {});
    });
  }

  if (navigator.share) page.dataset.canShare = '';
  // A refused or cancelled menu needs no answer.
  addEventListener('crashpoint-share', ({ detail: [title, url] }) => navigator.share({ title, url }).catch(() => {}));

  // Twice the size, for sharp type on slides. The address is `data:`, since the page's policy forbids `blob:`.
  addEventListener('crashpoint-save-png', async ({ detail: [name, svg] }) => {
    const image = new Image();
    image.src = `data:image/svg+xml,${encodeURIComponent(svg)}`;
    await image.decode();
    const canvas = Object.assign(document.createElement('canvas'), { width: 2 * image.width, height: 2 * image.height });
    canvas.getContext('2d').drawImage(image, 0, 0, canvas.width, canvas.height);
    Object.assign(document.createElement('a'), { download: name, href: canvas.toDataURL() }).click();
  });

  // Says that an action waits for the second part of the Wasm module. Screen readers announce only changes of an existing region.
  const notice = element('div');
  notice.className = 'boot-waiting';
  notice.setAttribute('role', 'status');
  addEventListener('DOMContentLoaded', () => document.querySelector('meta[name=second-part]') && document.body.append(notice));
  addEventListener('crashpoint-waiting', ({ detail: [state = ''] }) => {
    if (state === notice.dataset.state) return;
    notice.dataset.state = state;
    const texts = TEXTS[page.lang] || TEXTS.en;
    const buttons = [];
    if (state === 'failed') buttons.push(button(texts['boot-retry'], () => dispatchEvent(new Event('crashpoint-retry'))));
    if (state === 'gone') buttons.push(button(texts['boot-reload'], () => location.reload()));
    notice.replaceChildren(...(state ? [element('p', texts[`boot-waiting-${state}`], ...buttons)] : []));
  });

  let failed = false;

  // A Wasm instance must not be called again after a panic, so the whole page is replaced.
  const fail = (kind, reason) => {
    if (failed) return;
    failed = true;
    const show = () => {
      const texts = TEXTS[page.lang] || TEXTS.en;
      const buttons = [button(texts['boot-reload'], () => location.reload())];
      if (location.hash.length > 1) {
        buttons.push(button(texts['boot-leave'], () => {
          history.replaceState(null, '', location.pathname + location.search);
          location.reload();
        }));
      }
      const details = element('details', '', element('summary', texts['boot-details']), element('pre', reason || '?'));
      const panel = element('main', '', element('h1', texts[kind]), element('p', texts[`${kind}-about`]), ...buttons, details);
      panel.className = 'boot-failure';
      panel.setAttribute('role', 'alert');
      document.body.replaceChildren(panel);
    };
    if (document.body) show();
    else addEventListener('DOMContentLoaded', show);
  };

  // Panics and memory errors end in a trap. A stack overflow is a RangeError with Wasm functions in its stack.
  const isTrap = (error) =>
    (typeof WebAssembly === 'object' && error instanceof WebAssembly.RuntimeError) ||
    (error instanceof RangeError && /wasm/.test(error.stack));
  const started = () => page.dataset.started !== undefined;

  // Before the start every error is fatal. Afterwards only a trap is, because browser extensions raise errors here too.
  const handleError = (error, text) => {
    if (isTrap(error)) fail('boot-panic', text);
    else if (!started()) fail('boot-load', text);
  };

  addEventListener('TrunkApplicationStarted', () => { page.dataset.started = ''; });
  addEventListener('crashpoint-panic', (event) => fail('boot-panic', event.detail[0]));
  addEventListener('unhandledrejection', (event) => handleError(event.reason, String(event.reason)));
  addEventListener('error', (event) => {
    // A script that cannot be loaded reports the error to its element only; the capturing phase sees it.
    if (event instanceof ErrorEvent) handleError(event.error, event.message);
    else if (event.target instanceof HTMLScriptElement) handleError(null, 'A script did not load: ' + (event.target.src || 'the start of the page'));
  }, true);
})();
