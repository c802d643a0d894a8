// Turns a note or a file into an attachment.

import { fhirId } from '../consent-dialog.js';
import { Problem } from '../server.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */

/** The largest file whose base64 text fits into one request (docs/reference/limits.md, "Attachments"). */
export const MAX_FILE_BYTES = 10_000_000;

const CHUNK_BYTES = 0x8000;

/** @param {Uint8Array} bytes */
function base64(bytes) {
  const chunks = [];
  for (let start = 0; start < bytes.length; start += CHUNK_BYTES) chunks.push(String.fromCharCode(...bytes.subarray(start, start + CHUNK_BYTES)));
  return btoa(chunks.join(''));
}

/** @param {string} text */
export const noteAttachment = (text) => ({ contentType: 'text/plain; charset=utf-8', data: base64(new TextEncoder().encode(text)) });

/** @param {File} file */
export const fileAttachment = async (file) => ({
  contentType: file.type || 'application/octet-stream', data: base64(new Uint8Array(await file.arrayBuffer())), size: file.size, title: file.name,
});

/**
 * Returns the submission of a DocumentReference with a file. It uses the FHIR API, because the REST API does not move
 * large data into a separate file.
 *
 * @param {View} view
 * @param {Entry} patient
 * @param {File} file
 * @param {any} document a DocumentReference whose attachment has no content yet
 * @returns {Promise<import('../change.js').Submission>}
 */
export async function fileSubmission({ server }, patient, file, document) {
  const attachment = { ...await fileAttachment(file), ...document.content[0].attachment };
  const body = { ...document, subject: { reference: `Patient/${await fhirId(patient)}` }, content: [{ attachment }] };
  return async () => {
    const { headers } = await server.send('/fhir/DocumentReference', { method: 'POST', body, headers: { prefer: 'respond-async' } });
    // A pending change is named by its status URL, and a committed one by the version id.
    const [change] = /[0-9a-f]{64}/.exec(headers.get('etag') ?? headers.get('content-location') ?? '') ?? [];
    if (!change) throw new Problem(500);
    return change;
  };
}
