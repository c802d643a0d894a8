// The dialog with all results of one test, as a chart and as a table.

import { currentEntries, sourceNames } from '../attribution.js';
import { plotsOf } from '../chart/plots.js';
import { labels } from '../chart/words.js';
import { entryActions } from '../editing/actions.js';
import { el } from '../element.js';
import { notes, qualifiers } from '../entry.js';
import { button, dialog, later, table } from '../parts.js';
import { formatReferenceRanges, formatResultTime } from '../reading/observation.js';
import { replaceKeepingState } from '../redraw.js';
import { words } from '../words.js';
import { resultValue } from './value.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('../reconcile/reconciler.js').Series} Series */

const MEMORY_KEY = 'open-trend';
const PAGE_SIZE = 10;

/** @type {(series: Series, view: View) => HTMLElement[]} */
function history(series, view) {
  const plots = plotsOf(series, view.record.subject);
  const title = view.record.title(series.latest);
  const cells = (/** @type {Entry} */ each) => [
    formatResultTime(each.resource) || labels.undated,
    [resultValue(each, view), qualifiers(each, view), notes(each, view)],
    formatReferenceRanges(each.resource),
    [el('span', { class: 'entry-actions' }, entryActions(each, view)), sourceNames(currentEntries(each), view)],
  ];
  return [
    plots.length > 0 && later(() => import('../chart/trend-chart.js'), (/** @type {typeof import('../chart/trend-chart.js')} */ { trendCharts }) => trendCharts(title, plots, view.signal)),
    table([labels.date, labels.value, labels.referenceRange, labels.recordedBy], series.entries, cells, '', PAGE_SIZE),
  ].flat().filter(Boolean);
}

/** @type {(series: Series, view: View) => void} */
export function openTrend(series, view) {
  const content = el('div', {}, history(series, view));
  const box = dialog(`${labels.trend}: ${view.record.title(series.latest)}`,
    el('div', { class: 'trend', tabindex: '-1', autofocus: true }, content), el('p', { class: 'buttons' }, button(words.close, () => box.close())));
  box.scrollTop = 0; // The browser scrolls to the focused content, past the heading.
  const ids = new Set(series.entries.map(({ card, id }) => `${card}/${id}`));
  view.memory.set(MEMORY_KEY, (/** @type {View} */ newer) => {
    const updated = box.open && newer.record.reconciled.series().find(({ entries }) => entries.some(({ card, id }) => ids.has(`${card}/${id}`)));
    if (updated) replaceKeepingState(content, history(updated, newer));
    else box.close();
  });
}

/**
 * Redraws an open trend, so that it does not keep a value that has been corrected.
 *
 * @param {View} view the view that has replaced the previous one
 */
export const updateTrend = (view) => view.memory.get(MEMORY_KEY)?.(view);
