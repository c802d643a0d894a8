// Builds an Observation from the values of the result form, and derives the corrected version of a stored one.

import { codesIn, formatChoice, formatConcept, formatUnit, HL7, LOINC } from '../format/datatypes.js';
import { decimalPlaces } from '../format/decimals.js';
import { choice, join, many, textOf } from '../format/json.js';
import { recordedTime } from '../format/recorded-time.js';
import { OVERRIDE } from '../format/warning-override.js';
import { exactNumber } from '../server.js';
import { language } from '../words.js';
import { concept, localDateTime, parseDecimal, UCUM, VITAL_SIGNS, withoutEmpty } from './resources.js';
import { without, withNote, withoutDoubts, withoutExtension } from './versions.js';
import { words } from './words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('./resources.js').Values} Values */
/** @typedef {import('./resources.js').Context} Context */

/** The codes of HL7's ObservationInterpretation that the forms offer. */
export const FLAGS = ['N', 'L', 'H', 'A', 'LL', 'HH', 'AA', 'NEG', 'POS', 'S', 'I', 'R'];

const SEPARATOR = language === 'de' ? ',' : '.';
const COMPARATOR = /^(<=|>=|<|>|≤|≥)?\s*(.*)$/s;

/** A text that is meant as a number, even if it is malformed or is followed by a unit. */
const NUMERIC = /^[<>=≤≥\s+−-]*[.,]?\d[\d.,\s]*([a-zµ%°/]\S*)?$/i;

/**
 * Returns a typed number as the text of a JSON number, or null. Values such as a pH of 7.352 have three decimals, so these
 * are accepted after the decimal separator of the page's language.
 *
 * @type {(text: string) => string | null}
 */
export function parseSigned(text) {
  const digits = text.replace(/^[-−]/, '');
  const hasThreeDecimals = /^[1-9]\d{0,2}[.,](?!000)\d{3}$/.test(digits) && digits.includes(SEPARATOR);
  const number = hasThreeDecimals ? digits.replace(',', '.') : parseDecimal(digits);
  return number && (digits === text ? number : `-${number}`);
}

/** @type {(text: string) => {comparator?: string, value: any} | null} */
function parseQuantity(text) {
  const [, comparator, rest] = COMPARATOR.exec(text) ?? [];
  const number = parseSigned(rest);
  return number === null ? null : { value: exactNumber(number), ...comparator && { comparator: comparator.replace('≤', '<=').replace('≥', '>=') } };
}

/**
 * Returns the limits of a range such as 5-10 as the texts of JSON numbers, or null.
 *
 * @type {(text: string) => string[] | null}
 */
function parseRange(text) {
  const limits = /^([\d.,]+)\s*[-–]\s*([\d.,]+)$/.exec(text)?.slice(1).map(parseSigned);
  return limits?.every(Boolean) ? limits.map(String) : null;
}

/**
 * Returns the element `value[x]` for a number or a range, or null for a text. Without a unit, "1-2" can be a grade or a name.
 *
 * @type {(text: string, unit: any) => {valueQuantity?: any, valueRange?: any} | null}
 */
function measuredValue(text, unit) {
  const number = parseQuantity(text);
  if (number) return { valueQuantity: { ...number, ...unit } };
  const [low, high] = (Object.keys(unit).length > 0 && parseRange(text)) || [];
  return low ? { valueRange: { low: { value: exactNumber(low), ...unit }, high: { value: exactNumber(high), ...unit } } } : null;
}

/**
 * Checks the fields of one value. A malformed number is never stored as a text, which no range would be compared with.
 *
 * @type {(values: Values, suffix: string) => import('./forms.js').Errors}
 */
export function checkValue(values, suffix) {
  const [value, unit] = [values[`value${suffix}`], values[`unit${suffix}`]];
  if (!value) return { [`value${suffix}`]: words.errors.required };
  if (parseSigned(COMPARATOR.exec(value)?.[2] ?? '')) return {};
  const [low, high] = (unit && parseRange(value)) || [];
  if (low) return { [`value${suffix}`]: Number(low) > Number(high) && words.errors.rangeOrder };
  return NUMERIC.test(value) ? { [`value${suffix}`]: words.errors.resultNumber } : { [`unit${suffix}`]: Boolean(unit) && words.errors.textWithUnit };
}

/** @type {(values: Values) => import('./forms.js').Errors} */
export function checkRange({ low, high }) {
  const [min, max] = [low, high].map((text) => (text ? parseSigned(text) : ''));
  return { low: min === null && words.errors.limit, high: (max === null && words.errors.limit) || (Boolean(min && max) && Number(min) > Number(max) && words.errors.rangeOrder) };
}

/**
 * A unit gets a UCUM code only if it is the usual unit of the test or the unit of a vital sign.
 *
 * @type {(unit: string, usual?: string) => any}
 */
