// Builds FHIR R4 resources from the values of the forms, in the shape of the US Core profiles.

import { exactNumber } from '../server.js';

/** @typedef {Record<string, string>} Values the trimmed values of a form, by field name */

/**
 * @typedef {object} Context
 * @property {{display: string}} user
 * @property {Date} now
 * @property {(entry: import('../view.js').Entry) => any} stored returns the resource from which a new version is derived
 * @property {<T>(request: () => Promise<T>) => Promise<T>} once sends the one request that a form needs for its values. The
 *   response is reused when the writes are built again after the clinical warnings.
 */

/** @typedef {Context & {patient: {reference: string}}} PatientContext */

const LOINC = 'http://loinc.org';
const SNOMED = 'http://snomed.info/sct';
export const UCUM = 'http://unitsofmeasure.org';
const HL7 = 'http://terminology.hl7.org/CodeSystem';

/** UCUM codes, by the key of their label. @type {Record<string, string>} */
export const DOSE_UNITS = {
  mg: 'mg', g: 'g', mcg: 'ug', mL: 'mL', mEq: 'meq', mmol: 'mmol', units: '[iU]',
  tablet: '{tbl}', capsule: '{capsule}', drop: '[drp]', puff: '{puff}', spray: '{spray}', patch: '{patch}',
};

/** @type {(frequency: number, period: number, periodUnit: string) => object} */
const per = (frequency, period, periodUnit) => ({ frequency, period, periodUnit });

/** Each value has the elements of a `Timing.repeat`. @type {Record<string, object>} */
export const FREQUENCIES = {
  once: { count: 1 }, daily: per(1, 1, 'd'), bedtime: { ...per(1, 1, 'd'), when: ['HS'] }, twice: per(2, 1, 'd'), thrice: per(3, 1, 'd'), fourTimes: per(4, 1, 'd'),
  q4h: per(1, 4, 'h'), q6h: per(1, 6, 'h'), q8h: per(1, 8, 'h'), q12h: per(1, 12, 'h'), weekly: per(1, 1, 'wk'),
};

/** @type {Record<string, [string, string]>} */
export const ROUTES = {
  oral: ['26643006', 'Oral route'],
  subcutaneous: ['34206005', 'Subcutaneous route'],
  intravenous: ['47625008', 'Intravenous route'],
  intramuscular: ['78421000', 'Intramuscular route'],
  inhaled: ['447694001', 'Respiratory tract route'],
  topical: ['6064005', 'Topical route'],
  transdermal: ['45890007', 'Transdermal route'],
  sublingual: ['37839007', 'Sublingual route'],
  nasal: ['46713006', 'Nasal route'],
  ophthalmic: ['54485002', 'Ophthalmic route'],
  otic: ['10547007', 'Otic route'],
  rectal: ['37161004', 'Rectal route'],
  vaginal: ['16857009', 'Vaginal route'],
  nasogastric: ['127492001', 'Nasogastric route'],
  gastrostomy: ['127490009', 'Gastrostomy route'],
};

/** @type {Record<string, [string, string]>} */
export const NOTE_TYPES = {
  progress: ['11506-3', 'Progress note'],
  consultation: ['11488-4', 'Consult note'],
  history: ['34117-2', 'History and physical note'],
  procedure: ['28570-0', 'Procedure note'],
  discharge: ['18842-5', 'Discharge summary'],
};

/** @type {Record<string, [string, string]>} */
export const FILE_TYPES = { ...NOTE_TYPES, laboratory: ['11502-2', 'Laboratory report'], imaging: ['18748-4', 'Diagnostic imaging study'] };

/**
 * The measurements of the FHIR vital signs profiles. Each unit has its UCUM code, its label, and the lowest and highest
 * value that the form accepts. These limits catch typing errors and are not reference ranges.
 *
 * @type {Record<string, {codes: [string, string][], units: [string, string, number, number][]}>}
 */
