// After one visit the page opens from its service worker's cache, whatever is wrong with the network.
import { test } from 'node:test';
import { click, open } from '../../tools/gestures.mjs';
import { NETWORKS, shows, showsScenario, withSite } from './site.mjs';

/** As released. Its plain page was never visited, and this server does not even have it. */
const SHARE_LINK = 'q/outbox-with-a-polling-relay-crash-after-publishing/#1/O5~kzym/own/event,11/38xz292';

for (const network of ['offline', 'stalled', 'stalled in the body', 'answering 503']) {
  test(`the stored page, a share link and the search work while the network is ${network}`, () => withSite(async (tab, server) => {
    server.deliver();
    await open(tab, '');
    await tab.until(() => navigator.serviceWorker.controller !== null);
    server.network = NETWORKS[network];
    await open(tab, 'index.html');
    await showsScenario(tab, 'O1');
    await open(tab, SHARE_LINK);
    await showsScenario(tab, 'O5');
    await click(tab, '.tab-search');
    await shows(tab, '.search-begin');
    await click(tab, '.search-begin');
    await shows(tab, '.search-show:not([hidden])');
  }));
}
