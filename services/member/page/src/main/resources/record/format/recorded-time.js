// Splits a FHIR date of any precision into its day and, if it has one, its time.

import { textOf } from './json.js';
import { startOf, TIME_OF_DAY } from './time.js';

/**
 * @typedef {object} RecordedTime
 * @property {string} day the recorded year, month or day, or an empty string if the date is missing or invalid
 * @property {number} [instant] milliseconds since the epoch, if the time of day is known
 */

/** @type {(date: import('./json.js').Json) => RecordedTime} */
export function recordedTime(date) {
  const text = textOf(date);
  const instant = startOf(text);
  if (Number.isNaN(instant)) return { day: '' };
  return { day: text.slice(0, 10), instant: TIME_OF_DAY.test(text) ? instant : undefined };
}
