// Saves data from the page as a file on the user's device.

import { el } from '../element.js';

/** The time in milliseconds that a browser has to start reading a downloaded file. */
const URL_LIFETIME = 60_000;

/**
 * Starts the download of a file. Its media type is always `application/octet-stream`, so that the browser never renders
 * untrusted content under the page's origin.
 *
 * @param {string} name the file name, with its extension
 * @param {BlobPart} content
 */
export function saveFile(name, content) {
  const href = URL.createObjectURL(new Blob([content], { type: 'application/octet-stream' }));
  el('a', { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), URL_LIFETIME);
}
