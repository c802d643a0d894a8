// The forms in which a payer decides a claim, corrects its decision, or upholds its decision after an appeal.

import { changeDialog, submission } from '../change.js';
import { MONEY_DATE } from '../dialog/plausible-dates.js';
import { today } from '../editing/resources.js';
import { el } from '../element.js';
import { button, quiet } from '../parts.js';
import { adjustmentGroups, adjustmentReasons } from '../format/adjustment-reasons.js';
import { join, lookup } from '../format/json.js';
import { Problem } from '../server.js';
import { centsText, formatCents, sumCents } from './cents.js';
import { authorizationNotes, claimNumber, concerns, earlierPayers, serviceName } from './claim-details.js';
import { claimResponses } from './claim-responses.js';
import { replacedDecisions } from './claim-task.js';
import { words } from './claim-words.js';
import { AMOUNT_FIELDS, amountOf, checkDecision, initialValues, lineErrors, paymentOf, readDecision, restOf } from './decision.js';

/** @typedef {import('./claim-task.js').ClaimTask} ClaimTask */
/** @typedef {import('./decision.js').Values} Values */

/**
 * @typedef {object} OpenClaim
 * @property {import('../view.js').View} view
 * @property {ClaimTask} task
 * @property {() => Promise<ReturnType<typeof import('./claim-task.js').conflictOf>>} findConflict reads the claim again
 */

const MAX_NOTE_LENGTH = 1000;
const CHANGE_REASONS = { appealed: 'appeal decided', correction: 'decision corrected' };

/** @type {(label: string, attributes: Record<string, unknown>) => HTMLElement} */
const input = (label, attributes) => el('label', {}, label, el('input', { type: 'text', autocomplete: 'off', ...attributes }));

/**
 * A list of codes. It also offers an initial code that has no description, so that an earlier reason is not lost.
 *
 * @type {(label: string, name: string, codes: Record<string, string>, initial?: string) => HTMLElement}
 */
const codeList = (label, name, codes, initial = '') => el('label', {}, label, el('select', { name },
  [...new Set(['', initial, ...Object.keys(codes)])].map((code) => el('option', { value: code, selected: code === initial }, join(' – ', [code, codes[code]])))));

/** @type {(element: Element) => (HTMLInputElement | HTMLSelectElement)[]} */
const controlsIn = (element) => [...element.querySelectorAll('input'), ...element.querySelectorAll('select')];

/** @type {(element: Element) => Values} */
const valuesIn = (element) => Object.fromEntries(controlsIn(element).map(({ name, value }) => [name, value.trim()]));

/** The fields of one line, with a status that shows whether they balance. */
class LineFields {
  #status = el('p', { class: 'balance' });
  #reasons = el('div', { class: 'denial' });
  #warning = el('div', { role: 'alert' });
  #task;
  #index;
  #initial;

