// The sections that list entries: medications, problems, allergies, and everything without a tab of its own.

import { warningOverview } from '../clinical-warnings/overview.js';
import { addButton } from '../editing/actions.js';
import { el } from '../element.js';
import { item } from '../entry.js';
import { list, part } from '../parts.js';
import { typeName } from '../reading/title.js';
import { mayLackEntries } from '../warnings.js';
import { words } from '../words.js';
import { labels } from './words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */

export const MEDICATION_TYPES = ['MedicationRequest', 'MedicationStatement'];

/** The types that a tab lists. All others appear under "Other entries". */
const LISTED_TYPES = new Set([
  'Patient', 'AllergyIntolerance', 'Condition', ...MEDICATION_TYPES, 'MedicationAdministration', 'MedicationDispense', 'Observation', 'DiagnosticReport', 'Immunization',
  'Procedure', 'Encounter', 'Appointment', 'DocumentReference', 'Media', 'Composition',
  'Claim', 'ClaimResponse', 'ExplanationOfBenefit', 'PaymentNotice', 'PaymentReconciliation', 'Coverage', 'Consent',
]);

/** Current entries are not paged below this number, so that none is overlooked. */
const MAX_CURRENT = 200;

/**
 * Returns the text for an empty list. It does not claim that there is nothing if the record may be incomplete.
 *
 * @type {(view: View, text: string) => string}
 */
export const emptyText = (view, text) => (mayLackEntries(view.record) ? words.noneShown : text);

/** @type {(view: View, entries: Entry[], empty?: string, pageSize?: number) => unknown} */
export const entryList = (view, entries, empty = '', pageSize = undefined) => list(entries, (/** @type {Entry} */ each) => item(each, view), emptyText(view, empty), pageSize);

/** @type {(view: View, entries: Entry[], ...groups: string[]) => Entry[]} */
const inGroups = ({ record }, entries, ...groups) => entries.filter((each) => groups.includes(record.read(each).group ?? ''));

/**
 * Returns a section, or false if it would be empty.
 *
 * @type {(view: View, title: string, entries: Entry[], pageSize?: number) => HTMLElement | false}
 */
export const optionalPart = (view, title, entries, pageSize) => entries.length > 0 && part(title, entryList(view, entries, '', pageSize));

/**
 * Returns a section with a control beside its heading.
 *
 * @type {(title: string, action: unknown, ...content: unknown[]) => HTMLElement}
 */
export const partWithAction = (title, action, ...content) => part(title, action && el('p', { class: 'part-action screen' }, action), ...content);

/**
 * Returns a folded list. A short list is open, so that an entry that was ruled out is seen at once.
 *
 * @type {(view: View, title: string, entries: Entry[], maxOpen?: number) => HTMLElement | false}
 */
const folded = (view, title, entries, maxOpen = 3) => entries.length > 0
  && el('details', { class: 'past', open: entries.length <= maxOpen }, el('summary', {}, `${title} (${entries.length})`), entryList(view, entries));

/** @type {(view: View, showsPast?: boolean) => HTMLElement} */
export function medicationsPart(view, showsPast = true) {
  const all = view.record.reconciled.lines('medications');
  const uncertain = inGroups(view, all, 'uncertain');
  return partWithAction(labels.currentMedications, addButton(view, 'medication'),
    entryList(view, [...inGroups(view, all, 'current'), ...inGroups(view, all, 'absent')], all.length > 0 ? labels.noMedications : labels.noneRecorded, MAX_CURRENT),
    uncertain.length > 0 && [el('h3', { class: 'uncertain' }, labels.uncertainMedications), entryList(view, uncertain, '', MAX_CURRENT)],
    showsPast && folded(view, labels.pastMedications, inGroups(view, all, 'past')));
}

/** @param {View} view */
export const medicationsTab = (view) => [
  warningOverview(view, ...MEDICATION_TYPES, 'MedicationDispense'),
  medicationsPart(view, false),
  optionalPart(view, labels.pastMedications, inGroups(view, view.record.reconciled.lines('medications'), 'past')),
  optionalPart(view, labels.administrations, view.record.of('MedicationAdministration', 'MedicationDispense')),
];

/** @type {(view: View, name: 'allergies' | 'problems', texts: {title: string, empty: string, past: string}, action: HTMLElement | null) => HTMLElement} */
function currentAndPast(view, name, { title, empty, past }, action) {
  const all = view.record.reconciled.lines(name);
  return partWithAction(title, action, entryList(view, [...inGroups(view, all, 'current'), ...inGroups(view, all, 'absent')], all.length > 0 ? empty : labels.noneRecorded, MAX_CURRENT),
    folded(view, past, inGroups(view, all, 'past')));
}

/** @param {View} view */
export const problemsPart = (view) => currentAndPast(view, 'problems', { title: words.problems, empty: labels.noProblems, past: labels.pastProblems }, addButton(view, 'problem'));

/** @param {View} view */
export const allergiesPart = (view) => currentAndPast(view, 'allergies', { title: labels.allergies, empty: labels.noAllergies, past: labels.pastProblems }, addButton(view, 'allergy'));

/**
 * Returns the resource types that no tab lists.
 *
 * @type {(record: import('../record.js').Record) => string[]}
 */
export const otherTypes = (record) => record.types.filter((/** @type {string} */ type) => !LISTED_TYPES.has(type));

/** @param {View} view */
export function otherEntriesPart(view) {
  const types = otherTypes(view.record);
  return types.length > 0 && part(labels.otherEntries, types.map((type) => folded(view, typeName({ resourceType: type }), view.record.of(type), 0)));
}
