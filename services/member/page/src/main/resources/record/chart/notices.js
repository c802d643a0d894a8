// The notices that say whether a record is complete, and whether this organization can change it.

import { ARRIVING_FLAGS, isLocked } from '../card-flags.js';
import { el } from '../element.js';
import { tabLink } from '../parts.js';
import { PRIVACY_FLAGS } from '../privacy-notices.js';
import { distinct } from '../format/json.js';
import { group, isErased } from '../record.js';
import { IDENTITY_FLAGS } from '../warnings.js';
import { words } from '../words.js';
import { GAP_FLAG } from './import-gaps.js';

/** @typedef {import('../record.js').Record} PatientRecord */
/** @typedef {{code: string, section: keyof typeof words.sections, transaction?: string}} Flag */

const MAX_PENDING_TITLES = 5;

/** Flags that hide no entry, or that have a notice of their own. */
const EXPLAINED = ['reader-only', 'erased', GAP_FLAG, ...IDENTITY_FLAGS, ...PRIVACY_FLAGS];

/** Flags that follow from a decision of the organizations or the patient. An operator cannot clear them. */
const INTENDED = ['history-not-shared', 'no-longer-party', 'no-longer-reader'];

/**
 * Describes the missing entries, once for each reason.
 *
 * @type {(codes: string[]) => string[]}
 */
export const describeGaps = (codes) => [...group(codes, (/** @type {string} */ code) => (code in words.flags ? code : 'other'))]
  .map(([code, all]) => /** @type {Record<string, (count: number) => string>} */ (words.flags)[code](all.length));

/**
 * A transaction that broke the ledger's rules is reported, but is not missing, because it never applied.
 *
 * @param {PatientRecord} record
 */
function incompleteNotices(record) {
  // The notice of a lock already explains why the entries of other organizations are absent.
  const explained = isLocked(record) ? [...EXPLAINED, ...INTENDED] : EXPLAINED;
  /** @type {Flag[]} */
  const flags = record.flags;
  const codes = flags.filter((each) => !each.transaction && !explained.includes(each.code)).map((each) => each.code);
  const faults = codes.filter((code) => !INTENDED.includes(code));
  const invalid = flags.filter((each) => each.transaction).length;
  return [
    codes.length > 0 && el('p', { class: 'alarm', role: 'alert' }, `${words.notComplete}: ${describeGaps(codes).join('; ')}.`,
      faults.length > 0 && ` ${faults.every((code) => ARRIVING_FLAGS.includes(code)) ? words.tellOperatorLater : words.tellOperator}`),
    invalid > 0 && el('p', { class: 'notice' }, words.broken(invalid)),
  ];
}

/** @param {PatientRecord} record */
function erasureNotices(record) {
  /** @type {{flags: Flag[]}[]} */
  const cards = record.cards;
  const sections = cards.filter((card) => !isErased(card)).flatMap((card) => card.flags).filter((each) => each.code === 'erased');
  return [
    cards.some(isErased) && (record.isErased ? words.erasedRecord : words.erasedCard),
    sections.length > 0 && words.erasedSections(distinct(sections.map((each) => words.sections[each.section])).join(', ')),
  ].filter(Boolean).map((text) => el('p', { class: 'notice' }, text));
}

/** @param {PatientRecord} record */
const readOnlyNotice = (record) => !record.isErased && record.cardsWithFlag('reader-only').length > 0 && record.cardsWithFlag('no-longer-reader').length === 0
  && el('p', { class: 'notice' }, words.readerOnly);

/** @param {PatientRecord} record */
function pendingNotice(record) {
  /** @type {import('../view.js').Entry[]} */
  const pending = record.unconfirmed;
  const titles = pending.slice(0, MAX_PENDING_TITLES).map((each) => record.title(each)).join('; ');
  return pending.length > 0 && el('p', { class: 'notice' }, tabLink(words.waiting, 'history'), `: ${titles}`, pending.length > MAX_PENDING_TITLES && ` … (${pending.length})`);
}

/** @param {PatientRecord} record */
export const recordNotices = (record) => [incompleteNotices(record), erasureNotices(record), readOnlyNotice(record), pendingNotice(record)];
