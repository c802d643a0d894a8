// The badge that sums up the verification of a record, and the alert that reports a failure without a click.

import { el } from './element.js';
import { button, dialog } from './parts.js';
import { checkRecord } from './proof.js';
import { words } from './words.js';

/** @typedef {import('./view.js').View} View */
/** @typedef {'verified' | 'checking' | 'partial' | 'unchecked' | 'failed'} State */

const SYMBOLS = { verified: '✓', checking: '…', partial: '!', unchecked: '?', failed: '✕' };

/**
 * Derives the state from the findings that the details show, so that the badge cannot contradict them.
 *
 * @param {HTMLElement} details
 * @returns {State}
 */
function stateOf(details) {
  const has = (/** @type {string} */ finding) => details.querySelector(`[data-finding="${finding}"]`) !== null;
  if (has('failed')) return 'failed';
  if (has('checking')) return 'checking';
  if (!has('passed')) return 'unchecked';
  return has('unchecked') ? 'partial' : 'verified';
}

/** @param {HTMLElement} details */
function openDetails(details) {
  const box = dialog(words.verification, details, el('p', { class: 'buttons' }, button(words.close, () => box.close(), { autofocus: true })));
}

/** @param {View} view */
function start(view) {
  const details = el('div', { class: 'verification-details' }, checkRecord(view));
  // A dialog that is open during a redraw must not keep the findings about the previous version of the record.
  document.querySelector('dialog .verification-details')?.replaceWith(details);
  const badge = button('', () => openDetails(details), { class: 'verification', 'aria-haspopup': 'dialog', 'data-key': 'verification' });
  const alert = el('div', { class: 'notices verification-alert' });
  const update = () => {
    const state = stateOf(details);
    badge.dataset.state = state;
    badge.replaceChildren(el('span', { 'aria-hidden': 'true' }, SYMBOLS[state]), words.verificationStates[state]);
    const failures = [...details.querySelectorAll('[data-finding="failed"]')].map((each) => el('div', {}, [...each.childNodes].map((node) => node.cloneNode(true))));
    alert.replaceChildren(failures.length === 0 ? '' : el('div', { class: 'alarm warning', role: 'alert' },
      el('p', {}, words.verificationFailed), failures, button(words.showDetails, () => openDetails(details))));
  };
  details.addEventListener('finding', update);
  update();
  return { badge, alert };
}

/** @type {WeakMap<View, {badge: HTMLElement, alert: HTMLElement}>} */
const verifications = new WeakMap();

/** @param {View} view */
function verificationOf(view) {
  const verification = verifications.get(view) ?? start(view);
  verifications.set(view, verification);
  return verification;
}

/**
 * Returns the badge, which opens the details. It is green only if nothing is wrong, missing or unchecked.
 *
 * @param {View} view
 */
export const verificationBadge = (view) => verificationOf(view).badge;

/**
 * Returns an element that is empty unless the verification fails. The frame places it below the banner.
 *
 * @param {View} view
 */
export const verificationAlert = (view) => verificationOf(view).alert;
