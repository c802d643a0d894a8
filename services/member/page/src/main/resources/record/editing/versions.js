// Derives new versions of stored resources. Each function keeps all elements that it does not name.

import { mistaken } from '../change.js';
import { choiceOf, isHigher } from '../confidentiality/readers.js';
import { HL7, isStated } from '../format/datatypes.js';
import { join, many } from '../format/json.js';
import { readResources } from '../readings.js';
import { parseExactly } from '../server.js';
import { concept, localDateTime } from './resources.js';
import { words } from './words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('./resources.js').Values} Values */
/** @typedef {import('./resources.js').Context} Context */
/** @typedef {(resource: any, values: Values, context: Context) => any} Update */

export const UNCERTAINTY = 'https://countersign.health/uncertainty';
const CONFLICT = 'https://countersign.health/conflict';

/** The text of the doubt that accompanies a conflict. */
const CONFLICT_MARK = 'Sources disagree about this entry.';

/**
 * Returns a copy without the elements whose names match. The extensions of a primitive element go with it.
 *
 * @type {(element: any, names: RegExp) => any}
 */
export const without = (element, names) => Object.fromEntries(Object.entries(element).filter(([name]) => !names.test(name.replace(/^_/, ''))));

/** @type {(resource: any, url: string) => any} */
export function withoutExtension(resource, url) {
  const extension = many(resource.extension).filter((each) => each.url !== url);
  return extension.length > 0 ? { ...resource, extension } : without(resource, /^extension$/);
}

/** Removes the doubts that the author of a resource has stated. @type {(resource: any) => any} */
export const withoutDoubts = (resource) => withoutExtension(resource, UNCERTAINTY);

/** @type {(resource: any, text: string, context: Context) => any} */
export const withNote = (resource, text, { user, now }) => ({ ...resource, note: [...many(resource.note), { authorString: user.display, time: localDateTime(now), text }] });

/**
 * A generated narrative would repeat the earlier status. It stays if nothing else names the entry.
 *
 * @type {(resource: any) => any}
 */
const withoutGeneratedText = (resource) => (resource.text?.status === 'generated' && (isStated(resource.medicationCodeableConcept ?? resource.code) || resource.medicationReference)
  ? without(resource, /^text$/) : resource);

/** A clinician's decision on the status settles every doubt. @type {(resource: any) => any} */
const decided = (resource) => withoutGeneratedText(withoutDoubts(resource));

/**
 * Closes all conflicts within a resource. It takes the values of the chosen rivals, and keeps all other values and doubts.
 *
 * @type {(resource: any, chosen: import('../entries.js').Rival[]) => any}
 */
export function settledWithin(resource, chosen) {
  const merged = Object.assign({}, resource, ...chosen.map(({ changes }) => parseExactly(changes)));
  const extension = many(merged.extension).filter(({ url, valueString }) => url !== UNCERTAINTY || valueString !== CONFLICT_MARK);
  return withoutGeneratedText(withoutExtension({ ...Object.fromEntries(Object.entries(merged).filter(([, value]) => value !== null)), extension }, CONFLICT));
}

/** @type {(medicine: any, values: Values) => any} */
export function stopped(medicine, { reason }) {
  const statusReason = medicine.resourceType === 'MedicationStatement' ? [{ text: reason }] : { text: reason };
  return { ...decided(medicine), status: 'stopped', ...reason && { statusReason } };
}

/** @type {(condition: any, values: Values) => any} */
export const resolved = (condition, { abatement }) => ({
  ...decided(condition), clinicalStatus: concept(`${HL7}condition-clinical`, 'resolved'), ...abatement && { abatementDateTime: abatement },
});

/** @type {(condition: any) => boolean} */
export const hasAbatement = (condition) => Object.keys(condition).some((key) => key.startsWith('abatement'));

/**
 * Returns the update that resolves a problem. It removes a stored end with which the service would still read the problem
 * as current, such as one in the future or before the onset.
 *
 * @type {(entry: Entry, view: Pick<import('../view.js').View, 'server'>) => Promise<Update>}
 */
export async function resolutionOf({ resource }, { server }) {
  if (!hasAbatement(resource)) return resolved;
  const [draft] = await readResources(server, [resolved(resource, {})]);
  return draft.reading.group === 'past' ? resolved : (condition, values) => resolved(without(condition, /^abatement/), values);
}

/** @type {(clinical: string, verification?: string) => any} */
const allergyStatus = (clinical, verification) => ({
  clinicalStatus: concept(`${HL7}allergyintolerance-clinical`, clinical),
  ...verification && { verificationStatus: concept(`${HL7}allergyintolerance-verification`, verification) },
});

/** @type {Update} */
export const confirmed = (allergy, { comment }, context) => withNote(
  { ...decided(allergy), ...allergyStatus('active', 'confirmed') }, join(': ', [words.notes.confirmed(context.user.display), comment]), context);

/** @type {Update} */
export const withdrawn = (resource, { reason }, context) => withNote(mistaken(decided(resource)), join(': ', [words.notes.mistaken, reason]), context);

/**
 * A refuted allergy also becomes inactive, because one that has a reaction would otherwise stay current.
 *
 * @type {Update}
 */
export function ended(allergy, values, context) {
  if (values.outcome === 'mistaken') return withdrawn(allergy, values, context);
  const [status, text] = values.outcome === 'refuted' ? [allergyStatus('inactive', 'refuted'), words.notes.refuted] : [allergyStatus('resolved'), words.notes.resolved];
  return withNote({ ...decided(allergy), ...status }, join(': ', [text, values.reason]), context);
}

/**
 * Sets the day on which a document was written. In FHIR R4, `date` is the time at which the reference to it was created.
 *
 * @type {(document: any, values: Values) => any}
 */
export function dated(document, { written }) {
  const [first, ...others] = many(document.content);
  return { ...document, content: [{ ...first, attachment: { ...without(first.attachment, /^creation$/), ...written && { creation: written } } }, ...others] };
}

/**
 * Returns a form's values for one of the entries that it concerns. A reason can reveal the most restricted of them, so the
 * others do not get it.
 *
 * @type {(entry: Entry, concerned: Entry[], values: Values) => Values}
 */
const valuesFor = (entry, concerned, values) => (concerned.some((each) => isHigher(choiceOf(each), choiceOf(entry)))
  ? { ...values, reason: '', comment: '' } : values);

/**
 * Returns the function with which a form writes a new version of each of some entries.
 *
 * @type {(entries: Entry[], update: Update, concerned?: Entry[]) => (values: Values, context: Context) => import('./writes.js').Write[]}
 */
export const newVersions = (entries, update, concerned = entries) => (values, context) => entries
  .map((entry) => ({ card: entry.card, resource: update(context.stored(entry), valuesFor(entry, concerned, values), context) }));
