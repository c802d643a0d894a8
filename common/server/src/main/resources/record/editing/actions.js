// The buttons that add or change clinical entries. The forms behind them are loaded on the first click.

import { button, dialog, failure } from '../parts.js';
import { isResolvable, isStoppable } from '../reading/status.js';
import { terms } from '../reconcile/words.js';
import { mayWrite, writeTarget } from './target.js';
import { words } from './words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {'allergy' | 'problem' | 'medication' | 'vital' | 'note' | 'file'} Kind */

/** @type {(entry: Entry, view: View) => 'stop' | 'resolve' | false} */
function actionFor(entry, { record }) {
  const { group } = record.read(entry);
  if (group === 'absent') return false;
  if (entry.type === 'Condition') return isResolvable(entry.resource, group) && 'resolve';
  return ['MedicationRequest', 'MedicationStatement'].includes(entry.type) && isStoppable(entry.resource, group) && 'stop';
}

/**
 * @param {string} label
 * @param {(forms: typeof import('./forms.js')) => void} open
 * @param {Record<string, string>} attributes
 */
function formButton(label, open, attributes = {}) {
  let isLoading = false;
  return button(label, async () => {
    if (isLoading) return;
    isLoading = true;
    try {
      open(await import('./forms.js'));
    } catch (problem) {
      const box = dialog(label, failure(problem), button(words.close, () => box.close()));
    }
    isLoading = false;
  }, { class: 'edit', ...attributes });
}

/**
 * Returns a button that adds an entry, or null if this user cannot add entries to this record.
 *
 * @param {View} view
 * @param {Kind} kind
 * @returns {HTMLElement | null}
 */
export function addButton(view, kind) {
  const target = writeTarget(view);
  return target ? formButton(words.add[kind], (forms) => forms.openAddForm(kind, view, target)) : null;
}

/**
 * Returns a button that lists one entry of a line on its own, or null if this user cannot record the decision.
 *
 * @type {(entry: Entry, view: View) => HTMLElement | null}
 */
export function separateButton(entry, view) {
  const target = writeTarget(view);
  return target ? formButton(terms.separate, (forms) => forms.openSeparateForm(entry, view, target), { 'aria-label': `${terms.separate}: ${view.record.title(entry)}` }) : null;
}

/**
 * Returns the buttons that settle a conflict, stop a medication or resolve a problem. The entry may be another organization's.
 *
 * @param {Entry} entry
 * @param {View} view
 * @returns {HTMLElement[]}
 */
export function entryActions(entry, view) {
  const { line } = entry;
  if (line && line.conflicts.length > 0) {
    const target = writeTarget(view);
    return target ? [formButton(terms.settle, (forms) => forms.openSettleForm(line, view, target), { 'aria-label': `${terms.settle}: ${line.reading.title}` })] : [];
  }
  const action = actionFor(entry, view);
  if (!action || !mayWrite(view, entry.card)) return [];
  /** @type {Entry[]} */
  const pending = view.record.unconfirmed;
  if (pending.some(({ card, type, id }) => card === entry.card && type === entry.type && id === entry.id)) return [];
  const name = `${words.actions[action]}: ${view.record.title(entry)}`;
  return [formButton(words.actions[action], (forms) => forms.openStatusForm(action, entry, view), { 'aria-label': name })];
}
