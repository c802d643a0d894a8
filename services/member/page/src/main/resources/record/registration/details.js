// Converts between a Patient and the values of the demographics form. An edit changes only the elements that it concerns.

import { checkYear } from '../dialog/plausible-dates.js';
import { date } from '../patient-query.js';
import { formatAddress, formatName, HL7 } from '../format/datatypes.js';
import { join, lookup, many, textOf } from '../format/json.js';
import { isFormer, patientName } from '../format/patient.js';
import { startOf } from '../format/time.js';
import { words } from './words.js';

/** @typedef {import('../format/json.js').Json} Json */
/** @typedef {Record<string, string>} Values the trimmed text of each control, by its name */

export const NAME = ['family', 'given'];
export const ADDRESS = ['line1', 'line2', 'postalCode', 'city', 'state', 'country'];

/** The identifier types (HL7 table 0203) that the form offers. */
export const IDENTIFIER_TYPES = { MR: 'Medical record number', MB: 'Member Number', SS: 'Social Security number', PPN: 'Passport number' };
export const SSN_SYSTEM = 'http://hl7.org/fhir/sid/us-ssn';

const GEOLOCATION = 'http://hl7.org/fhir/StructureDefinition/geolocation';

/**
 * Removes the empty elements, which FHIR does not allow.
 *
 * @type {(element: Json) => Json}
 */
const compact = (element) => Object.fromEntries(Object.entries(element).filter(([, value]) => value !== undefined && value !== '' && value?.length !== 0));

/** @type {(list: Json, old: Json, replacement: Json) => Json[]} */
const replaced = (list, old, replacement) => (old ? many(list).map((each) => (each === old ? replacement : each)) : [...many(list), replacement]).filter(Boolean);

/**
 * Returns the name that the banner shows.
 *
 * @type {(patient: Json, now: number) => Json}
 */
function currentName(patient, now) {
  const shown = patientName(patient, now);
  const names = many(patient.name).filter((each) => shown && formatName(each) === shown);
  return names.find((each) => !isFormer(each, now)) ?? names[0];
}

/** @type {(patient: Json, now: number) => Json} */
const currentAddress = (patient, now) => many(patient.address).find((each) => formatAddress(each) && !isFormer(each, now));

/** @type {(patient: Json, system: string, now: number) => Json} */
const currentContact = (patient, system, now) => many(patient.telecom).filter((each) => each.system === system && each.value && !isFormer(each, now))
  .sort((one, other) => (one.rank ?? Number.MAX_SAFE_INTEGER) - (other.rank ?? Number.MAX_SAFE_INTEGER))[0];

/** @type {(name: Json) => boolean} */
const isTextName = (name) => Boolean(name?.text) && !name.family && many(name.given).length === 0;

/** @type {(address: Json) => boolean} */
const isTextAddress = (address) => Boolean(address?.text) && !formatAddress({ ...address, text: undefined });

/**
 * Returns the initial values of the form. A name or an address that has only a text fills the first of its fields.
 *
 * @type {(patient: Json, now: number) => Values}
 */
export function valuesOf(patient, now) {
  const name = currentName(patient, now) ?? {};
  const address = currentAddress(patient, now) ?? {};
  const [line1, line2] = isTextAddress(address) ? [address.text] : many(address.line);
  const values = {
    family: isTextName(name) ? name.text : name.family,
    given: many(name.given).join(' '),
    birthDate: patient.birthDate,
    gender: patient.gender,
    birthOrder: patient.multipleBirthInteger,
    line1,
    line2,
    ...Object.fromEntries(ADDRESS.slice(2).map((key) => [key, address[key]])),
    phone: currentContact(patient, 'phone', now)?.value,
    email: currentContact(patient, 'email', now)?.value,
    ...Object.fromEntries(many(patient.identifier).map((each, index) => [`identifier${index}`, each.value])),
  };
  // A text field drops line breaks, which must not look like an edit.
  return Object.fromEntries(Object.entries(values).map(([key, value]) => [key, textOf(value).replace(/\s*[\r\n]\s*/g, ' ').trim()]));
}

