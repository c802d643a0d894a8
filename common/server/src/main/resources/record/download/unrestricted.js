// Removes the restricted entries from a card. This happens before reconciliation, so that no line has anything from them.

import { confidentiality } from '../consent-terms.js';
import { digest } from '../hashes.js';

/** @typedef {import('../server.js').Server} Server */
/** @typedef {import('../view.js').Entry} Entry */

/**
 * Returns whether the signed header of a change limits its readers. A change whose header is unavailable counts as restricted.
 *
 * @type {(server: Server, card: string, change: string) => Promise<boolean>}
 */
async function hasAudience(server, card, change) {
  try {
    /** @type {{transactions: {metadata: {changes: {header: any}[]}}[]}} */
    const { transactions } = await server.ask(`/v1/cards/${card}/changes/${change}/proof`);
    const signed = transactions.flatMap(({ metadata }) => metadata.changes).find(({ header }) => digest('change', header) === change);
    return !signed || Boolean(signed.header.audience);
  } catch {
    return true;
  }
}

/**
 * Returns the restricted changes that also have entries without a label. The privacy mode `legacy` accepts such changes.
 *
 * @type {(server: Server, card: any) => Promise<Set<string>>}
 */
async function mixedRestrictedChanges(server, { card, sections: { medical } }) {
  /** @type {Entry[]} */
  const entries = [...medical.entries, ...medical.unconfirmed];
  const labeled = new Set(entries.filter((each) => confidentiality(each.resource)).map(({ version }) => version));
  const mixed = new Set(entries.filter((each) => !confidentiality(each.resource) && labeled.has(each.version)).map(({ version }) => version));
  for (const change of mixed) {
    if (!await hasAudience(server, card, change)) mixed.delete(change);
  }
  return mixed;
}

/** @type {(server: Server, card: any) => Promise<any>} */
export async function withoutRestricted(server, card) {
  const changes = await mixedRestrictedChanges(server, card);
  const shareable = (/** @type {Entry[]} */ entries) => entries.filter((each) => !confidentiality(each.resource) && !changes.has(each.version));
  const sections = Object.entries(card.sections).map(([name, each]) => [name, { ...each, entries: shareable(each.entries), unconfirmed: shareable(each.unconfirmed) }]);
  // The notice that entries are withheld would tell a recipient that restricted entries exist.
  return { ...card, sections: Object.fromEntries(sections), flags: card.flags.filter((/** @type {{code: string}} */ flag) => flag.code !== 'entries-withheld') };
}
