// The forms that confirm or end an allergy, stop a medication and resolve a problem.

import { el } from '../element.js';
import { quiet } from '../parts.js';
import { checkbox, input, radios } from './fields.js';
import { contextOf } from './forms.js';
import { notice, scopeSummary } from './notices.js';
import { today } from './resources.js';
import { scopeOf } from './tasks.js';
import { confirmed, ended, newVersions, resolved, stopped } from './versions.js';
import { words } from './words.js';
import { leavesConflict } from './writes.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('./forms.js').Form} Form */

/** @type {Record<'confirm' | 'end' | 'stop' | 'resolve', {list: import('../reconcile/reconciler.js').List, update: import('./versions.js').Update, reason: string}>} */
const TASKS = {
  confirm: { list: 'allergies', update: confirmed, reason: 'allergy confirmed' },
  end: { list: 'allergies', update: ended, reason: 'allergy ended' },
  stop: { list: 'medications', update: stopped, reason: 'medication stopped' },
  resolve: { list: 'problems', update: resolved, reason: 'problem resolved' },
};

/** @type {(task: keyof typeof TASKS, entry: Entry, view: View, fields: unknown[]) => Form} */
function statusForm(task, entry, view, fields) {
  const { list, update, reason } = TASKS[task];
  const scope = scopeOf(task, entry, view);
  const writes = newVersions(scope.entries, update);
  const hasConflict = leavesConflict(view.record, list, writes({}, contextOf(view)));
  return {
    title: words.titles[task],
    submit: words.titles[task],
    reason,
    entries: scope.entries,
    fields: [scopeSummary(scope, view), hasConflict && notice(words.notices.conflict), fields, quiet(words.notices.history)],
    writes,
  };
}

/** @type {(entry: Entry, view: View) => Form} */
export const confirmForm = (entry, view) => statusForm('confirm', entry, view, [input('evidence', { name: 'comment' })]);

/** @type {(entry: Entry, view: View) => Form} */
export function endForm(entry, view) {
  const isHighRisk = scopeOf('end', entry, view).entries.some((each) => view.record.read(each).severity === 'critical');
  return statusForm('end', entry, view, [
    radios('outcome', words.outcomes),
    input('requiredReason', { name: 'reason', required: true }),
    el('div', { class: isHighRisk ? 'alarm' : 'quiet' }, el('p', {}, words.notices.allergyEnds), isHighRisk && checkbox('highRisk', { required: true })),
  ]);
}

/** @type {(entry: Entry, view: View) => Form} */
export const stopForm = (entry, view) => statusForm('stop', entry, view, [input('reason')]);

/** @type {(entry: Entry, view: View) => Form} */
export function resolveForm(entry, view) {
  const hasAbatement = Object.keys(entry.resource).some((key) => key.startsWith('abatement'));
  const min = String(entry.resource.onsetDateTime ?? '').slice(0, 10);
  return statusForm('resolve', entry, view, [!hasAbatement && input('abatement', { type: 'date', min, max: today() })]);
}
