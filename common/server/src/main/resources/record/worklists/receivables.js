// The work list of claims that are not settled, with totals for each currency.

import { labels } from '../chart/words.js';
import { el } from '../element.js';
import { link } from '../parts.js';
import { formatDate } from '../reading/time.js';
import { group } from '../record.js';
import { formatAmount, parseDecimals, sum } from './amounts.js';
import { filtered, PagedList, withCursor } from './paged-list.js';
import { words } from './words.js';

/** @typedef {import('./page.js').Context} Context */

/**
 * A row of `GET /v1/receivables`, with its numbers as strings.
 *
 * @typedef {Record<'card' | 'patient' | 'number' | 'author' | 'payer' | 'date' | 'age' | 'state' | 'paid' | 'balance', string>
 *   & {currency?: string, charge?: string, incomplete: boolean}} Receivable
 */

const COLUMNS = [words.patient, words.claim, words.payer, words.date, words.status, words.billed, words.paid, words.balance];
const FIRST_AMOUNT = COLUMNS.indexOf(words.billed);

/** @type {(claim: Receivable, context: Context) => HTMLElement} */
function row(claim, { consortium }) {
  const amount = (/** @type {string} */ value) => formatAmount(value, claim.currency ?? '');
  const cells = [
    [claim.number || '–', el('small', {}, consortium.name(claim.author))],
    consortium.name(claim.payer) || '–',
    [formatDate(claim.date), el('small', {}, words.daysOld(Number(claim.age)))],
    [labels.claimStates[claim.state] ?? claim.state, claim.incomplete && el('small', { class: 'remark' }, words.incomplete)],
    claim.charge === undefined ? words.notStated : amount(claim.charge),
    amount(claim.paid),
    el('strong', {}, claim.charge === undefined ? words.notStated : amount(claim.balance)),
  ];
  return el('tr', {}, el('th', { scope: 'row' }, link(claim.patient || words.openRecord, `?card=${claim.card}&tab=billing`)),
    cells.map((cell, index) => el('td', { 'data-name': COLUMNS[index + 1], ...(index + 1 >= FIRST_AMOUNT && { class: 'amount' }) }, cell)));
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
  summarize: totals,
  empty: words.noReceivables,
}).element);
