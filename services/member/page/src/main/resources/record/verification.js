// The badge that sums up the verification of a record, and the alert that reports a failure without a click.

import { el } from './element.js';
import { button, dialog, quiet } from './parts.js';
import { checkRecord } from './proof.js';
import { words } from './words.js';

/** @typedef {import('./view.js').View} View */
/** @typedef {'verified' | 'checking' | 'locked' | 'arriving' | 'partial' | 'unchecked' | 'failed'} State */
/** @typedef {{badge: HTMLElement, alert: HTMLElement, failures: () => HTMLElement[]}} Verification */

const SYMBOLS = { verified: '✓', checking: '…', locked: '⊘', arriving: '…', partial: '!', unchecked: '?', failed: '✕' };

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
  if (has('locked')) return 'locked';
  if (has('arriving')) return 'arriving';
  if (!has('passed')) return 'unchecked';
  return has('unchecked') ? 'partial' : 'verified';
}

/** @param {HTMLElement} details */
function openDetails(details) {
  const box = dialog(words.verification, details, quiet(words.verificationMeaning), quiet(words.countersignatureMeaning),
    el('p', { class: 'buttons' }, button(words.close, () => box.close(), { autofocus: true })));
}

/**
 * @param {View} view
 * @param {HTMLElement[]} earlierFailures stay displayed until this verification has a result
 * @returns {Verification}
 */
function start(view, earlierFailures) {
  const details = el('div', { class: 'verification-details' }, checkRecord(view, earlierFailures.length > 0));
  // A dialog that is open during a redraw must not keep the findings about the previous version of the record.
  document.querySelector('dialog .verification-details')?.replaceWith(details);
  const badge = button('', () => openDetails(details), { class: 'verification', 'aria-haspopup': 'dialog', 'data-key': 'verification' });
  const alert = el('div', { class: 'notices verification-alert' });
  const failures = () => (['checking', 'unchecked'].includes(stateOf(details)) ? earlierFailures : [...details.querySelectorAll('[data-finding="failed"]')]);
  const update = () => {
    const state = failures().length > 0 ? 'failed' : stateOf(details);
    badge.dataset.state = state;
    badge.replaceChildren(el('span', { 'aria-hidden': 'true' }, SYMBOLS[state]), words.verificationStates[state]);
    const copies = failures().map((each) => el('div', {}, [...each.childNodes].map((node) => node.cloneNode(true))));
    alert.replaceChildren(copies.length === 0 ? '' : el('div', { class: 'alarm warning', role: 'alert' },
      el('p', {}, words.verificationFailed), copies, button(words.showDetails, () => openDetails(details))));
  };
  details.addEventListener('finding', update);
  update();
  return { badge, alert, failures };
}

/** @type {WeakMap<View, Verification>} */
const verifications = new WeakMap();

/**
 * Starts the verification of a view. A redraw does not clear a failure: only a new result does.
 *
 * @param {View} view
 * @param {View} [previous] the view that this one replaces
 */
export function startVerification(view, previous) {
  verifications.set(view, start(view, previous ? verificationOf(previous).failures() : []));
}

const verificationOf = (/** @type {View} */ view) => /** @type {Verification} */ (verifications.get(view));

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
