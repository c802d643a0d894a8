// Decides whether the user can write clinical entries, and to which of a patient's linked cards.

import { mayCorrect } from '../permissions.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */

/** The flags of a card on which the service rejects new entries. */
const READ_ONLY_FLAGS = ['sharing-paused', 'excluded', 'opted-out', 'emergency-ended', 'admission-revoked'];

/**
 * Returns whether the user can add entries to a card, in the sections that the organization writes.
 *
 * @type {(view: View, card: string) => boolean}
 */
export const acceptsEntries = ({ claims, record }, card) => mayCorrect(claims) && record.isOwn(card)
  && !READ_ONLY_FLAGS.some((flag) => record.cardsWithFlag(flag).includes(card));

/**
 * Returns whether the user can record decisions and payments for the organization's own claims on a card. A paused
 * card accepts them too.
 *
 * @type {(view: View, card: string) => boolean}
 */
export const acceptsSettlements = (view, card) => acceptsEntries(view, card)
  || (mayCorrect(view.claims) && view.record.isOwn(card) && view.record.cardsWithFlag('sharing-paused').includes(card));

/** @type {(view: View, card: string) => boolean} */
export const mayWrite = (view, card) => view.consortium.writes(view.record.organization, 'medical') && acceptsEntries(view, card);

/**
 * Returns the Patients on the cards that accept new entries, starting with the one in the banner. If linked cards
 * contradict each other, only the opened card qualifies, because the other one may be another person's.
 *
 * @param {View} view
 * @returns {Entry[]}
 */
export function writablePatients(view) {
  const { record } = view;
  const isContradictory = record.cardsWithFlag('link-contradictory').length > 0;
  /** @type {Entry[]} */
  const patients = record.of('Patient');
  const shown = record.patient;
  return patients.filter(({ card }) => acceptsEntries(view, card) && (!isContradictory || card === record.cards[0].card))
    .sort((one, other) => Number(other === shown) - Number(one === shown));
}

/**
 * Returns the Patient that new clinical entries refer to, or undefined if no card accepts them.
 *
 * @type {(view: View) => Entry | undefined}
 */
export const writeTarget = (view) => writablePatients(view).find(({ card }) => mayWrite(view, card));
