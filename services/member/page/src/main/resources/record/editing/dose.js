// Changes the dose of a medication: stops the entries with the old dose, and derives one successor.

import { levelOf } from '../consent-terms.js';
import { codesIn, SNOMED } from '../format/datatypes.js';
import { join, many, textOf } from '../format/json.js';
import { endOf, startOf } from '../format/time.js';
import { has } from '../record.js';
import { decisionElements } from './decisions.js';
import { decision, dosage, DOSE_UNITS, FREQUENCIES, localDateTime, medication, newEntry, ROUTES, withoutEmpty } from './resources.js';
import { hasChangeableDose, isEditable, membersOf, scopeOf } from './tasks.js';
import { newVersions, stopped, UNCERTAINTY, without } from './versions.js';
import { words } from './words.js';
import { leavesConflict } from './writes.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('./resources.js').Values} Values */
/** @typedef {import('./resources.js').Context} Context */
/** @typedef {import('./writes.js').Write} Write */

/** The value of a list that keeps a unit, a timing or a route that the list does not offer. */
export const KEEP = 'keep';

/** A medication ends this long before it is stopped, so that a successor is certainly later. */
export const STOP_LEAD_MILLIS = 1000;

/** A successor would start these limits of a course again. */
const COURSE_LIMITS = /^(count|countMax|boundsDuration|boundsRange)$/;

/** The elements of a Dosage that the form replaces. */
const EDITED = /^(id|sequence|text|patientInstruction|timing|asNeeded.+|route|doseAndRate)$/;

/** The elements that describe the treatment, and not one prescription of it. */
const INHERITED = ['implicitRules', 'language', 'modifierExtension', 'reasonCode', 'reasonReference'];
const INHERITED_WITHIN_TYPE = ['category', 'courseOfTherapyType', 'substitution'];

const R5 = 'http://hl7.org/fhir/5.0/StructureDefinition/extension-';
const NICTIZ = 'http://nictiz.nl/fhir/StructureDefinition/';

/** A stopped version must end the period in the extension that holds it. A new period uses the first one. */
const PERIOD_EXTENSIONS = [`${R5}MedicationRequest.effectiveDosePeriod`, `${NICTIZ}ext-TimeInterval.Period`, `${NICTIZ}zib-Medication-PeriodOfUse`];

/** These extensions hold a dosage as text, which the successor does not keep. */
const TEXT_EXTENSIONS = [`${R5}MedicationRequest.renderedDosageInstruction`, `${R5}MedicationStatement.renderedDosageInstruction`, `${NICTIZ}ext-RenderedDosageInstruction`];

/** @type {(medicine: any, urls: string[]) => any} */
const extensionAmong = (medicine, urls) => many(medicine.extension).find(({ url }) => urls.includes(url));

/** @type {(medicine: any) => any} */
export const storedPeriod = (medicine) => medicine.effectivePeriod ?? extensionAmong(medicine, PERIOD_EXTENSIONS)?.valuePeriod;

/** @type {(medicine: any) => any[]} */
const dosagesOf = (medicine) => many(medicine.dosageInstruction ?? medicine.dosage);

/** The form cannot start from a taper or from several instructions. @type {(medicine: any) => any} */
export const onlyDosage = (medicine) => (dosagesOf(medicine).length === 1 ? dosagesOf(medicine)[0] : {});

/** @type {(instruction: any) => any} */
export function plainDose({ doseAndRate }) {
  const [amount, ...others] = many(doseAndRate);
  return others.length === 0 && amount?.doseQuantity?.value !== undefined && !amount.doseQuantity.comparator ? amount.doseQuantity : undefined;
}

/** Returns a Timing without its dates and its length, or undefined if nothing else is left. @type {(instruction: any) => any} */
export function schedule({ timing = {} }) {
  const repeat = without(without(timing.repeat ?? {}, COURSE_LIMITS), /^boundsPeriod$/);
  const rest = { ...without(timing, /^(event|repeat)$/), ...Object.keys(repeat).length > 0 && { repeat } };
  return rest.repeat || rest.code ? rest : undefined;
}

/** Returns the elements of a Dosage that the successor keeps although the form has no field for them. @type {(instruction: any) => any} */
export const keptElements = (instruction) => without(instruction, EDITED);

/** @type {(medicine: any) => any} */
const periodOf = (medicine) => ({ start: medicine.effectiveDateTime, ...storedPeriod(medicine), ...onlyDosage(medicine).timing?.repeat?.boundsPeriod });

/** @type {(date: any) => string} */
const dayOf = (date) => (textOf(date).length >= 10 ? date.slice(0, 10) : '');

/**
 * Returns whether a dosage has parts that the fields of the form do not show, and that the successor does not keep.
 *
 * @type {(medicine: any) => boolean}
 */
export function exceedsForm(medicine) {
  const instruction = onlyDosage(medicine);
  const { text, timing, doseAndRate } = instruction;
  const { end } = periodOf(medicine);
  return Boolean(dosagesOf(medicine).length > 1 || text || extensionAmong(medicine, TEXT_EXTENSIONS) || timing?.event || (end && !dayOf(end))
    || Object.keys(timing?.repeat ?? {}).some((name) => COURSE_LIMITS.test(name))
    || many(doseAndRate).some((amount) => !plainDose(instruction) || Object.keys(amount).some((name) => name.startsWith('rate'))));
}

