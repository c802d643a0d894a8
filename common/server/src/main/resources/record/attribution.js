// Names the sources of an entry or of a reconciled line.

import { distinct } from './reading/json.js';
import { terms } from './reconcile/words.js';

/** @typedef {import('./view.js').Entry} Entry */
/** @typedef {import('./view.js').View} View */

/**
 * Names the practice that stated an entry, and the member that signed it.
 *
 * @type {(entry: Entry, view: View) => string}
 */
export function sourceName(entry, { record, consortium }) {
  const member = consortium.name(entry.author);
  const { practice } = record.reconciled.sources.of(entry);
  return practice && practice !== member ? terms.via(practice, member) : member;
}

/**
 * Returns the entries of a line that still count, or the entry itself if it is not a line.
 *
 * @type {(entry: Entry) => Entry[]}
 */
export const currentEntries = (entry) => entry.line?.members.filter(({ role }) => role === 'current').map((member) => member.entry) ?? [entry];

/** @type {(entries: Entry[], view: View) => string} */
export const sourceNames = (entries, view) => distinct(entries.map((each) => sourceName(each, view))).sort().join(', ');
