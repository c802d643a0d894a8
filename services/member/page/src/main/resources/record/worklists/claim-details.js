// The parts of the page that show a payer what a claim states, and what has been decided about it.

import { describeFinding } from '../authorization/labels.js';
import { words as authorizationWords } from '../authorization/words.js';
import { describeOutcome } from '../billing/appeals.js';
import { name, source } from '../entry.js';
import { el } from '../element.js';
import { link, part, quiet, table } from '../parts.js';
import { describeReason } from '../format/adjustment-reasons.js';
import { focalInsurance } from '../format/claim.js';
import { codesIn, formatChoice, formatConcept, formatIdentifier, formatMoney, formatPeriod, formatQuantity, formatReference, realCodings } from '../format/datatypes.js';
import { distinct, join, lookup, many, textOf } from '../format/json.js';
import { formatDate } from '../format/time.js';
import { formatCents } from './cents.js';
import { words } from './claim-words.js';
import { words as listWords } from './words.js';

/** @typedef {import('../format/json.js').Json} Json */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('./claim-task.js').ClaimTask} ClaimTask */

/** @type {(card: string, id: string) => string} */
export const claimAddress = (card, id) => `?${new URLSearchParams({ worklists: 'claims', card, claim: id })}`;

/** @type {(claim: Json) => string} */
export const claimNumber = (claim) => textOf(many(claim.identifier)[0]?.value);

/**
 * A payer works with codes, so the code is shown even if the concept has a name.
 *
 * @type {(concept: Json) => string}
 */
function withCode(concept) {
  const [code, text] = [textOf(realCodings(concept)[0]?.code), formatConcept(concept)];
  return text.includes(code) ? text : `${code} ${text}`;
}

/** @type {(item: Json) => string} */
export const serviceName = (item) => join(' · ', [item.productOrService, item.revenue, ...many(item.modifier)].filter(Boolean).map(withCode));

/**
 * Returns the entries of `Claim.insurance` for the payers that come before the addressee, or that have decided.
 *
 * @type {(claim: Json) => Json[]}
 */
export const earlierPayers = (claim) => many(claim.insurance)
  .filter((each) => each !== focalInsurance(claim) && (each.claimResponse || each.sequence < focalInsurance(claim).sequence));

/**
 * Returns the target of one of a claim's references, as an entry. It can be contained in the claim.
 *
 * @type {(claim: ClaimTask['claim'], reference: Json, view: View) => Entry | undefined}
 */
const resolve = (claim, reference, { record }) => claim.contained?.find(({ id }) => reference?.reference === `#${id}`) ?? record.target(claim, reference);

/** @type {(claim: Entry, reference: Json, view: View) => string} */
function describeReference(claim, reference, view) {
  const target = resolve(claim, reference, view);
  return distinct([target ? view.record.title(target) : formatReference(reference), formatIdentifier(reference?.identifier)]).join(' · ');
}

/** @type {(claim: Entry, view: View) => unknown} */
function coverage(claim, view) {
  const insurance = focalInsurance(claim.resource);
  const entry = resolve(claim, insurance?.coverage, view);
  return insurance && [describeReference(claim, insurance.coverage, view),
    entry && el('small', {}, join(' · ', [...view.record.read(entry).labels, ...view.record.read(entry).details])),
    many(insurance.preAuthRef).map((number) => el('small', {}, words.authorization(textOf(number))))];
}

/** @type {(claim: Entry, view: View) => unknown[]} */
const replacedClaims = (claim, view) => many(claim.resource.related)
  .filter((related) => many(related.relationship?.coding).some(({ code }) => code === 'prior')).map((related) => {
    const earlier = view.record.target(claim, related.claim);
    return el('div', {}, earlier
      ? link(join(' · ', [words.claimTitle(claimNumber(earlier.resource)), formatDate(earlier.resource.created), earlier.billing?.charge]), claimAddress(earlier.card, earlier.id))
      : formatReference(related.claim) || formatIdentifier(related.reference));
  });

/** @type {(claim: Entry, view: View) => unknown[]} */
const diagnoses = (claim, view) => many(claim.resource.diagnosis).map((each) => el('div', {},
  `${textOf(each.sequence)}. ${each.diagnosisReference ? describeReference(claim, each.diagnosisReference, view) : withCode(each.diagnosisCodeableConcept)}`));

/** Returns a test for the facts about an item. Without an item, it accepts all. @type {(item: Json) => (fact: {item: string}) => boolean} */
export const concerns = (item) => (fact) => !item || Number(fact.item) === item.sequence;

/**
 * Tells the payer what its prior authorizations say about an item, or about all items.
 *
 * @type {(task: ClaimTask, item?: Json) => HTMLElement[]}
 */
export function authorizationNotes({ approvals, flags }, item) {
  const note = (/** @type {{item: string, cause: string}} */ fact, /** @type {string} */ text) => el('p', { class: 'notice authorization-note' },
    el('strong', {}, join(': ', [!item && words.line(fact.item), text])), ' ', lookup(authorizationWords.causes, fact.cause));
  return [
    ...approvals.filter(concerns(item)).map((approval) => note(approval, words.approved(approval.number))),
    ...flags.filter(concerns(item)).filter(({ code }) => code === 'authorization-exceeded').map((flag) => note(flag, describeFinding(flag.code))),
  ];
}

