// Reads a MedicationRequest or a MedicationStatement, and decides whether the patient takes the medication today.

import { formatConcepts, formatPeriod } from './datatypes.js';
import { courseLength, formatDosages } from './dosage.js';
import { many } from './json.js';
import { isDeceased } from './patient.js';
import { absenceStatement, isReported, isTentative, modifiers } from './status.js';
import { DAY_MILLIS, endOf, formatDate, hasEnded, startOf, startsLater } from './time.js';
import { referenceTitle } from './title.js';
import { terms } from './words.js';

/** @typedef {import('./json.js').Json} Json */
/** @typedef {import('./reading.js').Context} Context */
/** @typedef {import('./reading.js').Findings} Findings */

const ENDED_STATUSES = ['completed', 'stopped', 'cancelled', 'entered-in-error'];

/** An order does not say when the patient started, so a course that should have ended stays visible for this long. */
const LATE_START_MILLIS = 90 * DAY_MILLIS;

/** @type {(resource: Json) => Json[]} */
const dosagesOf = (resource) => many(resource.dosageInstruction ?? resource.dosage);

/**
 * Returns where a medication stands in time, if its dates or its duration say that it is not taken today.
 *
 * @type {(resource: Json, now: number) => {group: 'uncertain' | 'past', label: string} | undefined}
 */
function schedule(resource, now) {
  const bounds = dosagesOf(resource).map((dosage) => dosage.timing?.repeat?.boundsPeriod);
  const validity = resource.dispenseRequest?.validityPeriod;
  if (hasEnded(resource.effectivePeriod, now) || (bounds.length > 0 && bounds.every((each) => hasEnded(each, now)))) return { group: 'past', label: terms.ended };
  const effective = resource.effectivePeriod ?? { start: resource.effectiveDateTime };
  const [first] = [[effective], bounds, [validity]].find((periods) => periods.length > 0 && periods.every((each) => startsLater(each, now)))
    ?.toSorted((one, other) => startOf(one.start) - startOf(other.start)) ?? [];
  if (first) return { group: 'uncertain', label: terms.starts(formatDate(first.start)) };
  const start = effective.start ?? bounds[0]?.start ?? validity?.start ?? resource.authoredOn;
  // A refill can repeat a course.
  const end = endOf(start) + courseLength(dosagesOf(resource)) * (1 + (resource.dispenseRequest?.numberOfRepeatsAllowed ?? 0));
  if (end <= now) return end + LATE_START_MILLIS <= now ? { group: 'past', label: terms.courseEnded } : { group: 'uncertain', label: terms.courseProbablyEnded };
  return hasEnded(validity, now) ? { group: 'uncertain', label: terms.prescriptionExpired(formatDate(validity.end)) } : undefined;
}

/** @type {(resource: Json, context: Context) => {group: Findings['group'], label?: string}} */
function classify(resource, context) {
  if (ENDED_STATUSES.includes(resource.status)) return { group: 'past', label: resource.status === 'completed' ? terms.ended : undefined };
  if (absenceStatement(resource.medicationCodeableConcept) && modifiers(resource).length === 0) return { group: 'absent' };
  if (isDeceased(context.patient)) return { group: 'past', label: terms.openAtDeath };
  const scheduled = schedule(resource, context.now);
  if (scheduled) return scheduled;
  if (resource.status !== 'active') return { group: 'uncertain', label: resource.status ? undefined : terms.statusUnknown };
  if (resource.doNotPerform === true || isTentative(resource) || modifiers(resource).length > 0) return { group: 'uncertain' };
  return { group: 'current' };
}

/** @type {(resource: Json, context: Context) => Findings} */
export function readMedication(resource, context) {
  const { group, label } = classify(resource, context);
  const authored = formatDate(resource.authoredOn);
  const asserted = formatDate(resource.dateAsserted);
  const reasons = [formatConcepts(resource.reasonCode), ...many(resource.reasonReference).map((each) => referenceTitle(each, resource, context))].filter(Boolean);
  return {
    group,
    labels: [label],
    details: [
      formatDosages(dosagesOf(resource)),
      reasons.length > 0 && terms.reason(reasons.join(', ')),
      formatConcepts(resource.statusReason),
      formatPeriod(resource.effectivePeriod) || formatDate(resource.effectiveDateTime),
      authored && (isTentative(resource) || isReported(resource) || resource.doNotPerform === true ? terms.recordedOn : terms.prescribedOn)(authored),
      asserted && terms.recordedOn(asserted),
      referenceTitle(resource.requester, resource, context),
    ],
  };
}
