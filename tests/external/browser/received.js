// Returns what the receiver of a link does not see, once the page has come to rest. `received.rs` evaluates this file.
/** @type {(isStory: boolean) => Promise<{ faults: string[], dot?: number[], bands: string }>} */
async (isStory) => {
  const one = (selector) => document.querySelector(selector);
  const all = (selector) => [...document.querySelectorAll(selector)];
  const box = (element) => element.getBoundingClientRect();
  /** @type {(element: Element) => [number, number]} */
  const middle = (element) => [box(element).x + box(element).width / 2, box(element).y + box(element).height / 2];
  const bands = () => all('.verdict-place, .stage, .player, .panels').map((band) => Math.round(box(band).top)).join();
  const frame = () => new Promise((next) => setTimeout(() => requestAnimationFrame(next)));
  while (one('.verdict-count').textContent.endsWith('…')) await frame();
  for (let [before, same] = ['', 0]; same < 3; await frame()) [before, same] = [bands(), before === bands() ? same + 1 : 0];

  /** True if an element is whole within a part and the window, and nothing lies over it. */
  const isInSight = (element, part) => {
    const [inner, outer] = [box(element), box(element.closest(part))];
    const isWithin = inner.top >= outer.top - 1 && inner.bottom <= Math.min(outer.bottom, innerHeight) + 1;
    const isAcross = inner.left >= outer.left - 1 && inner.right <= Math.min(outer.right, innerWidth) + 1;
    return inner.height > 0 && isWithin && isAcross && Boolean(document.elementFromPoint(...middle(element))?.closest(part));
  };
  const faults = [];
  const expect = (elements, part, name) => {
    if (elements.some((element) => !element || !isInSight(element, part))) faults.push(`${name} is not in sight`);
  };
  for (const part of [document.documentElement, one('.main'), one('.verdict')]) {
    if (part.scrollHeight > part.clientHeight + 1 || part.scrollWidth > part.clientWidth + 1) faults.push(`.${part.className} scrolls`);
  }
  expect([one('.scenario-title')], '.scenario', 'the title');
  expect([one('.verdict-word'), one('.verdict')], '.verdict-place', 'the result');
  expect([one('.player-play')], '.player', 'the player');
  const bolt = one('.marker-handle');
  expect([bolt ?? one('.fault-spare')], bolt ? '.timeline-scroller' : '.timeline-body', 'the bolt');
  const decisive = one('.picture .breach') ?? one('.picture .refused') ?? one('.picture .picture-row');
  if (decisive) expect([decisive], '.picture-sheet', 'the decisive row');
  const stores = all('.picture [data-relation]');
  if (stores.length === 0) faults.push('the picture is empty');
  for (const store of stores.filter(() => isStory)) expect([store], '.picture-sheet', store.dataset.relation);

  const dots = all('.cell[aria-pressed=false] rect').filter((dot) => isInSight(dot, '.timeline-scroller'));
  // A link can select a fault that does not happen. The dots are then about that one.
  const hasOwnDots = bolt && all('.marker').length === 1 && !one('.not-reached-selected');
  return { faults, dot: hasOwnDots && dots.length ? middle(dots.at(-1)) : undefined, bands: bands() };
}
