// The step of the demographics form that shows possible duplicates before anything is saved.

import { authorName } from '../attribution.js';
import { describeGaps } from '../chart/notices.js';
import { compare } from '../duplicates.js';
import { el } from '../element.js';
import { decide } from '../join.js';
import { button, link, quiet } from '../parts.js';
import { join } from '../format/json.js';
import { patientName } from '../format/patient.js';
import { formatDate } from '../format/time.js';
import { words as shared } from '../words.js';
import { eligibleCandidates } from './check.js';
import { choice } from './fields.js';
import { words } from './words.js';

/** @typedef {import('../format/json.js').Json} Json */
/** @typedef {import('./actions.js').Desk} Desk */
/** @typedef {import('./check.js').Candidate} Candidate */
/** @typedef {import('./check.js').Check} Check */
/** @typedef {import('./details.js').Values} Values */

/**
 * @typedef {object} Task
 * @property {string} submit the label of the submit button
 * @property {(values: Values) => Json} draft returns the Patient that would be saved
 * @property {(draft: Json) => Promise<Check> | undefined} check returns nothing if the draft needs no check
 * @property {(candidate: Candidate, draft: Json) => string | false} sameLabel describes the effect of the choice "same person", if it has one
 */

/** @type {(patient: Json) => string} */
const describe = (patient) => join(', ', [patientName(patient) || shared.nameless, patient.birthDate && shared.born(formatDate(patient.birthDate))]);

/**
 * Returns a link that leaves the form for a record.
 *
 * @type {(text: string, search: string) => HTMLElement}
 */
export function recordLink(text, search) {
  const anchor = link(text, search);
  anchor.addEventListener('click', (/** @type {MouseEvent} */ event) => { if (!event.ctrlKey && !event.metaKey && !event.shiftKey) anchor.closest('dialog').close(); });
  return anchor;
}

/** @type {(server: Desk['server'], patient: Json) => Promise<string>} */
export const cardOf = async (server, patient) => (await server.ask(`/v1/proposals/${patient.meta.versionId}`)).card;

/** @type {(desk: Desk, candidate: Candidate, draft: Json) => HTMLElement} */
function candidateItem({ server, consortium }, { patient, reason, taken }, draft) {
  const author = el('small', {});
  server.ask(`/v1/proposals/${patient.meta.versionId}`).then((report) => { author.textContent = shared.recordedBy(authorName(report.author, patient, { consortium })); }, () => author.remove());
  const rows = compare([draft, patient]).map(({ label, values, differs }) => el('tr', {}, el('th', { scope: 'row' }, label, differs && el('small', {}, shared.differs)),
    values.map((value) => el('td', {}, differs ? el('strong', {}, value) : value || '–'))));
  return el('li', { class: 'candidate' }, el('h4', {}, describe(patient), ' ', el('span', { class: 'label' }, words.reasons[reason])), author,
    taken.length > 0 && el('p', { class: 'alarm' }, words.taken(taken.join(', '))),
    el('table', { class: 'comparison' }, el('thead', {}, el('tr', {}, el('td', {}), [words.entered, words.existing].map((text) => el('th', { scope: 'col' }, text)))), el('tbody', {}, rows)),
    el('p', {}, recordLink(words.openExisting(patientName(patient) || shared.nameless), `?patient=${encodeURIComponent(patient.id)}`)));
}

/** Replaces the fields of a form with the result of the duplicate check, unless the check is complete and finds nobody. */
export class DuplicateReview {
  element = el('div', { class: 'duplicate-review fields', tabindex: '-1', role: 'group', 'aria-label': words.check, hidden: true });

