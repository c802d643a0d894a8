// The work list of claims that are not settled, with totals for each currency.

import { findingLines } from '../authorization/labels.js';
import { words as billingWords } from '../billing/words.js';
import { labels } from '../chart/words.js';
import { el } from '../element.js';
import { link } from '../parts.js';
import { describeReason, isRoutineReason } from '../format/adjustment-reasons.js';
import { formatDate } from '../format/time.js';
import { group } from '../record.js';
import { formatAmount, parseDecimals, sum } from './amounts.js';
import { filtered, PagedList, tableRow, withCursor } from './paged-list.js';
import { providerName } from './provider.js';
import { words } from './words.js';

/** @typedef {import('./page.js').Context} Context */

/**
 * A row of `GET /v1/receivables`, with its numbers as strings.
 *
 * @typedef {Record<'card' | 'patient' | 'claim' | 'entry' | 'number' | 'author' | 'payer' | 'payerMember' | 'date' | 'age' | 'state'
 *   | 'paid' | 'balance' | 'payerBalance' | 'patientBalance', string>
 *   & {provider?: string, appealOutcome?: import('../billing/accounts.js').Appeal['outcome'], approvals?: import('../billing/accounts.js').Approval[],
 *   currency?: string, charge?: string, incomplete: boolean, lists: string[], findings: string[], adjustments: {group: string, reason: string}[]}} Receivable
 */

const COLUMNS = [words.patient, words.claim, words.payer, words.date, words.status, words.billed, words.paid, words.payerOwes, words.patientOwes, words.balance];

/** @type {(claim: Receivable) => unknown[]} */
function status({ state, lists, appealOutcome, adjustments, findings, incomplete }) {
  const unusual = adjustments.filter((adjustment) => !isRoutineReason(adjustment));
  const reasons = state === 'denied' && unusual.length === 0 ? adjustments : unusual;
  return [
    labels.claimStates[state] ?? state,
    lists.includes('appealed') && [' ', el('span', { class: 'label' }, words.receivableFilters.appealed)],
    appealOutcome && appealOutcome !== 'pending' && el('small', {}, billingWords.afterAppeal(billingWords.appealOutcomes[appealOutcome])),
    reasons.map(({ group, reason }) => el('small', {}, describeReason(group, reason))),
    findingLines(findings),
    incomplete && el('small', { class: 'remark' }, words.incomplete),
  ];
}

/** @type {(claim: Receivable, context: Context) => HTMLElement} */
function row(claim, context) {
  const amount = (/** @type {string} */ value) => formatAmount(value, claim.currency ?? '');
  const ifCharged = (/** @type {string} */ value) => (claim.charge === undefined ? words.notStated : amount(value));
  return tableRow(COLUMNS, [
    link(claim.patient || words.openRecord, `?${new URLSearchParams({ card: claim.card, tab: 'billing', claim: claim.entry })}`),
    [claim.number || '–', el('small', {}, providerName(claim, context))],
    context.consortium.name(claim.payer) || '–',
    [formatDate(claim.date), el('small', {}, words.daysOld(Number(claim.age)))],
    status(claim),
    ifCharged(claim.charge ?? ''),
    amount(claim.paid),
    ifCharged(claim.payerBalance),
    ifCharged(claim.patientBalance),
    el('strong', {}, ifCharged(claim.balance)),
  ], words.billed);
}

/** @type {(claims: Receivable[], isComplete: boolean) => HTMLElement} */
function totals(claims, isComplete) {
  /** @type {[string, Receivable[]][]} */
  const byCurrency = [...group(claims.filter((claim) => claim.charge !== undefined), (/** @type {Receivable} */ claim) => claim.currency ?? '')];
  const balances = byCurrency.map(([currency, some]) => el('strong', {},
    formatAmount(sum(some.map((claim) => claim.balance)), currency), !currency && ` (${words.noCurrency})`));
  return el('div', { class: 'totals' }, balances.length > 0 && el('p', {}, isComplete ? words.totalBalance : words.partialBalance, balances),
    claims.some((claim) => claim.incomplete || claim.charge === undefined) && el('small', { class: 'remark' }, words.totalUncertain));
}

/** @param {Context} context */
export const receivablesList = (context) => filtered(words.receivableFilters, (list) => new PagedList({
  load: async (after) => {
    const { receivables, next } = await context.server.ask(withCursor(`/v1/receivables?list=${list}`, after), { parse: parseDecimals });
    return { items: receivables, next };
  },
  render: (/** @type {Receivable} */ claim) => row(claim, context),
  columns: COLUMNS,
  firstAmount: words.billed,
  summarize: totals,
  empty: words.noReceivables,
}).element);
