// The dialog that shows a whole check, and in which a user assigns its unmatched amounts or undoes an assignment.

import { labels } from '../chart/words.js';
import { el } from '../element.js';
import { button, dialog, later, quiet, table } from '../parts.js';
import { mayCorrect } from '../permissions.js';
import { describeReason } from '../format/adjustment-reasons.js';
import { join, lookup } from '../format/json.js';
import { formatDate } from '../format/time.js';
import { Problem, sleep } from '../server.js';
import { words as shared } from '../words.js';
import { formatAmount, parseDecimals } from './amounts.js';
import { describePatient, findPatients } from './assignment.js';
import { words } from './check-words.js';
import { PagedList, problemNotice, withCursor } from './paged-list.js';
import { words as listWords } from './words.js';

/** @typedef {import('./page.js').Context} Context */
/** @typedef {import('./receivables.js').Receivable} Receivable */
/** @typedef {{claim?: string, note?: string}} Assignment */

/**
 * A line of a check, with its numbers as strings.
 *
 * @typedef {object} CheckLine
 * @property {string} line
 * @property {'claim' | 'adjustment'} kind
 * @property {string} amount
 * @property {keyof typeof words.statuses} status
 * @property {string} [charge]
 * @property {string} [number]
 * @property {{family?: string, given?: string, memberId?: string}} [patient]
 * @property {{group: string, reason: string, amount: string}[]} [adjustments]
 * @property {string} [reason]
 * @property {string} [reference]
 * @property {Assignment} [assignment]
 */

/** @typedef {Record<'id' | 'number' | 'date' | 'currency' | 'total', string> & Record<'payer' | 'payee', {name?: string, member: string}> & {lines: CheckLine[]}} Check */

/** The service's limit for a note. */
const MAX_NOTE_LENGTH = 2000;
const RETRY_MILLIS = 1000;

/** @param {Context} context */
export const mayAssign = ({ claims }) => mayCorrect(claims);

/** @type {(party: Check['payer'], context: Context) => string} */
export const partyName = ({ name, member }, { consortium }) => name || consortium.name(member);

/** @type {(line: CheckLine, currency: string) => HTMLElement} */
export function describeLine({ kind, patient, number, charge, adjustments = [], reason, reference }, currency) {
  const [title, details] = kind === 'claim'
    ? [join(', ', [patient?.family, patient?.given]) || listWords.claim,
      [number && words.claimNumber(number), patient?.memberId && words.memberId(patient.memberId), charge && words.billed(formatAmount(charge, currency))]]
    : [`${lookup(words.providerAdjustments, reason) ?? words.otherAdjustment} (${reason})`, [reference]];
  return el('div', {}, el('strong', {}, title), el('small', {}, join(' · ', details)),
    adjustments.map((each) => el('small', {}, `${describeReason(each.group, each.reason)}: ${formatAmount(each.amount, currency)}`)));
}

/**
 * Returns a patient search that leads to a choice among the patient's claims. The choice is the form field `claim`.
 *
 * @type {(context: Context, initial: string) => HTMLElement}
 */
function claimPicker(context, initial) {
  const input = /** @type {HTMLInputElement} */ (el('input', { type: 'search', autocomplete: 'off', value: initial }));
  const [patients, claims] = [el('div', {}), el('div', {})];
  const option = (/** @type {Receivable} */ claim) => el('li', {}, el('label', { class: 'choice' }, el('input', { type: 'radio', name: 'claim', value: claim.claim }), ' ',
    join(' · ', [claim.number && words.claimNumber(claim.number), formatDate(claim.date), context.consortium.name(claim.payer), labels.claimStates[claim.state] ?? claim.state,
      claim.charge && words.billed(formatAmount(claim.charge, claim.currency ?? '')), words.open(formatAmount(claim.balance, claim.currency ?? ''))])));
  const showClaims = (/** @type {import('./assignment.js').Patient} */ patient) => claims.replaceChildren(el('h3', {}, words.claimsOf(describePatient(patient))), new PagedList({
    load: async (after) => {
      const { receivables, next } = await context.server.ask(withCursor(`/v1/receivables?list=all&patient=${encodeURIComponent(patient.id)}`, after), { parse: parseDecimals });
      return { items: receivables, next };
    },
    render: option,
    empty: words.noClaims,
  }).element);
  const search = (/** @type {Event} */ event) => {
    event.preventDefault();
    claims.replaceChildren();
    patients.replaceChildren(later(() => findPatients(input.value, context), (/** @type {import('./assignment.js').Patient[]} */ found) => (found.length > 0
      ? el('p', { class: 'buttons' }, found.map((patient) => button(describePatient(patient), () => showClaims(patient))))
      : quiet(listWords.noPatient))));
  };
  input.addEventListener('keydown', (event) => { if (event.key === 'Enter') search(event); });
  return el('div', {}, el('div', { class: 'search-row' }, el('label', {}, listWords.patientQuery, input), button(listWords.findPatient, search)), patients, claims);
}

class CheckDialog {
  #content = el('div', { tabindex: '-1' });
  #status = el('div', { class: 'outcome' });
  #isChanged = false;
  #isBusy = false;
  #context;
  #id;
  #box;

