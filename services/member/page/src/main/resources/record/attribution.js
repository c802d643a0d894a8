// Names the sources of an entry or of a reconciled line.

import { distinct, many } from './format/json.js';

/** @typedef {import('./view.js').Entry} Entry */
/** @typedef {import('./view.js').View} View */

const SITES = 'https://countersign.health/sites';

/**
 * Names the site for which a member signed a resource, or else that member. A tag for another member's site does not count.
 *
 * @type {(author: string, resource: any, view: View) => string}
 */
export const authorName = (author, resource, { consortium }) => many(resource?.meta?.tag)
  .find((tag) => tag?.system === SITES && String(tag.code).startsWith(`${author}/`))?.display ?? consortium.name(author);

/**
 * Names the practice and the members that recorded and changed an entry. An earlier or a proposed version has only its author.
 *
 * @type {(entry: Entry, view: View) => string}
 */
export const sourceName = (entry, view) => entry.source ?? authorName(entry.author, entry.resource, view);

/**
 * Returns the entries of a line that still count, or the entry itself if it is not a line.
 *
 * @type {(entry: Entry) => Entry[]}
 */
export const currentEntries = (entry) => entry.line?.members.filter(({ role }) => role === 'current').map((member) => member.entry) ?? [entry];

/** @type {(entry: Entry) => import('./entries.js').Rival[]} */
export const rivalsOf = (entry) => currentEntries(entry).flatMap(({ rivals = [] }) => rivals);

/** @type {(entries: Entry[], view: View) => string} */
export const sourceNames = (entries, view) => distinct(entries.map((each) => sourceName(each, view))).sort().join(', ');
