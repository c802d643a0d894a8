// Orders and formats FHIR dates. A date without a time is interpreted in the reader's time zone.

import { language } from '../words.js';
import { textOf } from './json.js';

/** @typedef {import('./json.js').Json} Json */

export const DAY_MILLIS = 86_400_000;

const FHIR_DATE = /^(\d{4})(?:-(\d\d)(?:-(\d\d)(?:T(\d\d):(\d\d)(?::[\d.]+)?(Z|[+-]\d\d:\d\d)?)?)?)?$/;

/** Many systems write midnight when they know only the day. */
export const TIME_OF_DAY = /T(?!00:00(:00(\.0+)?)?([Z+-]|$))/;

/** Creating a formatter takes as long as using it a thousand times. */
const FORMATS = {
  month: new Intl.DateTimeFormat(language, { month: 'long', year: 'numeric', timeZone: 'UTC' }),
  day: new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeZone: 'UTC' }),
  localDay: new Intl.DateTimeFormat(language, { dateStyle: 'medium' }),
  local: new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' }),
};

/**
 * Returns the first instant of a date, dateTime or instant.
 *
 * @param {Json} text
 * @returns {number} milliseconds since the epoch, or NaN if the text is not a date
 */
export function startOf(text) {
  const [match, year, month = '01', day = '01', hour] = FHIR_DATE.exec(textOf(text)) ?? [];
  // JavaScript would move February 30 into March.
  if (!match || (day > '28' && new Date(`${year}-${month}-${day}`).getUTCDate() !== Number(day))) return NaN;
  // JavaScript does not parse leap seconds.
  return Date.parse(hour ? match.replace(/(T\d\d:\d\d):60/, '$1:59') : `${year}-${month}-${day}T00:00`);
}

/**
 * Returns the first instant after a date. A period that ends with a year, a month or a day includes all of it.
 *
 * @param {Json} text
 * @returns {number} milliseconds since the epoch, or NaN if the text is not a date
 */
export function endOf(text) {
  const [, , month, day, hour] = FHIR_DATE.exec(textOf(text)) ?? [];
  const date = new Date(startOf(text));
  if (hour) return date.getTime();
  if (day) return date.setDate(date.getDate() + 1);
  return date.setMonth(date.getMonth() + (month ? 1 : 12));
}

/** @type {(period: Json, now: number) => boolean} */
export const hasEnded = (period, now) => endOf(period?.end) <= now;

/** @type {(period: Json, now: number) => boolean} */
export const startsLater = (period, now) => startOf(period?.start) > now;

/**
 * Formats the day on which something was recorded, whatever the reader's time zone. A year or a month keeps its precision.
 *
 * @param {Json} text
 * @returns {string} the text itself if it is not a date
 */
export function formatDate(text) {
  const [match, year, month, day] = FHIR_DATE.exec(textOf(text)) ?? [];
  const date = new Date(`${year}-${month}-${day ?? '01'}`);
  // JavaScript would move February 30 into March.
  if (!match || date.getUTCMonth() + 1 !== Number(month)) return textOf(text);
  return (day ? FORMATS.day : FORMATS.month).format(date);
}

/**
 * Formats an instant in the reader's time zone.
 *
 * @type {(millis: number | string) => string}
 */
export const formatInstant = (millis) => (Number.isNaN(new Date(millis).getTime()) ? String(millis) : FORMATS.local.format(new Date(millis)));

/**
 * Formats a date with its time of day, if it has one. The time is always the reader's, so that the times of a list can be
 * compared. A recorded midnight that would move to another day is shown as its day, because it often means only that day.
 *
 * @param {Json} text
 * @returns {string}
 */
export function formatDateTime(text) {
  const [, , , day, hour] = FHIR_DATE.exec(textOf(text)) ?? [];
  const instant = startOf(text);
  if (!hour || Number.isNaN(instant) || (!TIME_OF_DAY.test(text) && new Date(instant).getDate() !== Number(day))) return formatDate(text);
  return formatInstant(instant);
}

/**
 * Formats the day of an instant in the reader's time zone.
 *
 * @type {(millis: number) => string}
 */
export const formatLocalDay = (millis) => FORMATS.localDay.format(new Date(millis));
