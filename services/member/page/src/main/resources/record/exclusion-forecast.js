// Predicts whether the remaining parties of a card can still countersign changes. The calculation mirrors the service's
// `Epoch.canBeWritten`. Load this module on demand, because it depends on the verification code.

import { resolve, satisfies } from './agreement.js';

/** @typedef {import('./consortium.js').Consortium} Consortium */

/**
 * Returns whether one of the parties may write to a section, and the others can approve that party's change.
 *
 * @param {Consortium} consortium
 * @param {string} section
 * @param {string[]} parties
 */
function canBeWritten(consortium, section, parties) {
  const { organizations, sections } = consortium.document;
  const members = organizations.filter((/** @type {{id: string}} */ member) => parties.includes(member.id));
  const nonReaders = parties.filter((party) => !consortium.reads(party, section));
  return parties.filter((party) => consortium.writes(party, section)).some((author) => {
    try {
      return !satisfies(nonReaders, resolve(sections[section].policy, members, author));
    } catch {
      return false; // `resolve` throws if these parties cannot satisfy the policy
    }
  });
}

/**
 * Predicts the effect of excluding organizations from cards.
 *
 * @param {Consortium} consortium
 * @param {{parties: string[]}[]} cards
 * @param {string[]} excluded all excluded organizations, including those that are excluded already
 * @returns {{pauses: boolean, blockedSections: string[]}} whether a card stays paused because the excluded parties cannot
 *     be removed, and the sections that can be written now but not without those parties
 */
export function forecastExclusion(consortium, cards, excluded) {
  const blockedSections = Object.keys(consortium.document.sections).filter((section) => cards.some(({ parties }) => canBeWritten(consortium, section, parties)
    && !canBeWritten(consortium, section, parties.filter((party) => !excluded.includes(party)))));
  return { pauses: blockedSections.includes('identity'), blockedSections };
}
