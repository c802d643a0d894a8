// The part of an entry's dialog that offers to change its confidentiality, or says who can.

import { formButton } from '../editing/actions.js';
import { mayWrite } from '../editing/target.js';
import { foreignNote } from './control.js';
import { labelForm, labelScope } from './label-form.js';
import { words } from './words.js';

/**
 * Only medical entries can have a label.
 *
 * @type {(entry: import('../view.js').Entry, view: import('../view.js').View) => {button?: HTMLElement, note?: HTMLElement | false}}
 */
export function labelOffer(entry, view) {
  if (entry.section !== 'medical' || !mayWrite(view, entry.card)) return {};
  const { entries, foreign } = labelScope(entry, view);
  return entries.length > 0 ? { button: formButton(words.change, view, () => labelForm(entry, view), { class: '' }) } : { note: foreignNote(foreign, view) };
}
