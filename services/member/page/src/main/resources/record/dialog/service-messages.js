// Words the service's messages about a save for the user, who knows names and not ids.

import { sourceName, workplaceName } from '../attribution.js';
import { typeName } from '../format/type-name.js';
import { words } from '../words.js';

/** @typedef {import('../view.js').View} View */
/** @typedef {{message: string, organizations?: string[], resources?: string[]}} Warning */

/** An id in one of a message's lists, which follow a colon. */
const LISTED_ID = /(?<=[:,] |the original )[^\s,]+(?=,|\.(?: |$))/g;

/** The flags of a record whose sharing the patient has restricted. */
const RESTRICTIONS = /** @type {const} */ (['excluded', 'opted-out']);

/** A message has an entry's id in `/fhir`, which need not be its id on the card. @type {(reference: string, view: View) => Promise<string>} */
async function entryTitle(reference, view) {
  const { fhirId } = await import('../consent-dialog.js');
  const entries = view.record.entries.filter(({ type }) => reference.startsWith(`${type}/`));
  const ids = await Promise.all(entries.map(fhirId));
  const [entry, ...others] = entries.filter(({ type, id }, index) => [id, ids[index]].includes(reference.slice(type.length + 1)));
  return entry && others.length === 0 ? `${typeName(entry.resource)} “${view.record.title(entry)}” (${sourceName(entry, view)})` : reference;
}

/**
 * Returns the message of a warning with the names of its organizations and entries. An entry that is not loaded keeps its id.
 *
 * @type {(warning: Warning, view: View) => Promise<string>}
 */
export async function withNames({ message, organizations = [], resources = [] }, view) {
  const titles = await Promise.all(resources.map((each) => (view.record ? entryTitle(each, view).catch(() => each) : each)));
  return message.replace(LISTED_ID, (id) => (organizations.includes(id) ? view.consortium.name(id) : titles[resources.indexOf(id)] ?? id));
}

/**
 * Returns the sentence for a restriction that the patient has made since a form was opened, if there is one.
 *
 * @type {(view: View, latest?: import('../record.js').Record) => string | undefined}
 */
export function newRestriction(view, latest) {
  const code = RESTRICTIONS.find((each) => latest && latest.cardsWithFlag(each).length > view.record.cardsWithFlag(each).length);
  return code && words.locks[code](workplaceName(view));
}
