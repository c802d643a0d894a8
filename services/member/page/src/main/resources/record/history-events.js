// Says in words what happened in a row of the history that is not about a clinical entry.

import { consentTitle } from './consent-title.js';
import { lookup, many } from './format/json.js';
import { words } from './words.js';

/** @typedef {import('./format/json.js').Json} Json */
/** @typedef {import('./view.js').View['consortium']} Consortium */

const HANDOVER_CAUSE = 'https://countersign.health/handover-cause';

/**
 * Returns who joined and who left the record, and why if a service has decided that.
 *
 * @type {(change: Json, consortium: Consortium) => {title: string, cause?: string}}
 */
export function describeHandover({ handover: { added, removed }, entries }, consortium) {
  const events = [added.length > 0 && words.partiesAdded(consortium.names(added)), removed.length > 0 && words.partiesRemoved(consortium.names(removed))];
  const cause = many(entries[0]?.resource.extension).find((extension) => extension?.url === HANDOVER_CAUSE)?.valueCode;
  return { title: events.filter(Boolean).join('; ') || words.partiesConfirmed, cause: lookup(words.handoverCauses, cause) };
}

/**
 * Returns what a version did to an exclusion, an opt-out or a permission, or nothing for any other entry.
 *
 * @type {(row: Json, consortium: Consortium) => {title: string, action: string} | undefined}
 */
export function describeConsent(row, consortium) {
  const title = consentTitle(row, consortium);
  if (!title) return undefined;
  if (row.resource.status === 'inactive' && row.previousStatus !== 'inactive') return { title, action: words.ended };
  return { title, action: row.isNew ? words.recorded : words.changed };
}