function unitElements(unit, usual) {
  const known = [...usual ? [[usual, formatUnit({ code: usual })]] : [], ...Object.values(VITAL_SIGNS).flatMap(({ units }) => units)];
  const [code] = known.find(([each, label]) => unit === each || unit === label) ?? [];
  return withoutEmpty({ unit, system: code && UCUM, code });
}

/** @type {(values: Values, unit: any) => any} */
function rangeElement({ low, high }, unit) {
  const limit = (/** @type {string} */ text) => text && { value: exactNumber(String(parseSigned(text))), ...unit };
  return (low || high) && [withoutEmpty({ low: limit(low), high: limit(high) })];
}

/** @type {(flag: string) => any} */
const flagElement = (flag) => FLAGS.includes(flag) && [concept(`${HL7}v3-ObservationInterpretation`, flag)];

/** @type {(values: Values) => string} */
export const collectionTime = ({ day, time }) => (day && time ? localDateTime(new Date(`${day}T${time}`)) : day);

/**
 * @param {Values} values
 * @param {import('./resources.js').PatientContext} context
 * @param {{code: any, unit?: string, isVitalSign?: boolean}} test the concept of the test, and its usual unit
 */
export function result(values, { patient, user, now }, { code, unit: usual, isVitalSign }) {
  const unit = unitElements(values.unit, usual);
  return withoutEmpty({
    resourceType: 'Observation',
    status: values.status,
    category: [concept(`${HL7}observation-category`, isVitalSign ? 'vital-signs' : 'laboratory')],
    code,
    subject: patient,
    effectiveDateTime: collectionTime(values),
    issued: localDateTime(now),
    performer: [user],
    ...measuredValue(values.value, unit) ?? { valueString: values.value },
    interpretation: flagElement(values.flag),
    note: values.comment && [{ text: values.comment }],
    referenceRange: rangeElement(values, unit),
  });
}

/** @type {(quantity: any) => string} */
function numberText(quantity) {
  const places = decimalPlaces(quantity);
  return (places ? quantity.value.toFixed(places) : textOf(quantity?.value)).replace('.', SEPARATOR);
}

/** Returns whether a value is a range that the fields of the form can express. @type {(holder: any) => boolean} */
const isPlainRange = ({ valueRange: { low, high } = {} }) => low?.value >= 0 && high?.value >= 0 && formatUnit(low) !== '' && formatUnit(low) === formatUnit(high);

/** Returns the quantity that has the unit of a value. @type {(holder: any) => any} */
const quantityOf = (holder) => (isPlainRange(holder) ? holder.valueRange.low : holder.valueQuantity);

/** @type {(holder: any) => string} */
function valueText(holder) {
  if (isPlainRange(holder)) return `${numberText(holder.valueRange.low)}-${numberText(holder.valueRange.high)}`;
  const { type, value } = choice(holder, 'value') ?? {};
  if (type === 'Quantity') return textOf(value.comparator) + numberText(value);
  return (textOf(value) || formatChoice(holder, 'value')).trim();
}

/**
 * Returns whether two limits in the unit of the value say all that the reference ranges say.
 *
 * @type {(observation: any) => boolean}
 */
export const hasPlainRange = (observation) => many(observation.referenceRange).length <= 1 && Object.entries(many(observation.referenceRange)[0] ?? {})
  .every(([name, limit]) => ['low', 'high'].includes(name) && !limit.comparator && ['', formatUnit(quantityOf(observation))].includes(formatUnit(limit)));

/**
 * Returns an Observation and its components, each with the suffix of the names of its fields.
 *
 * @type {(observation: any) => {holder: any, suffix: string, hasValue: boolean}[]}
 */
export const partsOf = (observation) => [
  { holder: observation, suffix: '', hasValue: Boolean(choice(observation, 'value')) || !(observation.component || observation.hasMember) },
  ...many(observation.component).map((holder, index) => ({ holder, suffix: `-${index}`, hasValue: true })),
];

/** @type {(observation: any) => string} */
const resultDate = ({ effectiveDateTime, effectivePeriod, effectiveInstant, effectiveTiming, issued }) => textOf(
  effectiveDateTime ?? effectivePeriod?.start ?? effectivePeriod?.end ?? effectiveInstant ?? effectiveTiming?.event?.[0] ?? issued);

/**
 * Returns the values with which the correction form starts.
 *
 * @type {(observation: any) => Values}
 */
export function resultValues(observation) {
  const { day, instant } = recordedTime(resultDate(observation));
  const time = instant === undefined ? day : localDateTime(new Date(instant));
  const range = hasPlainRange(observation) ? many(observation.referenceRange)[0] : undefined;
  return {
    ...Object.fromEntries(partsOf(observation).flatMap(({ holder, suffix }) => [
      [`value${suffix}`, valueText(holder)], [`unit${suffix}`, textOf(quantityOf(holder)?.unit ?? quantityOf(holder)?.code).trim()]])),
    low: numberText(range?.low),
    high: numberText(range?.high),
    day: time.length >= 10 ? time.slice(0, 10) : '',
    time: time.slice(11, 16),
  };
}

