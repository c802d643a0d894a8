// Reconciles entries with the page's own Record, and describes the lines as the table of examples does.
import { Record } from './record.js';

const LISTS = ['allergies', 'problems', 'medications', 'immunizations'];

/** @param targets resolves references by their address, for resources that are not stored on a card */
export function reconcile(entries, { now, isOnePerson = true, targets }) {
  const all = entries.map((each) => ({ card: '1', author: 'a', version: 'v', type: each.resource.resourceType, id: each.resource.id, ...each }));
  const record = new Record([...new Set(['1', ...all.map((each) => each.card)])].map((card) => ({
    card, parties: [], flags: isOnePerson ? [] : [{ code: 'link-contradictory' }], sections: { medical: { entries: all.filter((each) => each.card === card), unconfirmed: [] } },
  })));
  record.now = now;
  const byResource = new Map(record.entries.map((each) => [each.resource, each]));
  if (targets) record.target = (_, reference) => byResource.get(targets(reference?.reference));
  const lines = LISTS.flatMap((name) => record.reconciled.lines(name));
  const series = record.reconciled.series();
  const ids = (entry) => (entry.line?.members ?? [{ entry, role: 'current' }]).map((each) => each.entry.id + (each.role === 'current' ? '' : `(${each.role})`)).join(' ');
  const suffix = (before, texts, separator, after = '') => (texts.length > 0 ? before + texts.join(separator) + after : '');
  const addedLabels = (entry) => (entry.line ? entry.reading.labels.filter((each) => !entry.line.members[0].reading.labels.includes(each)) : []);
  const result = (entry) => ids(entry) + suffix(' [', addedLabels(entry), '; ', ']');
  const descriptions = [
    ...lines.map((each) => `${each.reading.group ?? 'none'}: ${ids(each)}${suffix(' | ', each.reading.labels, '; ')}`),
    ...series.map(({ entries: results, latest, concurrent }) => `latest: ${[latest, ...concurrent].map(result).join(', ')}`
      + suffix(' | ', results.filter((each) => each !== latest && !concurrent.includes(each)).map(result), ', ')),
  ];
  return { record, lines, series, descriptions };
}
