// Converts the picture of each plain page to PNG, because chat programs show no SVG: `node tools/previews.mjs dist`.
import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { withChromium } from './chromium.mjs';

const folder = process.argv[2];

/** Runs in the page. */
async function png(path) {
  const image = Object.assign(new Image(), { src: `/${path}` });
  await image.decode();
  const canvas = Object.assign(document.createElement('canvas'), { width: image.width, height: image.height });
  canvas.getContext('2d').drawImage(image, 0, 0);
  return canvas.toDataURL().split(',')[1];
}

await withChromium(folder, async (openTab) => {
  const pictures = readdirSync(folder, { recursive: true }).filter((path) => path.endsWith('picture.svg'));
  const tab = await openTab(1280, 720);
  await tab.load('q/');
  for (const [index, path] of pictures.entries()) {
    if (index % 100 === 0) console.log(`picture ${index + 1} of ${pictures.length}`);
    writeFileSync(join(folder, path.replace(/svg$/, 'png')), await tab.run(png, path), 'base64');
  }
  console.log(`previews: ${pictures.length} pictures`);
});