export const VITAL_SIGNS = {
  systolic: { codes: [['8480-6', 'Systolic blood pressure']], units: [['mm[Hg]', 'mmHg', 0, 400]] },
  diastolic: { codes: [['8462-4', 'Diastolic blood pressure']], units: [['mm[Hg]', 'mmHg', 0, 300]] },
  pulse: { codes: [['8867-4', 'Heart rate']], units: [['/min', '/min', 0, 400]] },
  respiration: { codes: [['9279-1', 'Respiratory rate']], units: [['/min', '/min', 0, 150]] },
  saturation: {
    codes: [['2708-6', 'Oxygen saturation in Arterial blood'], ['59408-5', 'Oxygen saturation in Arterial blood by Pulse oximetry']],
    units: [['%', '%', 1, 100]],
  },
  temperature: { codes: [['8310-5', 'Body temperature']], units: [['Cel', '°C', 10, 47], ['[degF]', '°F', 50, 117]] },
  weight: { codes: [['29463-7', 'Body weight']], units: [['kg', 'kg', 0.2, 700], ['[lb_av]', 'lb', 0.4, 1500]] },
  height: { codes: [['8302-2', 'Body height']], units: [['cm', 'cm', 15, 280], ['[in_i]', 'in', 6, 110]] },
};

/**
 * Formats an instant as a FHIR dateTime with the offset of the browser's time zone.
 *
 * @param {Date} date
 */
export function localDateTime(date) {
  const offset = -date.getTimezoneOffset();
  const hoursAndMinutes = new Date(Math.abs(offset) * 60_000).toISOString().slice(11, 16);
  return `${new Date(date.getTime() + offset * 60_000).toISOString().slice(0, 19)}${offset < 0 ? '-' : '+'}${hoursAndMinutes}`;
}

/** Returns the current day in the browser's time zone. */
export const today = () => localDateTime(new Date()).slice(0, 10);

/**
 * Returns a typed number as the text of a JSON number, or null if it is not a number. A point or a comma separates the
 * decimals. A text such as "1,000" is rejected, because it means one in some countries and a thousand in others.
 *
 * @param {string} text
 */
export function parseDecimal(text) {
  if (!/^(0|[1-9]\d*)([.,]\d+)?$/.test(text) || /^[1-9]\d{0,2}[.,]\d{3}$/.test(text)) return null;
  return text.replace(',', '.');
}

/**
 * Removes the elements that the user left empty, which FHIR does not allow.
 *
 * @type {(element: Record<string, unknown>) => any}
 */
export const withoutEmpty = (element) => Object.fromEntries(Object.entries(element).filter(([, value]) => value));

/** @type {(system: string, code: string, display?: string) => any} */
export const concept = (system, code, display) => ({ coding: [withoutEmpty({ system, code, display })] });

/** @type {(patient: import('../view.js').Entry, context: Context) => PatientContext} */
export const about = (patient, context) => ({ ...context, patient: { reference: `Patient/${patient.id}` } });

/** @type {(card: string, resource: any) => import('./writes.js').Write} */
export const newEntry = (card, resource) => ({ card, resource: { ...resource, id: crypto.randomUUID() } });

/** @type {(text: string, unit: string, code: string) => any} */
const quantity = (text, unit, code) => ({ value: exactNumber(text.replace(',', '.')), unit, system: UCUM, code });

/** @type {(resourceType: string, elements: Record<string, unknown>) => any} */
const resource = (resourceType, elements) => withoutEmpty({ resourceType, ...elements });

/** @type {(values: Values, context: PatientContext, code: any) => any} */
export const allergy = (values, { patient, user, now }, code) => resource('AllergyIntolerance', {
  clinicalStatus: concept(`${HL7}/allergyintolerance-clinical`, 'active'),
  verificationStatus: concept(`${HL7}/allergyintolerance-verification`, values.verification),
  category: values.category && [values.category],
  criticality: values.criticality,
  code,
  patient,
  recordedDate: localDateTime(now),
  recorder: user,
  note: values.comment && [{ text: values.comment }],
  reaction: values.reaction && [withoutEmpty({ manifestation: [{ text: values.reaction }], severity: values.severity })],
});

