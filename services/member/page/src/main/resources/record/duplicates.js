// Lists possible duplicates and links that need review, with both Patients side by side.

import { el } from './element.js';
import { decide } from './join.js';
import { button, later, link, quiet } from './parts.js';
import { formatAddress, formatName } from './format/datatypes.js';
import { many } from './format/json.js';
import { formatDate } from './format/time.js';
import { words } from './words.js';

/**
 * @typedef {{server: import('./server.js').Server, consortium: import('./consortium.js').Consortium}} View
 * @typedef {Record<string, any>} Patient
 * @typedef {object} Pair
 * @property {string[]} cards
 * @property {keyof typeof words.pairKinds} kind
 * @property {string[]} reasons
 * @property {Patient[]} patients
 * @property {string[]} [linkedBy]
 * @property {string} [provider] the creator of the second card, if this organization does not have its Patient
 * @property {string} [site] the name of that member's site, if the site has created the card
 * @property {boolean} [needsConsent]
 */

/** @type {(patient: Patient, system: string) => string[]} */
const contacts = (patient, system) => many(patient.telecom).filter((each) => each.system === system).map((each) => each.value);

/** @type {Record<string, string>} */
const genders = words.gender;

/** @type {[string, (patient: Patient) => (string | undefined)[]][]} */
const FIELDS = [
  [words.patientName, (patient) => many(patient.name).map(formatName)],
  [words.birthDate, (patient) => [formatDate(patient.birthDate)]],
  [words.sex, (patient) => [genders[patient.gender]]],
  [words.birthOrder, (patient) => [patient.multipleBirthInteger?.toString()]],
  [words.address, (patient) => many(patient.address).map(formatAddress)],
  [words.phone, (patient) => contacts(patient, 'phone')],
  [words.email, (patient) => contacts(patient, 'email')],
  [words.numbers, (patient) => many(patient.identifier).map((each) => [each.type?.text, each.value, each.system && `(${each.system})`].filter(Boolean).join(' '))],
];

/**
 * Returns one row for each field that at least one of two Patients has. A missing value is not a difference.
 *
 * @param {Patient[]} patients
 * @returns {{label: string, values: string[], differs: boolean}[]}
 */
export function compare(patients) {
  return FIELDS.map(([label, read]) => {
    const values = patients.map((patient) => [...new Set(read(patient ?? {}).filter(Boolean))].join('; '));
    return { label, values, differs: values.every(Boolean) && new Set(values).size > 1 };
  }).filter((row) => row.values.some(Boolean));
}

/** @param {Pair} pair */
function comparisonTable(pair) {
  const heads = pair.cards.slice(0, pair.patients.length).map((card, index) => el('th', { scope: 'col' }, link(words.recordNumber(index + 1), `?card=${card}`)));
  const rows = compare(pair.patients).map(({ label, values, differs }) => el('tr', {},
    el('th', { scope: 'row' }, label, differs && el('small', {}, words.differs)),
    values.map((value) => el('td', {}, differs ? el('strong', {}, value) : value || '–'))));
  return el('table', { class: 'comparison' }, el('thead', {}, el('tr', {}, el('td', {}), heads)), el('tbody', {}, rows));
}

/**
 * After a decision, the opposite button stays enabled, so that a wrong click can be corrected.
 *
 * @param {View} view
 * @param {Pair} pair
 */
function decisionButtons(view, pair) {
  const status = el('div', {});
  const choices = [['same', pair.needsConsent ? words.decideSameWithConsent : words.decideSame], ['different', words.decideDifferent]];
  /** @type {HTMLButtonElement[]} */
  const buttons = choices.map(([decision, label], index) => button(label, async () => {
    buttons.forEach((each) => { each.disabled = true; });
    const outcome = await decide(view, pair.cards, decision, status, pair.needsConsent);
    buttons.forEach((each, other) => { each.disabled = outcome !== 'failed' && other === index; });
  }));
  return [el('p', { class: 'buttons' }, buttons), status];
}

/**
 * @param {View} view
 * @param {Pair} pair
 */
export function pairItem(view, pair) {
  return el('li', { class: 'pair' }, el('h2', {}, words.pairKinds[pair.kind]),
    pair.linkedBy?.length ? quiet(words.linkedBy(view.consortium.names(pair.linkedBy))) : null,
    pair.provider ? el('p', {}, words.recordAt(pair.site ?? view.consortium.name(pair.provider))) : null,
    comparisonTable(pair), el('p', { class: 'quiet', lang: 'en' }, pair.reasons.join(' ')), decisionButtons(view, pair));
}

/**
 * Loads one page of pairs, and offers a button for the next.
 *
 * @param {View} view
 * @param {Record<string, string>} parameters the `card` filter and the `after` cursor, where they apply
 * @param {Set<string>} shown the pairs that are already on the screen
 * @returns {HTMLElement}
 */
function pairsPage(view, parameters, shown) {
  const load = () => view.server.ask(`/v1/possible-duplicates?${new URLSearchParams(parameters)}`);
  return later(load, (/** @type {{pairs: Pair[], next?: string}} */ { pairs, next }) => {
    const key = (/** @type {Pair} */ pair) => [...pair.cards].sort().join();
    const unseen = pairs.filter((pair) => !shown.has(key(pair)));
    unseen.forEach((pair) => shown.add(key(pair)));
    const list = el('ul', {}, unseen.map((pair) => pairItem(view, pair)));
    if (!next) return pairs.length === 0 ? quiet(parameters.after ? words.noMorePairs : words.noPairs) : list;
    const more = button(words.morePairs, () => more.replaceWith(pairsPage(view, { ...parameters, after: next }, shown)));
    return [list, more];
  });
}

/**
 * Returns the list of pairs to review.
 *
 * @param {View} view
 * @param {string[]} cards limits the list to the pairs of these cards; all pairs if empty
 * @returns {HTMLElement}
 */
export function duplicatesPart(view, cards) {
  /** @type {Set<string>} */
  const shown = new Set();
  /** @type {Record<string, string>[]} */
  const filters = cards.length > 0 ? cards.map((card) => ({ card })) : [{}];
  return el('section', {}, el('h1', { tabindex: '-1' }, words.duplicates), quiet(words.duplicatesHint),
    filters.map((filter) => pairsPage(view, filter, shown)));
}
