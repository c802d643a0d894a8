// What was billed, what the insurer answered, and what was paid.

import { name, remarks } from './entry.js';
import { part, quiet, table } from './parts.js';
import { isLocked } from './privacy-notices.js';
import { group } from './record.js';
import { caveat, isMistaken } from './resource.js';
import { code, day, many, money, said } from './said.js';
import { words } from './words.js';

const ANSWERS = ['ExplanationOfBenefit', 'ClaimResponse'];

/** Each claim with what answers it, the newest first; then answers and payments whose claim is not on the card. */
export function bills(record) {
  const claims = new Set(record.of('Claim'));
  const claimOf = (entry) => {
    const named = record.target(entry, entry.resource.claim ?? entry.resource.request);
    const answer = record.target(entry, entry.resource.response);
    return claims.has(named) ? named : (entry.type === 'PaymentNotice' && ANSWERS.includes(answer?.type) && !isMistaken(answer.resource) ? claimOf(answer) : entry);
  };
  const answers = group(record.of(...ANSWERS), claimOf);
  const payments = group(record.of('PaymentNotice'), claimOf);
  return [...new Set([...claims, ...answers.keys(), ...payments.keys()])].map((claim) => ({ claim, answers: answers.get(claim) ?? [], payments: payments.get(claim) ?? [] }));
}

const standing = (entries) => entries.map((each) => each.resource).filter((each) => each.status !== 'cancelled');

/** A notice of the sum that an answer names is the same payment. */
export function paid({ answers, payments }) {
  const noticed = standing(payments).map((each) => money(each.amount));
  const promised = standing(answers).map((each) => money(each.payment?.amount));
  noticed.forEach((sum) => promised.includes(sum) && promised.splice(promised.indexOf(sum), 1));
  return [...promised, ...noticed].filter(Boolean).join(' + ');
}

export const state = ({ claim, answers, payments }) => {
  if (claim.replacedBy) return words.replaced;
  if (caveat(claim.resource)) return caveat(claim.resource);
  if (words.claimStates[claim.claimState]) return words.claimStates[claim.claimState];
  if (standing(answers).length) return said(standing(answers).map((each) => each.outcome ?? words.answered));
  return standing(payments).length ? words.settled : words.unanswered;
};

/** An answer has a total for each kind of sum. */
const billed = ({ total }) => money(Array.isArray(total) ? total.find((each) => code(each.category) === 'submitted')?.amount : total);

/** What the insurer said of it, and what the organizations remarked. */
const notes = ({ claim, answers }, view) => [...new Set([
  ...answers.flatMap(({ resource }) => [resource.disposition, ...many(resource.processNote).map((each) => each.text)]),
  ...remarks([claim, ...answers], view.consortium),
])].filter(Boolean).join(' ');

export function claimsPart(view) {
  const { record } = view;
  if (!record.reads('billing')) return part(words.claims, quiet(words.failed[403]));
  return part(words.claims, table([words.care, words.date, words.billed, words.paid, words.state, words.reason], bills(record),
    (bill) => [name(bill.claim, view), day(bill.claim.resource.created), billed(bill.claim.resource), paid(bill) || '–', state(bill), notes(bill, view)],
    isLocked(view.record) ? words.noneShown : words.noClaims));
}
