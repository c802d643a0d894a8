// Builds the ClaimResponse resources that record a payer's decision, as docs/x12/reference.md describes them.

import { concept, localDateTime } from '../editing/resources.js';
import { sha256Hex } from '../hashes.js';
import { HL7 } from '../format/datatypes.js';
import { textOf } from '../format/json.js';
import { money } from './amounts.js';
import { centsText } from './cents.js';
import { decisionsToReverse, replacedDecisions } from './claim-task.js';

/** @typedef {import('../format/json.js').Json} Json */
/** @typedef {import('./claim-task.js').ClaimTask} ClaimTask */
/** @typedef {import('./claim-task.js').Decision} Decision */
/** @typedef {import('./claim-task.js').Settlement} Settlement */

/**
 * @typedef {object} Remittance
 * @property {string} payer the name of the user's organization
 * @property {string} check the number of the check; may be empty
 * @property {string} date the day of the payment
 * @property {string} note
 * @property {Date} now
 */

const X12_CODES = 'https://x12.org/codes/';

/** @type {(cents: bigint, currency: string) => Json} */
const centsMoney = (cents, currency) => money(centsText(cents), currency);

/** @type {(settlement: Settlement, sign: bigint, currency: string) => Json[]} */
const subtotals = ({ charge, paid }, sign, currency) => Object.entries({ submitted: charge, benefit: paid })
  .flatMap(([category, cents]) => (cents === undefined ? [] : [{ category: concept(`${HL7}adjudication`, category), amount: centsMoney(sign * cents, currency) }]));

/** @type {(settlement: Settlement, sign: bigint, currency: string) => Json[]} */
const reasons = ({ adjustments }, sign, currency) => adjustments.map(({ group, reason, amount }) => ({
  category: concept(`${X12_CODES}claim-adjustment-group-codes`, group),
  reason: concept(`${X12_CODES}claim-adjustment-reason-codes`, reason),
  amount: centsMoney(sign * amount, currency),
}));

/**
 * Returns the elements that state the amounts of a decision, or with a negative sign those of its reversal.
 *
 * @type {(decision: Decision, sign: bigint, currency: string) => Json}
 */
const amounts = (decision, sign, currency) => ({
  ...decision.paysPatient && { payeeType: concept(`${HL7}payeetype`, 'subscriber') },
  ...decision.lines.length > 0 && {
    item: decision.lines.map((line) => ({ itemSequence: line.sequence, adjudication: [...subtotals(line, sign, currency), ...reasons(line, sign, currency)] })),
  },
  ...decision.adjustments.length > 0 && { adjudication: reasons(decision, sign, currency) },
  total: subtotals(decision, sign, currency),
});

/**
 * Returns the next ids in a sequence that depends only on the claim. Two users who decide the same claim therefore write
 * the same entry, and only one of their changes can be committed.
 *
 * @type {(claim: import('../view.js').Entry, taken: Set<string>, count: number) => string[]}
 */
export function nextIds({ card, id }, taken, count) {
  const ids = [];
  for (let number = 1; ids.length < count; number += 1) {
    const next = sha256Hex(`decision ${card} ${id} ${number}`).replace(/(.{8})(.{4})(.{3})(.{3})(.{12}).*/, '$1-$2-8$3-8$4-$5');
    if (!taken.has(next)) ids.push(next);
  }
  return ids;
}

/**
 * Returns the payer as an earlier response or the claim names it. A contained Organization cannot be referred to.
 *
 * @type {(reference: Json, name: string) => Json}
 */
const insurer = ({ identifier, display } = {}, name) => (identifier || display ? { identifier, display } : { display: name });

/**
 * Returns the responses of one change. They begin with the reversal of each decision that the new ones supersede.
 *
 * @param {ClaimTask} task
 * @param {Decision[]} decisions the new decisions
 * @param {Remittance} remittance
 * @param {Set<string>} taken the ids of the responses on the claim's card
 * @returns {Json[]}
 */
export function claimResponses(task, decisions, remittance, taken) {
  const { claim, currency, decisions: valid } = task;
  const own = `Claim/${claim.id}`;
  const [replaced] = replacedDecisions(task);
  const steps = [
    ...decisionsToReverse(task).map((decision) => ({ decision, sign: -1n, request: decision.request ?? own })),
    ...decisions.map((decision) => ({ decision, sign: 1n, request: own })),
  ];
  const ids = nextIds(claim, taken, steps.length);
  // A reversal and its correction must be in one 835, or the provider would post the same payment again.
  const check = remittance.check || `NOPAY-${ids[0].slice(0, 13).toUpperCase()}`;
  // Responses are ordered by this text, so a reversal must not precede a decision from a later time zone.
  const created = (/** @type {bigint} */ sign) => [localDateTime(new Date(remittance.now.getTime() - (sign < 0n ? 1000 : 0))),
    ...[...task.replacedPayments, ...valid].map(({ entry }) => textOf(entry?.resource.created))].sort().at(-1);
  return steps.map(({ decision, sign, request }, index) => {
    const earlier = (decision.entry ?? replaced?.entry)?.resource;
    return {
      resourceType: 'ClaimResponse',
      id: ids[index],
      identifier: earlier?.identifier,
      status: 'active',
      type: claim.resource.type,
      use: 'claim',
      patient: claim.resource.patient,
      created: created(sign),
      insurer: insurer(earlier?.insurer ?? claim.resource.insurer, remittance.payer),
      request: { reference: request },
      outcome: 'complete',
      ...sign > 0n && remittance.note && { disposition: remittance.note },
      ...amounts(decision, sign, currency),
      payment: { type: concept(`${HL7}ex-paymenttype`, 'complete'), date: remittance.date, amount: centsMoney(sign * decision.paid, currency), identifier: { value: check } },
    };
  });
}
