// One account: who owes what, its claims and its postings.

import { findingLines } from '../authorization/labels.js';
import { claimCells, CLAIM_COLUMNS, kindOf, replyList } from '../chart/billing.js';
import { el } from '../element.js';
import { summarize } from '../entries.js';
import { lazyDetails, name } from '../entry.js';
import { link, table } from '../parts.js';
import { describeReason } from '../format/adjustment-reasons.js';
import { join, textOf } from '../format/json.js';
import { formatDate } from '../format/time.js';
import { formatAmount, negate, sign } from '../worklists/amounts.js';
import { claimAddress } from '../worklists/claim-details.js';
import { isClosed, isConfidential, paidToPatient, providerOf, rowOf } from './accounts.js';
import { cancelButton, claimButtons, paymentButton, pendingEntries } from './actions.js';
import { describeOutcome } from './appeals.js';
import { allReasons } from './reasons.js';
import { words } from './words.js';

/** @typedef {import('./accounts.js').Account} Account */
/** @typedef {import('./accounts.js').AccountClaim} AccountClaim */
/** @typedef {import('./accounts.js').Posting} Posting */
/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */

/** @type {(debtor: import('./accounts.js').Debtor) => string} */
const debtorName = (debtor) => debtor.name || words.debtors[debtor.kind];

/** @param {Account} account */
function debts({ debtors, currency, incomplete }) {
  const open = debtors.filter(({ balance }) => sign(balance) !== 0);
  if (open.length === 0) return el('p', { class: 'debts' }, incomplete ? words.noKnownBalance : words.settled);
  return el('p', { class: 'debts' }, open.map((debtor) => [el('span', {}, el('bdi', {}, debtorName(debtor)), sign(debtor.balance) > 0 ? words.owes : words.hasCredit,
    el('strong', {}, formatAmount(sign(debtor.balance) > 0 ? debtor.balance : negate(debtor.balance), currency))), ' ']));
}

/** @type {(claim: AccountClaim, account: Account) => HTMLElement[]} */
const appealOutcomes = ({ appeals, currency }, { entries }) => appeals.filter(({ pending }) => !pending).map((appeal) => el('div', { class: 'appeal-outcome' },
  el('strong', {}, `${words.appealOf(formatDate(appeal.date))}: ${describeOutcome(appeal, currency)}`),
  [...new Set(appeal.responses.map((reference) => textOf(entries.get(reference)?.resource.disposition)))].filter(Boolean).map((note) => el('div', { class: 'appeal-note' }, words.payerNote(note)))));

/** A decided claim has left the payer's queue, so its account leads to the decision. @type {(claim: AccountClaim, account: Account, view: View) => unknown} */
const decisionLink = (claim, { entries }, { consortium, record, isPatient }) => !isPatient && !isClosed(claim) && consortium.hasRole(record.organization, 'insurance')
  && claim.responses.some((reference) => entries.get(reference)?.author === record.organization)
  && el('p', { class: 'screen' }, link(words.reviewDecision, claimAddress(claim.card, claim.entry)));

/** @type {(claim: AccountClaim & {stored: Entry}, account: Account, view: View) => unknown[]} */
function claimRow(claim, account, view) {
  const row = rowOf(claim, account);
  const [title, date, billed, paid, state] = claimCells(row, view);
  const needsWork = ['denied', 'rejected'].includes(claim.state) || (claim.state === 'paid-in-part' && sign(claim.payerBalance) > 0);
  return [
    [title, el('small', {}, join(' · ', [claim.number, claim.payer]))], date, billed, paid,
    [state, claim.appeals.some(({ pending }) => pending) && el('small', { class: 'remark' }, words.underAppeal)],
    [
      findingLines(claim.findings),
      appealOutcomes(claim, account),
      sign(paidToPatient([claim])) > 0 && el('div', { class: 'payer-reason' }, words.paidToPatient(formatAmount(paidToPatient([claim]), claim.currency))),
      needsWork && allReasons(claim, account).map((text) => el('div', { class: 'payer-reason' }, text)),
      replyList(row, view, (reply) => cancelButton(reply, view)),
      pendingEntries(claim, view).map((entry) => el('div', { class: 'reply remark' }, words.awaitsApproval(join(' · ', [kindOf(entry), summarize(view.record.read(entry))])))),
      claimButtons(claim, account, view),
      decisionLink(claim, account, view),
    ],
  ];
}

/** @type {(reason: string) => string} */
const describeCodes = (reason) => (/^(CO|PR|OA|PI) \w+(, (CO|PR|OA|PI) \w+)*$/.test(reason)
  ? reason.split(', ').map((codes) => describeReason(codes.slice(0, 2), codes.slice(3))).join('; ')
  : reason);

/** @type {(account: Account, view: View) => HTMLElement} */
function postingTable({ postings, entries, currency }, view) {
  const kinds = new Map(postings.map(({ id, kind }) => [id, kind]));
  const cells = (/** @type {Posting} */ posting) => {
    const source = entries.get(posting.source);
    const reversed = posting.reverses && kinds.get(posting.reverses);
    const kind = posting.kind === 'payment' && sign(posting.amount) > 0 ? 'refund' : posting.kind;
    return [
      [reversed ? words.reversalOf(words.postingKinds[reversed]) : words.postingKinds[kind], posting.reason && el('small', {}, describeCodes(posting.reason))],
      formatDate(posting.date),
      posting.from ? words.fromTo(debtorName(posting.from.debtor), debtorName(posting.debtor)) : debtorName(posting.debtor),
      formatAmount(posting.amount, currency),
      [source ? name(source, view, kindOf(source)) : posting.source, posting.check && el('small', {}, words.numbered(posting.check))],
    ];
  };
  return el('div', { class: 'postings' }, table(words.postingColumns, postings, cells, words.noPostings, 50));
}

/**
 * @param {Account} account
 * @param {View} view
 * @param {boolean} isRequested whether the address names one of the account's claims
 */
export function accountView(account, view, isRequested) {
  const postings = lazyDetails(words.postings(account.postings.length), () => postingTable(account, view));
  postings.dataset.key = account.id;
  return el('div', { class: isRequested ? 'claim-account requested' : 'claim-account', tabindex: isRequested && '-1' },
    el('h3', {}, join(' · ', [formatDate(account.date), providerOf(account, view.record).name]) || words.account,
      isConfidential(account) && [' ', el('span', { class: 'label' }, words.confidential)]),
    el('div', { class: 'account-summary' }, debts(account), paymentButton(account, view)),
    table(CLAIM_COLUMNS, account.claims.filter(({ stored }) => stored), (/** @type {AccountClaim & {stored: Entry}} */ claim) => claimRow(claim, account, view), words.claimsNotLoaded),
    postings);
}
