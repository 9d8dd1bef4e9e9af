// Splits a built page as tools/split.mjs does, but by a few visits that the tests know: `node tests/loading/split.mjs FOLDER`.
import { click, drag, offersFound, open, rest } from '../../tools/gestures.mjs';
import { calledFunctions, writeParts } from '../../tools/two-parts.mjs';

const folder = process.argv[2];

/** What the first part can do from the front page, on a first visit and on a later one. */
const FIRST_STEPS = [
  (tab) => drag(tab, (cells) => [...cells, cells[0]]),
  (tab) => drag(tab, (cells) => cells.slice(0, 1)),
  async (tab) => {
    await tab.run(() => { location.hash = 'O5'; });
    await rest(tab);
    await offersFound(tab);
  },
  async (tab) => {
    await click(tab, '.tab-program');
    await rest(tab, 1000);
    await click(tab, '.program-field');
    await drag(tab, (cells) => cells.slice(0, 1));
  },
];

writeParts(folder, await calledFunctions(folder, async (openTab) => {
  for (const step of FIRST_STEPS) {
    const tab = await openTab(1280, 860);
    for (let visit = 0; visit < 2; visit++) {
      await open(tab, '');
      await step(tab);
      await rest(tab, 500);
    }
    await tab.close();
  }
}));