/** @type {(timing: any) => string} */
function frequencyOf({ repeat = {}, ...others }) {
  const textOfRepeat = (/** @type {object} */ elements) => Object.entries(elements).sort().join(';');
  return Object.keys(FREQUENCIES).find((name) => Object.keys(others).length === 0 && textOfRepeat(FREQUENCIES[name]) === textOfRepeat(repeat)) ?? KEEP;
}

/** @type {(dose: any) => string} */
const unitOf = ({ unit, code }) => Object.keys(DOSE_UNITS).find((name) => DOSE_UNITS[name] === (code ?? unit) && [name, code].includes(unit ?? code)) ?? (unit ?? code ? KEEP : '');

/** @type {(route: any) => string} */
const routeOf = (route) => Object.keys(ROUTES).find((name) => codesIn(route, SNOMED).includes(ROUTES[name][0])) ?? KEEP;

/**
 * Returns the values with which the form starts. Only dates in the future apply to the successor.
 *
 * @type {(entry: Entry, now: number) => Values}
 */
export function doseValues(entry, now) {
  const medicine = entry.resource;
  const instruction = onlyDosage(medicine);
  const [dose, timing, { start, end }] = [plainDose(instruction), schedule(instruction), periodOf(medicine)];
  return {
    dose: textOf(dose?.value),
    unit: dose ? unitOf(dose) : '',
    frequency: timing ? frequencyOf(timing) : '',
    route: instruction.route ? routeOf(instruction.route) : '',
    asNeeded: instruction.asNeededBoolean === true || instruction.asNeededCodeableConcept ? 'on' : '',
    start: startOf(start) > now ? dayOf(start) : '',
    end: endOf(end) > now ? dayOf(end) : '',
    source: medicine.resourceType === 'MedicationStatement' || has(entry, 'reported') ? 'reported' : 'ordered',
    instructions: textOf(instruction.patientInstruction).trim(),
    comment: many(medicine.note).map(({ text }) => textOf(text)).join('\n').trim(),
  };
}

/** @type {(before: any, values: Values, initial: Values) => any} */
function changedDosage(before, values, initial) {
  const isKept = (/** @type {string} */ name) => (values[name] ?? '') === initial[name];
  const typed = dosage(values);
  const [amount] = typed.doseAndRate;
  const old = plainDose(before);
  const timing = isKept('frequency') ? schedule(before) : typed.timing;
  const repeat = withoutEmpty({ ...timing.repeat, boundsPeriod: typed.timing.repeat.boundsPeriod });
  return withoutEmpty({
    ...keptElements(before),
    patientInstruction: typed.patientInstruction,
    timing: { ...timing, ...Object.keys(repeat).length > 0 && { repeat } },
    ...values.asNeeded && before.asNeededCodeableConcept ? { asNeededCodeableConcept: before.asNeededCodeableConcept } : { asNeededBoolean: typed.asNeededBoolean },
    route: isKept('route') ? before.route : typed.route,
    doseAndRate: [isKept('unit') ? { doseQuantity: { ...without(old, /^value$/), value: isKept('dose') ? old.value : amount.doseQuantity.value } } : amount],
  });
}

/**
 * Returns the contained resources to which a resource refers, directly or through each other. FHIR allows no others.
 *
 * @type {(resource: any, candidates: any[]) => any[]}
 */
function referenced(resource, candidates) {
  const text = JSON.stringify(resource);
  const found = candidates.filter(({ id }) => text.includes(`"#${id}"`));
  return found.length === 0 ? [] : [...found, ...referenced(found, candidates.filter((each) => !found.includes(each)))];
}

/** @type {(type: string, prior: any) => any} */
function linkTo(type, prior) {
  const reference = { reference: `${prior.resourceType}/${prior.id}` };
  if (type === 'MedicationStatement') return { derivedFrom: [reference] };
  return prior.resourceType === type ? { priorPrescription: reference } : { supportingInformation: [reference] };
}

/**
 * Returns the entry with the new dose. It is a new prescription or statement of this user, so it has none of the earlier
 * identifiers, extensions, people, visit or dispense request.
 *
 * @type {(base: Entry, values: Values, context: Context, product?: any) => any} `product` is a concept that replaces the medication
 */
function successor(base, values, context, product) {
  const prior = context.stored(base);
  const initial = doseValues(base, context.now.getTime());
  const created = medication(values, { ...context, patient: prior.subject }, product ?? prior.medicationCodeableConcept);
  const names = [...INHERITED, ...created.resourceType === prior.resourceType ? INHERITED_WITHIN_TYPE : []];
  const isOrder = created.resourceType === 'MedicationRequest';
  const next = withoutEmpty({
    ...Object.fromEntries(names.map((name) => [name, prior[name]])),
    ...created,
    meta: prior.meta?.security && { security: prior.meta.security },
    medicationReference: !product && prior.medicationReference,
    effectivePeriod: !isOrder && !values.start && { start: localDateTime(context.now) },
    [isOrder ? 'dosageInstruction' : 'dosage']: [changedDosage(onlyDosage(prior), values, initial)],
    note: values.comment === initial.comment ? prior.note : values.comment && [{ text: values.comment }],
    ...linkTo(created.resourceType, prior),
  });
  const contained = referenced(next, many(prior.contained));
  return { ...next, ...contained.length > 0 && { contained } };
}

