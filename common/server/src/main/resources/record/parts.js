// Pieces of which all parts of the page are made. "Nothing there" and "not read" never look alike.

import { el } from './element.js';
import { locator } from './redraw.js';
import { words } from './words.js';

export const quiet = (...text) => el('p', { class: 'quiet' }, ...text);

export const button = (text, onclick, more = {}) => el('button', { type: 'button', onclick, ...more }, text);

export const link = (text, search) => el('a', { href: `./${search}`, 'data-inside': '' }, text);

/** A link to a tab of the open record. */
export function tabLink(text, tab) {
  const query = new URLSearchParams(location.search);
  query.set('tab', tab);
  return link(text, `?${query}`);
}

let parts = 0;

/** A part of the page under its own heading. */
export function part(title, ...inside) {
  parts += 1;
  const id = `part-${parts}`;
  return el('section', { 'aria-labelledby': id }, el('h2', { id }, title), ...inside);
}

/** Left out on paper, which is for what matters today. */
export function onScreen(...sections) {
  const all = sections.flat().filter(Boolean);
  all.forEach((section) => section.classList.add('screen'));
  return all;
}

/** What failed, why, and a way to try it again. */
export function failure(problem, again) {
  if (!('status' in problem)) console.error(problem);
  return el('div', { class: 'alarm', role: 'alert' },
    el('p', {}, `${words.notRead} ${'status' in problem ? problem.message : words.failed.other}`),
    problem.detail && el('p', { lang: 'en' }, problem.detail),
    again && button(words.again, again));
}

/** Comes when it has been read; until then, and if that fails, it says so. */
export function later(load, show) {
  const place = el('div', {});
  const begin = async () => {
    place.replaceChildren(el('p', { class: 'quiet loading', role: 'status' }, words.wait));
    try {
      place.replaceChildren(...[show(await load())].flat(Infinity).filter(Boolean));
    } catch (problem) {
      place.replaceChildren(failure(problem, begin));
    }
    place.dispatchEvent(new Event('loaded', { bubbles: true }));
  };
  begin();
  return place;
}

/**
 * Resolves when everything that `later` loads inside an element has arrived or failed.
 *
 * @param {Element} root
 * @param {number} [timeoutMillis] resolves after this time at the latest
 * @returns {Promise<void>}
 */
export const whenLoaded = (root, timeoutMillis) => new Promise((resolve) => {
  const check = () => { if (!root.querySelector('.loading')) resolve(); };
  root.addEventListener('loaded', check);
  if (timeoutMillis) setTimeout(resolve, timeoutMillis);
  check();
});

/** The first of many, and a button for more: a browser takes long for thousands. */
function some(all, most, show, place, between) {
  let shown = 0;
  const more = button('', () => next()[0]?.querySelector('a, button')?.focus());
  const onPaper = el('small', {});
  const rest = el('div', { class: 'more', onexpand: () => next() }, more, onPaper);
  const next = () => {
    const rows = all.slice(shown, shown + most).map(show);
    place.append(...rows);
    shown += most;
    if (shown > most) rest.dataset.pages = shown / most; // redraw.js restores them
    more.textContent = words.more(all.length - shown);
    onPaper.textContent = words.notOnPaper(all.length - shown);
    rest.hidden = shown >= all.length;
    return rows;
  };
  next();
  return between(place, rest);
}

/** A list of entries; without any it says what that means. */
export const list = (all, show, none, most = 12) => (all.length
  ? some(all, most, (each) => el('li', {}, show(each)), el('ul', {}), (place, more) => [place, more])
  : quiet(none));

/** A date or an amount stays in one line. */
const isShort = (cell) => typeof cell === 'string' && cell.length < 15;

/** A table that turns into a list where the screen is narrow. The first cell names the row. */
export function table(heads, all, cells, none, most = 15) {
  if (!all.length) return quiet(none);
  const row = (each) => el('tr', {}, cells(each).map((cell, at) => (at
    ? el('td', { 'data-name': heads[at], ...(isShort(cell) && { class: 'short' }) }, cell)
    : el('th', { scope: 'row' }, cell))));
  return some(all, most, row, el('tbody', {}), (body, more) => [
    el('table', {}, el('thead', {}, el('tr', {}, heads.map((head) => el('th', { scope: 'col' }, head)))), body), more]);
}

/** Asks something in front of the page; Escape closes it, and the focus goes back to where it was. */
export function dialog(title, ...inside) {
  parts += 1;
  const id = `part-${parts}`;
  const opener = document.activeElement;
  const findOpener = locator(document.body, opener);
  const onclose = () => {
    box.remove();
    if (!opener.isConnected) findOpener()?.focus({ preventScroll: true }); // The record was redrawn in the meantime.
  };
  const box = el('dialog', { 'aria-labelledby': id, onclose }, el('h2', { id }, title), ...inside);
  document.body.append(box);
  box.showModal();
  return box;
}
