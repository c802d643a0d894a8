// Decides which of a record's Patients a correction applies to.

import { acceptsEntries } from '../editing/target.js';
import { ADDRESS, differ, NAME, valuesOf, withValues } from './details.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('./details.js').Values} Values */

/** The fields that are corrected together. An identifier belongs to one organization's registration, and is not among them. */
const FIELD_GROUPS = [...NAME.map((key) => [key]), ['birthDate'], ['gender'], ['birthOrder'], ADDRESS, ['phone'], ['email']];

/** @type {(view: View) => Entry[]} */
export const correctablePatients = (view) => (view.consortium.writes(view.record.organization, 'identity')
  ? view.record.of('Patient').filter((/** @type {Entry} */ each) => acceptsEntries(view, each.card)) : []);

/**
 * Returns the other Patients of a record that have a value which a correction replaces, with the values for each. If only one
 * Patient were corrected, the cards could contradict each other, and their link would lose its effect.
 *
 * @type {(record: import('../record.js').Record, entry: Entry, values: Values) => {entry: Entry, values: Values}[]}
 */
export function linkedCorrections(record, entry, values) {
  const { now } = record;
  const before = valuesOf(entry.resource, now);
  const edited = FIELD_GROUPS.filter((keys) => differ(before, { ...before, ...values }, keys) && keys.some((key) => before[key]));
  /** @type {Entry[]} */
  const others = record.of('Patient').filter((/** @type {Entry} */ each) => each !== entry && (record.isOnePerson || each.card === entry.card));
  return others.map((other) => {
    const keys = edited.filter((each) => !differ(before, valuesOf(other.resource, now), each)).flat();
    return { entry: other, values: Object.fromEntries([...keys, 'nameEdit'].filter((key) => key in values).map((key) => [key, values[key]])) };
  }).filter((each) => withValues(each.entry.resource, each.values, now) !== each.entry.resource);
}
