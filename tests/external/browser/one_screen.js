// Opens a story, drags its crash over every crash point and drops it, and returns what is wrong. `one_screen.rs` evaluates this file.

/** @type {(id: string) => Promise<string[]>} */
async (id) => {
  const faults = new Set();
  const one = (selector) => document.querySelector(selector);
  const all = (selector) => [...document.querySelectorAll(selector)];
  const box = (element) => element.getBoundingClientRect();
  const frame = () => new Promise((next) => setTimeout(() => requestAnimationFrame(next)));
  const until = async (test) => { while (!test()) await frame(); };
  const middle = (element) => ({ clientX: box(element).x + box(element).width / 2, clientY: box(element).y + box(element).height / 2 });
  const send = (target, kind, place) => target.dispatchEvent(new PointerEvent(kind, { bubbles: true, pointerId: 7, buttons: 1, ...place }));
  const bands = () => all('.main > *, .stage, .player, .picture-place').map((band) => box(band).height).join();
  const rest = async () => {
    await until(() => !one('.cell.tone-pending') && !one('.verdict-count').textContent.endsWith('…'));
    for (let [before, same] = ['', 0]; same < 3; await frame()) [before, same] = [bands(), before === bands() ? same + 1 : 0];
  };

  /** True if an element is whole within a part, and that within the window. */
  const isInSight = (element, part) => {
    const [inner, outer] = [box(element), box(element.closest(part))];
    const isWithin = inner.top >= outer.top - 1 && inner.bottom <= outer.bottom + 1 && inner.left >= outer.left - 1 && inner.right <= outer.right + 1;
    const { clientX, clientY } = middle(element);
    return inner.height > 0 && isWithin && Boolean(document.elementFromPoint(clientX, clientY)?.closest(part));
  };
  const look = (when) => {
    for (const part of [document.documentElement, one('.main')]) {
      if (part.scrollHeight > part.clientHeight + 1 || part.scrollWidth > part.clientWidth + 1) faults.add(`${when}: .${part.className} scrolls`);
    }
    if (one('.timeline-scroller').scrollHeight > box(one('.timeline-body')).height + 1) faults.add(`${when}: the lanes scroll`);
    if (!isInSight(one('.verdict'), '.verdict-place')) faults.add(`${when}: the result is not in sight`);
    if (!isInSight(one('.marker-handle') ?? one('.fault-spare'), '.timeline-body')) faults.add(`${when}: the bolt is not in sight`);
    const stores = all('.picture [data-relation]');
    if (stores.length === 0) faults.add(`${when}: the picture is empty`);
    for (const store of stores.filter((own) => !isInSight(own, '.picture-sheet'))) faults.add(`${when}: ${store.dataset.relation} is not in sight`);
  };

  location.hash = id;
  await until(() => one('.header-scenario').dataset.scenario === id);
  await rest();
  look('opened');

  const controls = ':is(.header, .scenario, .panels) button, .scenario-title, .verdict, .verdict-action, .stage, .player, .player button, .picture-place';
  const before = all(controls).filter((element) => !element.closest('.scenario-about, .scenario-switches > div')).map((element) => [element, box(element)]);
  const compare = (when) => {
    for (const [element, then] of before) {
      const now = box(element);
      const grown = element.matches('.scenario-title, button') ? 0 : now.height - then.height;
      const distance = Math.max(...[now.x - then.x, now.y - then.y, grown].map(Math.abs));
      if (now.width && then.width && distance > 1) faults.add(`${when}: .${element.getAttribute('class')} moves by ${Math.round(distance)}`);
    }
  };

  if (!one('.marker')) {
    one('.fault-spare').click();
    await until(() => one('.marker'));
    await rest();
    compare('crash added');
  }
  // A design that fails without any fault has no dots.
  const places = all('.cell rect').map(middle);
  send(one('.marker-target'), 'pointerdown', middle(one('.marker-handle')));
  await until(() => one('.marker-dragging'));
  const visited = new Set();
  for (const place of places) {
    send(window, 'pointermove', place);
    await frame();
    visited.add(one('.marker').getAttribute('aria-valuetext'));
    look('dragged');
    compare('dragged');
  }
  if (visited.size < places.length) faults.add(`the drag has reached ${visited.size} of ${places.length} crash points`);
  send(window, 'pointerup', places.at(-1));
  await until(() => !one('.marker-dragging'));
  await rest();
  look('dropped');
  compare('dropped');
  return [...faults];
}
