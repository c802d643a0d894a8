// The form that corrects a patient's demographics.

import { authorName } from '../attribution.js';
import { sourceName } from '../attribution.js';
import { changeDialog, follow, newVersion } from '../change.js';
import { el } from '../element.js';
import { readRecord } from '../record.js';
import { IDENTITY_FLAGS } from '../warnings.js';
import { words as shared } from '../words.js';
import { checkDuplicates } from './check.js';
import { changesIdentity, checkValues, identifiersNotIn, valuesOf, withValues } from './details.js';
import { choice, demographicsFields, rememberSystem } from './fields.js';
import { correctablePatients, linkedCorrections } from './linked.js';
import { DuplicateReview } from './review.js';
import { words } from './words.js';

/** @typedef {import('../format/json.js').Json} Json */
/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('./details.js').Values} Values */

/** @type {(text: string) => HTMLElement} */
const notice = (text) => el('p', { class: 'notice', role: 'alert' }, text);

/** @type {(view: View, entry: Entry, values: Values) => Promise<import('../change.js').Submission>} */
const correction = (view, entry, values) => newVersion(view, entry, values.nameEdit === 'change' ? 'name changed' : 'demographics corrected',
  (/** @type {Json} */ resource) => withValues(resource, values, view.record.now));

/**
 * Corrects the record's other Patients. Each needs a change of its own, so each outcome is reported.
 *
 * @type {(view: View, entry: Entry, values: Values, place: HTMLElement) => Promise<void>}
 */
async function correctLinked(view, entry, values, place) {
  for (const other of linkedCorrections(view.record, entry, values)) {
    const author = authorName(other.entry.author, other.entry.resource, view);
    const status = place.appendChild(el('p', { role: 'status' }, shared.saving));
    const progress = el('div', {});
    const outcome = correctablePatients(view).includes(other.entry)
      && await correction(view, other.entry, other.values).then((submit) => submit()).then((change) => follow(progress, view, change)).catch(() => 'unknown');
    if (outcome === 'committed') status.textContent = words.linkedCorrected(author);
    else status.replaceWith(notice((outcome === 'pending' ? words.linkedPending : words.linkedNotCorrected)(author)), ...progress.querySelectorAll('.alarm'));
  }
}

/**
 * The service compares linked cards again after each change, and may then suspend their link or report a duplicate.
 *
 * @type {(view: View, card: string, place: HTMLElement) => Promise<void>}
 */
async function reportIdentityFlags({ server }, card, place) {
  /** @type {Record<string, string>} */
  const sentences = shared.identityWarnings;
  const record = await readRecord(server, card).catch(() => null);
  const texts = record ? IDENTITY_FLAGS.filter((code) => record.cardsWithFlag(code).length > 0).map((code) => sentences[code]) : [shared.refreshFailed];
  place.append(...texts.map(notice));
}

/** @type {(entry: Entry, view: View) => void} */
export function openCorrection(entry, view) {
  const { record, server } = view;
  const { resource } = entry;
  const before = valuesOf(resource, record.now);
  const fields = demographicsFields(resource, before, false);
  if (record.of('Patient').length > 1 && record.isOnePerson) fields.append(choice('correctsLinked', 'on', words.correctLinked, { type: 'checkbox', checked: true }));
  const draft = (/** @type {Values} */ values) => withValues(resource, values, record.now);
  const review = new DuplicateReview({ ...view, organization: record.organization }, fields, {
    submit: shared.save,
    draft,
    check: (patient) => (changesIdentity(resource, patient) ? checkDuplicates(server, patient, identifiersNotIn(patient.identifier, resource.identifier), record.of('Patient')) : undefined),
    sameLabel: () => words.linkRecords,
  });
  let submitted = before;

  /** @type {(outcome: string, place: HTMLElement) => Promise<void>} */
  async function onOutcome(outcome, place) {
    if (outcome === 'pending' && (submitted.correctsLinked || submitted.decision)) place.append(notice(words.followUpSkipped));
    if (outcome === 'refused' && changesIdentity(resource, draft(submitted))) place.append(el('p', {}, words.refusalAdvice));
    if (outcome !== 'committed') return;
    if (submitted.correctsLinked) await correctLinked(view, entry, submitted, place);
    await review.recordDecision(entry.card, submitted, place);
    if (changesIdentity(resource, draft(submitted))) await reportIdentityFlags(view, entry.card, place);
    place.lastElementChild?.scrollIntoView({ block: 'nearest' });
  }

  changeDialog(view, {
    title: words.correct,
    fields: [el('p', { class: 'form-patient' }, el('strong', {}, record.title(entry)), ' · ', shared.recordedBy(sourceName(entry, view))), fields],
    check: (values) => {
      const errors = checkValues(before, values, record.now);
      return Object.values(errors).some(Boolean) ? errors : { family: draft(values) === resource && words.errors.unchanged };
    },
    isEdited: () => fields.hasAttribute('data-edited'),
    review,
    prepare: (values) => {
      submitted = values;
      rememberSystem(values);
      return correction(view, entry, values);
    },
    onOutcome,
  });
}
