// The sections of an entry's dialog that hold documents. The viewer is loaded when a section is opened.

import { el } from '../element.js';
import { later } from '../parts.js';
import { attachmentsOf } from './attachment.js';
import { words } from './words.js';

/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */

/** @type {(entry: Entry) => boolean} */
export const isDocument = ({ type, resource }) => ['DocumentReference', 'Media', 'Composition'].includes(type) || attachmentsOf(resource).length > 0;

/**
 * @param {Entry | string} source an entry, or the FHIR reference of a document on a linked card
 * @param {View} view
 * @param {HTMLElement} parent an element in an open dialog
 */
export function appendViewer(source, view, parent) {
  const dialog = parent.closest('dialog');
  dialog?.classList.add('wide');
  parent.append(later(() => import('./viewer.js'), (/** @type {typeof import('./viewer.js')} */ viewer) => viewer.documentViewer(source, view, dialog)));
}

/**
 * Returns a collapsed section that displays a document when it is opened.
 *
 * @param {string} title
 * @param {Entry | string} source
 * @param {View} view
 * @returns {HTMLElement}
 */
export function documentSection(title, source, view) {
  const details = el('details', {}, el('summary', {}, title));
  details.addEventListener('toggle', () => appendViewer(source, view, details), { once: true });
  return details;
}

/**
 * Returns the section with an entry's own content, if the entry is a document.
 *
 * @type {(entry: Entry, view: View) => HTMLElement[]}
 */
export const attachmentParts = (entry, view) => (isDocument(entry) ? [documentSection(words.content, entry, view)] : []);
