// The flags with which a service explains why it does not return all entries of a card.

/** @typedef {{flags?: {code: string, change?: string}[]}} Flagged a card or a record */

/** The causes for which a service shows only its own organization's entries and claims. */
export const LOCK_FLAGS = ['excluded', 'opted-out', 'emergency-ended', 'admission-revoked'];

/** The service has requested the content or the key of a change. Corrupted content never arrives. */
export const ARRIVING_FLAGS = ['content-unavailable', 'content-waiting'];

/** @type {(flagged: Flagged) => boolean} */
export const isLocked = ({ flags = [] }) => flags.some(({ code }) => LOCK_FLAGS.includes(code));

/**
 * Returns whether the service may return fewer entries than its organization has received.
 *
 * @type {(flagged: Flagged) => boolean}
 */
export const withholdsEntries = (flagged) => isLocked(flagged) || (flagged.flags ?? []).some(({ code }) => code === 'own-copy-erased');

/** @type {(flagged: Flagged) => Set<string | undefined>} */
export const arrivingChanges = ({ flags = [] }) => new Set(flags.filter(({ code }) => ARRIVING_FLAGS.includes(code)).map(({ change }) => change));