/**
 * Stops a medication and records its end. Without that end, it would be in conflict with a later prescription.
 *
 * @type {(medicine: any, reason: string, now: Date) => any}
 */
export function stoppedNow(medicine, reason, now) {
  const end = now.getTime() - STOP_LEAD_MILLIS;
  const [before, { start }] = [storedPeriod(medicine), periodOf(medicine)];
  const period = { ...without(before ?? {}, /^(start|end)$/), ...startOf(before?.start ?? start) <= end && { start: before?.start ?? start }, end: localDateTime(new Date(end)) };
  const next = stopped(medicine, { reason });
  if (medicine.resourceType === 'MedicationStatement') return { ...without(next, /^effectiveDateTime$/), effectivePeriod: period };
  const extension = many(next.extension).map((each) => (before && each.valuePeriod === before ? { ...each, valuePeriod: period } : each));
  return { ...next, extension: before ? extension : [...extension, { url: PERIOD_EXTENSIONS[0], valuePeriod: period }] };
}

/** @type {(medicine: any, now: Date) => boolean} */
export const hasPastEnd = (medicine, now) => endOf(storedPeriod(medicine)?.end ?? periodOf(medicine).end) <= now.getTime();

/**
 * Undoes `stoppedNow`, and keeps what has changed since, such as a comment.
 *
 * @type {(medicine: any, earlier: any) => any} `earlier` is the version before the stop
 */
export function restored(medicine, earlier) {
  const names = /^_?(status|statusReason|effectiveDateTime|effectivePeriod)$/;
  const isChangedByStop = (/** @type {{url: string}} */ { url }) => [...PERIOD_EXTENSIONS, UNCERTAINTY].includes(url);
  const extension = [...many(medicine.extension).filter((each) => !isChangedByStop(each)), ...many(earlier.extension).filter(isChangedByStop)];
  return {
    ...without(without(medicine, names), /^extension$/),
    ...Object.fromEntries(Object.entries(earlier).filter(([name]) => names.test(name))),
    ...extension.length > 0 && { extension },
  };
}

/**
 * Returns the entry of a line from which the successor is derived. If a shared entry states the medication, the successor
 * is shared too, because the other organizations would otherwise see only that the medication was stopped.
 *
 * @type {(entry: Entry, view: View) => Entry}
 */
export function baseOf(entry, view) {
  const rank = (/** @type {Entry} */ { type, resource, restricted }) => 4 * Number(Boolean(levelOf({ resource, restricted })))
    + 2 * Number(dosagesOf(resource).length === 0) + Number(type !== 'MedicationRequest');
  return membersOf(entry, view).filter(hasChangeableDose).map((member) => member.entry).filter((each) => isEditable(each, view))
    .sort((one, other) => rank(one) - rank(other))[0];
}

/**
 * Returns the successor and the stopped versions.
 *
 * @type {(entry: Entry, view: View, values: Values, context: Context, product?: any) => Write[]}
 */
function doseVersions(entry, view, values, context, product) {
  const base = baseOf(entry, view);
  const next = newEntry(base.card, successor(base, values, context, product));
  const others = scopeOf('dose', entry, view).entries.filter((each) => each !== base);
  const stop = newVersions([base, ...others], (medicine, { reason }, { now }) => stoppedNow(medicine, join(': ', [words.notes.doseChanged, reason]), now));
  return [next, ...stop(values, context)];
}

/**
 * Returns the dispenses and the ended entries of a line, which a dose change can overrule.
 *
 * @type {(entry: Entry, view: View) => Entry[]}
 */
const outdatedEntries = (entry, view) => membersOf(entry, view)
  .filter((member) => member.entry.type === 'MedicationDispense' || member.reading.group === 'past').map((member) => member.entry);

/**
 * Returns all writes of a dose change. If a dispense or an already ended entry of the line would contradict the successor,
 * a decision that overrules it follows the versions.
 *
 * @type {(entry: Entry, view: View, values: Values, context: Context, product?: any) => Promise<Write[]>}
 */
export async function doseChange(entry, view, values, context, product) {
  const writes = doseVersions(entry, view, values, context, product);
  const outdated = outdatedEntries(entry, view);
  if (outdated.length === 0 || !await context.once(() => leavesConflict(view, entry, writes))) return writes;
  const [next] = writes;
  const elements = decisionElements('settled', [/** @type {Entry} */ (next)], outdated);
  return [...writes, newEntry(next.card, decision(elements, { reason: words.notes.doseChanged }, { ...context, patient: baseOf(entry, view).resource.subject }))];
}
