// The forms that settle a conflict between entries, and a conflict within one entry.

import { sourceName } from '../attribution.js';
import { terms } from '../chart/line-words.js';
import { labeledLike } from '../consent-terms.js';
import { el } from '../element.js';
import { groupBy, summarize } from '../entries.js';
import { join, many } from '../format/json.js';
import { quiet } from '../parts.js';
import { decisionElements, isSettlement } from './decisions.js';
import { stoppedNow } from './dose.js';
import { checkbox, input } from './fields.js';
import { scopeSummary } from './notices.js';
import { about, decision } from './resources.js';
import { mayWrite, writablePatients } from './target.js';
import { scopeOf } from './tasks.js';
import { newVersions, settledWithin, withNote } from './versions.js';
import { words } from './words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('../entries.js').Reading} Reading */
/** @typedef {import('../lines.js').Line} Line */
/** @typedef {import('./forms.js').Form} Form */

const TYPES_WITH_NOTES = ['AllergyIntolerance', 'Condition', 'MedicationRequest', 'MedicationStatement', 'MedicationDispense', 'Observation'];

/** @type {(name: string, value: number, source: string, readings: Reading[]) => HTMLElement} */
const choice = (name, value, source, readings) => el('label', { class: 'choice' }, el('input', { type: 'radio', name, value, required: true }), ' ',
  el('strong', {}, source), readings.map((reading) => el('div', {}, join(' · ', [reading.title, summarize(reading)]))));

/** @type {(position: Line['positions'][number]) => boolean} */
const isEnded = ({ members }) => members.every(({ reading }) => reading.group === 'past');

/**
 * Returns the DetectedIssue that a settlement replaces, or a placeholder without a version if it must not exist yet. All
 * organizations that can write to the same cards choose the same one, so the second of two settlements is stale.
 *
 * @type {(line: Line, view: View) => {base: Entry, patient: Entry}}
 */
function settlementTarget({ settlement }, view) {
  const patients = writablePatients(view).filter(({ card }) => mayWrite(view, card)).sort((one, other) => (one.card < other.card ? -1 : 1));
  const patient = patients.find(({ card }) => card === settlement?.stored?.card) ?? patients[0];
  const placeholder = /** @type {any} */ ({ card: patient.card, type: 'DetectedIssue', id: settlement?.id, version: null, resource: {} });
  return { base: settlement?.stored?.card === patient.card ? settlement.stored : placeholder, patient };
}

/**
 * Returns the writes that settle a line, and the versions that they replace. The choice overrules every statement that
 * disagrees with it, and the line's other settlements.
 *
 * @param {Entry} entry stands for the line
 * @param {View} view
 * @returns {Pick<Form, 'writes'> & {entries: Entry[], orders: {entries: Entry[], locked: Entry[]}}}
 */
export function settlementOf(entry, view) {
  const line = /** @type {Line} */ (entry.line);
  const { base, patient } = settlementTarget(line, view);
  const scope = scopeOf('stop', entry, view);
  const isOrder = (/** @type {Entry} */ { type }) => type === 'MedicationRequest';
  const orders = { entries: scope.entries.filter(isOrder), locked: scope.locked.filter(isOrder) };
  const revealed = line.positions.flatMap(({ members }) => members).map((member) => member.entry);
  const stop = newVersions(orders.entries, (order, { reason }, { now }) => stoppedNow(order, reason, now), revealed);
  /** @type {Form['writes']} */
  function writes(values, context) {
    const chosen = line.positions[Number(values.position)];
    const subjects = chosen.members.map((member) => ({ ...member.entry, digest: member.digest }));
    const overruled = [...chosen.overrules.flatMap((index) => line.positions[index].members).map((member) => member.entry),
      ...line.decisions.filter((each) => isSettlement(each) && each !== base)];
    const decided = decisionElements('settled', subjects, overruled);
    // The decisions that the base has overruled would otherwise apply again.
    const implicated = [...many(decided.implicated), ...many(base.resource.implicated).filter(({ identifier }) => identifier?.value?.includes('/DetectedIssue/'))];
    // The id derives from the entries of all positions, and so reveals them too.
    const elements = { ...decided, ...implicated.length > 0 && { implicated }, ...labeledLike([...revealed, ...overruled, base]) };
    const resource = { ...decision(elements, values, about(patient, context)), id: base.id };
    return [{ card: base.card, resource }, ...values.stopOrders && isEnded(chosen) ? stop(values, context) : []];
  }
  return { writes, entries: [base, ...orders.entries], orders };
}

/** @type {(entry: Entry, view: View) => Form} */
export function settleForm(entry, view) {
  const { positions } = /** @type {Line} */ (entry.line);
  const { writes, entries, orders } = settlementOf(entry, view);
  const offer = el('div', { hidden: true }, orders.entries.length > 0 && checkbox('stopOrders', { checked: true }), scopeSummary(orders, view));
  const onchange = (/** @type {Event} */ { target }) => {
    offer.hidden = !isEnded(positions[Number(/** @type {HTMLInputElement} */ (target).value)]);
  };
  const choices = positions.map(({ members }, index) => choice('position', index, sourceName(members[0].entry, view), members.map(({ reading }) => reading)));
  return {
    title: terms.settle,
    submit: terms.settle,
    reason: 'entries reconciled',
    setsLabel: true,
    entries,
    fields: [el('fieldset', { onchange }, el('legend', {}, terms.settleQuestion), choices), orders.entries.length + orders.locked.length > 0 && offer, input('reason')],
    refusalHint: words.notices.settledMeanwhile,
    writes,
  };
}

/**
 * The clinician chooses between the stored values and their rivals. One edit closes all conflicts of the entry, so the form
 * asks about each of them.
 *
 * @type {(entry: Entry, view: View) => Form}
 */
export function rivalForm(entry, view) {
  const groups = groupBy(entry.rivals ?? [], ({ group }) => group);
  const hasNotes = TYPES_WITH_NOTES.includes(entry.type);
  const question = (/** @type {typeof groups[number]} */ rivals) => el('fieldset', {}, el('legend', {}, terms.rivalQuestions[rivals[0].group]),
    choice(rivals[0].group, -1, sourceName(entry, view), [entry.reading]), rivals.map(({ group, source, reading }, index) => choice(group, index, source, [reading])));
  return {
    title: terms.settle,
    submit: terms.settle,
    reason: 'conflict settled',
    entries: [entry],
    fields: [groups.map(question), hasNotes && input('reason'), quiet(words.notices.history)],
    writes: newVersions([entry], (resource, values, context) => {
      const next = settledWithin(resource, groups.flatMap((rivals) => rivals[Number(values[rivals[0].group])] ?? []));
      return values.reason ? withNote(next, `${terms.decisions.settled}: ${values.reason}`, context) : next;
    }),
  };
}