  backButton = button(words.back, () => this.#goBack(), { class: 'edit-details', hidden: true });

  /** @type {Check | undefined} */
  #displayed;
  #desk;
  #fields;
  #task;

  /**
   * @param {Desk} desk
   * @param {HTMLElement} fields
   * @param {Task} task
   */
  constructor(desk, fields, task) {
    this.#desk = desk;
    this.#fields = fields;
    this.#task = task;
    /** @type {HTMLButtonElement} */
    this.saveButton = el('button', { type: 'submit' }, task.submit);
  }

  /**
   * Returns true if the values may be saved. The check runs again after the user's decision, because a colleague may have
   * registered the same person in the meantime.
   *
   * @param {Values} values
   * @param {HTMLElement} status displays the progress
   */
  async confirm(values, status) {
    const draft = this.#task.draft(values);
    status.replaceChildren(el('p', { role: 'status' }, words.checking));
    const check = await this.#task.check(draft);
    if (!check || !(this.saveButton.hidden || this.#hasNews(check))) return true;
    status.replaceChildren();
    this.#displayed = check;
    this.#show(el('h3', {}, check.candidates.length > 0 ? words.candidates(check.candidates.length) : words.check), this.#gapNotice(check),
      check.candidates.length > 0 && [quiet(words.notSavedYet), el('ul', {}, check.candidates.map((each) => candidateItem(this.#desk, each, draft))), this.#choices(check, draft)]);
    return false;
  }

  /**
   * Returns the candidate that the user has declared the same person, if any.
   *
   * @param {Values} values
   */
  samePerson(values) {
    return this.#displayed?.candidates.find(({ patient }) => values.decision === `same ${patient.id}`);
  }

  /**
   * Records the user's decision once the card has the new values, so that nobody is asked about the same records again.
   *
   * @param {string} card
   * @param {Values} values
   * @param {HTMLElement} place
   */
  async recordDecision(card, values, place) {
    const same = this.samePerson(values);
    // A Patient that only a search has found is not listed as a possible duplicate.
    const others = values.decision === 'different' ? this.#displayed?.candidates.filter(({ reason }) => !['name', 'identifier'].includes(reason)) ?? [] : [];
    const decision = same ? 'same' : 'different';
    for (const { patient } of same ? [same] : others) {
      const status = place.appendChild(el('p', { role: 'status' }, shared.saving));
      const progress = el('div', {});
      const outcome = await cardOf(this.#desk.server, patient).then((other) => decide(this.#desk, [card, other], decision, progress), () => 'failed');
      if (outcome === 'failed') status.replaceWith(el('p', { class: 'notice', role: 'alert' }, words.decisionFailed(describe(patient))), progress);
      else status.textContent = join(' ', [words.decided[decision](describe(patient)), outcome === 'waiting' && shared.consentWaits]);
    }
  }

  /** @param {Check} check */
  #hasNews(check) {
    const { candidates = [], gaps = [], flags = [] } = this.#displayed ?? {};
    const isAccepted = gaps.length + flags.length > 0;
    return check.candidates.some((each) => !candidates.some(({ patient }) => patient.id === each.patient.id)) || (!isAccepted && check.gaps.length + check.flags.length > 0);
  }

  /** @param {Check} check */
  #gapNotice({ gaps, flags }) {
    const retry = () => {
      this.#goBack();
      this.saveButton.form?.requestSubmit();
    };
    return gaps.length + flags.length > 0 && el('div', { class: 'notice fields' }, el('p', {}, el('strong', {}, words.incomplete)),
      gaps.map((gap) => el('p', {}, words.gaps[gap])), flags.length > 0 && el('p', {}, `${shared.notCompleteSearch}: ${describeGaps(flags).join('; ')}.`),
      (gaps.includes('failed') || flags.length > 0) && el('p', {}, button(words.checkAgain, retry)),
      choice('acceptsGaps', 'on', words.acceptGaps, { type: 'checkbox', required: true }));
  }

  /** @type {(check: Check, draft: Json) => HTMLElement} */
  #choices(check, draft) {
    const option = (/** @type {string} */ value, /** @type {unknown} */ label) => choice('decision', value, label, { required: true });
    const same = eligibleCandidates(check).flatMap((candidate) => {
      const effect = this.#task.sameLabel(candidate, draft);
      return effect ? [option(`same ${candidate.patient.id}`, [el('strong', {}, words.same(describe(candidate.patient))), ' ', effect])] : [];
    });
    const isTaken = check.candidates.some((each) => each.taken.length > 0);
    if (isTaken && same.length === 0) return el('p', { class: 'notice dead-end' }, words.takenAdvice);
    return el('fieldset', {}, el('legend', {}, words.question), same.length > 0 ? same : el('p', {}, words.openIfSame), isTaken ? quiet(words.takenAdvice)
      : /** @type {const} */ (['different', 'unsure']).map((value) => option(value, [el('strong', {}, words.choices[value][0]), ' ', words.choices[value][1]])));
  }

  /** @param {unknown[]} content is empty to show the fields again */
  #show(...content) {
    const isShown = content.length > 0;
    this.element.replaceChildren(...content.flat(Infinity).filter(Boolean));
    [this.element.hidden, this.backButton.hidden, this.#fields.hidden] = [!isShown, !isShown, isShown];
    this.saveButton.textContent = isShown ? words.proceed : this.#task.submit;
    this.saveButton.hidden = this.element.querySelector('.dead-end') !== null;
  }

  #goBack() {
    this.#displayed = undefined;
    this.#show();
    this.#fields.querySelector('input')?.focus();
  }
}
