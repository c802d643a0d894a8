// A button that offers several commands, after the pattern "menu button" of the ARIA Authoring Practices Guide.

import { el } from '../element.js';
import { button } from '../parts.js';

/** @typedef {{label: string, run: () => void}} Item */

const GAP_PIXELS = 4;

/** @type {(menu: HTMLElement, opener: HTMLElement) => void} */
function place(menu, opener) {
  const { top, right, bottom } = opener.getBoundingClientRect();
  const fitsBelow = bottom + GAP_PIXELS + menu.offsetHeight <= window.innerHeight;
  menu.style.top = `${window.scrollY + (fitsBelow ? bottom + GAP_PIXELS : top - GAP_PIXELS - menu.offsetHeight)}px`;
  menu.style.left = `${window.scrollX + Math.max(GAP_PIXELS, right - menu.offsetWidth)}px`;
}

/** @type {(event: KeyboardEvent, menu: HTMLElement) => void} */
function onKey(event, menu) {
  const items = [...menu.querySelectorAll('button')];
  const index = items.findIndex((each) => each === event.target);
  const next = new Map([['ArrowDown', (index + 1) % items.length], ['ArrowUp', index - 1], ['Home', 0], ['End', -1]]).get(event.key);
  if (event.key === 'Tab') menu.hidePopover();
  if (next === undefined) return;
  event.preventDefault();
  items.at(next)?.focus();
}

/**
 * Returns the button. Its menu exists only while it is open, because a chart can have hundreds of rows.
 *
 * @type {(label: string, items: Item[], attributes: Record<string, string>) => HTMLElement}
 */
export function menuButton(label, items, attributes) {
  const opener = button(label, () => { if (!opener.popoverTargetElement) createMenu(); }, { 'aria-haspopup': 'menu', 'aria-expanded': 'false', ...attributes });

  // The browser toggles the target of the button after the click.
  function createMenu() {
    const choose = (/** @type {Item} */ { run }) => {
      menu.hidePopover();
      opener.focus();
      run();
    };
    const ontoggle = (/** @type {ToggleEvent} */ { newState }) => {
      opener.setAttribute('aria-expanded', String(newState === 'open'));
      if (newState === 'closed') menu.remove();
    };
    const onbeforetoggle = (/** @type {ToggleEvent} */ { newState }) => newState === 'open' && requestAnimationFrame(() => place(menu, opener));
    const menu = el('div', {
      class: 'task-menu', popover: true, role: 'menu', 'aria-label': attributes['aria-label'],
      ontoggle, onbeforetoggle, onkeydown: (/** @type {KeyboardEvent} */ event) => onKey(event, menu),
    }, items.map((item, index) => button(item.label, () => choose(item), { role: 'menuitem', tabindex: '-1', autofocus: index === 0 })));
    opener.after(menu);
    opener.popoverTargetElement = menu;
    place(menu, opener);
  }

  return opener;
}
