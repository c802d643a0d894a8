// The buttons that add or change clinical entries. The forms behind them are loaded on the first click.

import { currentEntries } from '../attribution.js';
import { terms } from '../chart/line-words.js';
import { withLabelControl } from '../confidentiality/control.js';
import { button, dialog, failure } from '../parts.js';
import { words as shared } from '../words.js';
import { menuButton } from './menu.js';
import { acceptsEntries, writeTarget } from './target.js';
import { isEditable, tasksFor } from './tasks.js';
import { words } from './words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {'allergy' | 'problem' | 'medication' | 'vital' | 'result' | 'note' | 'file'} Kind */
/** @typedef {(catalog: typeof import('./catalog.js')) => import('./forms.js').Form | Promise<import('./forms.js').Form>} FormFactory */

let isLoading = false;

const openDialogs = () => [...document.querySelectorAll('dialog')].filter((each) => each.open);

/**
 * Marks a button as busy while its form loads. Some forms wait for the service, and must not open over another patient's
 * record or close a dialog that the user has opened since the click.
 *
 * @template T
 * @param {HTMLElement} control
 * @param {() => Promise<T>} load
 * @returns {Promise<T | null>} null if the form is abandoned
 */
export async function loadUnlessAbandoned(control, load) {
  const [address, dialogs] = [location.search, openDialogs()];
  control.ariaBusy = 'true';
  try {
    const loaded = await load();
    return location.search === address && openDialogs().every((each) => dialogs.includes(each)) ? loaded : null;
  } finally {
    control.ariaBusy = null;
  }
}

/** @type {(control: HTMLElement, label: string, view: View, create: FormFactory) => Promise<void>} */
async function open(control, label, view, create) {
  if (isLoading) return;
  isLoading = true;
  try {
    const show = await loadUnlessAbandoned(control, async () => {
      const [{ openForm }, catalog] = [await import('./forms.js'), await import('./catalog.js')];
      const form = await create(catalog);
      return () => openForm(view, withLabelControl(view, form));
    });
    if (!show) return;
    // The details of an entry would be out of date after the change.
    openDialogs().forEach((each) => each.close());
    show();
  } catch (problem) {
    const box = dialog(label, failure(problem), button(words.close, () => box.close()));
  } finally {
    isLoading = false;
  }
}

/** @type {(label: string, view: View, create: FormFactory, attributes?: Record<string, string>) => HTMLElement} */
export function formButton(label, view, create, attributes = {}) {
  const control = button(label, () => open(control, label, view, create), { class: 'edit', ...attributes });
  return control;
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
  return target ? formButton(words.add[kind], view, ({ ADD_FORMS }) => ADD_FORMS[kind](view, target)) : null;
}

/**
 * Returns a button that lists one entry of a line on its own, or null if this user cannot record the decision.
 *
 * @type {(entry: Entry, view: View) => HTMLElement | null}
 */
export function separateButton(entry, view) {
  const target = writeTarget(view);
  const name = `${terms.separate}: ${view.record.title(entry)}`;
  return target ? formButton(terms.separate, view, ({ DECISION_FORMS }) => DECISION_FORMS.separate(entry, view, target), { 'aria-label': name }) : null;
}

/**
 * Returns a button that overrules the settlement of a line, or null if it has none or this user cannot record one.
 *
 * @type {(entry: Entry, view: View) => HTMLElement | null}
 */
export function resettleButton(entry, view) {
  const isSettled = entry.line?.settlement && entry.line.conflicts.length === 0;
  const name = `${terms.resettle}: ${view.record.title(entry)}`;
  return isSettled && writeTarget(view) ? formButton(terms.resettle, view, ({ DECISION_FORMS }) => DECISION_FORMS.settle(entry, view), { 'aria-label': name }) : null;
}

/**
 * Returns the button that marks a medication as entered in error.
 *
 * @type {(entry: Entry, view: View) => HTMLElement}
 */
export const retractButton = (entry, view) => formButton(shared.mistake, view, ({ DECISION_FORMS }) => DECISION_FORMS.retract(entry, view), { class: '' });

/**
 * Returns the form for the next conflict that the user can settle. Those within an entry come first, because they decide
 * what the entry states.
 *
 * @type {(entry: Entry, view: View) => FormFactory | undefined}
 */
function settlingForm(entry, view) {
  const mayEdit = (/** @type {Entry} */ each) => (each.type === 'Patient'
    ? acceptsEntries(view, each.card) && view.consortium.writes(view.record.organization, 'identity') : isEditable(each, view));
  const disputed = currentEntries(entry).find((each) => each.rivals && mayEdit(each));
  if (disputed) return ({ DECISION_FORMS }) => DECISION_FORMS.rivals(disputed, view);
  return entry.line?.settlement && writeTarget(view) ? ({ DECISION_FORMS }) => DECISION_FORMS.settle(entry, view) : undefined;
}

/**
 * Returns at most one button for an entry or a line: its only task, or a menu of its tasks. A conflict must be settled first.
 *
 * @param {Entry} entry
 * @param {View} view
 * @returns {HTMLElement[]}
 */
export function entryActions(entry, view) {
  // The key returns the focus to this row after a redraw has changed the order of the rows.
  const named = (/** @type {string} */ label) => ({ 'aria-label': `${label}: ${view.record.title(entry)}`, 'data-key': `task ${view.record.title(entry)}` });
  if (entry.rivals || entry.line?.conflicts.length) {
    const create = settlingForm(entry, view);
    return create ? [formButton(terms.settle, view, create, named(terms.settle))] : [];
  }
  const items = tasksFor(entry, view).map((task) => ({
    label: words.actions[task], run: () => open(controls[0], words.actions[task], view, ({ TASK_FORMS }) => TASK_FORMS[task](entry, view)),
  }));
  const attributes = (/** @type {string} */ label) => ({ class: 'edit row-action', ...named(label) });
  /** @type {HTMLElement[]} */
  const controls = items.length > 1 ? [menuButton(words.change, items, attributes(words.change))] : items.map(({ label, run }) => button(label, run, attributes(label)));
  return controls;
}