/**
 * Returns a typed birth date in FHIR's format, or the empty string if it is not a day, a month or a year of the calendar.
 *
 * @type {(text: string) => string}
 */
export function parseBirthDate(text) {
  const parsed = date(text) ?? '';
  return Number.isNaN(startOf(parsed)) ? '' : parsed;
}

/** @type {(before: Values, after: Values, keys: string[]) => boolean} */
export const differ = (before, after, keys) => keys.some((key) => before[key] !== after[key]);

/**
 * Updates the text of a name in place, because it may have the family name first. The text is dropped if that is not possible.
 *
 * @type {(text: string, before: Values, after: Values) => string}
 */
const editedText = (text, before, after) => NAME.filter((key) => before[key] !== after[key])
  .reduce((result, key) => (before[key] && result.split(before[key]).length === 2 ? result.split(before[key]).join(after[key]).trim() : ''), text);

/** @type {(name: Json, before: Values, after: Values) => Json} */
function editedName(name, before, after) {
  if (isTextName(name) && !after.given) return { ...name, text: after.family };
  return compact({
    ...name,
    // The extensions of a part, such as its division into a prefix and the own name, describe its old value.
    ...(before.family !== after.family || isTextName(name)) && { family: after.family, _family: undefined },
    ...before.given !== after.given && { given: after.given.split(/\s+/).filter(Boolean), _given: undefined },
    text: editedText(textOf(name.text), before, after),
  });
}

/** @type {(patient: Json, before: Values, after: Values, now: number) => Json[]} */
function editedNames(patient, before, after, now) {
  const old = currentName(patient, now);
  const name = editedName(old ?? { use: 'official' }, before, after);
  if (!old || after.nameEdit !== 'change') return replaced(patient.name, old, name);
  const isFormerAlready = isFormer(old, now);
  return [compact({ ...name, id: undefined, period: undefined, use: 'official' }), ...replaced(patient.name, old, isFormerAlready ? old : { ...old, use: 'old' })];
}

/** @type {(address: Json, before: Values, after: Values) => Json} */
function editedAddress(address, before, after) {
  if (ADDRESS.every((key) => !after[key])) return undefined;
  const parts = ADDRESS.slice(2).filter((key) => before[key] !== after[key]).flatMap((key) => [[key, after[key]], [`_${key}`, undefined]]);
  return compact({
    ...address,
    ...Object.fromEntries(parts),
    ...(differ(before, after, ['line1', 'line2']) || isTextAddress(address)) && { line: [after.line1, after.line2, ...many(address.line).slice(2)].filter(Boolean), _line: undefined },
    // Both describe the old address, and the text would be shown instead of the new one.
    text: undefined,
    extension: many(address.extension).filter((each) => each.url !== GEOLOCATION),
  });
}

/**
 * Returns the identifiers in the rows that the user has added.
 *
 * @type {(values: Values) => Json[]}
 */
export const addedIdentifiers = (values) => Object.keys(values).filter((key) => /^number\d+$/.test(key) && values[key]).map((key) => {
  const code = values[`${key}Type`];
  const display = lookup(IDENTIFIER_TYPES, code);
  return compact({ type: display && { coding: [{ system: `${HL7}v2-0203`, code, display }] }, system: values[`${key}System`], value: values[key] });
});

/** @type {(one: Json, other: Json) => boolean} */
export const isSameIdentifier = (one, other) => one.system === other.system && one.value === other.value;

/** @type {(identifiers: Json, others: Json) => Json[]} */
export const identifiersNotIn = (identifiers, others) => many(identifiers).filter((each) => !many(others).some((other) => isSameIdentifier(each, other)));

/** @type {(patient: Json, before: Values, after: Values) => Json[]} */
function editedIdentifiers(patient, before, after) {
  const kept = many(patient.identifier).flatMap((each, index) => {
    const value = after[`identifier${index}`];
    if (value === before[`identifier${index}`]) return [each];
    return value ? [compact({ ...each, value, _value: undefined })] : [];
  });
  return addedIdentifiers(after).reduce((all, each) => [...all, ...identifiersNotIn(each, all)], kept);
}

