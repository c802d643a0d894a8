// The rows of the billing tab: each claim with its state, its responses and its payments.

import { el } from '../element.js';
import { name, remarks } from '../entry.js';
import { typeName } from '../format/type-name.js';
import { part, table } from '../parts.js';
import { isLocked } from '../card-flags.js';
import { isBill } from '../format/claim.js';
import { formatMoney } from '../format/datatypes.js';
import { join, many } from '../format/json.js';
import { formatDate } from '../format/time.js';
import { group } from '../record.js';
import { words } from '../words.js';
import { labels } from './words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */

/**
 * A claim with its responses and payments. A response or a payment whose claim is not on the card stands for that claim.
 * `account` is the claim's row in its account. It is left out if entries that could change it are hidden or were erased.
 * `isUnavailable` is set if the request for the accounts failed.
 *
 * @typedef {{claim: Entry, replies: Entry[], account?: {state: string, paid?: string, currency?: string}, isUnavailable?: boolean}} ClaimRow
 */

const RESPONSE_TYPES = ['ExplanationOfBenefit', 'ClaimResponse'];

/** The types that must be loaded before the rows of a record are complete. */
export const BILLING_TYPES = ['Claim', ...RESPONSE_TYPES, 'PaymentNotice', 'PaymentReconciliation'];

/** Names a billing office's action, such as a write-off, or else the type of an entry. @type {(entry: Entry) => string} */
export const kindOf = ({ billing, resource }) => billing?.posting ?? typeName(resource);

/** @type {(record: import('../record.js').Record) => ClaimRow[]} */
export function claimRows(record) {
  /** @type {Set<Entry>} */
  const claims = new Set(record.of('Claim'));
  const responses = new Set(record.of(...RESPONSE_TYPES));
  /** @type {(entry: Entry) => Entry} */
  const claimOf = (entry) => {
    const claim = record.target(entry, many(entry.resource.detail)[0]?.request ?? entry.resource.claim ?? entry.resource.request);
    const response = entry.type === 'PaymentNotice' && record.target(entry, entry.resource.response);
    if (claims.has(claim)) return claim;
    return responses.has(response) ? claimOf(response) : entry;
  };
  const replies = group(record.of(...RESPONSE_TYPES, 'PaymentNotice', 'PaymentReconciliation'), claimOf);
  return [...new Set([...claims, ...replies.keys()])].map((claim) => ({ claim, replies: replies.get(claim) ?? [] }));
}

/** @type {(row: ClaimRow) => string} */
export function claimState({ claim, replies, account, isUnavailable }) {
  // An ExplanationOfBenefit repeats its claim, and payers normally send it alone.
  if (claim.type === 'ExplanationOfBenefit') return claim.billing?.state ?? 'answered';
  if (claim.type !== 'Claim') return 'unmatched';
  if (account) return account.state;
  if (claim.resource.status === 'cancelled') return 'voided';
  if (isUnavailable) return 'unavailable';
  return replies.some((each) => RESPONSE_TYPES.includes(each.type) && each.resource.status !== 'cancelled') ? 'answered' : 'unknown';
}

/** @type {(row: ClaimRow) => string} */
export const amountPaid = ({ claim, account }) => (account?.paid ? formatMoney({ value: Number(account.paid), currency: account.currency }) : claim.billing?.paid ?? '');

/** @type {(row: ClaimRow, view: View, action?: (reply: Entry) => unknown) => unknown[]} */
export const replyList = ({ claim, replies }, view, action) => [
  replies.map((each) => el('div', { class: 'reply' }, name(each, view, kindOf(each)), ` ${join(' · ', view.record.read(each).details)} `, action?.(each))),
  remarks([...new Set([claim, ...replies])], view.consortium).map((text) => el('small', { class: 'remark' }, text)),
];

/** @type {(row: ClaimRow) => HTMLElement} */
const stateLabel = (row) => el('span', { class: 'claim-state', 'data-state': claimState(row) }, labels.claimStates[claimState(row)] ?? claimState(row));

/** @type {(row: ClaimRow, view: View) => unknown[]} */
const describe = ({ claim }, view) => [name(claim, view), formatDate(claim.resource.created), claim.billing?.charge ?? ''];

export const CLAIM_COLUMNS = [labels.service, labels.date, labels.billed, labels.paid, labels.status, labels.responses];

/**
 * Returns the cells of a claim, except the last one.
 *
 * @type {(row: ClaimRow, view: View) => unknown[]}
 */
export const claimCells = (row, view) => [...describe(row, view), amountPaid(row) || '–', stateLabel(row)];

/** @type {(rows: ClaimRow[], view: View) => unknown} */
export const claimTable = (rows, view) => table(CLAIM_COLUMNS, rows, (/** @type {ClaimRow} */ row) => [...claimCells(row, view), replyList(row, view)],
  isLocked(view.record) ? words.noneShown : labels.noClaims);

/**
 * Returns the rows that are not bills, without the entries that the timeline of an authorization shows.
 *
 * @type {(record: import('../record.js').Record, shown: Set<Entry | undefined>) => ClaimRow[]}
 */
export const preauthorizationRows = (record, shown) => claimRows(record).filter(({ claim }) => !isBill(claim.resource))
  .flatMap((row) => (shown.has(row.claim) ? row.replies.filter((reply) => !shown.has(reply)).map((reply) => ({ claim: reply, replies: [reply] })) : [row]));

/** @type {(view: View, shown: Set<Entry | undefined>) => unknown} */
export function preauthorizationsPart(view, shown) {
  const requests = preauthorizationRows(view.record, shown);
  return requests.length > 0 && part(labels.preauthorizations, table([labels.service, labels.date, labels.requested, labels.responses], requests,
    (/** @type {ClaimRow} */ row) => [...describe(row, view), replyList(row, view)], ''));
}
