// The buttons that register a patient and correct a patient's details.

import { correctContact } from '../change.js';
import { button } from '../parts.js';
import { mayCorrect } from '../permissions.js';
import { words } from '../words.js';

/** @type {(view: import('../view.js').View) => HTMLElement[]} */
export function correctionButtons(view) {
  const { claims, consortium, record } = view;
  const entry = record.patient;
  const isWritable = mayCorrect(claims) && consortium.writes(record.organization, 'identity') && record.entries.includes(entry) && record.isOwn(entry.card);
  return isWritable ? [button(words.correct, () => correctContact(entry, view))] : [];
}
