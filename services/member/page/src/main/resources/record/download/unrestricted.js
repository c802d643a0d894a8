// Removes the restricted entries from a card. This happens before reconciliation, so that no line has anything from them.

import { confidentiality } from '../consent-terms.js';

/** @typedef {import('../view.js').Entry} Entry */

/** @type {(entries: Entry[]) => Entry[]} */
const shareable = (entries) => entries.filter((each) => !each.restricted && !confidentiality(each.resource));

/** @type {(card: any) => any} */
export function withoutRestricted(card) {
  const sections = Object.entries(card.sections).map(([name, each]) => [name, { ...each, entries: shareable(each.entries), unconfirmed: shareable(each.unconfirmed) }]);
  // The notice that entries are withheld would tell a recipient that restricted entries exist.
  return { ...card, sections: Object.fromEntries(sections), flags: card.flags.filter((/** @type {{code: string}} */ flag) => flag.code !== 'entries-withheld') };
}
