// Drags the first marker of the open preset, and returns what has moved outside the timeline. `every_preset.rs` evaluates this file.
//
// The marker visits the first, middle and last crash point of each service; a preset without a fault gets one. The texts of the result
// line differ in length, so of this line only the whole is watched; likewise of the panels, which show other data when the marker rests.

/** @type {() => Promise<string[]>} */
async () => {
  const faults = new Set();
  const one = (selector) => document.querySelector(selector);
  const all = (selector, part = document) => [...part.querySelectorAll(selector)];
  const box = (element) => element.getBoundingClientRect();
  const frame = () => new Promise((next) => requestAnimationFrame(() => requestAnimationFrame(next)));
  const until = async (test) => { while (!test()) await frame(); };
  const middle = (element) => ({ clientX: box(element).x + box(element).width / 2, clientY: box(element).y + box(element).height / 2 });
  const send = (target, kind, place) => target.dispatchEvent(new PointerEvent(kind, { bubbles: true, pointerId: 7, buttons: 1, ...place }));
  const marker = () => one('.marker-selected') ?? one('.marker');
  const height = () => one('.timeline-scroller').offsetHeight;

  if (!marker()) {
    (one('.cell') ?? one('.fault-spare')).dispatchEvent(new MouseEvent('click', { bubbles: true }));
    await until(marker);
  }

  /** @type {(dragged: Element) => Promise<boolean>} True if the marker has left its place. */
  const drag = async (dragged) => {
    const start = middle(dragged.querySelector('.marker-handle'));
    const unpressed = height();
    send(dragged.querySelector('.marker-target'), 'pointerdown', start);
    await until(() => one('.marker-dragging'));
    await frame();
    if (height() !== unpressed) faults.add('the press changes the height of the timeline');

    const outside = all('#app *').filter((element) => !element.closest('.timeline-scroller, .caption > *, .verdict > *, .panel > *'));
    const before = outside.map((element) => [element, box(element)]);
    const place = () => one('.marker-dragging').getAttribute('aria-valuetext');
    const visited = new Set([place()]);
    // A design that fails without any fault has no dots, so its steps are the targets.
    const rows = one('.cell') ? all('.strip').map((strip) => all('.cell', strip)) : [all('.timeline-sheet .block')];
    for (const target of new Set(rows.flatMap((row) => [row.at(0), row.at(row.length / 2), row.at(-1)]))) {
      if (!target?.isConnected) continue;
      send(window, 'pointermove', middle(target));
      await frame();
      visited.add(place());
      for (const [element, then] of before) {
        const now = box(element);
        const distance = Math.max(Math.abs(now.x - then.x), Math.abs(now.y - then.y));
        if (now.width && then.width && distance > 1) faults.add(`${element.tagName}.${element.getAttribute('class')} moves by ${Math.round(distance)}`);
      }
    }
    send(window, 'pointercancel', start);
    await until(() => !one('.marker-dragging'));
    return visited.size > 1;
  };

  // An outage has only one place if all happens at one instant.
  for (const dragged of new Set([marker(), ...all('.marker')])) {
    if (await drag(dragged)) return [...faults];
  }
  return [...faults, 'no marker has left its place'];
}
