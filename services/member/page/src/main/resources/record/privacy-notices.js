// The notices that say why a record is paused or locked, and that entries are withheld from the user.

import { workplaceName } from './attribution.js';
import { LOCK_FLAGS } from './card-flags.js';
import { consentsOf, excludedMembers, isOptOut } from './consent-terms.js';
import { el } from './element.js';
import { button } from './parts.js';
import { words } from './words.js';

/** @typedef {import('./view.js').View} View */
/** @typedef {import('./record.js').Record} PatientRecord */

/** Flags that have their own notice on the record. */
export const PRIVACY_FLAGS = [...LOCK_FLAGS, 'sharing-paused', 'entries-withheld', 'scope-limited'];

/** @type {(record: PatientRecord, code: string) => boolean} */
const hasFlag = (record, code) => record.cardsWithFlag(code).length > 0;

/**
 * Returns the notice for a paused record. With an exclusion, the pause lasts only until the excluded party is removed,
 * unless too few parties would remain.
 *
 * @param {View} view
 */
function pauseNotice(view) {
  const { consortium, record } = view;
  const notice = el('p', { class: 'alarm warning', role: 'alert' }, words.paused);
  const excluded = excludedMembers(record).filter((id) => record.parties.includes(id));
  if (consentsOf(record).some(isOptOut) || hasFlag(record, 'opted-out')) {
    notice.append(' ', words.pausedByOptOut);
  } else if (excluded.length === 0) {
    notice.append(' ', words.pausedByRestriction);
  } else {
    import('./exclusion-forecast.js').then(({ forecastExclusion }) => {
      const who = consortium.names(excluded);
      if (forecastExclusion(consortium, record.cards, excluded).pauses) notice.append(' ', words.pausedByTooFewParties(who));
      else notice.append(' ', words.pausedUntilRemoval(who), ' ', button(words.reload, view.refresh));
    });
  }
  return notice;
}

/** @param {View} view */
export function privacyNotices(view) {
  const { record } = view;
  const host = workplaceName(view);
  return [
    LOCK_FLAGS.filter((code) => hasFlag(record, code)).map((code) => el('p', { class: 'alarm warning', role: 'alert' }, words.locks[code](host))),
    hasFlag(record, 'sharing-paused') && pauseNotice(view),
    hasFlag(record, 'sharing-paused') && el('p', { class: 'notice' }, words.pausedExceptPayments),
    hasFlag(record, 'entries-withheld')
      && el('p', { class: 'notice warning' }, view.isPatient ? words.entriesWithheldForPatient(host) : words.entriesWithheld),
  ];
}
