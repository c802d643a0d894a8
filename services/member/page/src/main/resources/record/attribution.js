// Names the sources of an entry or of a reconciled line.

import { distinct, many } from './format/json.js';

/** @typedef {import('./view.js').Entry} Entry */
/** @typedef {import('./view.js').View} View */
/** @typedef {{id: string, name: string}} Site a practice that a member hosts; its id is `host/name` */

export const SITES = 'https://countersign.health/sites';

/**
 * Names the site for which a member signed a resource, or else that member. A tag for another member's site does not count.
 *
 * @type {(author: string, resource: any, view: Pick<View, 'consortium'>) => string}
 */
export const authorName = (author, resource, { consortium }) => many(resource?.meta?.tag)
  .find((tag) => tag?.system === SITES && String(tag.code).startsWith(`${author}/`))?.display ?? consortium.name(author);

/** @type {(site: string) => string} */
export const hostOf = (site) => site.split('/')[0];

/**
 * Names the site or the member for which the user works.
 *
 * @type {(view: Pick<View, 'consortium' | 'record'>) => string}
 */
export const workplaceName = ({ consortium, record }) => consortium.site?.name ?? consortium.name(record.organization);

/**
 * Names the sites and the members that share a record.
 *
 * @type {(view: Pick<View, 'consortium' | 'record'>) => string}
 */
export const partyNames = ({ consortium, record }) => [...record.sites.map((/** @type {Site} */ site) => site.name), consortium.names(record.parties)].join(', ');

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