  /**
   * @param {Context} context
   * @param {string} id
   * @param {() => void} onChanged
   */
  constructor(context, id, onChanged) {
    this.#context = context;
    this.#id = id;
    this.#box = dialog(words.check, el('div', { class: 'worklists message check' }, this.#content, this.#status,
      el('p', { class: 'buttons' }, button(shared.close, () => this.#box.close()))));
    this.#box.addEventListener('close', () => { if (this.#isChanged) onChanged(); });
  }

  /**
   * Reads the check, and shows all of it.
   *
   * @param {string} [line] shows instead the form for this line, if it is still unmatched
   */
  load(line) {
    this.#show(later(() => this.#context.server.ask(`/v1/checks/${this.#id}`, { parse: parseDecimals }), (/** @type {Check} */ check) => {
      const open = check.lines.find((each) => each.line === line && each.status === 'unmatched');
      return open ? this.#form(check, open) : [line && el('p', { class: 'notice' }, words.noLongerUnmatched), this.#whole(check)];
    }));
  }

  /** @param {HTMLElement} element */
  #show(element) {
    this.#content.replaceChildren(element);
    this.#content.focus();
  }

  /** @param {Check} check */
  #heading({ number, payer, payee, date, total, currency }) {
    return el('p', { class: 'form-patient' }, el('strong', {}, `${words.checkTitle(number)} · ${formatAmount(total, currency)}`),
      el('small', {}, `${words.fromTo(partyName(payer, this.#context), partyName(payee, this.#context))} · ${formatDate(date)}`));
  }

  /** @param {Check} check */
  #whole(check) {
    const action = (/** @type {CheckLine} */ line) => mayAssign(this.#context) && (line.status === 'unmatched'
      ? button(words.assign, () => { this.#status.replaceChildren(); this.#show(this.#form(check, line)); })
      : line.status === 'assigned' && button(words.undo, () => this.#send(line, undefined)));
    const status = (/** @type {CheckLine} */ line) => [
      el('div', {}, line.status === 'assigned' && !line.assignment?.claim ? words.postedElsewhere : words.statuses[line.status]),
      el('small', {}, join(' · ', [line.assignment?.claim, line.assignment?.note])), action(line)];
    return [this.#heading(check), table([words.paidFor, words.amount, listWords.status], check.lines,
      (/** @type {CheckLine} */ line) => [describeLine(line, check.currency), formatAmount(line.amount, check.currency), status(line)], words.noLines, 50)];
  }

  /**
   * @param {Check} check
   * @param {CheckLine} line
   */
  #form(check, line) {
    const note = /** @type {HTMLInputElement} */ (el('input', { autocomplete: 'off', maxlength: MAX_NOTE_LENGTH }));
    const complain = (/** @type {string} */ text) => this.#status.replaceChildren(el('p', { class: 'notice', role: 'alert' }, text));
    const text = () => note.value.trim() || undefined;
    const onsubmit = (/** @type {Event} */ event) => {
      event.preventDefault();
      const claim = new FormData(form).get('claim');
      if (claim) this.#send(line, { claim: String(claim), note: text() });
      else complain(words.chooseClaim);
    };
    const form = /** @type {HTMLFormElement} */ (el('form', { onsubmit }, this.#heading(check),
      el('div', {}, describeLine(line, check.currency), el('p', { class: 'state' }, `${words.amount}: ${formatAmount(line.amount, check.currency)}`)),
      claimPicker(this.#context, join(' ', [line.patient?.given, line.patient?.family])), el('label', {}, words.note, note),
      el('p', { class: 'buttons' }, el('button', { type: 'submit' }, words.assignToClaim),
        button(words.recordElsewhere, () => (text() ? this.#send(line, { note: text() }) : complain(words.noteRequired))),
        button(words.showCheck, () => { this.#status.replaceChildren(); this.load(); }))));
    return form;
  }

  /**
   * Assigns a line, or undoes its assignment. The request is idempotent, and is repeated while signatures are missing.
   *
   * @param {CheckLine} line
   * @param {Assignment | undefined} body
   */
  async #send({ line, assignment }, body) {
    if (this.#isBusy) return;
    [this.#isBusy, this.#isChanged] = [true, true];
    const status = el('p', { role: 'status' }, shared.saving);
    this.#status.replaceChildren(status);
    const request = { method: body ? 'POST' : 'DELETE', body, headers: { prefer: 'wait=20' } };
    try {
      if (!body) await this.#requireAssignment(line, assignment);
      while ((await this.#context.server.send(`/v1/checks/${this.#id}/lines/${line}/assignment`, request)).status === 202 && this.#box.open) {
        status.textContent = shared.savedWaits;
        await sleep(RETRY_MILLIS);
      }
      Object.assign(status, { className: 'right', textContent: body ? words.assigned : words.undone });
      this.load();
    } catch (problem) {
      this.#status.replaceChildren(notSaved(/** @type {import('../server.js').Problem} */ (problem)));
    }
    this.#isBusy = false;
  }

  /**
   * Fails if another user has reassigned the line, so that the newer assignment is not undone by mistake.
   *
   * @param {string} line
   * @param {Assignment | undefined} shown
   */
  async #requireAssignment(line, shown) {
    const { lines } = /** @type {Check} */ (await this.#context.server.ask(`/v1/checks/${this.#id}`, { parse: parseDecimals }));
    const current = lines.find((each) => each.line === line)?.assignment;
    if (!current || (current.claim === shown?.claim && current.note === shown?.note)) return;
    this.load();
    throw Object.assign(new Problem(409), { message: words.noLongerUnmatched });
  }
}

/** @type {(problem: import('../server.js').Problem) => HTMLElement} */
const notSaved = (problem) => (problem.status === 403 ? problemNotice(problem) : el('div', { class: 'alarm', role: 'alert' },
  el('p', {}, problem.status === 0 || problem.status >= 500 ? words.unknownOutcome : words.notSaved),
  problem.detail ? el('p', { lang: 'en' }, problem.detail) : el('p', {}, problem.message)));

/**
 * Opens a check.
 *
 * @param {Context} context
 * @param {string} id
 * @param {() => void} onChanged is called when the dialog closes, if the user has changed an assignment
 * @param {string} [line] the number of a line to assign
 */
export const openCheck = (context, id, onChanged, line) => new CheckDialog(context, id, onChanged).load(line);
