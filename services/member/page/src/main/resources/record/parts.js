// Pieces of which all parts of the page are made. "Nothing there" and "not read" never look alike.

import { reportLateAlerts } from './dialog/late-alerts.js';
import { guardDates } from './dialog/plausible-dates.js';
import { guardUnsavedInput } from './dialog/unsaved-input.js';
import { el } from './element.js';
import { filterable, rowText } from './filter/filter.js';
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

/**
 * Shows the first page of a list, and returns the button for the next one. A browser takes long to draw thousands of rows.
 *
 * @param {number} total
 * @param {number} pageSize
 * @param {(from: number, to: number) => Element | undefined} show adds a page, and returns the element that gets the focus
 */
export function pager(total, pageSize, show) {
  let shown = 0;
  const more = button('', () => next()?.querySelector('a, button')?.focus());
  const onPaper = el('small', {});
  const rest = el('div', { class: 'more', onexpand: () => next() }, more, onPaper);
  const next = () => {
    const first = show(shown, shown + pageSize);
    shown += pageSize;
    if (shown > pageSize) rest.dataset.pages = shown / pageSize; // redraw.js restores them
    more.textContent = words.more(total - shown);
    onPaper.textContent = words.notOnPaper(total - shown);
    rest.hidden = shown >= total;
    return first;
  };
  next();
  return rest;
}

/** Appends the first page of rows to an element, and returns the button for the next one. */
const appendRows = (place, items, row, pageSize) => pager(items.length, pageSize, (from, to) => {
  const rows = items.slice(from, to).map(row);
  place.append(...rows);
  return rows[0];
});

/** The text in place of an empty list. A section that has nothing else takes one line. */
export const emptyList = (text) => el('p', { class: 'quiet none' }, text);

/** A list of entries; without any it says what that means. A long list has a filter, which `filter` configures. */
export function list(all, show, none, most = 12, filter = {}) {
  if (!all.length) return emptyList(none);
  const row = (each) => el('li', {}, show(each));
  return filterable(all, (items) => {
    const place = el('ul', {});
    return [place, appendRows(place, items, row, most)];
  }, { textOf: (each) => rowText(row(each)), ...filter });
}

/** A date or an amount stays in one line. */
const isShort = (cell) => typeof cell === 'string' && cell.length < 15;

/** A table that turns into a list where the screen is narrow. The first cell names the row. */
export function table(heads, all, cells, none, most = 15, filter = {}) {
  if (!all.length) return emptyList(none);
  const row = (each) => el('tr', {}, cells(each).map((cell, at) => (at
    ? el('td', { 'data-name': heads[at], ...(isShort(cell) && { class: 'short' }) }, cell)
    : el('th', { scope: 'row' }, cell))));
  return filterable(all, (items) => {
    const body = el('tbody', {});
    return [el('table', {}, el('thead', {}, el('tr', {}, heads.map((head) => el('th', { scope: 'col' }, head)))), body), appendRows(body, items, row, most)];
  }, { textOf: (each) => rowText(row(each)), ...filter });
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
  [guardUnsavedInput, guardDates, reportLateAlerts].forEach((guard) => guard(box));
  document.body.append(box);
  box.showModal();
  return box;
}
