// The yearly figures of each payer, and the CSV file behind them.

import { field } from '../billing/fields.js';
import { DownloadProgress } from '../download/progress.js';
import { saveFile } from '../download/save.js';
import { el } from '../element.js';
import { button, later, quiet } from '../parts.js';
import { language } from '../words.js';
import { tableRow } from '../worklists/paged-list.js';
import { words } from './words.js';

/** @typedef {import('../worklists/page.js').Context} Context */
/** @typedef {Record<string, number>} Figures */
/** @typedef {{payerMember: string, standard: Figures, urgent: Figures}} PayerFigures */

/** Up to four days, hours are easier to compare with the deadline of 72 hours. @param {number} seconds */
function formatElapsed(seconds) {
  const [unit, length] = seconds < 60 ? ['second', 1] : seconds < 3600 ? ['minute', 60] : seconds < 4 * 86_400 ? ['hour', 3600] : ['day', 86_400];
  return new Intl.NumberFormat(language, { style: 'unit', unit, unitDisplay: 'long', maximumFractionDigits: 1 }).format(seconds / length);
}

/** @type {(figures: Figures, name: string) => string} */
export function formatFigure(figures, name) {
  const value = figures[name];
  if (value === undefined) return '–';
  if (name.endsWith('Seconds')) return formatElapsed(value);
  const count = value.toLocaleString(language);
  return name === 'requested' || value === 0 ? count : `${count} (${(value / figures.requested).toLocaleString(language, { style: 'percent', maximumFractionDigits: 1 })})`;
}

/** @type {(figures: PayerFigures, year: string, context: Context) => unknown[]} */
function payerPart({ payerMember, standard, urgent }, year, { consortium, organization, server }) {
  const columns = words.reportColumns;
  const progress = new DownloadProgress();
  const download = async () => {
    const name = `authorizations-${payerMember}-${year}.csv`;
    const query = new URLSearchParams({ list: 'all', year, payer: payerMember, format: 'csv' });
    saveFile(name, await (await server.send(`/v1/authorizations?${query}`, { headers: { accept: 'text/csv' } })).blob());
    return name;
  };
  return [
    el('h2', {}, `${consortium.name(payerMember)}, ${year}`),
    payerMember !== organization && quiet(words.partialReport),
    standard.incomplete + urgent.incomplete > 0 && el('p', { class: 'notice' }, words.incompleteReport(standard.incomplete + urgent.incomplete)),
    el('table', {}, el('thead', {}, el('tr', {}, columns.map((text, index) => el('th', { scope: 'col', class: index > 0 ? 'amount' : '' }, text)))),
      el('tbody', {}, Object.entries(words.figures).map(([name, label]) => tableRow(columns, [label, formatFigure(standard, name), formatFigure(urgent, name)], columns[1])))),
    el('p', { class: 'buttons' }, button(words.downloadCsv, () => progress.run(download))), progress.elements,
  ];
}

/** @param {Context} context */
export function authorizationReport(context) {
  const reportOf = (/** @type {string} */ year) => later(() => context.server.ask(`/v1/authorizations/report?year=${year}`),
    (/** @type {{payers: PayerFigures[]}} */ { payers }) => (payers.length > 0 ? payers.map((each) => payerPart(each, year, context)) : quiet(words.emptyReport(year))));
  const thisYear = String(new Date().getUTCFullYear());
  const place = el('div', { class: 'figures' }, reportOf(thisYear));
  const form = el('form', {}, field(words.year, 'year', thisYear, { required: true, inputmode: 'numeric', pattern: '\\d{4}' }), el('button', { type: 'submit' }, words.showReport));
  form.addEventListener('submit', (/** @type {Event} */ event) => {
    event.preventDefault();
    place.replaceChildren(reportOf(form.elements.year.value));
  });
  return el('div', { class: 'authorization-report' }, form, place);
}
