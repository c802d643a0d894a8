// Draws one panel of the flowsheet. Only one page of its columns is drawn, because a record can have thousands.

import { currentEntries, sourceNames } from '../attribution.js';
import { labels } from '../chart/words.js';
import { el } from '../element.js';
import { name } from '../entry.js';
import { button, failure } from '../parts.js';
import { recordedTime } from '../format/recorded-time.js';
import { formatDate, formatDateTime, formatLocalDay } from '../format/time.js';
import { ColumnPages } from './column-pages.js';
import { TestRow } from './row.js';
import { words } from './words.js';

/** @typedef {import('../view.js').View} View */
/** @typedef {import('../lines.js').Series} Series */
/** @typedef {import('./columns.js').Column} Column */
/** @typedef {import('./panels.js').Row} Row */

/**
 * @typedef {object} Layout
 * @property {number} width the number of columns on a page
 * @property {boolean} isPaged whether the user can turn to older columns
 * @property {boolean} hasPanels whether the section has tests that belong to a panel
 */

/** In a longer table, the caption would be too far from the last rows. */
const MAX_CAPTIONED_TESTS = 20;

/**
 * Returns whether one caption can replace the marks "not assessed". That requires the mark on every latest value, because a
 * value without it would otherwise look like its normal neighbors.
 *
 * @type {(rows: Row[]) => boolean}
 */
export const needsUnassessedCaption = (rows) => rows.length > 1 && rows.length <= MAX_CAPTIONED_TESTS && rows.every(({ series }) => [series.latest, ...series.concurrent]
  .every(({ result }) => result?.interpretation && !result.flags));

/** @type {(column: Column, view: View) => HTMLElement} */
function columnHeading({ date, cells }, view) {
  const { instant } = recordedTime(date);
  const day = instant === undefined ? formatDate(date) : formatLocalDay(instant);
  const time = formatDateTime(date).replace(day, '').replace(/^[,\s]+/, '');
  return el('th', { scope: 'col' }, el('span', { class: 'day' }, day || labels.undated), ' ', time && el('span', { class: 'time' }, time),
    el('small', {}, sourceNames([...cells.values()].flat().flatMap(currentEntries), view)));
}

/**
 * Returns the buttons that turn the pages. A button at the end stays focusable, so that a keyboard user keeps the place.
 *
 * @type {(key: string, turn: (step: number) => void) => HTMLElement[]}
 */
const pageButtons = (key, turn) => [
  button(`‹ ${words.newer}`, () => turn(-1), { 'aria-label': words.newer, 'data-key': `newer ${key}` }),
  button(`${words.older} ›`, () => turn(1), { 'aria-label': words.older, 'data-key': `older ${key}` }),
];

/**
 * Loads older results for a table, and returns whether that succeeded. A failure is reported above the table.
 *
 * @type {(tests: Series[], table: HTMLElement, view: View) => Promise<boolean>}
 */
async function loadOlder(tests, table, { record }) {
  table.parentElement?.querySelector(':scope > .alarm')?.remove();
  table.ariaBusy = 'true';
  try {
    await record.loadOlder(tests);
    return true;
  } catch (problem) {
    table.before(failure(problem));
    return false;
  } finally {
    table.ariaBusy = null;
  }
}

/**
 * @param {Row[]} rows the tests of one panel that are shown
 * @param {number} total the number of tests in the panel
 * @param {Layout} layout
 * @param {View} view
 */
export function panelTable(rows, total, { width, isPaged, hasPanels }, view) {
  const [{ panel, panelKey, category }] = rows;
  const tests = rows.map(({ series }) => series);
  const caption = needsUnassessedCaption(rows) ? [el('caption', {}, words.unassessed)] : [];
  const memoryKey = `flowsheet ${category} ${panelKey}`;
  const pages = new ColumnPages(tests, width, isPaged && rows.length === total ? view.memory.get(memoryKey) ?? 0 : 0);
  const table = el('table', { 'aria-label': panel ? view.record.title(panel) : labels.categories[category] });
  const position = el('span', { class: 'quiet', role: isPaged && 'status' });
  const draw = () => {
    const { shown, page } = pages;
    table.replaceChildren(...caption, el('thead', {}, el('tr', {}, el('th', { scope: 'col' }, labels.test), shown.map((column) => columnHeading(column, view)))),
      el('tbody', {}, tests.map((series) => new TestRow(series, view, caption.length > 0).draw(shown, page === 0))));
    position.textContent = pages.position;
    buttons.forEach((each, index) => each.setAttribute('aria-disabled', String(index === 0 ? page === 0 : pages.isOldest)));
  };
  const buttons = !isPaged || !pages.hasSeveral ? [] : pageButtons(panelKey, async (step) => {
    if (table.ariaBusy || (step > 0 && pages.lacksOlderPage() && !await loadOlder(tests, table, view))) return;
    pages.turn(step);
    if (rows.length === total) view.memory.set(memoryKey, pages.page);
    draw();
  });
  draw();
  return el('div', { class: 'flowsheet' }, el('div', { class: 'flowsheet-head' },
    hasPanels && el('h3', {}, panel ? name(panel, view) : words.withoutPanel), hasPanels && rows.length < total && el('span', { class: 'quiet' }, words.someTests(rows.length, total)),
    pages.hasSeveral && el('span', { class: 'pages' }, position, buttons)), table);
}
