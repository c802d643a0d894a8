// The message or document from which an entry was imported. Its content is shown only as plain text.

import { el } from './element.js';
import { button, later, quiet } from './parts.js';
import { isOriginal } from './record.js';
import { many } from './reading/json.js';
import { words } from './words.js';

/** @typedef {import('./view.js').Entry} Entry */
/** @typedef {import('./view.js').View} View */
/** @typedef {{title: string, contentType: string, bytes: Uint8Array<ArrayBuffer>}} OriginalFile */

const SOURCE_DOCUMENT = 'https://countersign.health/source-document';
const DERIVED_ENTRY = 'https://countersign.health/derived-entry';
const ON_ANOTHER_CARD = /^(Media|DocumentReference)\/[0-9a-f]{32}$/;
const TEXT_TYPE = /^(text\/|[^;]*[/+](xml|json|er7)\s*(;|$))/i;
const MAX_TEXT_BYTES = 500_000;

/** File name extensions by media subtype. Any other file gets `bin`, so that it does not open as a program or web page. */
const EXTENSIONS = new Map([['er7', 'hl7'], ['plain', 'txt'], ['xml', 'xml'], ['json', 'json'], ['pdf', 'pdf'], ['png', 'png'], ['jpeg', 'jpg'], ['dicom', 'dcm']]);

/** @type {(resource: any, url: string) => any[]} */
const links = (resource, url) => many(resource.extension).filter((each) => each?.url === url).map((each) => each.valueReference);

/**
 * Returns the entry that holds an entry's original, or its FHIR reference if it is on a linked card.
 *
 * @param {Entry} entry
 * @param {View['record']} record
 * @returns {Entry | string | undefined}
 */
export function findOriginal(entry, record) {
  const [link] = links(entry.resource, SOURCE_DOCUMENT);
  if (link) return record.target(entry, link) ?? (ON_ANOTHER_CARD.test(link.reference) ? link.reference : undefined);
  /** @type {Entry[]} */
  const entries = record.entries;
  const self = record.target(entry, { reference: `${entry.type}/${entry.id}` });
  return self && entries
    .filter((each) => isOriginal(each.resource) && [...links(each.resource, DERIVED_ENTRY), ...many(each.resource.context?.related)]
      .some((reference) => record.target(each, reference) === self))
    .sort((one, other) => (other.at ?? 0) - (one.at ?? 0))[0];
}

/**
 * Reads an attachment that is stored inline or as a file. An attachment on another server is never fetched.
 *
 * @param {any} attachment
 * @param {View} view
 * @returns {Promise<OriginalFile[]>}
 */
async function readAttachment(attachment, view) {
  const file = String((attachment._data ?? attachment._url)?.extension?.[0]?.valueString).split(' ')[2];
  const { data } = /^[0-9a-f]{64}$/.test(file) ? await view.server.ask(`/fhir/Binary/${file}?_format=json`) : attachment;
  if (!data) return [];
  const binary = atob(data);
  const bytes = new Uint8Array(binary.length).map((_, index) => binary.charCodeAt(index));
  return [{ title: String(attachment.title ?? words.original.document), contentType: String(attachment.contentType), bytes }];
}

/**
 * Returns the text of a file, or null if it is not text, is too long, or has a character set that the browser lacks.
 *
 * @param {OriginalFile} file
 */
export function textOf({ contentType, bytes }) {
  if (!TEXT_TYPE.test(contentType) || bytes.length > MAX_TEXT_BYTES) return null;
  try {
    return new TextDecoder(/charset="?([\w-]+)/i.exec(contentType)?.[1], { fatal: true }).decode(bytes).replace(/\r\n?/g, '\n');
  } catch {
    return null;
  }
}

/** @param {OriginalFile} file */
function download({ contentType, bytes }) {
  const href = URL.createObjectURL(new Blob([bytes], { type: 'application/octet-stream' }));
  el('a', { href, download: `original.${EXTENSIONS.get(contentType.replace(/;.*/, '').replace(/.*[/+]/, '')) ?? 'bin'}` }).click();
  URL.revokeObjectURL(href);
}

/** @param {OriginalFile[]} files */
function showFiles(files) {
  // The narrative of a C-CDA document is easier to read than its XML, which is then only offered for download.
  const plain = files.filter((file) => file.contentType.startsWith('text/plain'));
  return files.map((file) => {
    const text = plain.length === 0 || plain.includes(file) ? textOf(file) : null;
    return el('div', {}, el('p', {}, button(words.original.download(file.title), () => download(file))), text && el('pre', { class: 'original' }, text));
  });
}

/**
 * @param {Entry | string} holder
 * @param {View} view
 */
async function readContent(holder, view) {
  const resource = typeof holder === 'string' ? await view.server.ask(`/fhir/${holder}`) : holder.resource;
  const files = (await Promise.all(many(resource.content).map((each) => readAttachment(each.attachment ?? each, view)))).flat();
  return el('div', {},
    resource.type?.coding?.[0]?.code === 'message-excerpt' && quiet(words.original.excerpt),
    files.length ? showFiles(files) : quiet(words.original.missing, ' ', el('span', { lang: 'en' }, resource.note?.[0]?.text)));
}

/**
 * Returns collapsed sections with the content of a document and with the entry's original. Each is read when it is opened.
 *
 * @param {Entry} entry
 * @param {View} view
 */
export function originalParts(entry, view) {
  /** @type {(title: string, holder: Entry | string) => HTMLElement} */
  const section = (title, holder) => {
    const details = el('details', {}, el('summary', {}, title));
    details.addEventListener('toggle', () => details.append(later(() => readContent(holder, view), Array.of)), { once: true });
    return details;
  };
  const original = findOriginal(entry, view.record);
  return [entry.type === 'DocumentReference' && section(words.original.document, entry), original && section(words.original.title, original)];
}
