// Groups the results of each test into a series.

import { formatConcept, formatReference, isStated, LOINC, realCodings, SNOMED, systemOf } from './datatypes.js';
import { choice, many, textOf } from './json.js';
import { interpretResult } from './observation.js';
import { clinicalInstant } from './time.js';

/** @typedef {import('./json.js').Json} Json */

/** Epic adds this LOINC code to every vital sign. It does not identify a test. */
const ANY_VITAL_SIGN = '8716-3';

/**
 * Returns a key that is equal for results of the same test, subject and body site. A standard code takes precedence over
 * a local one, because two laboratories can use one local code for different tests.
 *
 * @type {(observation: Json) => string}
 */
function seriesKey(observation) {
  const codings = realCodings(observation.code).filter((each) => each.code && each.code !== ANY_VITAL_SIGN);
  const coding = codings.find((each) => systemOf(each) === LOINC) ?? codings.find((each) => systemOf(each) === SNOMED) ?? codings[0];
  const focus = many(observation.focus).map((each) => textOf(each.reference) || formatReference(each) || '?');
  return [coding ? `${systemOf(coding)}|${textOf(coding.code)}` : formatConcept(observation.code), focus, formatConcept(observation.bodySite)].join('\n');
}

/** @type {(result: Json) => boolean} */
function hasValue(result) {
  if (result.valueQuantity) return textOf(result.valueQuantity.value) !== '';
  return result.valueCodeableConcept ? isStated(result.valueCodeableConcept) : Boolean(choice(result, 'value'));
}

/** @type {(observation: Json) => boolean} */
const hasUsableValue = (observation) => observation.status !== 'cancelled' && [observation, ...many(observation.component)].some(hasValue);

/**
 * The results of one test.
 *
 * @template T
 * @typedef {object} Series
 * @property {T[]} entries all results, newest first
 * @property {T} latest the newest result that has a value and was not canceled; the most severe of several at one instant
 * @property {import('./interpretation.js').Severity} severity the severity of that result
 */

/** @type {(severity: import('./interpretation.js').Severity) => number} */
const rank = (severity) => ['critical', 'abnormal', undefined].indexOf(severity);

/**
 * Groups results by test. Tests with a critical latest result come first, then abnormal ones, then the most recent.
 *
 * @template {{resource: Json}} T
 * @param {T[]} results newest first
 * @param {Json} patient
 * @returns {Series<T>[]}
 */
export function groupResults(results, patient) {
  /** @type {Map<string, T[]>} */
  const tests = new Map();
  for (const result of results) {
    const key = seriesKey(result.resource);
    if (!tests.get(key)?.push(result)) tests.set(key, [result]);
  }
  return [...tests.values()].map((entries) => {
    const start = Math.max(0, entries.findIndex((each) => hasUsableValue(each.resource)));
    const instant = clinicalInstant(entries[start].resource);
    const end = entries.findIndex((each, index) => index > start && clinicalInstant(each.resource) !== instant);
    const [latest] = entries.slice(start, end < 0 ? undefined : end).filter((each, index) => index === 0 || hasUsableValue(each.resource))
      .map((entry) => ({ latest: entry, severity: interpretResult(entry.resource, patient).severity }))
      .sort((one, other) => rank(one.severity) - rank(other.severity));
    return { entries, ...latest };
  }).sort((one, other) => rank(one.severity) - rank(other.severity));
}
