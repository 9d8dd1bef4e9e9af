// Service worker of a published page: after the first visit the page works without a network.
// Files with a hash in their name never change and come from the cache. All others come from the network if there is one.
// It never reloads a page. The files of the version before stay, because it may still be open.
const PAGE = registration.scope;
const HASHED = /[\w-]+-[0-9a-f]{12,16}(?:_bg)?\.\w+/g;
const store = caches.open('crashpoint');

const filesOf = (html) => [...new Set(html.match(HASHED))].map((name) => PAGE + name);

// Stores the page with all its files, and tells the open pages.
const keep = async (response) => {
  const [cache, html] = [await store, await response.clone().text()];
  const before = await (await cache.match(PAGE))?.text();
  if (!response.ok || html === before) return;
  const files = filesOf(html);
  const missing = await Promise.all(files.map(async (file) => !(await cache.match(file))));
  await cache.addAll([...files.filter((_, index) => missing[index]), PAGE + 'worker.js', PAGE + 'manifest.webmanifest']);
  await cache.put(PAGE, response);
  const needed = [...files, ...filesOf(before || '')];
  for (const { url } of await cache.keys()) {
    if (url.match(HASHED) && !needed.includes(url)) await cache.delete(url);
  }
  for (const client of await clients.matchAll()) client.postMessage(html);
};

const answer = async (event) => {
  const [cache, address] = [await store, event.request.url.split(/[?#]/)[0]];
  const kept = await cache.match(address);
  if (kept && address.match(HASHED)) return kept;
  try {
    const response = await fetch(event.request);
    const copy = response.clone();
    if (address === PAGE) event.waitUntil(keep(copy));
    else if (response.status === 200) event.waitUntil(cache.put(address, copy));
    return response;
  } catch (error) {
    if (kept) return kept;
    throw error;
  }
};

addEventListener('install', (event) => event.waitUntil(fetch(PAGE, { cache: 'no-cache' }).then(keep).then(() => skipWaiting())));
addEventListener('activate', (event) => event.waitUntil(clients.claim()));
addEventListener('fetch', (event) => {
  if (event.request.method === 'GET' && event.request.url.startsWith(PAGE)) event.respondWith(answer(event));
});
