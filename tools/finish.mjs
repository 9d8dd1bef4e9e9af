// Finishes a release build: `node tools/finish.mjs dist [https://example.org/crashpoint/]` restricts the content security policy
// to the page's own scripts, marks the page as published, at this address if one is given, and prints the download sizes.
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';

const [folder, url = ''] = process.argv.slice(2);
if (!folder || (url && !/^https?:\/\/[^\s"<>?#]+$/.test(url))) {
  console.error('usage: node tools/finish.mjs DIST [URL]; URL is the address of the page: https://example.org/crashpoint/');
  process.exit(2);
}
const address = url && url.replace(/\/*$/, '/');

/** Allows only the page's own inline scripts, by their hashes, and no live reload. */
function restrictPolicy(html) {
  const inline = [...html.matchAll(/<script(?![^>]*\ssrc=)[^>]*>([\s\S]*?)<\/script>/g)];
  const hashes = inline.map(([, text]) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`);
  const allowances = [
    ["'wasm-unsafe-eval' 'unsafe-inline'", ["'wasm-unsafe-eval'", ...hashes].join(' ')],
    ["connect-src 'self' ws:", "connect-src 'self'"],
  ];
  return allowances.reduce((text, [wide, narrow]) => {
    if (!text.includes(wide)) throw new Error(`index.html does not contain "${wide}"; is this build already finished?`);
    return text.replace(wide, narrow);
  }, html);
}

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

function brotli(bytes) {
  return brotliCompressSync(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: constants.BROTLI_MAX_QUALITY } }).length;
}

const page = join(folder, 'index.html');
writeFileSync(page, publish(restrictPolicy(readFileSync(page, 'utf8'))));

const sum = { raw: 0, brotli: 0 };
const row = (name, raw, packed) => console.log(name.padEnd(44), String(raw).padStart(9), String(packed).padStart(9));
row('file', 'bytes', 'brotli');
for (const name of readdirSync(folder).sort()) {
  if (!/\.(wasm|js|css)$/.test(name)) continue;
  const bytes = readFileSync(join(folder, name));
  const packed = brotli(bytes);
  sum.raw += bytes.length;
  sum.brotli += packed;
  row(name, bytes.length, packed);
}
row('total of Wasm, scripts and styles', sum.raw, sum.brotli);

// Styles and `boot.js` are inside the page by now.
const first = readdirSync(folder).filter((name) => /^(index\.html|crashpoint-.*)$/.test(name)).map((name) => readFileSync(join(folder, name)));
const total = (size) => first.reduce((bytes, file) => bytes + size(file), 0);
row('before the first drag: page and first part', total((file) => file.length), total(brotli));
