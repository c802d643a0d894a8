// Converts a stored message to editable text and back, without changing a byte that the user did not edit.

const MAX_EDITABLE_BYTES = 500_000;
const LINE_BREAK = /\r\n|\r|\n/g;

/** The character that Windows-1252 gives each byte. No two bytes have the same character. */
const SINGLE_BYTE = new TextDecoder('windows-1252');

/**
 * @typedef {object} EditableMessage
 * @property {string} text the message with line feeds, as a text area holds it
 * @property {boolean} isUtf8 if false, the character set is unknown, and non-ASCII characters may be shown wrongly
 * @property {(edited: string) => Uint8Array<ArrayBuffer> | null} encode returns null if the edit cannot be encoded safely
 */

/** @param {Uint8Array} bytes */
function decodeUtf8(bytes) {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    return null;
  }
}

/**
 * Restores the message's line breaks. HL7 v2 ends a segment with a carriage return, and a line feed can be data. If the
 * message has several kinds of breaks, they can be restored only if no line was added or removed.
 *
 * @type {(edited: string, breaks: string[]) => string | null}
 */
function restoreBreaks(edited, breaks) {
  const lines = edited.split('\n');
  if (new Set(breaks).size <= 1) return lines.join(breaks[0] ?? '\n');
  return lines.length === breaks.length + 1 ? lines.map((line, index) => line + (breaks[index] ?? '')).join('') : null;
}

/**
 * Encodes text in an unknown character set, in which only ASCII and the bytes of the original are known to be valid.
 *
 * @type {(text: string, original: Uint8Array) => Uint8Array<ArrayBuffer> | null}
 */
function encodeLike(text, original) {
  const known = [...Array(128).keys(), ...new Set(original)];
  const byCharacter = new Map(known.map((byte) => [SINGLE_BYTE.decode(Uint8Array.of(byte)), byte]));
  const bytes = [...text].map((character) => byCharacter.get(character));
  return bytes.includes(undefined) ? null : Uint8Array.from(/** @type {number[]} */ (bytes));
}

/**
 * Returns a message as text, or null if it is too large or has zero bytes, as UTF-16 does.
 *
 * @param {Uint8Array} bytes
 * @returns {EditableMessage | null}
 */
export function editableMessage(bytes) {
  if (bytes.length > MAX_EDITABLE_BYTES || bytes.includes(0)) return null;
  const utf8 = decodeUtf8(bytes);
  const original = utf8 ?? SINGLE_BYTE.decode(bytes);
  const encode = (/** @type {string} */ edited) => {
    const text = restoreBreaks(edited, original.match(LINE_BREAK) ?? []);
    if (text === null) return null;
    return utf8 === null ? encodeLike(text, bytes) : new TextEncoder().encode(text);
  };
  return { text: original.replace(LINE_BREAK, '\n'), isUtf8: utf8 !== null, encode };
}
