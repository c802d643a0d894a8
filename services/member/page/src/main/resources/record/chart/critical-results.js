// The first box of the banner: the results that their source marks as critical, and the vital signs at an emergency threshold.

import { warningsOf } from '../clinical-warnings/rows.js';
import { isEmergency } from '../clinical-warnings/warning.js';
import { el } from '../element.js';
import { name } from '../entry.js';
import { join } from '../format/json.js';
import { labels } from './words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {{entry: Entry, isAtThreshold: boolean}} CriticalResult */

/**
 * Returns the critical results that no later result displaces. The service reports only the latest vital signs.
 *
 * @type {(record: View['record'], warnings: import('../clinical-warnings/rows.js').RecordWarnings) => CriticalResult[]}
 */
export const criticalResults = (record, warnings) => record.series().flatMap(({ entries, latest, concurrent, severity }) => {
  const flagged = severity === 'critical' ? [latest, ...concurrent].filter((each) => record.read(each).severity === 'critical') : [];
  const atThreshold = new Set(entries.filter((each) => warningsOf(each, warnings).some(isEmergency)));
  return [...new Set([...flagged, ...atThreshold])].map((entry) => ({ entry, isAtThreshold: atThreshold.has(entry) }));
});

/** @type {(result: CriticalResult) => string} */
export function describeCritical({ entry, isAtThreshold }) {
  const { value, flags, time } = entry.result ?? {};
  return join(', ', [value, flags, isAtThreshold && labels.atEmergencyThreshold, time]);
}

/** @type {(result: CriticalResult, view: View) => HTMLElement} */
const criticalItem = (result, view) => el('li', {}, name(result.entry, view), el('span', { class: 'reaction' }, `: ${describeCritical(result)}`));

/** @type {(results: CriticalResult[], view: View) => HTMLElement} */
export const criticalBox = (results, view) => el('div', { class: 'alarm warning critical-results' },
  el('h2', {}, labels.criticalResults), el('ul', {}, results.map((each) => criticalItem(each, view))));
