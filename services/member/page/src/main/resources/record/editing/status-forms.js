// The forms that confirm or end an allergy, stop a medication and resolve a problem.

import { PAST_DATE } from '../dialog/plausible-dates.js';
import { el } from '../element.js';
import { quiet } from '../parts.js';
import { hasPastEnd, stoppedNow } from './dose.js';
import { checkbox, input, radios } from './fields.js';
import { contextOf } from './forms.js';
import { notice, scopeSummary } from './notices.js';
import { scopeOf } from './tasks.js';
import { confirmed, ended, hasAbatement, newVersions, resolutionOf, stopped } from './versions.js';
import { words } from './words.js';
import { leavesConflict } from './writes.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('./forms.js').Form} Form */

/** The reason that is stored with the change of each task. */
const REASONS = { confirm: 'allergy confirmed', end: 'allergy ended', stop: 'medication stopped', resolve: 'problem resolved' };

/** @type {(task: keyof typeof REASONS, update: import('./versions.js').Update, entry: Entry, view: View, fields: unknown[]) => Promise<Form>} */
async function statusForm(task, update, entry, view, fields) {
  const scope = scopeOf(task, entry, view);
  const writes = newVersions(scope.entries, update);
  const hasConflict = await leavesConflict(view, entry, writes({}, contextOf(view)));
  return {
    title: words.titles[task],
    submit: words.titles[task],
    reason: REASONS[task],
    entries: scope.entries,
    fields: [scopeSummary(scope, view), hasConflict && notice(words.notices.conflict), fields, quiet(words.notices.history)],
    writes,
  };
}

/** @type {(entry: Entry, view: View) => Promise<Form>} */
export const confirmForm = (entry, view) => statusForm('confirm', confirmed, entry, view, [input('evidence', { name: 'comment' })]);

/** @type {(entry: Entry, view: View) => Promise<Form>} */
export function endForm(entry, view) {
  const isHighRisk = scopeOf('end', entry, view).entries.some((each) => view.record.read(each).severity === 'critical');
  return statusForm('end', ended, entry, view, [
    radios('outcome', words.outcomes),
    input('requiredReason', { name: 'reason', required: true }),
    el('div', { class: isHighRisk ? 'alarm' : 'quiet' }, el('p', {}, words.notices.allergyEnds), isHighRisk && checkbox('highRisk', { required: true })),
  ]);
}

/**
 * Records the time of the stop, unless the medication has ended earlier. A stop that is in doubt is confirmed by a new end.
 *
 * @type {import('./versions.js').Update}
 */
export const stop = (medicine, values, { now }) => (medicine.status === 'stopped' || !hasPastEnd(medicine, now)
  ? stoppedNow(medicine, values.reason, now) : stopped(medicine, values));

/** @type {(entry: Entry, view: View) => Promise<Form>} */
export const stopForm = (entry, view) => statusForm('stop', stop, entry, view, [input('reason')]);

/** @type {(entry: Entry, view: View) => Promise<Form>} */
export async function resolveForm(entry, view) {
  const min = String(entry.resource.onsetDateTime ?? '').slice(0, 10);
  return statusForm('resolve', await resolutionOf(entry, view), entry, view, [!hasAbatement(entry.resource) && input('abatement', { ...PAST_DATE, min })]);
}
