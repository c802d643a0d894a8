// The critical results and the clinical warnings of the readable summary. They are those of the banner and the chart.

import { criticalResults, describeCritical } from '../chart/critical-results.js';
import { labels } from '../chart/words.js';
import { entryKey, warningsOf } from '../clinical-warnings/rows.js';
import { heading, isEmergency, isFinding } from '../clinical-warnings/warning.js';
import { words as warningWords } from '../clinical-warnings/words.js';
import { distinct, join } from '../format/json.js';
import { tag } from './markup.js';
import { labelsOf, plain } from './readable-lines.js';
import { words } from './readable-words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('../clinical-warnings/rows.js').RecordWarnings} RecordWarnings */
/** @typedef {import('../clinical-warnings/warning.js').Warning} Warning */

/** The critical results already include a vital sign at an emergency threshold. @type {(warning: Warning) => boolean} */
const isAlert = (warning) => isFinding(warning) && warning.level !== 'info' && !isEmergency(warning);

/** @type {(warning: Warning) => unknown} */
const headingOf = (warning) => tag(warning.level === 'critical' ? 'div.critical' : isFinding(warning) ? 'div.label' : 'small', heading(warning));

/**
 * Returns the types of the entries that have a warning, but are not on the first page of a long record.
 *
 * @type {(record: View['record'], warnings: RecordWarnings) => string[]}
 */
export function typesToLoad(record, { byEntry }) {
  const loaded = new Set(record.entries.map(entryKey));
  return distinct([...byEntry].filter(([key, all]) => !loaded.has(key) && all.some(isAlert)).map(([key]) => key.split('/')[1]));
}

/**
 * Returns the headings of an entry's warnings, including the checks that were not possible.
 *
 * @type {(entry: Entry, warnings: RecordWarnings) => unknown}
 */
export const warningNotes = (entry, warnings) => [...new Map(warningsOf(entry, warnings).map((each) => [heading(each), each])).values()].map(headingOf);

/** @type {(entry: Entry, findings: Warning[], view: View) => unknown} */
const warningItem = (entry, findings, view) => tag('li', tag('strong', plain(join(': ', [view.record.title(entry), entry.result?.value]))), labelsOf(entry, view),
  findings.map((each) => [headingOf(each), each.evidence.filter((evidence) => entryKey(evidence) !== entryKey(entry))
    .map(({ title, details, source }) => tag('div', plain(join(' · ', [title, details])), tag('small', warningWords.recordedBy(source))))]));

/** @type {(view: View, warnings: RecordWarnings) => unknown} */
function warningList(view, { byEntry }) {
  const isCritical = (/** @type {Warning[]} */ findings) => Number(findings.some(({ level }) => level === 'critical'));
  const warned = view.record.entries.map((/** @type {Entry} */ entry) => ({ entry, findings: byEntry.get(entryKey(entry))?.filter(isAlert) ?? [] }))
    .filter(({ findings }) => findings.length > 0).sort((one, other) => isCritical(other.findings) - isCritical(one.findings));
  // An order and its dispense would otherwise give the same item twice.
  const items = new Map(warned.map(({ entry, findings }) => warningItem(entry, findings, view)).map((each) => [JSON.stringify(each), each]));
  return items.size > 0 && [tag('h3', warningWords.title), tag('ul', [...items.values()]), tag('p', warningWords.forPatients)];
}

/** @type {(view: View, warnings: RecordWarnings) => unknown} */
function criticalList(view, warnings) {
  const results = criticalResults(view.record, warnings);
  return results.length > 0 && [tag('h3', labels.criticalResults), tag('ul', results
    .map((each) => tag('li', tag('strong.critical', plain(view.record.title(each.entry))), labelsOf(each.entry, view), tag('div', describeCritical(each)))))];
}

/**
 * Returns the parts of the section "Alerts" that are not entries of their own. An empty part is false.
 *
 * @type {(view: View, warnings: RecordWarnings) => unknown[]}
 */
export const clinicalAlerts = (view, warnings) => [
  warnings.hasFailed && tag('p.notice', words.notChecked),
  ...distinct(warnings.general.map(heading)).map((text) => tag('p.notice', text)),
  criticalList(view, warnings),
  warningList(view, warnings),
];
