// The notice for a token whose scopes cover only some resource types, such as a receptionist's.

import { el } from './element.js';
import { mayRead } from './permissions.js';
import { words } from './words.js';

const TOPICS = [
  { title: words.allergies, types: ['AllergyIntolerance'] },
  { title: words.appointments, types: ['Appointment'] },
  { title: words.tabs.medications, types: ['MedicationRequest', 'MedicationStatement'] },
  { title: words.problems, types: ['Condition'] },
  { title: words.tabs.results, types: ['Observation'] },
  { title: words.vaccinations, types: ['Immunization'] },
  { title: words.tabs.documents, types: ['DocumentReference'] },
  { title: words.tabs.visits, types: ['Encounter'] },
  { title: words.claims, types: ['Claim', 'ClaimResponse', 'ExplanationOfBenefit', 'PaymentNotice'] },
  { title: words.consents, types: ['Consent'] },
];

/**
 * Returns a notice that names what the user cannot see, or false if the user can see the whole record.
 *
 * @param {import('./view.js').View} view
 */
export function scopeNotice({ claims, isLimited }) {
  const omitted = [...TOPICS.filter(({ types }) => !mayRead(claims, ...types)).map(({ title }) => title), words.refused, words.auditLog];
  return isLimited && el('p', { class: 'notice warning' }, words.scopeLimited(omitted.join(', ')));
}
