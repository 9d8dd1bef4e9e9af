// Measures a first visit: the time to the first content and to the first possible drag. `node benches/loading.mjs DIST`.
import { withChromium } from '../tools/chromium.mjs';

const DEVICES = [
  { name: 'phone, 1.6 Mbit/s, 150 ms, processor 4 times slower', width: 390, megabits: 1.6, latency: 150, rate: 4 },
  { name: 'desktop, 9 Mbit/s, 40 ms', width: 1280, megabits: 9, latency: 40, rate: 1 },
];
const VISITS = 5;

async function visit(tab, { megabits, latency, rate }) {
  const bytes = (megabits * 1e6) / 8;
  await tab.send('Network.enable');
  await tab.send('Network.emulateNetworkConditions', { offline: false, latency, downloadThroughput: bytes, uploadThroughput: bytes });
  await tab.send('Emulation.setCPUThrottlingRate', { rate });
  await tab.load('');
  await tab.started();
  const times = await tab.run(() => [performance.getEntriesByName('first-contentful-paint')[0].startTime, performance.now()]);
  await tab.close();
  return times;
}

await withChromium(process.argv[2], async (openTab) => {
  for (const device of DEVICES) {
    const visits = [];
    while (visits.length < VISITS) visits.push(await visit(await openTab(device.width, 844), device));
    // The median leaves out the first visit, in which the server compresses.
    const median = (at) => (visits.map((times) => times[at]).sort((one, other) => one - other)[VISITS >> 1] / 1000).toFixed(2);
    console.log(`${device.name}: first content ${median(0)} s, first drag ${median(1)} s`);
  }
}, { compresses: true });