/** @type {(values: Values, context: PatientContext, code: any) => any} */
export const problem = (values, { patient, user, now }, code) => resource('Condition', {
  clinicalStatus: concept(`${HL7}/condition-clinical`, 'active'),
  verificationStatus: concept(`${HL7}/condition-ver-status`, values.verification),
  category: [concept(`${HL7}/condition-category`, 'problem-list-item')],
  code,
  subject: patient,
  onsetDateTime: values.onset,
  recordedDate: localDateTime(now),
  recorder: user,
  note: values.comment && [{ text: values.comment }],
});

/** @param {Values} values */
export function dosage(values) {
  const boundsPeriod = (values.start || values.end) && withoutEmpty({ start: values.start, end: values.end });
  return withoutEmpty({
    patientInstruction: values.instructions,
    timing: { repeat: withoutEmpty({ boundsPeriod, ...FREQUENCIES[values.frequency] }) },
    asNeededBoolean: Boolean(values.asNeeded),
    route: values.route in ROUTES && concept(SNOMED, ...ROUTES[values.route]),
    doseAndRate: [{ doseQuantity: quantity(values.dose, values.unit, DOSE_UNITS[values.unit]) }],
  });
}

/** @type {(values: Values, context: PatientContext, code: any) => any} */
export function medication(values, { patient, user, now }, code) {
  const common = { status: 'active', medicationCodeableConcept: code, subject: patient };
  return values.source === 'reported'
    ? resource('MedicationStatement', { ...common, dateAsserted: localDateTime(now), informationSource: patient, dosage: [dosage(values)] })
    : resource('MedicationRequest', {
      ...common, intent: 'order', authoredOn: localDateTime(now), requester: user, recorder: user, dosageInstruction: [dosage(values)],
    });
}

/**
 * Returns one Observation for each measurement. The two blood pressures are the components of one Observation.
 *
 * @type {(values: Values, context: PatientContext) => any[]}
 */
export function vitalSigns(values, { patient, user }) {
  /** @param {string} name */
  const measurement = (name) => {
    const { codes, units } = VITAL_SIGNS[name];
    const [code, label] = units.find(([each]) => each === values[`${name}Unit`]) ?? units[0];
    return {
      code: { coding: codes.map(([loinc, display]) => ({ system: LOINC, code: loinc, display })) },
      valueQuantity: quantity(values[name], label, code),
    };
  };
  const pressures = ['systolic', 'diastolic'];
  const others = Object.keys(VITAL_SIGNS).filter((name) => values[name] && !pressures.includes(name)).map(measurement);
  const pressure = values.systolic
    ? [{ code: concept(LOINC, '85354-9', 'Blood pressure panel with all children optional'), component: pressures.map(measurement) }]
    : [];
  return [...pressure, ...others].map((result) => resource('Observation', {
    status: 'final',
    category: [concept(`${HL7}/observation-category`, 'vital-signs', 'Vital Signs')],
    subject: patient,
    effectiveDateTime: localDateTime(new Date(values.measured)),
    performer: [user],
    ...result,
  }));
}

/**
 * @param {Values} values
 * @param {PatientContext} context
 * @param {Record<string, unknown>} attachment
 */
export const documentReference = (values, { patient, user, now }, attachment) => resource('DocumentReference', {
  status: 'current',
  docStatus: values.docStatus,
  type: values.type in FILE_TYPES ? concept(LOINC, ...FILE_TYPES[values.type]) : { ...concept(`${HL7}/v3-NullFlavor`, 'UNK'), text: values.title },
  category: [concept('http://hl7.org/fhir/us/core/CodeSystem/us-core-documentreference-category', 'clinical-note', 'Clinical Note')],
  subject: patient,
  date: localDateTime(now),
  author: [user],
  description: values.title,
  content: [{ attachment }],
});

/**
 * Returns a clinician's decision on a reconciled line.
 *
 * @type {(elements: Record<string, unknown>, values: Values, context: PatientContext) => any}
 */
export const decision = (elements, { reason }, { patient, user, now }) => resource('DetectedIssue', {
  status: 'final', ...elements, patient, identifiedDateTime: localDateTime(now), author: user, detail: reason,
});
