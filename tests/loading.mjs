// The page on a bad network, in Chromium: `make loading`. The page is split here, by visits that these tests know.
import { build } from './loading/site.mjs';

build();
await import('./loading/second_part.mjs');
await import('./loading/stored_page.mjs');
