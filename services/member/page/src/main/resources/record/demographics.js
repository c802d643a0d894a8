// The part of the emergency form that asks the other organizations for a patient by name and birth date.

import { el } from './element.js';
import { quiet } from './parts.js';
import { words } from './words.js';

/** @typedef {{family: string, given: string, birthDate: string, gender: string, postalCode: string, phone: string}} Demographics */

/**
 * Builds the Patient for a query. FHIR does not allow empty values, so empty fields are left out.
 *
 * @param {Demographics} typed
 */
export const queryPatient = ({ family, given, birthDate, gender, postalCode, phone }) => ({
  resourceType: 'Patient',
  name: [{ family, given: given.split(/\s+/) }],
  birthDate,
  ...gender && { gender },
  ...postalCode && { address: [{ postalCode }] },
  ...phone && { telecom: [{ system: 'phone', value: phone }] },
});

/** Input fields for demographics. Once one is filled in, the names and the birth date are required. */
export class DemographicsFields {
  constructor() {
    const input = (/** @type {string} */ type) => el('input', { type, autocomplete: 'off', spellcheck: 'false' });
    const genders = Object.entries(words.gender).map(([value, label]) => el('option', { value }, label));
    /** @type {Record<keyof Demographics, HTMLInputElement>} */
    this.inputs = {
      family: input('text'),
      given: input('text'),
      birthDate: input('date'),
      gender: el('select', {}, el('option', { value: '' }, words.unknown), genders),
      postalCode: input('text'),
      phone: input('tel'),
    };
    const { family, given, birthDate, gender, postalCode, phone } = this.inputs;
    const updateRequired = () => [family, given, birthDate].forEach((each) => { each.required = this.isFilledIn; });
    /** @type {HTMLElement} */
    this.element = el('fieldset', { class: 'demographics', oninput: updateRequired }, el('legend', {}, words.queryTitle),
      el('label', {}, words.familyName, family), el('label', {}, words.givenName, given), el('label', {}, words.birthDate, birthDate),
      el('label', {}, words.sex, gender), el('label', {}, words.postalCode, postalCode), el('label', {}, words.phone, phone), quiet(words.queryNote));
  }

  get isFilledIn() { return Object.values(this.inputs).some((each) => each.value.trim()); }

  /**
   * Sends the query.
   *
   * @param {import('./server.js').Server} server
   * @param {string} reason appears in the audit log of the patient who is found
   * @returns {Promise<{outcome: string, card?: string, unanswered?: string[]}>} with a card only for one unambiguous match
   */
  query(server, reason) {
    const typed = /** @type {Demographics} */ (Object.fromEntries(Object.entries(this.inputs).map(([name, each]) => [name, each.value.trim()])));
    return server.ask('/v1/patient-queries', /** @type {object} */ ({ method: 'POST', body: { patient: queryPatient(typed), reason } }));
  }
}
