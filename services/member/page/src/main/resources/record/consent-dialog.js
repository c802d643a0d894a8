// The dialogs that create and end Consents. They write through `/fhir`, because a patient's token cannot write to `/v1`.

import { isUncertain } from './change.js';
import { consentResource, hasEnded, isPatientsOwnDenial } from './consent-terms.js';
import { ChangeReview, ignoreSecondClick } from './dialog/change-review.js';
import { noteOwnChange } from './dialog/seen-record.js';
import { words as editingWords } from './editing/words.js';
import { el } from './element.js';
import { button, dialog } from './parts.js';
import { mayWriteConsents } from './permissions.js';
import { words } from './words.js';

/** @typedef {import('./view.js').View} View */
/** @typedef {import('./view.js').Entry} Entry */
/** @typedef {import('./record.js').Record} PatientRecord */
/** @typedef {{card: string, parties: string[]}} Card */

/**
 * Returns the id of an entry in `/fhir`, which is the same at every organization.
 *
 * @param {Entry} entry
 */
export async function fhirId({ card, type, id }) {
  const { sha256Hex } = await import('./hashes.js');
  return sha256Hex(`${card} ${type}/${id} 0`).slice(0, 32);
}

/** @type {(view: View) => boolean} */
export const mayManageConsents = (view) => view.consortium.writes(view.record.organization, 'consent') && mayWriteConsents(view.claims);

/**
 * Returns the cards on which a Consent can be written. A Consent must not reach a card that may be another person's, so
 * a contradictory link limits the result to the opened card.
 *
 * @type {(record: PatientRecord) => Card[]}
 */
export const consentCards = (record) => (record.cardsWithFlag('link-contradictory').length > 0
  ? record.own.filter((/** @type {Card} */ card) => card === record.cards[0]) : record.own);

/**
 * Returns one Patient for each card on which a Consent can be written. The service copies a Consent to the linked cards.
 *
 * @type {(record: PatientRecord, accepts?: (card: Card) => boolean) => Entry[]}
 */
export const consentPatients = (record, accepts = () => true) => consentCards(record).filter(accepts)
  .flatMap((card) => record.of('Patient').filter((/** @type {Entry} */ patient) => patient.card === card.card).slice(0, 1));

/**
 * Returns a function that creates a Consent. Sending the same terms again after a failure does not create a second one.
 *
 * @param {View} view
 * @returns {(patient: Entry, terms: import('./consent-terms.js').Terms) => Promise<void>}
 */
export function consentWriter(view) {
  const sent = new Map();
  return async (patient, terms) => {
    const key = JSON.stringify([patient.card, terms]);
    if (!sent.has(key)) sent.set(key, { ...consentResource(await fhirId(patient), terms), id: crypto.randomUUID() });
    // A repeated POST would create another Consent if only its response was lost.
    const { meta } = await view.server.ask(`/fhir/Consent/${sent.get(key).id}`, /** @type {object} */ ({ method: 'PUT', body: sent.get(key), headers: { prefer: 'wait=20' } }));
    noteOwnChange(meta?.versionId);
  };
}

/** @type {(problem: any, wasUncertain: boolean) => HTMLElement} */
function failureAlert(problem, wasUncertain) {
  const refusal = wasUncertain ? words.consentRetryFailed : words.consentFailed;
  const detail = problem.detail ? el('p', { lang: 'en' }, problem.detail) : el('p', {}, problem.message);
  return el('div', { class: 'alarm', role: 'alert' }, el('p', {}, isUncertain(problem) ? editingWords.unknownOutcome : refusal),
    problem.status === 412 ? el('p', {}, words.consentsChanged) : detail);
}

/**
 * Opens a form that sends one change and reports its outcome. Closing the form afterward refreshes the record.
 *
 * @param {View} view
 * @param {{title: string, content: unknown, confirm: string, send: () => Promise<void>}} options `send` resolves when the
 *     other organizations have approved the change
 */
