// Asks before a dialog discards what the user has typed into one of its forms.

import { words } from '../editing/words.js';
import { el } from '../element.js';

/** @type {(control: Element) => boolean} */
function isUnsaved(control) {
  // A form disables its submit button while it saves and after it has saved, and locks its fields while the outcome is unknown.
  const isSubmittable = Boolean(control.closest('form')?.querySelector('[type=submit]:enabled')) && !control.matches(':disabled');
  const { value, defaultValue } = /** @type {HTMLInputElement} */ (control);
  return control.isConnected && isSubmittable && (control.matches('[type=checkbox], [type=radio]') || defaultValue === undefined || value !== defaultValue);
}

/** @type {(box: HTMLDialogElement) => Element | null} */
const questionIn = (box) => box.querySelector('.unsaved-input');

/**
 * Returns true if the user has already been asked, and has typed nothing since. Otherwise asks.
 *
 * @type {(box: HTMLDialogElement) => boolean}
 */
export function confirmDiscard(box) {
  if (questionIn(box)) return true;
  const question = el('p', { class: 'notice unsaved-input', role: 'alert' }, words.unsaved);
  const buttons = [...box.querySelectorAll('.buttons')].at(-1);
  if (buttons) buttons.before(question);
  else box.append(question);
  (buttons ?? question).scrollIntoView({ block: 'nearest' });
  return false;
}

/** @type {(box: HTMLDialogElement) => void} */
export function guardUnsavedInput(box) {
  /** @type {Set<Element>} */
  const edited = new Set();
  box.addEventListener('input', ({ target }) => {
    edited.add(/** @type {Element} */ (target));
    questionIn(box)?.remove();
  }, true);
  box.addEventListener('submit', () => questionIn(box)?.remove(), true);
  // A key that is held down must not answer the question that it has raised.
  box.addEventListener('keydown', (event) => { if (event.key === 'Escape' && event.repeat) event.preventDefault(); });
  box.addEventListener('cancel', (event) => {
    if (event.target === box && !event.defaultPrevented && [...edited].some(isUnsaved) && !confirmDiscard(box)) event.preventDefault();
  });
}
