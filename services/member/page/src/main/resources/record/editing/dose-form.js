// The form that changes the dose of a medication.

import { PLANNED_DATE } from '../dialog/plausible-dates.js';
import { el } from '../element.js';
import { quiet } from '../parts.js';
import { formatConcept, formatUnit } from '../format/datatypes.js';
import { distinct } from '../format/json.js';
import { readResources } from '../readings.js';
import { termField } from '../terms/field.js';
import { checkDosage } from './add-forms.js';
import { baseOf, doseChange, doseValues, exceedsForm, KEEP, keptElements, onlyDosage, plainDose, schedule } from './dose.js';
import { checkbox, decimal, input, row, select, textArea } from './fields.js';
import { contextOf } from './forms.js';
import { allergyLine, notice, scopeSummary } from './notices.js';
import { DOSE_UNITS, FREQUENCIES, ROUTES, today } from './resources.js';
import { membersOf, scopeOf } from './tasks.js';
import { words } from './words.js';
import { leavesConflict } from './writes.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('./resources.js').Values} Values */

/** Any new dose shows whether other entries will contradict it. */
const SAMPLE_DOSE = { dose: '0.123', unit: 'mg', frequency: 'daily' };

/** A number with a unit, such as "5 mg", can be a strength. */
const AMOUNT = /\b\d[\d.,]* ?[a-zµ%]/i;

/**
 * Returns the texts of the parts of a dosage that the fields of the form do not offer.
 *
 * @type {(instruction: any, initial: Values, view: View) => Promise<{kept?: string, timing?: string}>}
 */
async function describeKept(instruction, initial, { server }) {
  const dosages = [keptElements(instruction), initial.frequency === KEEP ? { timing: schedule(instruction) } : {}];
  if (dosages.every((each) => Object.keys(each).length === 0)) return {};
  const [kept, timing] = await readResources(server, dosages.map((each) => ({ resourceType: 'MedicationStatement', dosage: [each] })));
  return { kept: kept.dosage, timing: timing.dosage };
}

/** @type {(instruction: any, initial: Values, texts: {kept?: string, timing?: string}) => unknown[]} */
function dosageFields(instruction, initial, { kept, timing = '' }) {
  /** @type {(name: 'unit' | 'frequency' | 'route', offered: object, describe: () => string) => HTMLElement} */
  function list(name, offered, describe) {
    const value = initial[name];
    return select(name, ['', ...value === KEEP ? [KEEP] : [], ...Object.keys(offered)], { value, required: name !== 'route' }, value === KEEP ? { [KEEP]: describe() } : {});
  }
  const date = (/** @type {'start' | 'end'} */ name) => input(name, { ...PLANNED_DATE, min: today(), value: initial[name] });
  return [
    row(decimal('dose', { required: true, value: initial.dose }), list('unit', DOSE_UNITS, () => formatUnit(plainDose(instruction)))),
    row(list('frequency', FREQUENCIES, () => timing), list('route', ROUTES, () => formatConcept(instruction.route))),
    checkbox('asNeeded', { checked: Boolean(initial.asNeeded) }),
    kept && quiet(words.notices.kept(kept)),
    initial.start ? row(date('start'), date('end')) : date('end'),
    select('source', ['ordered', 'reported'], { value: initial.source }),
  ];
}

/**
 * A strength in the name may not fit the new dose, so the field is open then.
 *
 * @type {(field: HTMLElement, name: string) => HTMLElement}
 */
function productField(field, name) {
  const box = el('details', { open: AMOUNT.test(name) }, el('summary', {}, words.otherProduct), field);
  box.addEventListener('invalid', () => box.setAttribute('open', ''), true);
  return box;
}

/**
 * A text that was written for the old dose can repeat it.
 *
 * @type {(initial: Values) => unknown[]}
 */
const textFields = ({ instructions, comment }) => [
  textArea('instructions', { value: instructions }),
  comment && textArea('comment', { value: comment }),
  (instructions || comment) && checkbox('textsFit', { required: true }),
];

/**
 * Returns the dosages that the form would flatten, or an empty list if its fields show all of the dosage.
 *
 * @type {(entry: Entry, base: Entry, view: View) => string[]}
 */
function flattened(entry, base, view) {
  const current = membersOf(entry, view).filter(({ role }) => role === 'current');
  const dosages = distinct(current.map((member) => member.entry.dosage));
  if (!exceedsForm(base.resource) && dosages.length <= 1) return [];
  return dosages.length > 0 ? dosages : view.record.read(base).details.slice(0, 1);
}

/**
 * Returns whether a new dose would be in conflict with other entries. The change itself overrules some of them.
 *
 * @type {(entry: Entry, view: View, initial: Values) => Promise<boolean>}
 */
async function predictConflict(entry, view, initial) {
  const [values, context] = [{ ...initial, ...SAMPLE_DOSE }, contextOf(view)];
  const writes = await doseChange(entry, view, values, context);
  const hasDecision = writes.some(({ resource }) => resource.resourceType === 'DetectedIssue');
  const predict = () => leavesConflict(view, entry, writes);
  // Without a decision, an earlier request about these writes has the response.
  return hasDecision ? predict() : context.once(predict);
}

/** @type {(entry: Entry, view: View) => Promise<import('./forms.js').Form>} */
export async function doseForm(entry, view) {
  const [scope, base] = [scopeOf('dose', entry, view), baseOf(entry, view)];
  const initial = doseValues(base, Date.now());
  const instruction = onlyDosage(base.resource);
  const [texts, hasConflict] = await Promise.all([describeKept(instruction, initial, view), predictConflict(entry, view, initial)]);
  const product = base.resource.medicationCodeableConcept ?? { text: view.record.title(base) };
  const term = termField(view, { label: words.fields.medication, kind: 'medication', required: true, value: product });
  const changedProduct = () => (term.concept() === product ? undefined : term.concept());
  const lost = flattened(entry, base, view);
  const isUnchanged = (/** @type {Values} */ values) => lost.length === 0 && !changedProduct() && Object.keys(initial).every((name) => (values[name] ?? '') === initial[name]);
  return {
    title: words.titles.dose,
    reason: 'dose changed',
    entries: scope.entries,
    replaced: membersOf(entry, view).map((member) => member.entry).filter(({ type }) => type === 'MedicationDispense'),
    hasWarnings: true,
    fields: [
      allergyLine(view),
      scopeSummary(scope, view),
      hasConflict && notice(words.notices.conflict),
      lost.length > 0 && el('div', { class: 'notice' }, el('p', {}, words.notices.flattened), lost.map((text) => el('p', {}, el('strong', {}, text))),
        checkbox('replaceDosage', { required: true })),
      dosageFields(instruction, initial, texts),
      productField(term.element, view.record.title(base)),
      textFields(initial),
      input('reason'),
      quiet(words.notices.doseChange, base.resource.dispenseRequest && ` ${words.notices.dispenseRequest}`),
    ],
    check: (values) => ({
      ...checkDosage(values),
      ...values.dose === initial.dose && values.unit === initial.unit && { dose: isUnchanged(values) && words.errors.unchanged },
    }),
    writes: (values, context) => doseChange(entry, view, values, context, changedProduct()),
  };
}
