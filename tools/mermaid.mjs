// Reads diagrams with Mermaid's own parser: `node tools/mermaid.mjs MERMAID_FOLDER < diagrams.json`. The input is a list of [name, text].
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const load = (file) => import(pathToFileURL(join(resolve(process.argv[2]), 'node_modules', file)));

const { default: mermaid } = await load('mermaid/dist/mermaid.core.mjs');
let wrong = 0;
for (const [name, text] of JSON.parse(readFileSync(0, 'utf8'))) {
  try {
    await mermaid.parse(text);
  } catch (error) {
    wrong += 1;
    console.log(`${name}: ${error.message}`);
  }
}
process.exitCode = wrong ? 1 : 0;
