// Lists the organizations that sign a change, and updates the list as their signatures arrive.

import { el } from '../element.js';
import { sleep } from '../server.js';
import { words } from './words.js';

/** @typedef {keyof typeof words.signatures} SignatureState */
/** @typedef {{author: string, final: boolean, approvals: {organization: string, basis: string}[], refusals: {organization: string}[], awaiting: string[]}} Progress */

const FIRST_PAUSE_MILLIS = 60;
const MAX_PAUSE_MILLIS = 2000;
const HIDDEN_PAUSE_MILLIS = 5000;
const BACKOFF_FACTOR = 1.3;

/** A change is committed as soon as it has enough signatures. The remaining ones usually arrive within these pauses. */
const LATE_PAUSES_MILLIS = [400, 1000, 2000];

/**
 * A signature is a pen. A column of check marks would look like a clinical review.
 *
 * @type {Record<SignatureState, string>}
 */
const SYMBOLS = { author: '✎', approved: '✎', blind: '✎', refused: '✕', waiting: '…', silent: '–' };

/** The signatures of one change that this organization submitted. */
export class SignatureList {
  element = el('ul', { class: 'signatures', 'aria-label': words.signatureList, 'aria-live': 'polite' });

  /** @type {Map<string, HTMLElement>} */
  #rows = new Map();
  #isFinal = false;
  #view;
  #change;

  /**
   * @param {Pick<import('../view.js').View, 'server' | 'consortium'>} view
   * @param {string} change
   */
  constructor(view, change) {
    this.#view = view;
    this.#change = change;
  }

  /**
   * Polls the service while the list is displayed. These requests return no patient data, and are not in the access log.
   *
   * @param {boolean} untilDecided whether to continue when the list is no longer displayed
   * @returns {Promise<boolean>} whether the change has been decided
   */
  async watch(untilDecided) {
    for (let pause = FIRST_PAUSE_MILLIS; this.element.isConnected || untilDecided; pause = Math.min(pause * BACKOFF_FACTOR, MAX_PAUSE_MILLIS)) {
      await this.#poll();
      if (this.#isFinal) {
        this.#collectLateSignatures();
        return true;
      }
      await sleep(this.element.isConnected || pause < MAX_PAUSE_MILLIS ? pause : HIDDEN_PAUSE_MILLIS);
    }
    return false;
  }

  /** @param {Progress} progress */
  show({ author, final, approvals, refusals, awaiting }) {
    this.#isFinal ||= final;
    this.#set(author, 'author');
    approvals.forEach(({ organization, basis }) => this.#set(organization, basis === 'header' ? 'blind' : 'approved'));
    refusals.forEach(({ organization }) => this.#set(organization, 'refused'));
    awaiting.filter((organization) => !this.#rows.has(organization)).forEach((organization) => this.#set(organization, 'waiting'));
    if (!this.#isFinal) return;
    this.#rows.forEach((row, organization) => { if (row.dataset.state === 'waiting') this.#set(organization, 'silent'); });
  }

  async #collectLateSignatures() {
    for (const pause of LATE_PAUSES_MILLIS) {
      await sleep(pause);
      if (this.element.isConnected) await this.#poll();
    }
  }

  /** A failed request only delays the list. The outcome comes from the change's report. */
  async #poll() {
    const progress = await this.#view.server.ask(`/v1/proposals/${this.#change}/signatures`, { headers: { prefer: 'wait=5' } }).catch(() => null);
    if (progress) this.show(progress);
  }

  /**
   * @param {string} organization
   * @param {SignatureState} state
   */
  #set(organization, state) {
    const row = this.#rows.get(organization) ?? this.element.appendChild(el('li', { 'aria-atomic': 'true' }));
    this.#rows.set(organization, row);
    if (row.dataset.state === state || row.dataset.state === 'author') return;
    row.dataset.state = state;
    row.replaceChildren(el('span', { class: 'signature-mark', 'aria-hidden': 'true' }, SYMBOLS[state]),
      el('strong', {}, this.#view.consortium.name(organization)), ' ', el('span', {}, words.signatures[state]));
  }
}
