// Catches mistyped years in the date fields of all dialogs. The service has no such rule, because it would make imports of
// other systems' data lose entries.

import { words } from '../editing/words.js';

const FIRST_YEAR = 1900;

/** Long enough for a consent that lasts until a newborn is an adult. */
const MAX_YEARS_AHEAD = 20;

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
 * Stops the submission of a form that has an implausible date. A stored date that the user has not touched is never an error.
 *
 * @type {(box: HTMLDialogElement) => void}
 */
export function guardDates(box) {
  const fieldsIn = (/** @type {Element} */ root) => /** @type {HTMLInputElement[]} */ ([...root.querySelectorAll(DATE_FIELDS)]);
  box.addEventListener('input', () => fieldsIn(box).forEach((field) => field.setCustomValidity('')), true);
  box.addEventListener('submit', (event) => {
    const field = fieldsIn(/** @type {Element} */ (event.target))
      .find(({ willValidate, value, defaultValue }) => willValidate && value !== defaultValue && checkYear(value, Date.now()));
    if (!field) return;
    event.preventDefault();
    event.stopPropagation();
    field.setCustomValidity(checkYear(field.value, Date.now()) || '');
    field.reportValidity();
  }, true);
}
