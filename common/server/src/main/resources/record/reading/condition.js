// Reads a Condition: whether it is a current problem, and when it began and ended.

import { formatConcept, formatConcepts, formatDuration, formatQuantity, formatRange, formatValue, timeUnitOf } from './datatypes.js';
import { choice, join, textOf } from './json.js';
import { absenceStatement, clinicalStatus, isInactive, modifiers } from './status.js';
import { formatDate, startOf } from './time.js';
import { terms } from './words.js';

/** @typedef {import('./json.js').Json} Json */
/** @typedef {import('./reading.js').Context} Context */
/** @typedef {import('./reading.js').Findings} Findings */

/**
 * Formats `onset[x]` or `abatement[x]`.
 *
 * @param {Json} resource
 * @param {'onset' | 'abatement'} name
 */
function formatBoundary(resource, name) {
  const { type, value } = choice(resource, name) ?? {};
  const phrases = terms.boundaries[name];
  if (!type) return '';
  if (type === 'DateTime') return phrases.date(formatDate(value));
  if (type === 'Age') return phrases.age(timeUnitOf(value) === 'a' ? formatQuantity({ ...value, unit: '' }) : formatDuration(value));
  if (type === 'Range') return phrases.age(formatRange(value, formatDuration));
  if (type === 'Period' && value?.start && !value.end) return phrases.date(formatDate(value.start));
  return phrases.other(type === 'Period' ? join(' – ', [formatDate(value?.start) || '…', formatDate(value?.end)]) : formatValue(type, value));
}

/**
 * An explicit active status takes precedence over an abatement, because hiding a problem does more harm than showing it.
 *
 * @type {(condition: Json, now: number) => boolean}
 */
function hasAbated(condition, now) {
  const abatement = choice(condition, 'abatement')?.value;
  return Boolean(abatement) && !['active', 'recurrence', 'relapse'].includes(clinicalStatus(condition))
    && !(startOf(textOf(abatement) || abatement.end || abatement.start) > now);
}

/** @type {(condition: Json, context: Context) => Findings} */
export function readCondition(condition, context) {
  const isAbsence = Boolean(absenceStatement(condition.code)) && modifiers(condition).length === 0;
  const recorded = formatDate(condition.recordedDate);
  const isPast = isInactive(condition) || hasAbated(condition, context.now);
  const onset = isPast && condition.onsetDateTime ? terms.boundaries.onset.other(formatDate(condition.onsetDateTime)) : formatBoundary(condition, 'onset');
  return {
    group: (isPast && 'past') || (isAbsence ? 'absent' : 'current'),
    details: [
      formatConcept(condition.severity),
      formatConcepts(condition.bodySite),
      formatConcepts([condition.stage].flat().map((stage) => stage?.summary)),
      onset || (!isAbsence && !isPast && terms.onsetUnknown),
      formatBoundary(condition, 'abatement'),
      !condition.onsetDateTime && recorded && terms.recordedOn(recorded),
    ],
  };
}
