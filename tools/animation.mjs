// Records the README's animation from a built page: `node tools/animation.mjs dist docs/pictures/gesture.gif`. Needs ImageMagick.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withChromium } from './chromium.mjs';
import { centres, mouse, open, rest } from './gestures.mjs';

/** @typedef {Parameters<typeof open>[0]} Tab */
/** @typedef {{ x: number, y: number }} Point */

const BYTES_MAX = 1_000_000;
const FRAMES_PER_MOVE = 6;
/** About the width of a README on GitHub, which scales a wider picture down. */
const WIDTH = 880;

class Recording {
  /** @type {string[]} The arguments of ImageMagick for the frames so far. */
  frames = [];
  /** @type {Point} */
  pointer = { x: 640, y: 420 };

  /**
   * @param {Tab} tab
   * @param {string} folder
   */
  constructor(tab, folder) {
    this.tab = tab;
    this.folder = folder;
  }

  /**
   * Adds a frame. A screenshot has no pointer, so one is drawn.
   * @param {number} seconds
   */
  async show(seconds) {
    const file = join(this.folder, `${this.frames.length}.png`);
    writeFileSync(file, (await this.tab.send('Page.captureScreenshot')).data, 'base64');
    const arrow = `path 'M${this.pointer.x},${this.pointer.y} v22 l5,-5 l4,9 l4,-2 l-4,-8 h7 z'`;
    this.frames.push('(', '-delay', String(Math.round(seconds * 100)), file, '-fill', 'black', '-stroke', 'white', '-draw', arrow, ')');
  }

  /**
   * @param {Point} target
   * @param {0 | 1} buttons
   */
  async moveTo(target, buttons) {
    for (let left = FRAMES_PER_MOVE; left > 0; left -= 1) {
      const { x, y } = this.pointer;
      this.pointer = { x: x + (target.x - x) / left, y: y + (target.y - y) / left };
      await mouse(this.tab, 'mouseMoved', this.pointer, buttons);
      await rest(this.tab);
      await this.show(0.07);
    }
  }

  /**
   * @param {string} selector
   * @param {number} seconds The time to read what it shows.
   */
  async click(selector, seconds) {
    await this.moveTo((await centres(this.tab, selector))[0], 0);
    await mouse(this.tab, 'mousePressed', this.pointer, 1);
    await mouse(this.tab, 'mouseReleased', this.pointer, 0);
    await rest(this.tab, 1000);
    await this.tab.until(() => !document.querySelector('.changes-progress, .box-menu [aria-busy]'));
    await this.show(seconds);
  }
}

/**
 * Adds a consumer to a shop with an outbox, drags the crash to where it does harm, and takes the repair.
 * @param {Recording} recording
 */
async function play(recording) {
  const { tab } = recording;
  await open(tab, '?lang=en&theme=light#O3-crash');
  await recording.show(1.5);

  await recording.click('.picture-part[data-part^="queue:"] > rect', 1.5);
  await recording.click('[data-add=consumer]', 1.5);
  await recording.click('.box-menu-head .tool', 1);

  const [bolt] = await centres(tab, '.marker-handle');
  const harmful = (await centres(tab, '.cell-breaks > path')).at(-1);
  await recording.moveTo(bolt, 0);
  await mouse(tab, 'mousePressed', bolt, 1);
  await recording.moveTo(harmful, 1);
  await mouse(tab, 'mouseReleased', harmful, 0);
  await rest(tab, 1000);
  await recording.show(2.5);

  await recording.click('.verdict .offer', 2);
  await recording.click('.change-take', 3.5);
  await tab.until(() => Boolean(document.querySelector('.verdict.tone-healthy:not(.verdict-grey)')));
}

const [page, file] = process.argv.slice(2);
if (!file) throw new Error('usage: node tools/animation.mjs DIST FILE.gif');

const folder = mkdtempSync(join(tmpdir(), 'crashpoint-animation-'));
try {
  await withChromium(page, async (openTab) => {
    const recording = new Recording(await openTab(WIDTH, 680), folder);
    await play(recording);
    execFileSync('convert', [...recording.frames, '-loop', '0', '+dither', '+remap', '-layers', 'Optimize', file]);
  });
} finally {
  rmSync(folder, { recursive: true });
}

const { size } = statSync(file);
if (size > BYTES_MAX) throw new Error(`${file} has ${size} bytes, and may have ${BYTES_MAX}: record fewer frames`);
console.log(`animation: ${file}, ${size} bytes`);
