// The tabs of a record: what each one shows, and who sees it.

import { billingTab } from './billing/tab.js';
import { medicationsTab, otherEntriesPart } from './chart/lists.js';
import { resultsTab } from './chart/results-tab.js';
import { summaryTab } from './chart/summary.js';
import { visitsTab } from './chart/visits.js';
import { consentPart } from './consent.js';
import { DOCUMENT_TYPES, documentsTab } from './documents/tab.js';
import { downloadPart } from './download/download.js';
import { emergencyHistoryPart } from './emergency-history.js';
import { historyPart } from './history.js';
import { onScreen } from './parts.js';
import { mayRead } from './permissions.js';
import { refusedPart, waitingPart } from './proposals.js';
import { readsPart } from './reads.js';
import { restrictedEntriesPart } from './restricted-entries.js';
import { sharingPart } from './sharing.js';

/** @typedef {import('./view.js').View} View */

/**
 * @typedef {object} Tab
 * @property {string} id the value of `tab` in the address, and the key of the title in `words.tabs`
 * @property {(view: View) => boolean} isShown
 * @property {(view: View) => unknown} render returns nodes, or a promise of them. Arrays may be nested, and empty values
 *   are skipped. It is called at most once for each view.
 */

/** @type {(section: string, ...types: string[]) => (view: View) => boolean} */
const reads = (section, ...types) => ({ record, claims }) => !record.isErased && record.reads(section) && mayRead(claims, ...types);

const readsBills = reads('billing', 'Claim', 'ClaimResponse', 'ExplanationOfBenefit', 'PaymentNotice');

/** @type {(view: View) => boolean} */
const hasSummary = ({ record }) => !record.isErased && record.reads('medical');

/**
 * The access log needs access to the whole record.
 *
 * @param {View} view
 */
const sharing = (view) => [
  !view.record.isErased && mayRead(view.claims, 'Consent') && [sharingPart(view), restrictedEntriesPart(view), consentPart(view), emergencyHistoryPart(view)],
  downloadPart(view),
  !view.isLimited && readsPart(view),
];

/**
 * The list of rejected changes needs access to the whole record.
 *
 * @param {View} view
 */
const history = (view) => [!view.record.isErased && [waitingPart(view), !view.isLimited && refusedPart(view)], historyPart(view)];

/**
 * The first tab that a user sees is the start tab, which is also the one that is printed. A claims desk does not read the
 * medical section, so it starts on billing.
 *
 * @type {Tab[]}
 */
export const TABS = [
  { id: 'summary', isShown: hasSummary, render: summaryTab },
  { id: 'results', isShown: reads('medical', 'Observation', 'DiagnosticReport'), render: resultsTab },
  { id: 'medications', isShown: reads('medical', 'MedicationRequest', 'MedicationStatement'), render: medicationsTab },
  { id: 'documents', isShown: reads('medical', ...DOCUMENT_TYPES), render: documentsTab },
  { id: 'visits', isShown: reads('medical', 'Encounter', 'Appointment'), render: visitsTab },
  { id: 'billing', isShown: readsBills, render: (view) => [billingTab(view), !hasSummary(view) && onScreen(otherEntriesPart(view))] },
  { id: 'sharing', isShown: (view) => !view.isLimited || mayRead(view.claims, 'Consent', 'Patient'), render: sharing },
  { id: 'history', isShown: () => true, render: history },
];
