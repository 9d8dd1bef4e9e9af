// Measures a first visit of the front page and of share links: the time to the first content and to the first possible drag.
// `node benches/loading.mjs DIST [VISITS]`. The addresses take turns, so that a busy machine changes their ratio little.
import { withChromium } from '../tools/chromium.mjs';

const PHONE = { width: 390, megabits: 1.6, latency: 150, rate: 4 };
const DEVICES = [
  { name: 'phone, 1.6 Mbit/s, 150 ms, processor 4 times slower', encoding: 'gzip', ...PHONE },
  { name: 'the same phone', encoding: 'br', ...PHONE },
  { name: 'desktop, 9 Mbit/s, 40 ms', encoding: 'br', width: 1280, megabits: 9, latency: 40, rate: 1 },
];
/** A share link goes through the plain page of its preset. Any plain page serves, since the fragment names the run. */
const ADDRESSES = {
  'front page': '',
  'outbox, O5': 'q/save-then-publish/#1/O5.kzym',
  'inbox, I2': 'q/save-then-publish/#I2',
  'channel, P5': 'q/save-then-publish/#P5',
  'both parts, C15': 'q/save-then-publish/#C15',
};
const [folder, visits = 5] = process.argv.slice(2);

/** Returns the milliseconds until the first content and until the page has started. */
async function visit(tab, { megabits, latency, rate }, address) {
  const bytes = (megabits * 1e6) / 8;
  await tab.send('Network.enable');
  await tab.send('Network.emulateNetworkConditions', { offline: false, latency, downloadThroughput: bytes, uploadThroughput: bytes });
  await tab.send('Emulation.setCPUThrottlingRate', { rate });
  const began = Date.now();
  await tab.load(address);
  await tab.started();
  const times = await tab.run(async () => {
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
    return [performance.timeOrigin + performance.getEntriesByName('first-contentful-paint')[0].startTime, Date.now()];
  });
  await tab.close();
  return times.map((time) => time - began);
}

const median = (values) => values.toSorted((one, other) => one - other)[values.length >> 1];
const seconds = (times, at) => median(times.map((pair) => pair[at])) / 1000;

for (const device of DEVICES) {
  await withChromium(folder, async (openTab) => {
    // The server compresses a file when it is first asked for.
    await visit(await openTab(device.width, 844), { megabits: 1000, latency: 0, rate: 1 }, Object.values(ADDRESSES).at(-1));
    const times = Object.values(ADDRESSES).map(() => []);
    for (let round = 0; round < visits; round++) {
      for (const [index, address] of Object.values(ADDRESSES).entries()) times[index].push(await visit(await openTab(device.width, 844), device, address));
    }
    console.log(`${device.name}, ${device.encoding}: first content of the front page ${seconds(times[0], 0).toFixed(2)} s; first drag:`);
    Object.keys(ADDRESSES).forEach((name, index) => {
      const [own, front] = [seconds(times[index], 1), seconds(times[0], 1)];
      console.log(`  ${name.padEnd(16)} ${own.toFixed(2)} s, ${(own / front).toFixed(2)} times the front page`);
    });
  }, { encoding: device.encoding });
}
