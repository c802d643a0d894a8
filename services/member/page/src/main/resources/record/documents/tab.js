// The documents tab: letters, notes, reports and images, with the newest first.

import { growingPart, loadControl } from '../chart/load-more.js';
import { labels } from '../chart/words.js';
import { labelOffer } from '../confidentiality/label-button.js';
import { addButton, entryActions } from '../editing/actions.js';
import { el } from '../element.js';
import { labelsOf, name, source } from '../entry.js';
import { button, dialog, list, part, quiet } from '../parts.js';
import { formatCode } from '../format/datatypes.js';
import { distinct, join, many, textOf } from '../format/json.js';
import { formatDate, formatDateTime, startOf } from '../format/time.js';
import { mayLackEntries } from '../warnings.js';
import { words as pageWords } from '../words.js';
import { attachmentsOf, inlineFile } from './attachment.js';
import { decodeText, formatOf } from './formats.js';
import { appendViewer, isDocument } from './parts.js';
import { words } from './words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */
/** @typedef {{entry: Entry, date: string, isSuperseded: boolean}} Row */

export const DOCUMENT_TYPES = ['DocumentReference', 'Media', 'Composition', 'DiagnosticReport'];

const PREVIEW_CHARACTERS = 400;
const ROWS_PER_PAGE = 20;

/** @type {(entry: Entry) => string} */
const dateOf = ({ resource, date }) => date
  || textOf(attachmentsOf(resource)[0]?.creation ?? resource.context?.period?.start ?? resource.createdPeriod?.start);

/**
 * Returns the documents with the newest first. A document is superseded if its status says so, or if another replaces it.
 *
 * @param {View['record']} record
 * @returns {Row[]}
 */
export function documentRows(record) {
  /** @type {Entry[]} */
  const entries = record.of(...DOCUMENT_TYPES).filter(isDocument);
  const replaced = new Set(entries.flatMap((entry) => many(entry.resource.relatesTo).filter(({ code }) => code === 'replaces')
    .map((relation) => record.target(entry, relation.target ?? relation.targetReference)).filter((target) => target !== entry)));
  const instant = (/** @type {Row} */ { date }) => startOf(date) || Number.MIN_SAFE_INTEGER;
  return entries.map((entry) => ({ entry, date: dateOf(entry), isSuperseded: entry.resource.status === 'superseded' || replaced.has(entry) }))
    .sort((one, other) => instant(other) - instant(one) || Number(one.isSuperseded) - Number(other.isSuperseded));
}

/** @type {(text: string) => unknown[]} */
const label = (text) => [' ', el('span', { class: 'label' }, text)];

/**
 * Returns the label of a document that another one replaces, unless its own status already says so.
 *
 * @type {(row: Row) => unknown}
 */
const replacedLabel = ({ entry, isSuperseded }) => isSuperseded && entry.resource.status !== 'superseded' && label(formatCode('superseded'));

/**
 * Tells the day on which a document was written from the day on which it was added to the record.
 *
 * @type {(entry: Entry, date: string) => string}
 */
function formatDates({ type, resource }, date) {
  const added = type === 'DocumentReference' ? textOf(resource.date) : '';
  if (!added || added.slice(0, 10) === date.slice(0, 10)) return formatDateTime(date) || words.undated;
  return words.writtenAndAdded(formatDateTime(date), formatDate(added));
}

/** @type {(row: Row, view: View) => string} */
const facts = ({ entry, date }, { record }) => join(' · ', [
  ...distinct([textOf(entry.resource.description), textOf(attachmentsOf(entry.resource)[0]?.title)]).filter((text) => text !== record.title(entry)),
  textOf(entry.resource.conclusion),
  formatDates(entry, date),
  ...many(entry.resource.author).map((author) => textOf(author.display)),
]);

/**
 * Returns the start of a document's inline text. A shortened text ends between two words, and says that it continues.
 *
 * @param {Entry} entry
 */
function preview({ resource }) {
  const file = attachmentsOf(resource).filter(({ contentType }) => /^text\/plain/i.test(contentType)).map(inlineFile).find(Boolean);
  const text = file && formatOf(file) === 'text' && decodeText(file)?.trim();
  if (!text) return null;
  const isCut = text.length > PREVIEW_CHARACTERS;
  return el('p', { class: 'preview' }, isCut ? [text.slice(0, PREVIEW_CHARACTERS).replace(/\s+\S*$/, ''), el('em', {}, ` ${words.continues}`)] : text);
}

/**
 * @param {Row} row
 * @param {View} view
 */
function open(row, view) {
  const { record } = view;
  const content = el('div', {});
  const box = dialog([record.title(row.entry), labelsOf(row.entry, view).map(label), replacedLabel(row)],
    el('div', { class: 'document-head' }, quiet(join(' · ', [record.patient && record.title(record.patient), facts(row, view)])),
      el('p', { class: 'buttons' }, entryActions(row.entry, view), labelOffer(row.entry, view).button, button(pageWords.close, () => box.close(), { autofocus: true }))),
    row.isSuperseded && el('p', { class: 'notice' }, words.superseded),
    content);
  appendViewer(row.entry, view, content);
}

/**
 * A file is usually older than its upload. Every document can be dated in the viewer, so the other rows need no button.
 *
 * @type {(entry: Entry) => boolean}
 */
const lacksDate = ({ resource }) => attachmentsOf(resource).slice(0, 1).some(({ creation, contentType }) => !creation && !/^text\/plain/i.test(contentType));

/** @type {(row: Row, view: View) => HTMLElement} */
const item = (row, view) => el('div', { class: 'document-row' },
  el('div', {}, name(row.entry, view), replacedLabel(row), lacksDate(row.entry) && el('span', { class: 'entry-actions' }, entryActions(row.entry, view)),
    el('div', {}, facts(row, view)), !row.isSuperseded && preview(row.entry), source(row.entry, view)),
  button(words.open, () => open(row, view), { 'aria-label': `${words.open}: ${view.record.title(row.entry)}`, 'data-key': `open ${row.entry.id}` }));

/**
 * Returns a button that adds a document. In the single line of an empty section, a phone has room only for its short label.
 *
 * @type {(view: View, kind: 'note' | 'file') => HTMLElement | null}
 */
function addDocumentButton(view, kind) {
  const add = addButton(view, kind);
  add?.setAttribute('aria-label', add.textContent ?? '');
  add?.setAttribute('data-short', words.shortLabels[kind]);
  return add;
}

/** @param {View} view */
function documentsPart(view) {
  const { record } = view;
  const buttons = [addDocumentButton(view, 'note'), addDocumentButton(view, 'file')].filter(Boolean);
  const none = mayLackEntries(record) || view.isLimited ? pageWords.noneShown : words.none;
  const rows = documentRows(record);
  const rest = !record.isComplete(...DOCUMENT_TYPES) && loadControl(labels.newerMayBeMissing, labels.loadRest, () => record.load(...DOCUMENT_TYPES));
  return part(words.title,
    buttons.length > 0 && el('p', { class: 'buttons document-actions' }, buttons),
    (rows.length > 0 || !rest) && list(rows, (/** @type {Row} */ row) => item(row, view), none, ROWS_PER_PAGE, { isPartial: Boolean(rest) }), rest);
}

/**
 * A feed adds a raw message and a report for each of its messages, so those two types are loaded only on request.
 *
 * @param {View} view
 */
export async function documentsTab(view) {
  await view.record.load('DocumentReference', 'Composition');
  return growingPart(view, DOCUMENT_TYPES, () => documentsPart(view));
}
