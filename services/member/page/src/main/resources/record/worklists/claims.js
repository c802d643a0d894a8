// The work list of the claims that wait for an insurer's decision.

import { findingLines } from '../authorization/labels.js';
import { labels } from '../chart/words.js';
import { el } from '../element.js';
import { link } from '../parts.js';
import { formatDate } from '../format/time.js';
import { formatAmount, parseDecimals } from './amounts.js';
import { claimAddress } from './claim-details.js';
import { claimPage } from './claim-page.js';
import { words as claimWords } from './claim-words.js';
import { filtered, PagedList, tableRow, withCursor } from './paged-list.js';
import { providerName } from './provider.js';
import { words } from './words.js';

/** @typedef {import('./page.js').Context} Context */
/** @typedef {import('./receivables.js').Receivable} Receivable */

const COLUMNS = [words.claim, words.patient, words.payer, words.date, words.status, words.billed];

/** @type {(claim: Receivable, list: string) => string} */
function stateOf({ lists, state }, list) {
  const { queueStates } = claimWords;
  if (lists.includes('appealed')) return queueStates.appealed;
  if (state === 'submitted' || state === 'reversed') return queueStates[state];
  return list === 'all' ? labels.claimStates[state] ?? state : queueStates.rest;
}

/** @type {(claim: Receivable, list: string, context: Context) => HTMLElement} */
const row = (claim, list, context) => tableRow(COLUMNS, [
  [link(claimWords.claimTitle(claim.number), claimAddress(claim.card, claim.entry)), el('small', {}, providerName(claim, context))],
  claim.patient || '–',
  [context.consortium.name(claim.payer) || '–', !claim.payerMember && el('small', { class: 'remark' }, claimWords.payerUncertain)],
  [formatDate(claim.date), el('small', {}, words.daysOld(Number(claim.age)))],
  [stateOf(claim, list), Boolean(claim.approvals?.length) && el('small', {}, claimWords.hasApproval),
    findingLines(claim.findings), claim.incomplete && el('small', { class: 'remark' }, words.incomplete)],
  claim.charge === undefined ? words.notStated : formatAmount(claim.charge, claim.currency ?? ''),
], words.billed);

/** @param {Context} context */
const queue = (context) => filtered(claimWords.filters, (list) => new PagedList({
  load: async (after) => {
    const { receivables, next } = await context.server.ask(withCursor(`/v1/receivables?list=${list}`, after), { parse: parseDecimals });
    // A member that is also a provider reads the claims to other payers. A claim to an unknown payer must not go unnoticed.
    return { items: receivables.filter((/** @type {Receivable} */ claim) => [context.organization, ''].includes(claim.payerMember)), next };
  },
  render: (/** @type {Receivable} */ claim) => row(claim, list, context),
  columns: COLUMNS,
  firstAmount: words.billed,
  empty: claimWords.noClaims,
}).element);

/**
 * Returns the queue, or the claim that the address names.
 *
 * @param {Context} context
 */
export function claimsList(context) {
  const query = new URLSearchParams(location.search);
  const [card, claim] = [query.get('card'), query.get('claim')];
  return card && claim ? claimPage(context, card, claim) : queue(context);
}
