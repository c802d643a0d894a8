// The forms that enter a result, correct one, and mark one as entered in error.

import { PAST_DATE } from '../dialog/plausible-dates.js';
import { el } from '../element.js';
import { entryName, instantOf } from '../entries.js';
import { quiet } from '../parts.js';
import { formatConcept, formatUnit } from '../format/datatypes.js';
import { many } from '../format/json.js';
import { startOf } from '../format/time.js';
import { terms } from '../format/words.js';
import { readResources } from '../readings.js';
import { termField } from '../terms/field.js';
import { addForm } from './add-forms.js';
import { checkbox, input, row, select, textArea } from './fields.js';
import { notice, scopeSummary } from './notices.js';
import { today } from './resources.js';
import { checkRange, checkValue, collectionTime, corrected, FLAGS, hasPlainRange, isChanged, partsOf, relabeledLimits, result, resultValues } from './results.js';
import { scopeOf } from './tasks.js';
import { newVersions, withdrawn } from './versions.js';
import { words } from './words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('./forms.js').Form} Form */
/** @typedef {import('./forms.js').Errors} Errors */
/** @typedef {import('./resources.js').Values} Values */
/** @typedef {ReturnType<typeof partsOf>[number]} Part */

/** @type {(initial: Values, suffix: string, required: boolean) => HTMLElement} */
function valueRow(initial, suffix, required) {
  const [value, unit] = ['value', 'unit'].map((name) => ({ name: name + suffix, value: initial[name + suffix] ?? '' }));
  return row((value.value.includes('\n') ? textArea : input)('value', { ...value, required }), input('unit', unit));
}

/** @type {(initial: Values) => HTMLElement} */
const rangeRow = ({ low = '', high = '' }) => row(input('low', { value: low }), input('high', { value: high }));

/** @type {(initial: Values, required: boolean) => HTMLElement} */
const timeRow = ({ day, time }, required) => row(
  input('day', { ...PAST_DATE, value: day, required }), input('time', { type: 'time', value: time }));

/** @type {(values: Values) => Errors} */
const checkTime = (values) => ({ day: (!values.day && words.errors.required) || (startOf(collectionTime(values)) > Date.now() && words.errors.future) });

/**
 * A stored flag was given for the earlier value, so the user must decide on it.
 *
 * @type {(flag: string | undefined, suffix: string) => HTMLElement}
 */
const flagField = (flag, suffix) => select('flag', ['', ...flag ? ['keep', 'none'] : [], ...FLAGS], { name: `flag${suffix}`, required: Boolean(flag) },
  { ...terms.interpretations, keep: words.keepFlag(flag ?? '') });

/**
 * Returns whether the service lists a test among the vital signs. A test without a code is never one of them.
 *
 * @type {(code: any, view: View) => Promise<boolean>}
 */
async function isVitalSign(code, { server, record }) {
  if (!code.coding) return false;
  const [test] = await readResources(server, [{ resourceType: 'Observation', code }]);
  return record.read(test).group === 'vital-signs';
}

/** @type {(view: View, patient: Entry) => Form} */
export function resultForm(view, patient) {
  const term = termField(view, { label: words.fields.test, kind: 'test', required: true });
  const values = valueRow({}, '', true);
  const unit = values.querySelectorAll('input')[1];
  // A unit that the user has typed stays.
  term.element.addEventListener('input', () => unit.setAttribute('value', formatUnit({ code: term.unit() })));
  /** @type {(typed: Values, context: import('./resources.js').PatientContext) => Promise<any>} */
  const build = async (typed, context) => result(typed, context, {
    code: term.concept(), unit: term.unit(), isVitalSign: await context.once(() => isVitalSign(term.concept(), view)),
  });
  return addForm('result', patient, build, {
    fields: [
      term.element, values, quiet(words.notices.resultValue), rangeRow({}), row(flagField(undefined, ''), select('status', ['final', 'preliminary'])),
      timeRow({ day: today(), time: '' }, true), textArea('comment'),
    ],
    check: (typed) => ({ ...checkValue(typed, ''), ...checkRange(typed), ...checkTime(typed) }),
    hasWarnings: true,
  });
}

/**
 * Returns the texts of the flag and the ranges that each part of a result has stored. The values are left out, because the
 * service would add its own comparison with the range.
 *
 * @type {(parts: Part[], view: View) => Promise<import('../entries.js').Result[]>}
 */
async function describeParts(parts, { server }) {
  const needsText = (/** @type {Part} */ { holder, suffix }) => holder.interpretation || (holder.referenceRange && (suffix || !hasPlainRange(holder)));
  if (!parts.some(needsText)) return parts.map(() => ({}));
  const resources = parts.map(({ holder: { interpretation, referenceRange } }) => ({ resourceType: 'Observation', interpretation, referenceRange }));
  return (await readResources(server, resources)).map((each) => each.result ?? {});
}

/**
 * Returns a checkbox that appears while the unit differs from the one for which the reference range was given.
 *
 * @type {(valueFields: HTMLElement, initial: Values) => HTMLElement}
 */
