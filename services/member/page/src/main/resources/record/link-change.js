// Classifies the versions of a Patient that only holds links or a decision about another record.

/**
 * @typedef {object} Resource
 * @property {string} resourceType
 * @property {unknown[]} [link]
 * @property {{ url: string }[]} [extension]
 */

const DIFFERENT_PERSON = 'https://countersign.health/different-person';
const LINK_FIELDS = new Set(['resourceType', 'id', 'meta', 'link', 'extension']);

/** @param {Resource} resource */
const holdsOnlyLinks = (resource) => resource.resourceType === 'Patient' && Object.keys(resource).every((field) => LINK_FIELDS.has(field));

/** @param {Resource} patient */
const marksDifferentPerson = ({ extension = [] }) => extension.some(({ url }) => url === DIFFERENT_PERSON);

/**
 * Counts all links but the first, which names the Patient of the entry's own record.
 *
 * @param {Resource} patient
 */
const countLinksToOtherRecords = ({ link = [] }) => Math.max(0, link.length - 1);

/**
 * Returns what a version did to the relation between two records, or undefined if it is about something else.
 *
 * @param {Resource} resource
 * @param {Resource} [before] the previous version, if there is one
 * @returns {'added' | 'removed' | 'different' | 'withdrawn' | undefined}
 */
export function classifyLinkChange(resource, before = { resourceType: 'Patient' }) {
  if (!holdsOnlyLinks(resource) || !holdsOnlyLinks(before)) return undefined;
  if (marksDifferentPerson(resource)) return 'different';
  const added = countLinksToOtherRecords(resource) - countLinksToOtherRecords(before);
  if (added !== 0) return added > 0 ? 'added' : 'removed';
  return marksDifferentPerson(before) ? 'withdrawn' : undefined;
}
