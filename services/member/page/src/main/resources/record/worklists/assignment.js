// The part of the message dialog in which a user assigns a held document to a patient.

import { el } from '../element.js';
import { button, quiet } from '../parts.js';
import { searches } from '../patient-query.js';
import { patientName } from '../format/patient.js';
import { formatDate } from '../format/time.js';
import { problemNotice, writeProblemNotice } from './paged-list.js';
import { words } from './words.js';

/** @typedef {import('./page.js').Context} Context */
/** @typedef {{id: string, birthDate?: string, identifier?: {value?: string}[]}} Patient */
/** @typedef {{entry?: {resource: Patient, search?: {mode: string}}[]}} Bundle */

const MAX_PATIENTS = 20;

/** @type {(patient: Patient) => string} */
export const describePatient = (patient) => [patientName(patient), formatDate(patient.birthDate),
  ...(patient.identifier ?? []).slice(0, 2).map(({ value }) => value)].filter(Boolean).join(' · ');

/** @type {(text: string, context: Context) => Promise<Patient[]>} */
export async function findPatients(text, { server }) {
  /** @type {Bundle[]} */
  const bundles = await Promise.all(searches(text).map((query) => server.ask(`/fhir/Patient?${new URLSearchParams([...query, ['_count', String(MAX_PATIENTS)]])}`)));
  const matches = bundles.flatMap(({ entry = [] }) => entry).filter(({ search }) => search?.mode === 'match');
  return [...new Map(matches.map(({ resource }) => [resource.id, resource])).values()];
}

/**
 * Returns a patient search whose results each offer the assignment.
 *
 * @param {Context} context
 * @param {(query: URLSearchParams) => Promise<void>} send sends the assignment, and fails if the gateway rejects it
 */
export function assignmentForm(context, send) {
  const input = /** @type {HTMLInputElement} */ (el('input', { type: 'search', required: true, autocomplete: 'off' }));
  const [results, notice] = [el('div', { role: 'status' }), el('div', {})];
  /** @type {(patient: Patient, confirm: boolean) => Promise<void>} */
  const assign = async (patient, confirm) => {
    form.hidden = true;
    try {
      await send(new URLSearchParams({ patient: patient.id, confirm: String(confirm) }));
    } catch (problem) {
      form.hidden = false;
      notice.replaceChildren(el('div', {}, writeProblemNotice(problem), /** @type {{code?: string}} */ (problem).code === 'patient-differs'
        && el('p', { class: 'buttons' }, button(words.assignAnyway(describePatient(patient)), () => assign(patient, true)))));
      input.focus();
    }
  };
  /** @type {(patient: Patient) => HTMLElement} */
  const offer = (patient) => el('p', { class: 'buttons' }, button(words.assignTo(describePatient(patient)), () => assign(patient, false)));
  const search = async (/** @type {Event} */ event) => {
    event.preventDefault();
    notice.replaceChildren();
    results.replaceChildren(await findPatients(input.value, context)
      .then((patients) => el('div', {}, patients.length > 0 ? patients.map(offer) : quiet(words.noPatient)), problemNotice));
  };
  const form = el('form', { class: 'worklists message', onsubmit: search }, el('h3', {}, words.assignTitle),
    el('label', {}, words.patientQuery, input), el('p', { class: 'buttons' }, el('button', { type: 'submit' }, words.findPatient)), results, notice);
  return form;
}
