// Marks a built page as published, at this address if one is given: `node tools/publish.mjs dist [https://example.org/crashpoint/]`.
// It comes before tools/split.mjs, because a published page calls other functions when it starts.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const [folder, url = ''] = process.argv.slice(2);
if (!folder || (url && !/^https?:\/\/[^\s"<>?#]+$/.test(url))) {
  console.error('usage: node tools/publish.mjs DIST [URL]; URL is the address of the page: https://example.org/crashpoint/');
  process.exit(2);
}
const address = url && url.replace(/\/*$/, '/');

/** `page/boot.js` and the app read the attribute. Chat programs need whole addresses in `og:` tags. */
function publish(html) {
  const tags = [
    `<link rel="canonical" href="${address}" />`,
    `<meta property="og:url" content="${address}" />`,
    `<meta property="og:image" content="${address}screenshot.png" />`,
    '<meta name="twitter:card" content="summary_large_image" />',
  ];
  const marked = html.replace(/<html\b/, `<html data-published="${address}"`);
  return address ? marked.replace('</head>', `${tags.join('\n')}\n</head>`) : marked;
}

const page = join(folder, 'index.html');
writeFileSync(page, publish(readFileSync(page, 'utf8')));
