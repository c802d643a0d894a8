// What is true today, and what is new: medicines, problems, vaccinations, and all the rest.

import { el } from './element.js';
import { item } from './entry.js';
import { list, part, quiet } from './parts.js';
import { hasValue, isCurrent, isTaken, when } from './resource.js';
import { day } from './said.js';
import { mayLackEntries } from './warnings.js';
import { words } from './words.js';

const MEDICINES = ['MedicationRequest', 'MedicationStatement'];
const NEWS = [...MEDICINES, 'Condition', 'Procedure', 'Immunization', 'DiagnosticReport'];
/** These have a place of their own, or say nothing by themselves. */
const PLACED = new Set(['Patient', 'Appointment', 'AllergyIntolerance', 'Observation', 'Claim', 'ExplanationOfBenefit', 'ClaimResponse', 'PaymentNotice', 'Immunization', 'Condition', 'Consent', 'Provenance', 'Medication', 'Practitioner', 'PractitionerRole', 'Organization', 'Location', ...MEDICINES]);

/** Nobody may overlook what stands today. */
const MOST_TODAY = 100;

/** What stands today, and behind it what no longer does. */
const today = (title, entries, isToday, none, earlier) => (view) => {
  const all = entries(view.record);
  const past = all.filter((each) => !isToday(each.resource));
  return part(title, list(all.filter((each) => isToday(each.resource)), (each) => item(each, view), mayLackEntries(view.record) ? words.noneShown : none, MOST_TODAY),
    past.length > 0 && el('details', {}, el('summary', {}, `${earlier} (${past.length})`), list(past, (each) => item(each, view), none)));
};

export const medicinesPart = today(words.medicines, (record) => record.of(...MEDICINES), isTaken, words.noMedicines, words.earlierMedicines);
export const problemsPart = today(words.problems, (record) => record.of('Condition'), isCurrent, words.noProblems, words.earlierProblems);

/** A doctor saw the patient at the last visit; what came after the one before may be new to her. */
export function news(record) {
  const visits = record.of('Encounter');
  const before = visits[1]?.resource.period?.end ?? visits[1]?.resource.period?.start ?? '';
  return { last: visits[0], before, entries: record.of(...NEWS).filter((each) => when(each.resource) > before) };
}

export function newsPart(view) {
  const { last, before, entries } = news(view.record);
  const isIncomplete = mayLackEntries(view.record);
  return part(words.fresh, last ? quiet(words.lastVisit(day(when(last.resource)), before && day(before))) : !isIncomplete && quiet(words.noVisit),
    list(entries, (each) => item(each, view), isIncomplete ? words.noneShown : words.noFresh, 8));
}

export const vaccinationsPart = (view) => {
  const all = view.record.of('Immunization');
  return all.length > 0 && part(words.vaccinations, list(all, (each) => item(each, view), '', 5));
};

export const appointmentsPart = (view) => {
  const all = view.record.of('Appointment');
  return (all.length > 0 || view.isLimited) && part(words.appointments, list(all, (each) => item(each, view), words.noneShown, 5));
};

/** Whatever else there is, by kind: nothing on a card is out of reach. */
export const rest = (record) => record.types
  .map((type) => [type, type === 'Observation' ? record.of(type).filter((each) => !hasValue(each.resource)) : !PLACED.has(type) && record.of(type)])
  .filter(([, all]) => all.length > 0);

export function restPart(view) {
  const kinds = rest(view.record);
  return kinds.length > 0 && part(words.rest, kinds.map(([type, all]) => el('details', {},
    el('summary', {}, `${words.entries[type] ?? type} (${all.length})`), list(all, (each) => item(each, view), ''))));
}