/** @type {(task: ClaimTask, view: View) => HTMLElement} */
export function summary({ claim, charge, currency }, view) {
  const { record } = view;
  const { resource } = claim;
  const patient = record.target(claim, resource.patient) ?? record.patient;
  /** @type {[string, unknown][]} */
  const rows = [
    [listWords.patient, patient && [link(record.title(patient), `?card=${claim.card}&tab=billing`), el('small', {}, formatDate(patient.resource.birthDate))]],
    [words.provider, describeReference(claim, resource.provider, view)],
    [listWords.payer, describeReference(claim, resource.insurer, view)],
    [words.coverage, coverage(claim, view)],
    [words.diagnoses, diagnoses(claim, view)],
    [listWords.billed, join(' · ', [charge === undefined ? listWords.notStated : formatCents(charge, currency), formatPeriod(resource.billablePeriod)])],
    [words.replaces, replacedClaims(claim, view)],
    [listWords.claim, [name(claim, view, words.allDetails), source(claim, view)]],
  ];
  return el('dl', {}, rows.filter(([, value]) => many(value).some(Boolean)).map(([term, value]) => el('div', {}, el('dt', {}, term), el('dd', {}, value))));
}

/** @type {(task: ClaimTask) => HTMLElement} */
export const linesPart = ({ claim }) => part(words.lines, table([words.service, listWords.date, words.diagnoses, words.quantity, listWords.billed], many(claim.resource.item),
  (/** @type {Json} */ item) => [`${textOf(item.sequence)}. ${serviceName(item)}`, formatChoice(item, 'serviced'), many(item.diagnosisSequence).map(textOf).join(', '),
    formatQuantity(item.quantity), formatMoney(item.net) || listWords.notStated], words.noLines, 50));

/**
 * Describes the payment and the reasons at one level of another payer's response.
 *
 * @type {(adjudications: Json) => HTMLElement[]}
 */
const adjudicationList = (adjudications) => many(adjudications).map(({ category, reason, amount }) => {
  const [group, code] = [category, reason].map((concept) => textOf(realCodings(concept)[0]?.code));
  const label = codesIn(category, 'http://terminology.hl7.org/CodeSystem/adjudication').includes('benefit') ? words.amounts.paid : formatConcept(category);
  return el('div', {}, join(': ', [code ? describeReason(group, code) : label, formatMoney(amount)]));
});

/** @type {(task: ClaimTask, view: View) => HTMLElement | false} */
export const earlierPayersPart = ({ claim }, view) => earlierPayers(claim.resource).length > 0 && part(words.earlierPayers, earlierPayers(claim.resource).map((insurance) => {
  const response = resolve(claim, insurance.claimResponse, view)?.resource;
  const levels = response && [{ label: words.wholeClaim, list: [response.total, response.adjudication].flatMap(many) },
    ...many(response.item).map((item) => ({ label: words.line(textOf(item.itemSequence)), list: many(item.adjudication) }))];
  return [el('h3', {}, join(' · ', [describeReference(claim, insurance.coverage, view), formatDate(response?.created)])), levels
    ? el('dl', {}, levels.filter((/** @type {Json} */ level) => level.list.length > 0)
      .map((/** @type {Json} */ level) => el('div', {}, el('dt', {}, level.label), el('dd', {}, adjudicationList(level.list)))))
    : quiet(words.noEarlierDecision)];
}));

/** @type {(task: ClaimTask, view: View) => HTMLElement | false} */
export const decisionsPart = ({ decisions, currency }, view) => decisions.length > 0 && part(words.decisions, decisions.map(({ entry, lines, ...whole }) => {
  const amount = (/** @type {bigint | undefined} */ cents) => (cents === undefined ? listWords.notStated : formatCents(cents, currency));
  const rows = [...lines.map((line) => ({ ...line, label: words.line(String(line.sequence)) })), { ...whole, label: words.total }];
  return el('div', { class: 'decided' },
    table([words.service, listWords.billed, listWords.paid, words.adjustments], rows, (/** @type {(typeof rows)[number]} */ row) => [row.label, amount(row.charge), amount(row.paid),
      row.adjustments.map((each) => el('div', {}, `${describeReason(each.group, each.reason)}: ${amount(each.amount)}`))], '', 50),
    whole.paysPatient && el('p', {}, words.paidToPatient),
    entry && [el('p', {}, textOf(entry.resource.disposition)), name(entry, view, words.allDetails), source(entry, view)]);
}));

/** @type {(task: ClaimTask) => HTMLElement | false} */
export const appealsPart = ({ appeals, currency }) => appeals.length > 0 && part(words.appeals, el('ul', {}, appeals.map((appeal) => el('li', {},
  el('p', { class: 'appeal-note' }, appeal.note || words.noAppealNote), el('small', {}, join(' · ', [formatDate(appeal.date), appeal.pending ? words.appealOpen : describeOutcome(appeal, currency)]))))));
