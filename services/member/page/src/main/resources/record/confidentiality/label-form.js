// The form that changes only the confidentiality of an entry.

import { sourceNames } from '../attribution.js';
import { submission } from '../change.js';
import { notice, scopeSummary } from '../editing/notices.js';
import { isEditable, membersOf } from '../editing/tasks.js';
import { newVersions } from '../editing/versions.js';
import { labelControl } from './control.js';
import { isOwnVersion } from './readers.js';
import { words } from './words.js';

/** @typedef {import('../view.js').View} View */
/** @typedef {import('../view.js').Entry} Entry */

const REASON = 'confidentiality changed';

/**
 * Returns the entries of a line that the user can label in one change, and the entries of other authors. The service
 * labels the organization's copies on linked cards.
 *
 * @type {(entry: Entry, view: View) => {entries: Entry[], foreign: Entry[]}}
 */
export function labelScope(entry, view) {
  const all = membersOf(entry, view).map((member) => member.entry);
  const own = all.filter((each) => isOwnVersion(each, view) && isEditable(each, view));
  return { entries: own.filter(({ card }) => card === own[0].card), foreign: all.filter((each) => !isOwnVersion(each, view)) };
}

/** @type {(entry: Entry, view: View) => import('../editing/forms.js').Form} */
export function labelForm(entry, view) {
  const { entries, foreign } = labelScope(entry, view);
  const { element, isChanged, apply } = labelControl(view, entries);
  return {
    title: words.change,
    reason: REASON,
    entries,
    setsLabel: true,
    fields: [scopeSummary({ entries, locked: [] }, view), element, foreign.length > 0 && notice(words.copies(sourceNames(foreign, view)))],
    check: () => ({ confidentiality: !isChanged() && words.unchanged }),
    writes: newVersions(entries, apply),
    // The usual submission would mark an entry from the organization's own EHR as entered on this page.
    send: async (writes) => submission(view, entries[0].card, writes.map(({ resource }) => resource), REASON, { shown: entries }),
  };
}
