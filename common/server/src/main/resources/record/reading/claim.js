// Reads claims, claim responses and payments. The service computes the state of a claim, and the amount paid.

import { codesIn, formatCode, formatConcept, formatMoney, HL7 } from './datatypes.js';
import { distinct, lookup, many, textOf } from './json.js';
import { formatDate } from './time.js';
import { terms } from './words.js';

/** @typedef {import('./json.js').Json} Json */
/** @typedef {import('./reading.js').Findings} Findings */

/**
 * Returns whether a claim asks for payment. A preauthorization or a predetermination does not.
 *
 * @type {(claim: Json) => boolean}
 */
export const isBill = (claim) => (claim.use ?? 'claim') === 'claim';

/**
 * Adds amounts, separately for each currency.
 *
 * @type {(amounts: Json[]) => string}
 */
function formatSum(amounts) {
  const numeric = many(amounts).filter((each) => typeof each.value === 'number');
  return [...new Set(numeric.map((each) => each.currency))].map((currency) => {
    const sum = numeric.filter((each) => each.currency === currency).reduce((total, each) => total + each.value, 0);
    return formatMoney({ value: Number(sum.toFixed(6)), currency });
  }).join(' + ');
}

/** @type {(adjudications: Json, category: string) => Json[]} */
const amountsOf = (adjudications, category) => many(adjudications)
  .filter((each) => codesIn(each.category, `${HL7}adjudication`, '').includes(category)).map((each) => each.amount);

/** @type {(response: Json) => Json[]} */
const itemsOf = (response) => [...many(response.item), ...many(response.addItem)];

/** @type {(element: Json) => Json[]} */
const adjudicationsOf = (element) => [...many(element.adjudication), ...[element.detail, element.subDetail].flatMap(many).flatMap(adjudicationsOf)];

/**
 * Formats the amount that a claim asks for, or that a response says was submitted.
 *
 * @type {(resource: Json) => string}
 */
export const formatCharge = (resource) => (resource.resourceType === 'Claim'
  ? formatMoney(resource.total) || formatSum(many(resource.item).map((item) => item.net))
  : formatSum(amountsOf(resource.total, 'submitted')));

/** @type {(claim: Json) => Findings} */
export function readClaim(claim) {
  const charge = formatCharge(claim);
  const others = many(claim.item).length - 1;
  return {
    labels: [!isBill(claim) && (lookup(terms.claimUses, claim.use) ?? textOf(claim.use))],
    details: [others > 0 && terms.moreItems(others), charge && (isBill(claim) ? terms.billed : terms.requested)(charge), formatDate(claim.created)],
  };
}

/**
 * Reads a ClaimResponse or an ExplanationOfBenefit.
 *
 * @type {(response: Json) => Findings}
 */
export function readClaimResponse(response) {
  const benefit = formatSum(amountsOf(response.total, 'benefit')) || formatSum(amountsOf(response.adjudication, 'benefit'))
    || formatSum(itemsOf(response).flatMap((item) => amountsOf(item.adjudication, 'benefit')));
  const payment = formatMoney(response.payment?.amount);
  const reasons = [response, ...itemsOf(response)].flatMap(adjudicationsOf).map((each) => each.reason);
  /** @type {(concept: Json) => string} */
  const formatReason = (concept) => formatConcept(concept).replace(/^[A-Z]{0,2}\d+$/, terms.reasonCode);
  return {
    labels: [!isBill(response) && (lookup(terms.claimUses, response.use) ?? textOf(response.use)), response.outcome !== 'complete' && formatCode(response.outcome)],
    details: [
      ...distinct([...reasons, ...many(response.error).map((each) => each.code), response.payment?.adjustmentReason].map(formatReason)),
      textOf(response.disposition),
      ...many(response.processNote).map((each) => textOf(each.text)),
      benefit && terms.benefit(benefit),
      payment && terms.payment(payment),
      formatDate(response.created),
    ],
  };
}

/** @type {(notice: Json) => Findings} */
export const readPayment = (notice) => ({ details: [formatMoney(notice.amount ?? notice.paymentAmount), formatDate(notice.paymentDate ?? notice.created)] });
