// The lines and the result tables of the readable summary. Their content comes from the record's reconciled readings.

import { currentEntries, rivalsOf, sourceName, sourceNames } from '../attribution.js';
import { terms } from '../chart/line-words.js';
import { warningsOf } from '../clinical-warnings/rows.js';
import { heading, isFinding } from '../clinical-warnings/warning.js';
import { levelOf } from '../consent-terms.js';
import { groupBy, instantOf } from '../entries.js';
import { codesIn, HL7 } from '../format/datatypes.js';
import { distinct, join } from '../format/json.js';
import { DAY_MILLIS } from '../format/time.js';
import { words as shared } from '../words.js';
import { tag } from './markup.js';
import { words } from './readable-words.js';

/** @typedef {import('../view.js').Entry & {awaiting?: string[]}} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('../clinical-warnings/rows.js').RecordWarnings} RecordWarnings */
/** @typedef {import('../lines.js').Series} Series */

/** A result is recent if it is at most this much older than the patient's newest result. */
const RECENT_MILLIS = 365 * DAY_MILLIS;

const QUESTIONNAIRES = ['survey', 'social-history'];

/** The names of SNOMED CT concepts end with their place in its hierarchy, which means nothing to a patient. */
const SEMANTIC_TAG = / \((disorder|finding|situation|procedure|substance|organism|physical object|morphologic abnormality|regime\/therapy|person|product)\)/g;

/** The names of LOINC tests have the kind of quantity in brackets. The unit of the value says the same. */
const LOINC_PROPERTY = / \[(?:(?:Mass|Moles|#|Units|Enzymatic activity|Volume Rate)\/\w+|Entitic \w+|Volume Fraction|Ratio|Presence)\]/g;

/** @type {(text: string) => string} */
export const plain = (text) => text.replace(SEMANTIC_TAG, '').replace(LOINC_PROPERTY, '');

/** @type {(entry: Entry, view: View) => string[]} */
const qualifiers = (entry, { record }) => distinct([...record.read(entry).labels, levelOf(entry) && words.confidential, entry.awaiting && words.pending]);

/** @type {(entry: Entry, view: View) => unknown} */
export const labelsOf = (entry, view) => qualifiers(entry, view).map((text) => [' ', tag('span.label', `(${plain(text)})`)]);

/** @type {(entry: Entry, view: View) => unknown} */
const notesOf = (entry, { record }) => record.read(entry).notes.map((text) => tag('div.note', words.comment(text)));

/** @type {(entries: Entry[], view: View) => string} */
const recorders = (entries, view) => shared.recordedBy(sourceNames(entries.flatMap(currentEntries), view));

/** @type {(entry: Entry, view: View) => unknown} */
function variantsOf(shown, view) {
  const textOf = (/** @type {import('../entries.js').Reading} */ { title, labels, details }) => plain(join(' · ', [title, ...labels, ...details]));
  const items = [
    ...(shown.line?.variants ?? []).map(({ entry, reading, role }) => tag('li', role !== 'current' && tag('span.label', `(${terms.roles[role]}) `),
      `${sourceName(entry, view)}: `, textOf(reading))),
    ...rivalsOf(shown).map(({ source, reading }) => tag('li', `${source}: `, textOf(reading))),
  ];
  return items.length > 0 && tag('ul', items);
}

/**
 * Returns one item for entries with the same name, such as the doses of a vaccine.
 *
 * @type {(entries: Entry[], view: View, addition?: unknown) => unknown}
 */
export function item(entries, view, addition) {
  const [first] = entries;
  const { title, severity } = view.record.read(first);
  const details = distinct(entries.map((each) => plain(view.record.read(each).details.join(' · ')))).join('; ');
  // Of statements that conflict, none may look like the one that applies.
  const hasConflict = Boolean(first.line?.conflicts.length);
  return tag('li', tag(`strong.${severity ?? ''}`, plain(title)), labelsOf(first, view), (!hasConflict || first.type === 'AllergyIntolerance') && details && tag('div', details), addition,
    variantsOf(first, view), entries.map((each) => notesOf(each, view)), tag('small', recorders(entries, view)));
}

/**
 * Returns a list in which entries share an item if they have the same name and the same qualifiers.
 *
 * @type {(entries: Entry[], view: View) => unknown}
 */
export const groupedList = (entries, view) => entries.length > 0
  && tag('ul', groupBy(entries, (each) => (each.line?.variants.length ? each : JSON.stringify([view.record.title(each), qualifiers(each, view)]))).map((all) => item(all, view)));

/**
 * Returns the tests that the summary lists. An abnormal or an undated result is listed however old it is.
 *
 * @type {(record: import('../record.js').Record) => Series[]}
 */
export function recentSeries(record) {
  const all = record.series()
    .filter(({ latest, severity }) => severity || !codesIn(latest.resource.category, `${HL7}observation-category`).some((code) => QUESTIONNAIRES.includes(code)));
  const instants = all.map(({ latest }) => instantOf(latest));
  const newest = instants.reduce((last, each) => (each > last && each <= record.now ? each : last), -Infinity);
  return all.filter(({ latest, severity }, index) => severity || !latest.result?.time || !(instants[index] < newest - RECENT_MILLIS));
}

/** @type {(entry: Entry, view: View, warnings: RecordWarnings) => unknown} */
function resultRow(entry, view, warnings) {
  const { resource } = entry;
  const findings = warningsOf(entry, warnings).filter((each) => isFinding(each) && each.level !== 'info');
  const { value = '', time, range, interpretation, flags } = entry.result ?? {};
  const text = findings.length > 0 ? join('; ', [...distinct(findings.map(heading)), flags]) : interpretation;
  const severity = findings.length > 0 ? 'critical' : view.record.read(entry).severity;
  // A statement such as "Never smoked" has no range that could be missing.
  const expectsRange = Boolean(range) || !('valueCodeableConcept' in resource || 'valueBoolean' in resource);
  return tag('tr', tag('th', plain(view.record.title(entry)), labelsOf(entry, view)),
    tag('td', tag(`span.${severity ?? ''}`, plain(value)), text && tag(severity ? `div.${severity}` : 'small', text), notesOf(entry, view), variantsOf(entry, view)),
    tag('td', expectsRange && [tag('span.column', `${words.referenceRange}: `), range || tag('span.quiet', words.noRange)]),
    tag('td', time || words.undated, tag('small', recorders([entry], view))));
}

/** @type {(series: Series[], view: View, warnings: RecordWarnings) => unknown} */
export const resultTables = (series, view, warnings) => Object.entries(words.categories).map(([category, title]) => {
  const rows = series.filter(({ latest }) => view.record.read(latest).group === category).flatMap(({ latest, concurrent }) => [latest, ...concurrent]);
  return rows.length > 0 && [tag('h3', title), tag('table',
    tag('thead', tag('tr', [words.test, words.result, words.referenceRange, words.date].map((text) => tag('th', text)))), tag('tbody', rows.map((each) => resultRow(each, view, warnings))))];
});
