// The summary tab, which is also the printed record.

import { el } from '../element.js';
import { onScreen, tabLink } from '../parts.js';
import { mayRead } from '../permissions.js';
import { waitingPart } from '../proposals.js';
import { words } from '../words.js';
import { allergiesPart, MEDICATION_TYPES, medicationsPart, optionalPart, otherEntriesPart, problemsPart } from './lists.js';
import { resultParts } from './results.js';
import { recentActivityPart, upcomingVisitsPart } from './visits.js';
import { labels } from './words.js';

const RESULTS_PAGE_SIZE = 6;
const REPORTS_PAGE_SIZE = 3;
const IMMUNIZATIONS_PAGE_SIZE = 5;

/** @param {import('../view.js').View} view */
export function summaryTab(view) {
  const { record } = view;
  const may = (/** @type {string[]} */ ...types) => mayRead(view.claims, ...types);
  return [
    el('div', { class: 'columns' },
      el('div', {}, may(...MEDICATION_TYPES) && medicationsPart(view), may('Condition') && problemsPart(view)),
      el('div', {}, view.isLimited ? may('Appointment', 'Encounter') && upcomingVisitsPart(view) : recentActivityPart(view), may('AllergyIntolerance') && allergiesPart(view))),
    may('Observation') && resultParts(view, { pageSize: RESULTS_PAGE_SIZE, action: () => tabLink(labels.allResults, 'results') }),
    optionalPart(view, labels.reports, record.of('DiagnosticReport'), REPORTS_PAGE_SIZE),
    optionalPart(view, words.vaccinations, record.of('Immunization'), IMMUNIZATIONS_PAGE_SIZE),
    waitingPart(view),
    onScreen(otherEntriesPart(view)),
  ];
}
