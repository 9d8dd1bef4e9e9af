// Looks at the open page, and returns what a reader would miss. `every_preset.rs` evaluates this file.

/**
 * @typedef {object} Expected
 * @property {{ name: string, labels: string[], hasRows: boolean }[]} tables the outboxes and inboxes that get a row in the run
 * @property {number[]} events the cause and the breach
 * @property {boolean} isBroken
 */

/** @type {(expected: Expected) => string[]} */
({ tables, events, isBroken }) => {
  const faults = [];
  const all = (selector) => [...document.querySelectorAll(selector)];
  const box = (element) => element.getBoundingClientRect();

  /** True if nothing covers or clips an element; of a wide bar, its first 40 pixels count. */
  const isInSight = (element) => {
    const { left, top, right, bottom, width } = box(element);
    const part = element.closest('.timeline-sheet, .picture');
    const hits = ([x, y]) => part.contains(document.elementFromPoint(x, y));
    const inset = Math.min(2, width / 2);
    return hits([left + inset, top + 2]) && hits([Math.min(right - inset, left + 40), bottom - 2]);
  };

  const page = document.documentElement;
  if (page.scrollHeight > page.clientHeight) faults.push('the page scrolls');
  const bolt = document.querySelector('.marker-handle');
  if (bolt && !isInSight(bolt)) faults.push('off the screen: the bolt');

  for (const { name, labels, hasRows } of tables) {
    const hasItem = (element) => labels.some((label) => element.textContent.includes(label));
    if (!all(`[data-lane="${name}"]`).some(hasItem)) faults.push(`not drawn: the lane of ${name}`);
    const rows = all(`.picture [data-relation="${name}"]${hasRows ? ' .picture-row' : ''}`);
    if (!rows.some((row) => !hasRows || hasItem(row))) faults.push(`not drawn: the table ${name}`);
  }

  for (const element of all(':is(.header, .scenario, .verdict, .player, .panels-bar) *')) {
    const style = getComputedStyle(element);
    const isClipped = (style.overflowX !== 'visible' && element.scrollWidth > element.clientWidth + 1)
      || (style.overflowY !== 'visible' && element.scrollHeight > element.clientHeight + 1);
    if (isClipped && element.clientWidth > 1 && !element.closest('svg')) faults.push(`cut: ${element.textContent}`);
  }
  for (const text of all('.picture text, .timeline-sheet text')) {
    const frame = text.parentElement.matches('.picture-row, .block, [data-relation], .picture-box') && text.parentElement.querySelector(':scope > rect');
    const sticksOut = frame && (box(text).left < box(frame).left - 1 || box(text).right > box(frame).right + 1);
    if (sticksOut || text.hasAttribute('textLength') || text.textContent.endsWith('…')) faults.push(`cut: ${text.textContent}`);
  }

  for (const event of events) {
    if (!all(`.timeline-sheet [data-event="${event}"]`).some(isInSight)) faults.push(`off the screen: event ${event}`);
  }

  for (const selector of ['.picture-box > rect:first-child', '.picture-row > rect', '.timeline-sheet .block > rect:first-of-type']) {
    const boxes = all(selector).map(box);
    const meet = (one, other) => Math.min(one.right, other.right) - Math.max(one.left, other.left) > 1
      && Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top) > 1;
    if (boxes.length === 0 && selector.includes('-box')) faults.push('not drawn: the picture');
    if (boxes.some((one, index) => boxes.slice(0, index).some((other) => meet(one, other)))) faults.push(`overlap: ${selector}`);
  }

  for (const part of ['.picture', '.timeline-sheet']) {
    if (all(`${part} .breach`).some(isInSight) !== isBroken) faults.push(`nothing marked, or a mark without a breach: ${part}`);
  }
  return faults;
}
