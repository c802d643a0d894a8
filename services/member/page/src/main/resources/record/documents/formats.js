// Recognizes the format of a file, and decodes text.

/** @typedef {Pick<import('./attachment.js').DocumentFile, 'contentType' | 'bytes'>} TypedBytes */
/** @typedef {'pdf' | 'image' | 'html' | 'xml' | 'text' | 'other'} Format */

const MAX_TEXT_BYTES = 5_000_000;
const TEXT_TYPE = /^text\/|[/+](xml|json|er7)$/;
const HEAD_BYTES = 1024;

/** The first bytes of PNG, JPEG, GIF and WebP files. */
const IMAGE_SIGNATURE = /^(\x89PNG|\xff\xd8\xff|GIF8[79]a|RIFF.{4}WEBP)/s;

/** @type {[string, string][]} */
const BYTE_ORDER_MARKS = [['\xef\xbb\xbf', 'utf-8'], ['\xff\xfe', 'utf-16le'], ['\xfe\xff', 'utf-16be']];

/** File name extensions by media subtype. Any other file gets `bin`, so that it does not open as a program or web page. */
const EXTENSIONS = new Map(Object.entries({
  'hl7-v2+er7': 'hl7', plain: 'txt', csv: 'txt', xml: 'xml', 'hl7-cda+xml': 'xml', 'fhir+xml': 'xml', json: 'json', 'fhir+json': 'json',
  pdf: 'pdf', png: 'png', jpeg: 'jpg', gif: 'gif', webp: 'webp', tiff: 'tif', dicom: 'dcm', rtf: 'rtf', mpeg: 'mpg', mp4: 'mp4', wav: 'wav',
  'vnd.openxmlformats-officedocument.wordprocessingml.document': 'docx', 'vnd.openxmlformats-officedocument.spreadsheetml.sheet': 'xlsx',
}));

/** @type {(file: TypedBytes) => string} */
export const mediaType = ({ contentType }) => contentType.replace(/;.*/s, '').trim().toLowerCase();

/** @type {(file: TypedBytes) => string} */
const head = ({ bytes }) => String.fromCharCode(...bytes.subarray(0, HEAD_BYTES));

/**
 * Returns the format in which to display a file. Senders often declare the wrong type, so the first bytes take precedence.
 * The choice does not affect safety, because no viewer runs anything.
 *
 * @param {TypedBytes} file
 * @returns {Format}
 */
export function formatOf(file) {
  const type = mediaType(file);
  if (head(file).startsWith('%PDF-')) return 'pdf';
  if (IMAGE_SIGNATURE.test(head(file)) || type.startsWith('image/')) return 'image';
  if (type === 'application/pdf') return 'pdf';
  if (['text/html', 'application/xhtml+xml'].includes(type)) return 'html';
  if (type.endsWith('xml') && TEXT_TYPE.test(type)) return 'xml';
  return TEXT_TYPE.test(type) && type !== 'text/rtf' ? 'text' : 'other';
}

/** @type {(file: TypedBytes) => string} */
export const fileExtension = (file) => (formatOf(file) === 'pdf' ? 'pdf' : EXTENSIONS.get(mediaType(file).replace(/.*\//, '')) ?? 'bin');

/** @param {TypedBytes} file */
function charset(file) {
  const start = head(file);
  const declared = ['html', 'xml'].includes(formatOf(file)) ? /<(?:\?xml|meta)\b[^>]*(?:encoding|charset)\s*=\s*["']?([\w-]+)/i.exec(start)?.[1] : undefined;
  return BYTE_ORDER_MARKS.find(([mark]) => start.startsWith(mark))?.[1] ?? /charset="?([\w-]+)/i.exec(file.contentType)?.[1] ?? declared;
}

/**
 * Returns the text of a file, or null if it is not text, is too long, or is not valid in its character set. The character
 * set is never guessed, because a wrong guess can turn "µg" into something else.
 *
 * @param {TypedBytes} file
 */
export function decodeText(file) {
  if (!TEXT_TYPE.test(mediaType(file)) || file.bytes.length > MAX_TEXT_BYTES) return null;
  try {
    return new TextDecoder(charset(file), { fatal: true }).decode(file.bytes).replace(/\r\n?/g, '\n');
  } catch {
    return null;
  }
}
