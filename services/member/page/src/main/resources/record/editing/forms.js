// Opens the form for a clinical task: checks its values, shows the clinical warnings, and submits its resources.

import { workplaceName } from '../attribution.js';
import { changeDialog, signedResources } from '../change.js';
import { WarningReview } from '../clinical-warnings/review.js';
import { withLevelOf } from '../consent-terms.js';
import { el } from '../element.js';
import { words } from './words.js';
import { submissionOf } from './writes.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('./resources.js').Values} Values */
/** @typedef {import('./resources.js').Context} Context */
/** @typedef {import('./writes.js').Write} Write */
/** @typedef {Record<string, string | false>} Errors the message for each invalid field */

/**
 * @typedef {object} Form
 * @property {string} title
 * @property {string} [submit] the label of the submit button, if it is not "Save"
 * @property {string} reason the reason that is stored with the change
 * @property {unknown[]} fields
 * @property {(values: Values) => Errors} [check]
 * @property {(values: Values, context: Context) => Write[] | Promise<Write[]>} writes returns the new entries and versions, the most important first
 * @property {Entry[]} [entries] the entries of which the form writes new versions
 * @property {Entry[]} [replaced] the entries that the form replaces without a new version, such as the dispenses of an old dose
 * @property {boolean} [hasWarnings] whether the service is asked for clinical warnings before saving
 * @property {boolean} [setsLabel] whether the form decides the confidentiality itself, and so gets no control for it
 * @property {string} [refusalHint] is added to the reasons for which the change was refused
 * @property {(writes: Write[]) => Promise<import('../change.js').Submission>} [send] replaces the submission through the REST API
 */

/**
 * Names the user as the recorder. The user has no Practitioner on the card, so the reference is only a display text.
 *
 * @param {View} view
 */
function currentUser({ claims, consortium, record }) {
  const { name, preferred_username: userName, sub } = /** @type {Record<string, unknown>} */ (claims);
  return { display: [name ?? userName ?? sub, workplaceName({ consortium, record })].filter(Boolean).join(', ') };
}

/**
 * Returns the context of a draft, which is derived from the displayed resources. Only signed ones have their exact numbers.
 *
 * @type {(view: View, signed?: Map<Entry, any>) => Context}
 */
export function contextOf(view, signed) {
  /** @type {Promise<any> | undefined} */
  let response;
  return {
    user: currentUser(view),
    now: new Date(),
    stored: (entry) => withLevelOf(entry, signed?.get(entry) ?? entry.resource),
    once: (request) => response ??= request(),
  };
}

/**
 * Names the patient in a form, because the dialog covers the banner.
 *
 * @param {View} view
 */
export const patientLine = ({ record }) => record.patient && el('p', { class: 'form-patient' }, `${words.patient}: `, el('strong', {}, record.title(record.patient)));

/** @type {(view: View, form: Form) => void} */
export function openForm(view, { title, submit, reason, fields, check, writes, entries = [], replaced = [], hasWarnings, refusalHint, send }) {
  const content = el('div', { class: 'fields' }, fields);
  /** The context of the drafts that were last checked for warnings. @type {Context | undefined} */
  let reviewed;
  const review = hasWarnings ? new WarningReview(view, content, (values) => writes(values, reviewed = contextOf(view)), replaced) : undefined;
  changeDialog(view, {
    title,
    submit,
    fields: [patientLine(view), content],
    check,
    review,
    onOutcome: (outcome, place) => { if (outcome === 'refused' && refusalHint) place.append(el('p', { class: 'notice' }, refusalHint)); },
    prepare: async (values) => {
      const context = contextOf(view, await signedResources(view.server, entries));
      const drafts = await writes(values, { ...context, once: (reviewed ?? context).once });
      const confirmed = review?.withOverrides(drafts, values) ?? drafts;
      return Object.assign(await send?.(confirmed) ?? submissionOf(view, confirmed, reason, entries), { writes: confirmed });
    },
  });
}
