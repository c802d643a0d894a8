// What a resource is called, when it was, and what else a reader wants to know at a glance.

import { address, called, code, concept, day, dose, many, money, said, time } from './said.js';
import { words } from './words.js';

/** When it happened, in the order in which FHIR's types say it; a text that sorts. */
export const when = (resource) => resource.effectiveDateTime ?? resource.effectivePeriod?.start ?? resource.effectiveInstant ?? resource.onsetDateTime
  ?? resource.onsetPeriod?.start ?? resource.authoredOn
  ?? resource.occurrenceDateTime ?? resource.performedDateTime ?? resource.performedPeriod?.start ?? resource.period?.start ?? resource.started ?? resource.start
  ?? resource.recordedDate ?? resource.created ?? resource.date ?? resource.issued ?? resource.dateTime ?? '';

const kind = (resource) => words.entries[resource.resourceType] ?? resource.resourceType;

/** A code alone says nothing without the kind of entry. */
const coded = (resource, what) => concept(what) && (concept(what) === code(what) && /\d/.test(code(what)) ? `${kind(resource)} ${code(what)}` : concept(what));

const named = (concepts) => many(concepts).map(concept).find((text) => text && !/^[a-z-]+$|^\d+$/.test(text));

/** The name of an entry; the kind of entry if it says nothing better. */
export function title(resource) {
  const contained = many(resource.contained).find((each) => `#${each.id}` === resource.medicationReference?.reference);
  const what = resource.medicationCodeableConcept ?? contained?.code ?? resource.vaccineCode ?? resource.code ?? resource.suppliedItem?.itemCodeableConcept ?? resource.item?.[0]?.productOrService;
  return (resource.resourceType === 'Patient' && called(resource))
    || coded(resource, what) || said(many((contained ?? resource).ingredient).map((each) => [each.itemCodeableConcept, each.strength]))
    || resource.medicationReference?.display || named(resource.type) || named(resource.category)
    || (resource.resourceType === 'Appointment' && (resource.description || named(resource.serviceType)))
    || (typeof resource.name === 'string' && resource.name) || kind(resource);
}

/** Whether a resource holds an imported message or FHIR document. */
export const isOriginal = (resource) => many(resource.category ?? resource.type)[0]?.coding?.[0]?.system === 'https://countersign.health/originals';

/** A raw message is opened from its entries, and is left out of the clinical lists. */
export const isRawMessage = (resource) => resource.resourceType === 'Media' && isOriginal(resource);

export const isMistaken = (resource) => resource.status === 'entered-in-error' || code(resource.verificationStatus) === 'entered-in-error';

/** A period includes its last day, month or year. */
function isOver(period) {
  const last = String(period?.end ?? '').slice(0, 10);
  const today = new Date().toLocaleDateString('sv'); // as FHIR writes it
  return /^\d{4}/.test(last) && last < today.slice(0, last.length);
}

const doses = (resource) => many(resource.dosageInstruction ?? resource.dosage);

/** Whether a medicine is taken today. An order not to give one stands there, too, and says so. */
export const isTaken = (resource) => ['active', 'on-hold', 'unknown', undefined].includes(resource.status) && !isOver(resource.effectivePeriod)
  && !(doses(resource).length > 0 && doses(resource).every((each) => isOver(each.timing?.repeat?.boundsPeriod)));

/** Whether a problem or an allergy is there today; one that does not say is. */
export const isCurrent = (resource) => !Object.keys(resource).some((key) => key.startsWith('abatement'))
  && !['inactive', 'remission', 'resolved'].includes(code(resource.clinicalStatus)) && code(resource.verificationStatus) !== 'refuted';

/** States without which an entry would be misread. */
const TELLING = new Set(['on-hold', 'stopped', 'cancelled', 'not-done', 'not-taken', 'draft', 'intended', 'preliminary', 'refuted', 'unconfirmed', 'provisional', 'differential', 'resolved', 'inactive', 'remission']);

/** What turns the meaning of an entry, such as that something was not done. */
export const caveat = (resource) => [resource.doNotPerform === true && words.doNot,
  ...[resource.status, code(resource.verificationStatus), code(resource.clinicalStatus)].filter((each) => TELLING.has(each)).map(said)].filter(Boolean).join(', ');

/** What stands below the name. */
export function detail(resource) {
  const parts = {
    MedicationRequest: () => [doses(resource).map(dose).join('; '), resource.authoredOn && words.since(day(resource.authoredOn)), resource.requester?.display],
    MedicationStatement: () => [doses(resource).map(dose).join('; '), when(resource) && words.since(day(when(resource)))],
    Condition: () => [when(resource) && words.since(day(when(resource))), resource.abatementDateTime && words.until(day(resource.abatementDateTime))],
    Observation: () => [value(resource) || said(resource.dataAbsentReason), day(when(resource))],
    AllergyIntolerance: () => [said(many(resource.reaction).flatMap((each) => many(each.manifestation))), resource.criticality && `${words.fields.criticality}: ${said(resource.criticality)}`],
    Patient: () => [day(resource.birthDate), said(resource.telecom), many(resource.address).map(address).join('; ')],
    Appointment: () => [resource.start && time(resource.start)],
    Claim: () => [money(resource.total), day(resource.created)],
    ExplanationOfBenefit: () => [money(resource.payment?.amount), day(resource.created)],
    PaymentNotice: () => [money(resource.amount), day(resource.created)],
  };
  return [caveat(resource), ...parts[resource.resourceType]?.() ?? [day(when(resource))]].filter(Boolean).join(' · ');
}

/** Whether an Observation found anything. */
export const hasValue = (resource) => Object.keys(resource).some((key) => key.startsWith('value')) || resource.component?.length > 0;

/** What it found, also one of several parts. */
export function value(resource) {
  const found = Object.entries(resource).find(([key]) => key.startsWith('value'));
  if (found) return said(found[1]);
  return many(resource.component).map((part) => `${concept(part.code)} ${value(part)}`).join(', ');
}
