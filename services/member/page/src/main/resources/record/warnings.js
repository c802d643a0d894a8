// Warns that a record may belong together with another one, or may contain the entries of another person.

import { el } from './element.js';
import { link } from './parts.js';
import { words } from './words.js';

/** @typedef {import('./record.js').Record} PatientRecord */

/** Flags that staff resolve in the list of possible duplicates. */
const REVIEWABLE = ['possibly-same-person', 'record-elsewhere', 'link-unconfirmed', 'link-contradictory'];

/** Flags about the patient's identity. Each has its own line on the record. */
export const IDENTITY_FLAGS = [...REVIEWABLE, 'linked-card-unavailable'];

/** Flags that do not mean that entries may be missing, or that already have a line which says what was removed. */
const COMPLETE = ['reader-only', 'erased', 'link-contradictory'];

/**
 * Returns whether the patient may have entries that this record does not show.
 *
 * @param {PatientRecord} record
 * @param {string} [type] ignores the imported entries of other resource types that were not stored
 * @returns {boolean}
 */
export const mayLackEntries = (record, type) => record.flags
  .some((/** @type {{code: string, transaction?: string, type?: string}} */ flag) => !flag.transaction && !COMPLETE.includes(flag.code)
    && (!type || !flag.type || flag.type === type));

/**
 * Returns one warning for each identity flag of the record. No warning names the other person.
 *
 * @param {{record: PatientRecord, isPatient: boolean, isLimited: boolean}} view
 * @returns {HTMLElement[]}
 */
export function identityWarnings({ record, isPatient, isLimited }) {
  /** @type {Record<string, string>} */
  const sentences = words.identityWarnings;
  return IDENTITY_FLAGS.flatMap((code) => {
    const cards = record.cardsWithFlag(code);
    if (cards.length === 0) return [];
    const query = new URLSearchParams(cards.map((/** @type {string} */ card) => ['duplicates', card]));
    const action = isPatient || isLimited ? words.askStaff : link(words.reviewRecords, `?${query}`);
    return el('p', { class: 'alarm warning', role: 'alert' }, sentences[code], ' ', REVIEWABLE.includes(code) && action);
  });
}