/** @type {(patient: Json, before: Values, after: Values, now: number) => Json[]} */
const editedTelecom = (patient, before, after, now) => ['phone', 'email'].filter((system) => before[system] !== after[system]).reduce((all, system) => {
  const old = currentContact(patient, system, now);
  return replaced(all, old, after[system] && { ...old, system, value: after[system] });
}, patient.telecom);

/**
 * Applies the values of the form to a Patient. Values that the form lacks are left alone.
 *
 * @param {Json} patient
 * @param {Values} values `nameEdit` is `change` if the former name is to be kept
 * @param {number} now
 * @returns {Json} the same object if nothing has changed
 */
export function withValues(patient, values, now) {
  const before = valuesOf(patient, now);
  const after = { ...before, ...values };
  if (after.birthDate !== before.birthDate) after.birthDate = parseBirthDate(after.birthDate);
  const address = currentAddress(patient, now);
  const identifier = editedIdentifiers(patient, before, after);
  const changes = {
    ...differ(before, after, NAME) && { name: editedNames(patient, before, after, now) },
    ...differ(before, after, ['birthDate']) && { birthDate: after.birthDate, _birthDate: undefined },
    ...differ(before, after, ['gender']) && { gender: after.gender, _gender: undefined },
    ...differ(before, after, ['birthOrder']) && { multipleBirthInteger: Number(after.birthOrder) || undefined, multipleBirthBoolean: undefined },
    ...differ(before, after, ADDRESS) && { address: replaced(patient.address, address, editedAddress(address ?? { use: 'home' }, before, after)) },
    ...differ(before, after, ['phone', 'email']) && { telecom: editedTelecom(patient, before, after, now) },
    ...JSON.stringify(identifier) !== JSON.stringify(many(patient.identifier)) && { identifier },
  };
  if (Object.keys(changes).length === 0) return patient;
  // A generated narrative only repeats the elements, and would keep the wrong ones.
  return compact({ ...patient, ...changes, ...patient.text?.status === 'generated' && { text: undefined } });
}

/** @type {(values: Values, id: string, now: number) => Json} */
export function newPatient(values, id, now) {
  const patient = withValues({ resourceType: 'Patient', id }, values, now);
  return values.otherName ? { ...patient, name: [...patient.name, { use: 'usual', text: values.otherName }] } : patient;
}

/**
 * Returns whether two versions of a Patient differ in an element that the identity rules compare.
 *
 * @type {(one: Json, other: Json) => boolean}
 */
export const changesIdentity = (one, other) => ['name', 'birthDate', 'gender', 'multipleBirthInteger', 'identifier']
  .some((key) => JSON.stringify(one[key]) !== JSON.stringify(other[key]));

/**
 * Returns a message for each invalid field. A stored value that the user has not touched is never an error.
 *
 * @type {(before: Values, values: Values, now: number) => Record<string, string | false>}
 */
export function checkValues(before, values, now) {
  const { errors } = words;
  const isEdited = (/** @type {string} */ key) => Boolean(values[key]) && values[key] !== before[key];
  const hadName = Boolean(join('', NAME.map((key) => before[key])));
  const birthDate = parseBirthDate(values.birthDate);
  const systems = Object.keys(values).filter((key) => /^number\d+System$/.test(key) && values[key] && !/^[a-z][a-z0-9+.-]*:[^\s|]+$/i.test(values[key]));
  return {
    family: !values.family && !values.given && hadName && errors.name,
    nameEdit: hadName && differ(before, values, NAME) && !values.nameEdit && errors.nameEdit,
    birthDate: (Boolean(values.birthDate) === Boolean(values.birthDateUnknown) && errors.birthDateOrUnknown)
      || (isEdited('birthDate') && ((!birthDate && errors.birthDate) || (startOf(birthDate) > now && errors.future) || checkYear(birthDate, now))),
    birthOrder: isEdited('birthOrder') && !/^[1-9]$/.test(values.birthOrder) && errors.birthOrder,
    email: isEdited('email') && !/^[^\s@]+@[^\s@]+$/.test(values.email) && errors.email,
    ...Object.fromEntries(systems.map((key) => [key, errors.system])),
  };
}