  /**
   * @param {ClaimTask} task
   * @param {number} index
   * @param {Values} initial
   */
  constructor(task, index, initial) {
    this.#task = task;
    this.#index = index;
    this.#initial = initial;
    const { item, charge } = task.lines[index];
    const fields = AMOUNT_FIELDS.filter((field) => field !== 'earlier' || initial[`earlier-${index}`] || earlierPayers(task.claim.resource).length > 0);
    const title = item ? `${item.sequence}. ${serviceName(item)}` : task.status === 'rest' ? words.undecidedRest : words.wholeClaim;
    this.element = el('fieldset', { class: 'line-fields', oninput: () => this.#update() },
      el('legend', {}, join(' · ', [title, charge !== undefined && formatCents(charge, task.currency)])),
      authorizationNotes(task, item),
      el('div', { class: 'amounts' }, fields.map((field) => input(words.amounts[field], { name: `${field}-${index}`, inputmode: 'decimal', value: initial[`${field}-${index}`] }))),
      this.#reasons, this.#warning,
      el('div', { class: 'line-actions' }, charge !== undefined && [button(words.payRest, () => this.addRest('paid')), button(words.denyRest, () => this.addRest('denied'))], this.#status));
    this.#update();
  }

  /**
   * Adds the unassigned part of the charge to a field.
   *
   * @param {'paid' | 'denied'} field
   */
  addRest(field) {
    const values = valuesIn(this.element);
    const rest = restOf(this.#task, values, this.#index);
    const control = controlsIn(this.element).find(({ name }) => name === `${field}-${this.#index}`);
    if (rest <= 0n || !control) return;
    control.value = centsText(amountOf(values, field, this.#index) + rest);
    control.dispatchEvent(new Event('input', { bubbles: true }));
  }

  #update() {
    const index = this.#index;
    const isDenied = amountOf(valuesIn(this.element), 'denied', index) > 0n;
    // A claim can have 999 lines, so the long list of reasons is created only where it is needed.
    if (isDenied && !this.#reasons.hasChildNodes()) {
      this.#reasons.append(codeList(words.group, `group-${index}`, adjustmentGroups, this.#initial[`group-${index}`]),
        codeList(words.reason, `reason-${index}`, adjustmentReasons, this.#initial[`reason-${index}`]));
    }
    this.#reasons.hidden = !isDenied;
    const isContradicted = isDenied && this.#task.approvals.some(concerns(this.#task.lines[index].item));
    if (isContradicted !== this.#warning.hasChildNodes()) this.#warning.replaceChildren(...isContradicted ? [el('p', { class: 'notice warning' }, words.deniesApproved)] : []);
    const error = lineErrors(this.#task, valuesIn(this.element), index)[0]?.[1];
    this.#status.textContent = error ?? `✓ ${words.balanced}`;
    this.#status.className = error ? 'balance remark' : 'balance right';
  }
}

/**
 * Copies a chosen group or reason to the denied lines that have none yet.
 *
 * @type {(form: Element, event: Event) => void}
 */
function shareReason(form, { target }) {
  if (!(target instanceof HTMLSelectElement) || !target.value) return;
  const empty = controlsIn(form).filter(({ name, value }) => !value && name.startsWith(target.name.replace(/\d+$/, '')));
  for (const list of empty) {
    list.value = target.value;
    list.dispatchEvent(new Event('input', { bubbles: true }));
  }
}

/** @type {(claim: OpenClaim) => HTMLElement} */
const heading = ({ view: { record }, task }) => el('p', { class: 'form-patient' },
  el('strong', {}, join(' · ', [record.patient && record.title(record.patient), words.claimTitle(claimNumber(task.claim.resource))])));

/** @type {(task: ClaimTask) => HTMLElement | false} */
const reversalNotice = ({ replacedPayments, currency }) => replacedPayments.length > 0
  && el('p', { class: 'notice' }, words.replacedPayment(formatCents(sumCents(replacedPayments.map(({ paid }) => paid)), currency)));

const noteField = () => el('label', {}, words.note, el('textarea', { name: 'note', rows: 2, maxlength: MAX_NOTE_LENGTH }));

/**
 * Returns the submission of decisions, or fails if the claim has changed since the user opened it.
 *
 * @type {(claim: OpenClaim, decisions: import('./claim-task.js').Decision[], values: Values) => Promise<import('../change.js').Submission>}
 */
async function prepare({ view, task, findConflict }, decisions, { check = '', date = today(), note }) {
  const conflict = await findConflict();
  if (conflict) {
    view.refresh();
    throw Object.assign(new Problem(409), { message: words.conflicts[conflict] });
  }
  const { record, consortium } = view;
  const taken = new Set(record.entries.filter(({ card, type }) => card === task.claim.card && type === 'ClaimResponse').map(({ id }) => id));
  const responses = claimResponses(task, decisions, { payer: consortium.name(record.organization), check, date, note, now: new Date() }, taken);
  return submission(view, task.claim.card, responses, lookup(CHANGE_REASONS, task.status) ?? 'claim decided', { areNew: true });
}

/** @param {OpenClaim} claim */
export function openDecisionForm(claim) {
  const { task } = claim;
  const initial = initialValues(task);
  const lines = task.lines.map((_, index) => new LineFields(task, index, initial));
  const total = el('p', { class: 'state' });
  const showTotal = () => { total.textContent = words.totalPayment(formatCents(paymentOf(task, valuesIn(fields)), task.currency)); };
  const forAll = (/** @type {'paid' | 'denied'} */ field) => () => lines.forEach((line) => line.addRest(field));
  const fields = el('div', { class: 'fields decision', onchange: (/** @type {Event} */ event) => shareReason(fields, event) },
    heading(claim), replacedDecisions(task).length > 0 && quiet(words.changeHint), reversalNotice(task),
    lines.length > 1 && el('div', { class: 'line-actions' }, button(words.payAll, forAll('paid')), button(words.denyAll, forAll('denied'))),
    lines.map((line) => line.element), total,
    el('div', { class: 'field-row' }, input(words.checkNumber, { name: 'check' }), input(words.paymentDate, { name: 'date', ...MONEY_DATE, value: today(), required: true })),
    el('label', { class: 'choice' }, el('input', { name: 'paysPatient', type: 'checkbox', checked: task.decisions.some((each) => each.paysPatient) }), ' ', words.paysPatient),
    noteField());
  let isScheduled = false;
  // A button for all lines sends one event for each line.
  fields.addEventListener('input', () => {
    if (!isScheduled) queueMicrotask(() => { isScheduled = false; showTotal(); });
    isScheduled = true;
  });
  showTotal();
  const untouched = JSON.stringify(valuesIn(fields));
  changeDialog(claim.view, {
    title: lookup({ appealed: words.change, correction: words.correct }, task.status) ?? words.decide,
    submit: words.send,
    fields,
    isEdited: () => JSON.stringify(valuesIn(fields)) !== untouched,
    check: (values) => checkDecision(task, values),
    prepare: (values) => prepare(claim, [readDecision(task, values)], values),
  });
}

/** @param {OpenClaim} claim */
export const openUpholdForm = (claim) => changeDialog(claim.view, {
  title: words.uphold,
  submit: words.send,
  fields: [heading(claim), quiet(words.upholdHint), reversalNotice(claim.task), noteField()],
  prepare: (values) => prepare(claim, claim.task.decisions, values),
});
