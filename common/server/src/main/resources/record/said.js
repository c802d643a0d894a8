// FHIR's values in words for people: names, dates, amounts, doses.

import { language, words } from './words.js';

/** What FHIR has as a list; files of other systems may have a single value there. */
export const many = (value) => [value ?? []].flat();

const DAY = /^\d{4}(-\d\d){0,2}$/;

/** A date as people write it; a year or month stays one, and a day is the same in every time zone. */
export function day(text) {
  if (!text) return '';
  if (!DAY.test(text)) return /^\d{4}-\d\d-\d\dT/.test(text) ? moment(text, { dateStyle: 'medium' }) : String(text);
  if (text.length === 4) return text;
  return moment(`${text}-01`.slice(0, 10), text.length === 7 ? { month: 'long', year: 'numeric', timeZone: 'UTC' } : { dateStyle: 'medium', timeZone: 'UTC' });
}

export const time = (at) => moment(at, { dateStyle: 'medium', timeStyle: 'short' });

/** Formats a FHIR dateTime, with its time of day if it has one. */
export const dayOrTime = (text) => (String(text).includes('T') ? time(text) : day(text));

const formats = new Map();

/** One for each form: a browser takes as long to make it as to write a thousand numbers with it. */
function format(Kind, form) {
  const name = JSON.stringify(form);
  if (!formats.has(name)) formats.set(name, new Kind(language, form));
  return formats.get(name);
}

function moment(at, form) {
  const date = new Date(at);
  return Number.isNaN(date.getTime()) ? String(at) : format(Intl.DateTimeFormat, form).format(date);
}

/** A dose of 0.125 mg is not one of 0.13 mg. */
export const number = (value) => (typeof value === 'number' ? format(Intl.NumberFormat, { maximumSignificantDigits: 15 }).format(value) : String(value));

export function money(sum) {
  if (sum?.value === undefined) return '';
  if (typeof sum.value !== 'number' || !/^[A-Z]{3}$/.test(sum.currency ?? '')) return [number(sum.value), sum.currency].filter(Boolean).join(' ');
  return format(Intl.NumberFormat, { style: 'currency', currency: sum.currency }).format(sum.value);
}

export const quantity = (value) => (value?.value === undefined ? '' : [value.comparator, number(value.value), (value.unit ?? value.code)?.replace(/[{}]/g, '')].filter(Boolean).join(' '));

export const range = ({ low, high }) => (low && high ? `${quantity(low)} – ${quantity(high)}` : (low && `≥ ${quantity(low)}`) || (high && `≤ ${quantity(high)}`) || '');

const ratio = ({ numerator, denominator }) => [numerator, denominator].map(quantity).join(denominator?.unit ?? denominator?.code ? ' / ' : ':');

export const code = (concept) => many(concept?.coding)[0]?.code;

/** What a CodeableConcept or Coding says. */
export function concept(value) {
  const coding = many(value?.coding).find((each) => each.display) ?? many(value?.coding)[0];
  return value?.text ?? value?.display ?? coding?.display ?? words.codes[coding?.code ?? value?.code] ?? coding?.code ?? value?.code ?? '';
}

export const person = (name) => name?.text ?? [name?.prefix, name?.given, name?.family, name?.suffix].flat().filter(Boolean).join(' ');

const isEarlier = (name) => ['old', 'maiden'].includes(name.use);

/** What a Patient is called today. */
export function called(patient) {
  const names = many(patient.name);
  return person(names.find((each) => each.use === 'official' && !each.period?.end) ?? names.find((each) => !isEarlier(each)) ?? names[0]);
}

export const address = (value) => value.text ?? [...many(value.line), [value.postalCode, value.city].filter(Boolean).join(' '), value.state, value.country].filter(Boolean).join(', ');

const upTo = (least, most) => (most ? `${number(least)}–${number(most)}` : least);

function timing({ repeat = {}, code: named } = {}) {
  const unit = words.every[repeat.periodUnit];
  const often = unit && repeat.period ? words.often(upTo(repeat.frequency ?? 1, repeat.frequencyMax), upTo(repeat.period, repeat.periodMax), unit) : concept(named);
  return [often, ...[repeat.dayOfWeek, repeat.when, repeat.timeOfDay].flatMap(many).map((each) => words.whenTaken[each] ?? each), repeat.boundsPeriod?.end && words.until(day(repeat.boundsPeriod.end))];
}

/** Such as "5 mg, 2 × a day". */
export function dose(value) {
  const amount = many(value.doseAndRate)[0] ?? {};
  const amounts = [amount.doseQuantity, amount.doseRange, amount.rateQuantity, amount.rateRange, amount.rateRatio].map(said);
  const needed = value.asNeededCodeableConcept ? `${words.asNeeded}: ${concept(value.asNeededCodeableConcept)}` : value.asNeededBoolean && words.asNeeded;
  const exact = [...amounts, ...timing(value.timing), needed, value.maxDosePerPeriod && words.atMost(ratio(value.maxDosePerPeriod))];
  return [value.text, exact.filter(Boolean).join(', ')].filter(Boolean).join(' · ');
}

const period = (value) => [value.start, value.end].map(day).filter((text, at, all) => text && text !== all[at - 1]).join(' – ');

/** The name of a field; of one that has none here, FHIR's own, as words. */
export const field = (name) => words.fields[name] ?? name.replace(/([A-Z])/g, ' $1').toLowerCase();

/** Any value of FHIR in words, by its shape. */
export function said(value) {
  if (value === undefined || value === null) return '';
  if (Array.isArray(value)) return [...new Set(value.map(said))].filter(Boolean).join('; ');
  if (typeof value !== 'object') return words.codes[value] ?? (/^\d{4}-\d\d(-\d\d|$)/.test(value) ? day(value) : String(value));
  if (value.family || value.given) return person(value);
  if (value.line || value.city) return address(value);
  if (value.timing || value.doseAndRate || value.asNeededBoolean || value.asNeededCodeableConcept) return dose(value);
  if (value.numerator) return ratio(value);
  if ((value.low || value.high) && !value.text) return range(value);
  if (value.currency) return money(value);
  if (typeof value.value === 'number' || value.unit) return quantity(value);
  if (value.coding || (value.code && value.system)) return concept(value);
  if (value.start || value.end) return period(value);
  if (value.system && value.value) return value.value;
  if (value.reference || value.identifier) return value.display ?? said(value.identifier) ?? value.reference;
  if (value.text && typeof value.text === 'string') return value.text;
  return Object.entries(value).filter(([key]) => key !== 'extension' && key !== 'id').map(([, inner]) => said(inner)).filter(Boolean).join(', ');
}
