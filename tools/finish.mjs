// Finishes a release build: `node tools/finish.mjs dist` restricts the content security policy to the page's own scripts, and
// prints the download sizes.
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliCompressSync, constants, gzipSync } from 'node:zlib';

const folder = process.argv[2];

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

function brotli(bytes) {
  return brotliCompressSync(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: constants.BROTLI_MAX_QUALITY } }).length;
}

/** @param {Buffer} bytes */
function gzip(bytes) {
  return gzipSync(bytes).length;
}

const page = join(folder, 'index.html');
writeFileSync(page, restrictPolicy(readFileSync(page, 'utf8')));

const sum = { raw: 0, brotli: 0, gzip: 0 };
const row = (name, ...sizes) => console.log(name.padEnd(44), ...sizes.map((size) => String(size).padStart(9)));
row('file', 'bytes', 'brotli', 'gzip');
for (const name of readdirSync(folder).sort()) {
  if (!/\.(wasm|js|css)$/.test(name)) continue;
  const bytes = readFileSync(join(folder, name));
  const packed = brotli(bytes);
  sum.raw += bytes.length;
  sum.brotli += packed;
  sum.gzip += gzip(bytes);
  row(name, bytes.length, packed, gzip(bytes));
}
row('total of Wasm, scripts and styles', sum.raw, sum.brotli, sum.gzip);

// Styles and `boot.js` are inside the page by now.
const first = readdirSync(folder).filter((name) => /^(index\.html|crashpoint-.*)$/.test(name)).map((name) => readFileSync(join(folder, name)));
const total = (size) => first.reduce((bytes, file) => bytes + size(file), 0);
row('before the first drag: page and first part', total((file) => file.length), total(brotli), total(gzip));
