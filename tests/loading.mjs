// The page on a bad network, in Chromium: `make loading`. The debug build is split here, so no release build is needed.
import { build } from './loading/site.mjs';

await build();
await import('./loading/second_part.mjs');
await import('./loading/stored_page.mjs');
