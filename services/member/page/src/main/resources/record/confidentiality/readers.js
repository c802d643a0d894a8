// Works out who can read an entry at each level of confidentiality, and who can change its level.

import { workplaceName } from '../attribution.js';
import { consentsOf, excludedMembers, isRestrictedEntryPermit, levelOf, namedGuardians, namedMembers, permittedLevel } from '../consent-terms.js';
import { distinct } from '../format/json.js';

/** @typedef {import('../view.js').View} View */
/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../attribution.js').Site} Site */
/** @typedef {'N' | import('../consent-terms.js').Level} Choice `N` stands for an entry without a label */

/** From the lowest to the highest. @type {Choice[]} */
export const CHOICES = ['N', 'R', 'V'];

/** @type {(entry: import('../consent-terms.js').LabeledEntry) => Choice} */
export const choiceOf = (entry) => levelOf(entry) ?? 'N';

/** @type {(one: Choice, other: Choice) => boolean} */
export const isHigher = (one, other) => CHOICES.indexOf(one) > CHOICES.indexOf(other);

/**
 * Returns whether the user's organization or site wrote the current version. The service lets nobody else label it.
 *
 * @type {(entry: {author: string, site?: string}, view: View) => boolean}
 */
export const isOwnVersion = ({ author, site }, { consortium, record }) => author === record.organization && site === consortium.site?.id;

/** Returns the Consents that let somebody read a level. @type {(level: Choice, view: View) => any[]} */
const permits = (level, { record }) => consentsOf(record).filter(isRestrictedEntryPermit).map(({ resource }) => resource)
  .filter((consent) => !isHigher(level, permittedLevel(consent) ?? 'N'));

/** @type {(members: string[], view: View) => string[]} */
const medicalNames = (members, { consortium }) => members.filter((id) => consortium.reads(id, 'medical')).map((id) => consortium.name(id));

/**
 * Names the organizations and the sites that can read an entry of a level now. A host reads the entries of its sites.
 *
 * @type {(level: Choice, view: View) => string[]}
 */
export function readerNames(level, view) {
  const { record } = view;
  const excluded = excludedMembers(record);
  const members = level === 'N' ? [...record.parties, ...record.readers] : permits(level, view).flatMap(namedMembers);
  return distinct([
    workplaceName(view),
    ...medicalNames([record.organization, ...members].filter((id) => !excluded.includes(id)), view),
    ...level === 'N' ? record.sites.map((/** @type {Site} */ site) => site.name) : [],
  ]);
}

/** @type {(level: Choice, view: View) => string[]} */
export const guardianNames = (level, view) => distinct(permits(level, view).flatMap(namedGuardians));

/**
 * Names the organizations that ever had one of the entries' cards and read medical entries.
 *
 * @type {(entries: {card: string}[], view: View) => Promise<string[]>}
 */
export async function holderNames(entries, view) {
  const responses = await Promise.all(distinct(entries.map(({ card }) => card)).map((card) => view.server.ask(`/v1/cards/${card}/holders`)));
  return medicalNames(responses.flatMap(({ holders }) => holders).map(({ organization }) => organization), view);
}
