// Turns the text of the patient search box into FHIR search parameters.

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

/**
 * Returns one `name:text` parameter for each word. This modifier matches the start of any word of a name, so "Jones"
 * finds Smith-Jones. Both kinds of apostrophe are listed as alternatives.
 *
 * @param {string} text
 * @returns {Parameters}
 */
function nameParameters(text) {
  return text.split(/[\s,\p{Pd}]+/u).filter(Boolean).map((word) => {
    const spellings = ["'", '’'].map((apostrophe) => word.replace(/['’‘´`]/g, apostrophe));
    return ['name:text', [...new Set(spellings)].map((each) => each.replace(/[\\|$]/g, '\\$&')).join(',')];
  });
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
  const identifier = mayBeIdentifier ? [['identifier', text.replace(/[\\,$]/g, '\\$&')]] : [];
  return [[...names, ...birthDates], identifier].filter((parameters) => parameters.length > 0);
}
