// The work lists of prior authorizations, in the order of their deadlines.

import { el } from '../element.js';
import { link } from '../parts.js';
import { formatInstant } from '../format/time.js';
import { filtered, PagedList, tableRow, withCursor } from '../worklists/paged-list.js';
import { providerName } from '../worklists/provider.js';
import { words as listWords } from '../worklists/words.js';
import { findingLines, qualifierLabels, stateLabel } from './labels.js';
import { words } from './words.js';

/** @typedef {import('./authorizations.js').Summary} Summary */
/** @typedef {import('../worklists/page.js').Context} Context */

const COLUMNS = [listWords.patient, words.due, words.services, words.requestedBy, words.payer, listWords.status];

/** @type {(summary: Summary, context: Context) => HTMLElement} */
const row = (summary, context) => tableRow(COLUMNS, [
  link(summary.patient || listWords.openRecord, `?${new URLSearchParams({ card: summary.card, tab: 'billing', authorization: summary.id })}`),
  [formatInstant(summary.due), el('div', {}, qualifierLabels(summary))],
  [summary.services.join(', ') || '–', el('small', {}, summary.numbers.join(', '))],
  [providerName(summary, context), el('small', {}, formatInstant(summary.requested))],
  context.consortium.name(summary.payerMember),
  [stateLabel(summary.state), findingLines(summary.findings), summary.incomplete && el('small', { class: 'remark' }, words.incomplete)],
]);

/**
 * @param {Context} context
 * @param {Record<string, string>} query further parameters of `GET /v1/authorizations`
 */
export const authorizationsList = (context, query = {}) => filtered(words.filters, (list) => new PagedList({
  load: async (after) => {
    const { authorizations, next } = await context.server.ask(withCursor(`/v1/authorizations?${new URLSearchParams({ list, ...query })}`, after));
    return { items: authorizations, next };
  },
  render: (/** @type {Summary} */ summary) => row(summary, context),
  columns: COLUMNS,
  empty: words.emptyList,
}).element);

/** A payer that is also a provider reads the requests to other payers. @type {(context: Context) => unknown} */
export const authorizationQueue = (context) => authorizationsList(context, { payer: context.organization });
