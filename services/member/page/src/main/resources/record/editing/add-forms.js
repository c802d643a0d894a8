// The forms that add an allergy, a problem, a medication or vital signs.

import { PAST_DATE, PLANNED_DATE } from '../dialog/plausible-dates.js';
import { termField } from '../terms/field.js';
import { checkbox, decimal, input, row, select, textArea } from './fields.js';
import { allergyLine } from './notices.js';
import * as fhir from './resources.js';
import { words } from './words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('./resources.js').Values} Values */
/** @typedef {import('./fields.js').FieldName} FieldName */
/** @typedef {import('./forms.js').Errors} Errors */
/** @typedef {import('./forms.js').Form} Form */

const REQUIRED = { required: true };

const now = () => fhir.localDateTime(new Date()).slice(0, 16);

/**
 * Returns a form that adds entries to the card of a Patient.
 *
 * @param {import('./actions.js').Kind} kind
 * @param {Entry} patient
 * @param {(values: Values, context: import('./resources.js').PatientContext) => any} build returns one resource or several, or a promise of them
 * @param {Omit<Form, 'title' | 'reason' | 'writes'>} form
 * @returns {Form}
 */
export const addForm = (kind, patient, build, form) => ({
  title: words.add[kind],
  reason: `${kind} added`,
  writes: async (values, context) => [await build(values, fhir.about(patient, context))].flat().map((resource) => fhir.newEntry(patient.card, resource)),
  ...form,
});

/** @type {(view: View, patient: Entry) => Form} */
export function allergyForm(view, patient) {
  const term = termField(view, { label: words.fields.substance, kind: 'allergen', ...REQUIRED });
  return addForm('allergy', patient, (values, context) => fhir.allergy(values, context, term.concept()), {
    fields: [
      term.element,
      row(input('reaction'), select('severity', ['', 'mild', 'moderate', 'severe'])),
      row(select('category', ['', 'medication', 'food', 'environment', 'biologic']), select('criticality', ['', 'low', 'high', 'unable-to-assess'])),
      select('verification', ['unconfirmed', 'confirmed']),
      textArea('comment'),
    ],
    check: (values) => ({ reaction: Boolean(values.severity) && !values.reaction && words.errors.reaction }),
  });
}

/** @type {(view: View, patient: Entry) => Form} */
export function problemForm(view, patient) {
  const term = termField(view, { label: words.fields.problem, kind: 'problem', ...REQUIRED });
  return addForm('problem', patient, (values, context) => fhir.problem(values, context, term.concept()), {
    fields: [
      term.element,
      row(select('verification', ['', 'confirmed', 'provisional', 'differential'], REQUIRED), input('onset', PAST_DATE)),
      textArea('comment'),
    ],
  });
}

/** @type {(values: Values) => Errors} */
export const checkDosage = (values) => ({
  dose: !(Number(fhir.parseDecimal(values.dose)) > 0) && words.errors.number,
  end: Boolean(values.end) && values.end < values.start && words.errors.end,
});

/** @type {(view: View, patient: Entry) => Form} */
export function medicationForm(view, patient) {
  const term = termField(view, { label: words.fields.medication, kind: 'medication', ...REQUIRED });
  return addForm('medication', patient, (values, context) => fhir.medication(values, context, term.concept()), {
    fields: [
      allergyLine(view),
      term.element,
      row(decimal('dose', REQUIRED), select('unit', ['', ...Object.keys(fhir.DOSE_UNITS)], REQUIRED)),
      row(select('frequency', ['', ...Object.keys(fhir.FREQUENCIES)], REQUIRED), select('route', ['', ...Object.keys(fhir.ROUTES)])),
      checkbox('asNeeded'),
      row(input('start', PLANNED_DATE), input('end', PLANNED_DATE)),
      select('source', ['ordered', 'reported']),
      textArea('instructions'),
    ],
    check: checkDosage,
    hasWarnings: true,
  });
}

/** @param {string} name */
function vitalSignField(name) {
  const { units } = fhir.VITAL_SIGNS[name];
  const field = decimal(/** @type {FieldName} */ (name));
  return units.length === 1 ? field : row(field, select(/** @type {FieldName} */ (`${name}Unit`), ['', ...units.map(([code]) => code)]));
}

/** @type {(name: string, values: Values) => Errors} */
function checkVitalSign(name, values) {
  const { units } = fhir.VITAL_SIGNS[name];
  const unit = units.length === 1 ? units[0] : units.find(([code]) => code === values[`${name}Unit`]);
  const number = fhir.parseDecimal(values[name]);
  if (number === null) return { [name]: words.errors.number };
  if (!unit) return { [`${name}Unit`]: words.errors.unit };
  const [, label, min, max] = unit;
  return { [name]: (Number(number) < min || Number(number) > max) && words.errors.range(min, max, label) };
}

/** @type {(values: Values) => Errors} */
function checkVitalSigns(values) {
  const given = Object.keys(fhir.VITAL_SIGNS).filter((name) => values[name]);
  const [systolic, diastolic] = [values.systolic, values.diastolic].map((text) => Number(fhir.parseDecimal(text)));
  if (!given.length) return { systolic: words.errors.noMeasurement };
  if (Boolean(values.systolic) !== Boolean(values.diastolic)) return { [values.systolic ? 'diastolic' : 'systolic']: words.errors.bothPressures };
  return {
    ...Object.assign({}, ...given.map((name) => checkVitalSign(name, values))),
    ...systolic > 0 && diastolic > systolic && { diastolic: words.errors.pressureOrder },
    measured: values.measured > now() && words.errors.future,
  };
}

/** @type {(view: View, patient: Entry) => Form} */
export const vitalSignsForm = (_, patient) => addForm('vital', patient, fhir.vitalSigns, {
  fields: [
    row(...['systolic', 'diastolic'].map(vitalSignField)),
    row(...['pulse', 'respiration'].map(vitalSignField)),
    ['saturation', 'temperature', 'weight', 'height'].map(vitalSignField),
    input('measured', { type: 'datetime-local', value: now(), max: '9999-12-31T00:00', ...REQUIRED }),
  ],
  check: checkVitalSigns,
  hasWarnings: true,
});
