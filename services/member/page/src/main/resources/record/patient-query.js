// Turns the text of the patient search box into FHIR search parameters.

import { spellingsOf } from './format/spelling.js';

/** @typedef {[string, string][]} Parameters */

/**
 * Returns a date in FHIR's format, or undefined if the text does not look like a date.
 *
 * @param {string} text such as 1980, 1980-02-03, 3.2.1980 or 2/3/1980
 */
export function date(text) {
  const two = (/** @type {string} */ part) => part.padStart(2, '0');
  if (/^(19|20)\d\d(-\d\d){0,2}$/.test(text)) return text;
  const [, d, m, y] = text.match(/^(\d\d?)\.(\d\d?)\.(\d{4})$/) ?? [];
  if (y) return `${y}-${two(m)}-${two(d)}`;
  const [, month, day, year] = text.match(/^(\d\d?)\/(\d\d?)\/(\d{4})$/) ?? [];
  return year && `${year}-${two(month)}-${two(day)}`;
}

/** @type {(fhirDate: string) => boolean} */
const exists = (fhirDate) => Boolean(new Date(fhirDate).toJSON()?.startsWith(fhirDate));

const wordsOf = (/** @type {string} */ text) => text.split(/[\s,]+/).filter(Boolean);

/**
 * Returns the first word that looks like a day but is not in the calendar, such as 31.2.1980.
 *
 * @param {string} text
 */
export const invalidDate = (text) => wordsOf(text).find((word) => /[./]/.test(word) && date(word) && !exists(date(word)));

const isDate = (/** @type {string} */ word) => Boolean(date(word)) && exists(date(word));

/** The number of typed words that can be one stored word, as in DELOSSANTOS. */
const MAX_JOINED_WORDS = 5;

/** Lists both kinds of apostrophe, because the server compares a final one as written. @type {(name: string) => string[]} */
const spellings = (name) => ["'", '’'].map((apostrophe) => name.replace(/['’‘´`]/g, apostrophe).replace(/[\\|$]/g, '\\$&'));

/**
 * Returns one `name:text` parameter for each word. This modifier matches the start of any word of a name, so "Jones"
 * finds Smith-Jones. A word can also continue the words before it. The server ignores the spaces in such an
 * alternative, so "De la Cruz" finds DELACRUZ.
 *
 * @param {string} text
 * @returns {Parameters}
 */
function nameParameters(text) {
  return text.split(',').flatMap((part) => part.split(/[\s\p{Pd}]+/u).filter(Boolean).map((word, index, all) => {
    const before = all.slice(Math.max(0, index + 1 - MAX_JOINED_WORDS), index);
    const alternatives = [word, ...[...before.keys()].map((start) => [...before.slice(start), word].join(' '))].flatMap(spellingsOf).flatMap(spellings);
    return /** @type {[string, string]} */ (['name:text', [...new Set(alternatives)].join(',')]);
  }));
}

/**
 * FHIR compares identifiers with their case, so the value is also tried in capital and in small letters. A system keeps its case.
 *
 * @type {(text: string) => string}
 */
function identifierAlternatives(text) {
  const start = text.indexOf('|') + 1;
  const value = text.slice(start);
  return [...new Set([value, value.toUpperCase(), value.toLowerCase()])].map((each) => (text.slice(0, start) + each).replace(/[\\,$]/g, '\\$&')).join(',');
}

/**
 * Returns the searches that the text can mean: by name and date of birth, and by identifier.
 *
 * @param {string} input
 * @returns {Parameters[]}
 */
export function searches(input) {
  const text = input.trim().replace(/\s+/g, ' ');
  /** @type {Parameters} */
  const birthDates = wordsOf(text).filter(isDate).map((word) => ['birthdate', date(word)]);
  const names = nameParameters(text.replace(/[^\s,]+/g, (word) => (isDate(word) ? '' : word)));
  const mayBeIdentifier = /\d/.test(text) && (birthDates.length === 0 || /^[\d-]+$/.test(text));
  /** @type {Parameters} */
  const identifier = mayBeIdentifier ? [['identifier', identifierAlternatives(text)]] : [];
  return [[...names, ...birthDates], identifier].filter((parameters) => parameters.length > 0);
}