/** @type {(values: Values, initial: Values, ...names: string[]) => boolean} */
export const isChanged = (values, initial, ...names) => names.some((name) => (values[name] ?? '') !== initial[name]);

/**
 * Returns the names of the limits that would keep their number under another unit, although the user has not confirmed that.
 *
 * @type {(values: Values, initial: Values) => string[]}
 */
export const relabeledLimits = (values, initial) => (isChanged(values, initial, 'unit') && !values.rangeFits
  ? ['low', 'high'].filter((name) => values[name] && !isChanged(values, initial, name)) : []);

/** @type {(quantity: any) => any} */
const unitOf = (quantity) => withoutEmpty({ unit: quantity?.unit, system: quantity?.system, code: quantity?.code });

/**
 * Applies the fields of one value. A flag stays only if the user has chosen that, and a range only in the same unit.
 *
 * @type {(holder: any, suffix: string, values: Values, initial: Values) => any}
 */
function correctedPart(holder, suffix, values, initial) {
  const [text, unit, flag] = ['value', 'unit', 'flag'].map((name) => values[name + suffix] ?? '');
  const interpretation = flagElement(flag);
  const flagged = flag === 'keep' ? holder : { ...without(holder, /^interpretation$/), ...interpretation && { interpretation } };
  if (!isChanged(values, initial, `value${suffix}`, `unit${suffix}`)) return flagged;
  const hasNewUnit = isChanged(values, initial, `unit${suffix}`);
  const rest = without(flagged, hasNewUnit ? /^(value.+|dataAbsentReason|referenceRange)$/ : /^(value.+|dataAbsentReason)$/);
  const nextUnit = hasNewUnit ? unitElements(unit) : unitOf(quantityOf(holder));
  const value = isChanged(values, initial, `value${suffix}`) || !holder.valueQuantity
    ? measuredValue(text, nextUnit) : { valueQuantity: { ...without(holder.valueQuantity, /^(unit|system|code)$/), ...nextUnit } };
  if (!value) return { ...rest, ...holder.valueCodeableConcept ? { valueCodeableConcept: { text } } : { valueString: text } };
  return { ...rest, ...value.valueRange ? value : { valueQuantity: { ...withoutEmpty({ extension: holder.valueQuantity?.extension }), ...value.valueQuantity } } };
}

/** @type {(component: any) => string} */
const componentKey = ({ code }) => codesIn(code, LOINC)[0] ?? textOf(many(code?.coding)[0]?.code ?? formatConcept(code));

/**
 * The copy of a result from another source can list the components in another order.
 *
 * @type {(components: any[], shown: any, values: Values, initial: Values) => any[]}
 */
function correctedComponents(components, shown, values, initial) {
  const keys = many(shown.component).map(componentKey);
  return components.map((each, position) => {
    const index = keys[position] === componentKey(each) ? position : keys.indexOf(componentKey(each));
    return index < 0 ? each : correctedPart(each, `-${index}`, values, initial);
  });
}

/** @type {(shown: Entry, hasNewTime: boolean) => string} */
const earlierResult = ({ resource, reading, result: earlier }, hasNewTime) => join(', ', [
  earlier?.value, (reading?.severity || resource.interpretation) && earlier?.interpretation, hasNewTime && resultDate(resource),
]);

/**
 * Returns the corrected version of an Observation, whose note states the earlier value. The narrative and the override of a
 * clinical warning were about the earlier value, and are left out.
 *
 * @param {any} stored
 * @param {Values} values
 * @param {Context} context
 * @param {Entry} origin the copy of the result from which the form started
 */
export function corrected(stored, values, context, origin) {
  const shown = origin.resource;
  const initial = resultValues(shown);
  const hasNewTime = isChanged(values, initial, 'day', 'time');
  const next = withoutExtension(withoutDoubts(without(correctedPart(stored, '', values, initial), hasNewTime ? /^(text|effective.+)$/ : /^text$/)), OVERRIDE);
  const changes = {
    status: 'corrected',
    issued: localDateTime(context.now),
    ...hasNewTime && { effectiveDateTime: collectionTime(values) },
    ...stored.component && { component: correctedComponents(many(stored.component), shown, values, initial) },
    ...hasPlainRange(shown) && isChanged(values, initial, 'low', 'high', 'unit') && { referenceRange: rangeElement(values, unitOf(quantityOf(next))) || undefined },
  };
  const version = Object.fromEntries(Object.entries({ ...next, ...changes }).filter(([, value]) => value !== undefined));
  return withNote(version, words.notes.corrected(earlierResult(origin, hasNewTime), values.reason), context);
}
