// Loads the clinical warnings of a record, and adds them to the rows of the chart when they arrive.

import { currentEntries } from '../attribution.js';
import { el } from '../element.js';
import { distinct } from '../format/json.js';
import { oncePerView } from '../view.js';
import { isFinding, rowWarningBox, TIMEOUT_MILLIS } from './warning.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {import('./warning.js').Warning} Warning */

/**
 * @typedef {object} RecordWarnings
 * @property {Map<string, Warning[]>} byEntry
 * @property {Warning[]} general the warnings about the whole record
 * @property {boolean} [hasFailed] whether the request failed
 */

const MEMORY_KEY = 'clinical-warnings';

/** @type {RecordWarnings} */
export const NO_WARNINGS = { byEntry: new Map(), general: [] };

/** @type {(entry: {card: string, type: string, id: string}) => string} */
export const entryKey = ({ card, type, id }) => `${card}/${type}/${id}`;

/** @type {(record: View['record']) => boolean} */
const hasVitalSigns = (record) => record.of('Observation').some((/** @type {Entry} */ each) => record.read(each).group === 'vital-signs');

/**
 * Each request is an entry in the patient's access log, so the page asks only if an entry could have a warning.
 *
 * @type {(record: View['record']) => boolean}
 */
const hasEntriesToCheck = (record) => record.reads('medical') && (record.of('ServiceRequest').length > 0
  || record.lines('medications').some((each) => ['current', 'uncertain'].includes(record.read(each).group ?? ''))
  || hasVitalSigns(record));

/**
 * Sends a request for the warnings of a view's record. It never rejects.
 *
 * @type {(view: View, includesRestricted?: boolean) => Promise<RecordWarnings>}
 */
export async function requestWarnings({ record, server }, includesRestricted = true) {
  if (!hasEntriesToCheck(record)) return NO_WARNINGS;
  try {
    /** @type {{entries: (Entry & {warnings: Warning[]})[], warnings: Warning[]}} */
    const { entries, warnings } = await server.ask(`/v1/cards/${record.cards[0].card}/warnings${includesRestricted ? '' : '?restricted=false'}`, { signal: AbortSignal.timeout(TIMEOUT_MILLIS) });
    return { byEntry: new Map(entries.map((each) => [entryKey(each), each.warnings])), general: warnings };
  } catch {
    return { ...NO_WARNINGS, hasFailed: true };
  }
}

/** Returns the warnings of a view's record. It sends at most one request for each view, and never rejects. */
export const loadWarnings = oncePerView(async (view) => {
  const warnings = await requestWarnings(view);
  if (!view.signal.aborted) view.memory.set(MEMORY_KEY, warnings);
  return warnings;
});

/**
 * Returns the warnings of an entry, or of all entries of a line. Equal warnings appear once.
 *
 * @type {(entry: Entry, warnings: RecordWarnings) => Warning[]}
 */
export function warningsOf(entry, { byEntry }) {
  if (byEntry.size === 0) return [];
  const keys = distinct((entry.line?.members.map((member) => member.entry) ?? [entry]).map(entryKey));
  return [...new Map(keys.flatMap((key) => byEntry.get(key) ?? []).map((each) => [each.detail, each])).values()];
}

/**
 * Calls a function now and when the warnings arrive. After a redraw, the first call has the previous warnings, so that a
 * warning does not disappear for a moment.
 *
 * @type {(view: View, show: (warnings: RecordWarnings) => void) => Promise<void>}
 */
export function followWarnings(view, show) {
  show(view.memory.get(MEMORY_KEY) ?? NO_WARNINGS);
  return loadWarnings(view).then(show);
}

/**
 * Calls a function with the findings about an entry, now and when the warnings arrive.
 *
 * @type {(entry: Entry, view: View, show: (findings: Warning[]) => void) => Promise<void>}
 */
export const followFindings = (entry, view, show) => followWarnings(view,
  (warnings) => show(warningsOf(entry, warnings).filter((each) => isFinding(each) && each.level !== 'info')));

/**
 * Returns an element that is filled when the warnings arrive.
 *
 * @type {(view: View, render: (warnings: RecordWarnings) => unknown[]) => HTMLElement}
 */
export function warningsPlace(view, render) {
  const place = el('div', { class: 'clinical-warnings' });
  followWarnings(view, (warnings) => place.replaceChildren(...render(warnings).flat().filter(Boolean)));
  return place;
}

/**
 * Returns whether a piece of evidence is the result that a row shows, or a copy of it. In a line of medications, the other
 * entries are folded away, so they remain evidence.
 *
 * @type {(evidence: import('./warning.js').Evidence, entry: Entry) => boolean}
 */
const isShownBy = (evidence, entry) => (entry.type === 'Observation' ? currentEntries(entry) : [entry]).some((each) => entryKey(each) === entryKey(evidence));

/**
 * Returns the warnings of a row, or false for a type of entry that has none.
 *
 * @type {(entry: Entry, view: View) => HTMLElement | false}
 */
export const rowWarnings = (entry, view) => ['MedicationRequest', 'MedicationStatement', 'MedicationDispense', 'ServiceRequest', 'Observation'].includes(entry.type)
  && warningsPlace(view, (warnings) => warningsOf(entry, warnings).map((warning) => rowWarningBox(warning, (evidence) => isShownBy(evidence, entry))));
