// Joins the accounts that the service derives with the signed entries of the record. All balances come from the service.

import { claimRows } from '../chart/billing.js';
import { confidentiality } from '../consent-terms.js';
import { formatReference } from '../format/datatypes.js';
import { many, textOf } from '../format/json.js';
import { sign, sum } from '../worklists/amounts.js';

/** @typedef {import('../format/json.js').Json} Json */
/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../record.js').Record} PatientRecord */
/** @typedef {{kind: 'payer' | 'patient' | 'unidentified', name?: string}} Debtor */

/** @typedef {{source: string, date: string, note: string, pending: boolean, outcome: 'pending' | 'upheld' | 'changed' | 'reversed' | 'closed', responses: string[], paidBefore?: string, paid?: string}} Appeal */
/** A line that a prior authorization covers. @typedef {Record<'item' | 'authorization' | 'cause' | 'number', string>} Approval */

/**
 * @typedef {object} Posting
 * @property {string} id
 * @property {'charge' | 'payment' | 'adjustment' | 'transfer' | 'reversal'} kind
 * @property {string} source
 * @property {string} date
 * @property {Debtor} debtor
 * @property {string} amount
 * @property {{debtor: Debtor}} [from]
 * @property {string} [reverses]
 * @property {string} reason
 * @property {string} check
 */

/**
 * A claim of an account, with its amounts as decimal strings.
 *
 * @typedef {Record<'claim' | 'card' | 'entry' | 'number' | 'payer' | 'state' | 'paid' | 'currency' | 'payerBalance' | 'patientBalance', string> & {
 *   confidential: boolean, findings: string[], responses: string[], decisions: Json[], appeals: Appeal[], approvals: Approval[], adjustments: Record<'group' | 'reason' | 'amount', string>[],
 *   sources: Record<'source' | 'card' | 'entry', string>[], stored?: Entry, replies: Entry[]}} AccountClaim
 */

/**
 * @typedef {object} Account
 * @property {string} id
 * @property {string} provider
 * @property {string} currency
 * @property {boolean} incomplete
 * @property {(Debtor & {balance: string})[]} debtors
 * @property {AccountClaim[]} claims
 * @property {Posting[]} postings
 * @property {Map<string, Entry>} entries the entries of the record, by the references that the account uses
 * @property {string} date the first day of care, or else the date of the first claim
 */

export const NPI = 'http://hl7.org/fhir/sid/us-npi';

/** @type {(dateTime: Json) => string} */
export const dayOf = (dateTime) => textOf(dateTime).slice(0, 10);

/** @type {(claim: Json) => string} */
const firstDay = (claim) => [claim.billablePeriod?.start, ...many(claim.item).map((item) => item.servicedDate ?? item.servicedPeriod?.start)]
  .map(dayOf).filter(Boolean).sort()[0] ?? dayOf(claim.created);

/** @type {(claim: AccountClaim) => boolean} */
export const isClosed = ({ state }) => ['voided', 'replaced'].includes(state);

/**
 * Returns the row of a claim. Missing entries could make its state and its payments wrong, but cannot undo its replacement.
 *
 * @type {(claim: AccountClaim & {stored: Entry}, account: Account) => import('../chart/billing.js').ClaimRow}
 */
export function rowOf({ stored, replies, state, paid, currency }, { incomplete }) {
  const replaced = state === 'replaced' ? { state } : undefined;
  return { claim: stored, replies, account: incomplete ? replaced : { state, paid, currency } };
}

/** @type {(account: Account) => boolean} */
export const hasBalance = ({ debtors }) => debtors.some(({ balance }) => sign(balance) !== 0);

/** @type {(account: Account) => boolean} */
export const isConfidential = ({ claims }) => claims.some(({ confidential, stored }) => confidential || Boolean(stored && confidentiality(stored.resource)));

/** @type {(account: Account, kind: Debtor['kind']) => string} */
export const balanceOf = ({ debtors }, kind) => sum(debtors.filter((debtor) => debtor.kind === kind).map(({ balance }) => balance));

/**
 * Adds the postings of one kind, less their reversals.
 *
 * @type {(account: Account, kind: Posting['kind'], ...debtors: Debtor['kind'][]) => string}
 */
export function posted({ postings }, kind, ...debtors) {
  const kinds = new Map(postings.map((posting) => [posting.id, posting.kind]));
  return sum(postings.filter((posting) => kinds.get(posting.reverses ?? posting.id) === kind && (debtors.length === 0 || debtors.includes(posting.debtor.kind)))
    .map(({ amount }) => amount));
}

/**
 * Returns the amount that payers have sent to the patient instead of the provider. The patient owes it to the provider.
 *
 * @type {(claims: AccountClaim[]) => string}
 */
export const paidToPatient = (claims) => sum(claims.filter((claim) => !isClosed(claim)).flatMap(({ adjustments }) => many(adjustments))
  .filter(({ group, reason }) => group === 'PR' && reason === '100').map(({ amount }) => amount));

/**
 * Returns the billing provider of an account. Providers with the same name have different keys.
 *
 * @type {(account: Account, record: PatientRecord) => {key: string, name: string, resource: Json}}
 */
export function providerOf(account, record) {
  const claim = account.claims.find(({ stored }) => stored)?.stored;
  const reference = claim?.resource.provider;
  const target = claim && reference?.reference && record.target(claim, reference);
  const npi = many(target?.resource?.identifier).find(({ system }) => system === NPI)?.value;
  return {
    key: textOf(reference?.identifier?.value ?? npi ?? reference?.reference ?? reference?.display ?? claim?.author),
    name: target && !reference.display ? record.title(target) : (!reference?.display && account.provider) || formatReference({ ...reference, reference: undefined }),
    resource: target?.resource,
  };
}

/**
 * The service assigns the responses and payments that name a claim by its number or on a linked card. The page adds
 * those that the service does not post, such as drafts.
 *
 * @type {(account: Json, record: PatientRecord, replies: Map<Entry | undefined, Entry[]>) => Account}
 */
function joinAccount(account, record, replies) {
  /** @type {Map<string, Entry>} */
  const entries = new Map();
  /** @type {(reference: string, location: {card: string, entry: string}) => Entry | undefined} */
  const find = (reference, { card, entry }) => {
    const found = record.target({ card }, { reference: `${reference.split('/')[0]}/${entry}` });
    if (found) entries.set(reference, found);
    return found;
  };
  /** @type {AccountClaim[]} */
  const claims = account.claims.map((/** @type {AccountClaim} */ claim) => {
    const stored = find(claim.claim, claim);
    return { ...claim, stored, replies: [...new Set([...claim.sources.flatMap((each) => find(each.source, each) ?? []), ...replies.get(stored) ?? []])] };
  });
  const current = claims.find((claim) => !isClosed(claim)) ?? claims[0];
  return { ...account, claims, entries, date: firstDay(current.stored?.resource ?? {}) };
}

/**
 * Adds the entries of the record to the response of `GET /v1/cards/{card}/accounts`. An entry that arrived after the
 * record was read is missing until the next refresh.
 *
 * @type {(accounts: Json[], record: PatientRecord) => Account[]} the result has the most recent care first
 */
export function withEntries(accounts, record) {
  const replies = new Map(claimRows(record).map((row) => [row.claim, row.replies]));
  return accounts.map((account) => joinAccount(account, record, replies)).sort((one, other) => other.date.localeCompare(one.date));
}