export function openConsentDialog(view, { title, content, confirm, send }) {
  const outcome = el('div', {});
  const changes = new ChangeReview(view);
  const submit = el('button', { type: 'submit', onclick: ignoreSecondClick }, confirm);
  const report = (/** @type {string} */ text) => outcome.replaceChildren(el('p', { role: 'status' }, text));
  let [isSent, wasUncertain] = [false, false];
  const onsubmit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    submit.disabled = true;
    report(words.saving);
    // After an attempt whose response was lost, the user's own Consent would look like someone else's.
    if (!isSent) await changes.update();
    if (!changes.confirm([{ card: '', resource: { resourceType: 'Consent' } }])) {
      outcome.replaceChildren(...box.open ? [] : [el('p', { class: 'alarm', role: 'alert' }, editingWords.notSaved)]);
      submit.disabled = false;
      changes.element.focus();
      return;
    }
    isSent = true;
    try {
      await send();
      report(words.saved);
    } catch (/** @type {any} */ problem) {
      // A proxy's timeout has no details, and does not show that the service has the change.
      const isPending = problem.status === 504 && problem.detail !== '';
      submit.disabled = isPending || problem.status === 412;
      if (isPending) report(words.consentWaits);
      else outcome.replaceChildren(failureAlert(problem, wasUncertain));
      wasUncertain ||= isUncertain(problem);
    }
    outcome.scrollIntoView({ block: 'nearest' });
  };
  const box = dialog(title, el('form', { onsubmit }, content, changes.element, outcome, el('p', { class: 'buttons' }, submit, button(words.close, () => box.close()))));
  box.addEventListener('close', () => { if (isSent) view.refresh(); });
}

/**
 * Sets a Consent's status to `inactive` and changes nothing else. The request is lenient, so that it also ends a Consent
 * that was written through `/v1` and is not valid FHIR.
 *
 * @param {Entry} entry
 * @param {View} view
 */
async function endConsent(entry, view) {
  const id = await fhirId(entry);
  const { meta } = await view.server.ask(`/fhir/Consent/${id}?card=${entry.card}`, /** @type {object} */ ({
    method: 'PUT',
    body: { ...entry.resource, id, status: 'inactive' },
    headers: { 'if-match': `W/"${entry.version}"`, prefer: 'wait=20, handling=lenient' },
  }));
  noteOwnChange(meta?.versionId);
}

/**
 * Returns a button that ends a Consent after a question, or false if the user cannot end it.
 *
 * @type {(entry: Entry, view: View, label: string, question: string) => HTMLElement | false}
 */
export const endButton = (entry, view, label, question) => mayManageConsents(view) && view.record.isOwn(entry.card) && !hasEnded(entry)
  && !(view.isGuardian && isPatientsOwnDenial(entry))
  && button(label, () => openConsentDialog(view, {
    title: label, content: el('p', {}, question), confirm: words.consentEndYes, send: () => endConsent(entry, view),
  }));

/**
 * Returns the members of the consortium that meet a condition, sorted by name.
 *
 * @type {(view: View, accepts: (id: string) => boolean) => {id: string, name: string}[]}
 */
export const selectableMembers = (view, accepts) => /** @type {{id: string, name: string}[]} */ (view.consortium.document.organizations)
  .filter(({ id }) => accepts(id)).sort((one, other) => one.name.localeCompare(other.name));

/** @type {(choices: {id: string, name: string}[]) => HTMLElement[]} */
export const selectOptions = (choices) => choices.map(({ id, name }) => el('option', { value: id }, name));

/** @type {(members: {id: string, name: string}[], onchange: () => void) => HTMLSelectElement} */
export const memberSelect = (members, onchange) => el('select', { required: true, onchange },
  el('option', { value: '' }, words.consentChoose), selectOptions(members));

/**
 * Returns the sentences that tell the user what a choice will cause, as a list.
 *
 * @type {(sentences: (string | false)[]) => HTMLElement}
 */
export const consequenceList = (sentences) => el('ul', { class: 'consequences' }, sentences.filter(Boolean).map((text) => el('li', {}, text)));
