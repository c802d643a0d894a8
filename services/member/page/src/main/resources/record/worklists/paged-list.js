// A list that is read page by page, with a count. An empty list and a list that could not be read never look alike.

import { el } from '../element.js';
import { button, failure } from '../parts.js';
import { words as shared } from '../words.js';
import { words } from './words.js';

/**
 * @template T
 * @typedef {object} ListSource
 * @property {(after?: string) => Promise<{items: T[], next?: string, total?: number}>} load reads the page after a cursor
 * @property {(item: T) => HTMLElement} render returns a list item, or a table row if there are `columns`
 * @property {string} empty the sentence for a list without items
 * @property {string[]} [columns] the headings of a table
 * @property {string} [firstAmount] the heading of the first column of amounts; all later columns have amounts too
 * @property {(items: T[], isComplete: boolean) => Node} [summarize] returns what is shown above the items
 */

/** @type {(path: string, after?: string) => string} */
export const withCursor = (path, after) => (after ? `${path}${path.includes('?') ? '&' : '?'}after=${encodeURIComponent(after)}` : path);

/**
 * Returns the cursor in the `Link` header of a page, if another page follows.
 *
 * @type {(response: Response) => string | undefined}
 */
export const linkCursor = (response) => /[?&]after=(\d+)/.exec(response.headers.get('link') ?? '')?.[1];

/**
 * Returns the explanation of a failed request.
 *
 * @param {any} problem
 * @param {() => void} [retry]
 * @returns {HTMLElement}
 */
export function problemNotice(problem, retry) {
  if (problem.code === 'gateway-not-configured') return el('p', { class: 'notice', role: 'status' }, words.noGateway);
  /** @type {Record<string, string>} */
  const known = words.problems;
  const sentence = known[problem.code];
  if (!sentence) return failure(problem, retry);
  return el('div', { class: 'alarm', role: 'alert' }, el('p', {}, sentence), el('p', { lang: 'en' }, problem.detail),
    retry && problem.status !== 403 && button(shared.again, retry));
}

/**
 * Describes the failure of a request that changes something. Without a response, the change may have been made.
 *
 * @type {(problem: any) => HTMLElement}
 */
export const writeProblemNotice = (problem) => (problem.status === 0 ? el('div', { class: 'alarm', role: 'alert' }, el('p', {}, words.unconfirmed)) : problemNotice(problem));

/**
 * Returns a filter, followed by the list for the selected value.
 *
 * @param {Record<string, string>} labels the label of each value; the first value is selected
 * @param {(value: string) => HTMLElement} listFor
 */
export function filtered(labels, listFor) {
  const place = el('div', {}, listFor(Object.keys(labels)[0]));
  const select = /** @type {HTMLSelectElement} */ (el('select', { onchange: () => place.replaceChildren(listFor(select.value)) },
    Object.entries(labels).map(([value, label]) => el('option', { value }, label))));
  return [el('label', { class: 'filter' }, words.show, select), place];
}

/** @type {(columns: string[], index: number, firstAmount?: string) => {class?: string}} */
const amountClass = (columns, index, firstAmount) => (firstAmount && index >= columns.indexOf(firstAmount) ? { class: 'amount' } : {});

/**
 * Returns a table row whose first cell names it.
 *
 * @type {(columns: string[], cells: unknown[], firstAmount?: string) => HTMLElement}
 */
export const tableRow = (columns, cells, firstAmount) => el('tr', {}, cells.map((cell, index) => (index === 0
  ? el('th', { scope: 'row' }, cell)
  : el('td', { 'data-name': columns[index], ...amountClass(columns, index, firstAmount) }, cell))));

/** @template T */
export class PagedList {
  element = el('div', { class: 'paged' });
  #count = el('p', { class: 'count', role: 'status', tabindex: '-1' });
  #source;

  /** @param {ListSource<T>} source */
  constructor(source) {
    this.#source = source;
    this.element.append(this.#count, this.#read());
  }

  /** Reads the list again after the user has changed an item. */
  reload() {
    this.#count.nextElementSibling?.replaceWith(this.#read());
    this.#count.focus();
  }

  /** Starts at the first page, and returns the element in which the items appear. */
  #read() {
    const { render, columns, firstAmount, summarize, empty } = this.#source;
    const rows = el(columns ? 'tbody' : 'ul', {});
    const headings = columns?.map((text, index) => el('th', { scope: 'col', ...amountClass(columns, index, firstAmount) }, text));
    const frame = headings ? el('table', { hidden: true }, el('thead', {}, el('tr', {}, headings)), rows) : rows;
    const [summary, footer] = [el('div', {}), el('div', { class: 'more' })];
    const body = el('div', {}, summary, frame, footer);
    /** @type {T[]} */
    const all = [];
    const append = async (/** @type {string | undefined} */ after) => {
      const hadFocus = footer.contains(document.activeElement);
      footer.replaceChildren(el('p', { class: 'quiet loading', role: 'status' }, shared.wait));
      try {
        const { items, next, total } = await this.#nextItems(after, body);
        if (!body.isConnected) return;
        const added = items.map(render);
        all.push(...items);
        rows.append(...added);
        frame.hidden = all.length === 0;
        if (summarize && all.length > 0) summary.replaceChildren(summarize(all, !next));
        this.#count.textContent = all.length > 0 ? words.count(all.length, Boolean(next), total) : empty;
        footer.replaceChildren(next ? button(words.showMore, () => append(next)) : '');
        if (hadFocus) /** @type {HTMLElement} */ (added[0]?.querySelector('a, button') ?? this.#count).focus();
      } catch (problem) {
        footer.replaceChildren(problemNotice(problem, () => append(after)));
        if (hadFocus) footer.querySelector('button')?.focus();
      }
    };
    this.#count.textContent = '';
    append(undefined);
    return body;
  }

  /**
   * Skips empty pages, which the service returns when none of the records that it examined had an item.
   *
   * @param {string | undefined} after
   * @param {Element} body the search stops when this element has left the page
   */
  async #nextItems(after, body) {
    let page = await this.#source.load(after);
    while (page.items.length === 0 && page.next && body.isConnected) page = await this.#source.load(page.next);
    return page;
  }
}