function rangeConfirmation(valueFields, initial) {
  const unit = /** @type {HTMLInputElement} */ (valueFields.querySelector('[name=unit]'));
  const place = el('div', { hidden: true });
  unit.addEventListener('input', () => {
    place.hidden = unit.value.trim() === initial.unit;
    place.replaceChildren(checkbox('rangeFits'));
  });
  return place;
}

/** @type {(part: Part, initial: Values, texts: import('../entries.js').Result) => unknown} */
function partFields({ holder, suffix, hasValue }, initial, { flags, range = '' }) {
  const hasRangeFields = !suffix && hasPlainRange(holder) && (hasValue || holder.referenceRange);
  const valueFields = hasValue && valueRow(initial, suffix, Boolean(initial[`value${suffix}`]));
  const fields = [
    valueFields,
    hasRangeFields ? [rangeRow(initial), valueFields && (initial.low || initial.high) && rangeConfirmation(valueFields, initial)] : holder.referenceRange && quiet(words.notices.rangeKept(range)),
    ((!suffix && hasValue) || holder.interpretation) && flagField(flags, suffix),
  ];
  return suffix ? el('fieldset', { class: 'form-part' }, el('legend', {}, formatConcept(holder.code)), fields) : fields;
}

/** @type {(observation: any, initial: Values, values: Values) => Errors} */
function checkCorrection(observation, initial, values) {
  const parts = partsOf(observation);
  const isEdited = isChanged(values, initial, ...Object.keys(initial)) || parts.some(({ suffix }) => !['', 'keep'].includes(values[`flag${suffix}`] ?? ''));
  return {
    ...Object.assign({}, ...parts.filter(({ suffix }) => isChanged(values, initial, `value${suffix}`, `unit${suffix}`)).map(({ suffix }) => checkValue(values, suffix))),
    ...isChanged(values, initial, 'low', 'high', 'unit') && checkRange(values),
    ...Object.fromEntries(relabeledLimits(values, initial).map((name) => [name, words.errors.rangeUnit])),
    ...isChanged(values, initial, 'day', 'time') && checkTime(values),
    reason: !isEdited && words.errors.unchanged,
  };
}

/**
 * Names the reports and the earlier results that a change of a result leaves as they are.
 *
 * @type {(entries: Entry[], view: View) => unknown[]}
 */
function relatedNotices(entries, { record }) {
  const names = new Set(entries.map(entryName));
  const isChanging = (/** @type {Entry | undefined} */ entry) => entry !== undefined && names.has(entryName(entry));
  /** @type {Entry[]} */
  const reports = record.of('DiagnosticReport').filter((/** @type {Entry} */ report) => (report.resource.conclusion || report.resource.conclusionCode || report.resource.presentedForm)
    && many(report.resource.result).some((reference) => isChanging(record.target(report, reference))));
  // The results of one time are always on the same page.
  const series = record.series().find((each) => each.entries.some(isChanging));
  const replaced = (series?.corrected ?? []).filter((each) => !isChanging(each) && instantOf(each) === instantOf(entries[0]));
  return [
    reports.map((report) => notice(words.notices.report(record.title(report)))),
    !record.isComplete('DiagnosticReport') && notice(words.notices.olderReports),
    replaced.map((each) => notice(words.notices.replacedResult(each.result?.value ?? ''))),
  ];
}

/** @type {(entry: Entry, view: View) => Promise<Form>} */
export async function correctionForm(entry, view) {
  const scope = scopeOf('correct', entry, view);
  const [shown] = scope.entries;
  const [initial, parts] = [resultValues(shown.resource), partsOf(shown.resource)];
  const texts = await describeParts(parts, view);
  return {
    title: words.titles.correct,
    reason: 'result corrected',
    entries: scope.entries,
    hasWarnings: true,
    fields: [
      scopeSummary(scope, view), relatedNotices(scope.entries, view), parts.map((part, index) => partFields(part, initial, texts[index])),
      timeRow(initial, Boolean(initial.day)), input('requiredReason', { name: 'reason', required: true }),
      quiet(words.notices.correction, scope.entries.some(({ resource }) => resource.text) && ` ${words.notices.narrative}`),
    ],
    check: (values) => checkCorrection(shown.resource, initial, values),
    writes: newVersions(scope.entries, (stored, values, context) => corrected(stored, values, context, shown)),
  };
}

/** @type {(entry: Entry, view: View) => Form} */
export function withdrawalForm(entry, view) {
  const scope = scopeOf('withdraw', entry, view);
  return {
    title: words.titles.withdraw,
    submit: words.titles.withdraw,
    reason: 'entered in error',
    entries: scope.entries,
    fields: [scopeSummary(scope, view), relatedNotices(scope.entries, view), input('requiredReason', { name: 'reason', required: true }), quiet(words.notices.withdrawal)],
    writes: newVersions(scope.entries, withdrawn),
  };
}
