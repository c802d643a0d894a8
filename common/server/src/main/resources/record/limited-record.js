// The layout for a token whose scopes cover only some resource types, such as a receptionist's.

import { claimsPart } from './claims.js';
import { consentPart } from './consent.js';
import { el } from './element.js';
import { emergencyHistoryPart } from './emergency-history.js';
import { historyPart } from './history.js';
import { appointmentsPart, medicinesPart, problemsPart, restPart, vaccinationsPart } from './medical.js';
import { onScreen } from './parts.js';
import { mayRead } from './permissions.js';
import { waitingPart } from './proposals.js';
import { restrictedEntriesPart } from './restricted-entries.js';
import { resultsPart } from './results.js';
import { sharingPart } from './sharing.js';
import { words } from './words.js';

/** @typedef {import('./view.js').View} View */

/** @param {View} view */
const consentParts = (view) => onScreen(sharingPart(view), restrictedEntriesPart(view), consentPart(view), emergencyHistoryPart(view));

/** @type {{title: string, types: string[], render: (view: View) => unknown}[]} */
const PARTS = [
  { title: words.appointments, types: ['Appointment'], render: appointmentsPart },
  { title: words.medicines, types: ['MedicationRequest', 'MedicationStatement'], render: medicinesPart },
  { title: words.problems, types: ['Condition'], render: problemsPart },
  { title: words.results, types: ['Observation'], render: resultsPart },
  { title: words.vaccinations, types: ['Immunization'], render: vaccinationsPart },
  { title: words.claims, types: ['Claim', 'ClaimResponse', 'ExplanationOfBenefit', 'PaymentNotice'], render: claimsPart },
  { title: words.consents, types: ['Consent'], render: consentParts },
];

/**
 * Returns a note that names the parts that are left out, followed by the parts that the token can use. The audit log and
 * the list of refused changes need access to the whole record.
 *
 * @param {View} view
 */
export function limitedRecordParts(view) {
  const readable = PARTS.filter(({ types }) => mayRead(view.claims, ...types));
  const omitted = [
    !mayRead(view.claims, 'AllergyIntolerance') && words.allergies,
    ...PARTS.filter((each) => !readable.includes(each)).map(({ title }) => title),
    words.refused,
    words.auditLog,
  ].filter(Boolean);
  return [
    el('p', { class: 'notice warning' }, words.scopeLimited(omitted.join(', '))),
    readable.map(({ render }) => render(view)),
    waitingPart(view),
    onScreen(restPart(view), historyPart(view)),
  ];
}
