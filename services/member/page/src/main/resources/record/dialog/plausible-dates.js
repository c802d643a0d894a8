// Catches mistyped dates in the date fields of all dialogs. The service has no such rule, because it would make imports of
// other systems' data lose entries.

import { localDateTime } from '../editing/resources.js';
import { words } from '../editing/words.js';
import { startOf } from '../format/time.js';

const FIRST_YEAR = 1900;

/** Long enough for a consent that lasts until a newborn is an adult. */
const MAX_YEARS_AHEAD = 20;

const MAX_MONEY_YEARS_BACK = 10;

/** A diagnosis, a result or a document can date from the pregnancy. */
const MAX_MILLIS_BEFORE_BIRTH = 300 * 24 * 60 * 60 * 1000;

/** The attributes of a field for an event that has happened, such as a birth or a result. An unmarked field is treated alike. */
export const PAST_DATE = { type: 'date', max: '9999-12-31' };

/** The attributes of a field for the date of a payment, a refund, a write-off or an appeal. */
export const MONEY_DATE = { ...PAST_DATE, 'data-date': 'money' };

/** The attributes of a field whose date may be in the future. */
export const PLANNED_DATE = { ...PAST_DATE, 'data-date': 'planned' };

const DATE_FIELDS = 'input[type=date], input[type=datetime-local]';

/**
 * Returns the message for a date whose year is implausible, or false.
 *
 * @param {string} date in FHIR's format
 * @param {number} now milliseconds since the epoch
 * @returns {string | false}
 */
export function checkYear(date, now) {
  const [year, lastYear] = [Number.parseInt(date, 10), new Date(now).getFullYear() + MAX_YEARS_AHEAD];
  return (year < FIRST_YEAR || year > lastYear) && words.errors.year(year);
}

/**
 * Returns the message for a date that is implausible for its kind of field, or false.
 *
 * @param {string} date the value of the field, in the browser's time zone
 * @param {string | undefined} kind the field's attribute `data-date`
 * @param {number} now milliseconds since the epoch
 * @returns {string | false}
 */
export function checkDate(date, kind, now) {
  const [year, today] = [Number.parseInt(date, 10), new Date(now)];
  return checkYear(date, now)
    || (kind === 'money' && year < today.getFullYear() - MAX_MONEY_YEARS_BACK && words.errors.year(year))
    || (kind !== 'planned' && date.slice(0, 10) > localDateTime(today).slice(0, 10) && words.errors.futureDay);
}

/**
 * Returns the message for a date that is before each of a patient's birth dates, or false. Linked cards can disagree, and a
 * partial birth date counts from its first day.
 *
 * @type {(date: string, birthDates: string[]) => string | false}
 */
export const checkBirth = (date, birthDates) => birthDates.length > 0
  && birthDates.every((birth) => startOf(date) < startOf(birth) - MAX_MILLIS_BEFORE_BIRTH) && words.errors.beforeBirth;

/**
 * Returns the attribute that tells the guard the birth dates of a form's patient. A field that corrects the birth date is a
 * text field, and so is not compared with them.
 *
 * @type {(record?: import('../record.js').Record) => Record<string, string>}
 */
export const birthAttribute = (record) => ({
  'data-born': [...record?.entries ?? [], ...record?.unconfirmed ?? []].filter(({ type }) => type === 'Patient').map(({ resource }) => resource?.birthDate).join(' '),
});

/** @type {(field: HTMLInputElement) => string | false} */
const errorOf = ({ willValidate, value, defaultValue, dataset, form }) => willValidate && value !== defaultValue
  && (checkDate(value, dataset.date, Date.now()) || checkBirth(value, form?.dataset.born?.match(/\S+/g) ?? []));

/**
 * Stops the submission of a form that has an implausible date. A stored date that the user has not touched is never an error.
 *
 * @type {(box: HTMLDialogElement) => void}
 */
export function guardDates(box) {
  const fieldsIn = (/** @type {Element} */ root) => /** @type {HTMLInputElement[]} */ ([...root.querySelectorAll(DATE_FIELDS)]);
  box.addEventListener('input', () => fieldsIn(box).forEach((field) => field.setCustomValidity('')), true);
  box.addEventListener('submit', (event) => {
    const field = fieldsIn(/** @type {Element} */ (event.target)).find(errorOf);
    if (!field) return;
    event.preventDefault();
    event.stopPropagation();
    field.setCustomValidity(errorOf(field) || '');
    field.reportValidity();
  }, true);
}
