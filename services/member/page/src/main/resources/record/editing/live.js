// Refreshes an open record when it changes. Waiting for a change is not in the access log, but each refresh is.

import { el } from '../element.js';
import { button } from '../parts.js';
import { sleep } from '../server.js';
import { words } from './words.js';

/** @typedef {import('../view.js').View} View */

/** Most changes are committed within this time, so that one refresh shows both their proposal and their outcome. */
const FIRST_DELAY_MILLIS = 1000;
const MAX_DELAY_MILLIS = 60_000;
/** After this time without a change, the next refresh has the first delay again. */
const QUIET_MILLIS = 20_000;
const RETRY_MILLIS = 5000;
const WAIT_SECONDS = 20;
/** Only the first of several linked cards holds a connection open. The others are checked at this interval. */
const LINKED_WAIT_SECONDS = 3;
const MIN_POLL_MILLIS = 500;

const isPaused = () => document.hidden || document.querySelector('dialog form') !== null;

/** Follows the successive views of one open record. */
export class LiveUpdater {
  /** Tells the user that the record on the screen is, or may be, out of date. */
  element = el('div', { class: 'live-notice', role: 'status' });

  #delayMillis = FIRST_DELAY_MILLIS;

  /**
   * Refreshes a view as soon as its record changes. Ends when the view is replaced. While changes keep coming, as in an
   * import, the delay before each refresh doubles, so that the patient's access log is not flooded.
   *
   * @param {View} view
   */
  async watch(view) {
    this.element.replaceChildren();
    const started = Date.now();
    if (!await this.#awaitChange(view)) return;
    if (Date.now() - started > QUIET_MILLIS) this.#delayMillis = FIRST_DELAY_MILLIS;
    while (!view.signal.aborted) {
      this.#notify(words.live.changed, ' ', button(words.live.show, view.refresh));
      // A hidden tab has no reader, and an open form refreshes the record when it closes.
      while (!view.signal.aborted && isPaused()) await sleep(MIN_POLL_MILLIS);
      await sleep(this.#delayMillis);
      if (view.signal.aborted || isPaused()) continue;
      this.#delayMillis = Math.min(this.#delayMillis * 2, MAX_DELAY_MILLIS);
      await view.refresh();
    }
  }

  /**
   * @param {View} view
   * @returns {Promise<boolean>} false if the view was replaced, or if its record can no longer be watched
   */
  async #awaitChange(view) {
    while (!view.signal.aborted) {
      const pause = sleep(MIN_POLL_MILLIS);
      try {
        if (!document.hidden && await hasChanged(view, view.record.cards.length > 1 ? LINKED_WAIT_SECONDS : WAIT_SECONDS)) return true;
        if (!view.signal.aborted) this.element.replaceChildren();
      } catch (/** @type {any} */ problem) {
        if (view.signal.aborted) break;
        this.#notify(words.live.offline);
        if ([401, 403].includes(problem.status)) break;
        await sleep(RETRY_MILLIS);
      }
      await pause;
    }
    return false;
  }

  /** @param {unknown[]} content */
  #notify(...content) {
    const notice = el('p', { class: 'notice' }, content);
    if (notice.textContent !== this.element.textContent) this.element.replaceChildren(notice);
  }
}

/**
 * Returns whether one of the record's cards has another revision by now.
 *
 * @param {Pick<View, 'server' | 'record' | 'signal'>} view
 * @param {number} waitSeconds how long to wait for a change to the first card
 */
export async function hasChanged({ server, record, signal }, waitSeconds) {
  /** @type {{card: string, revision: string}[]} */
  const cards = record.cards;
  for (const card of cards) {
    const wait = card === cards[0] ? waitSeconds : 0;
    const path = `/v1/cards/${card.card}/changed?since=${card.revision}`;
    if ((await server.ask(path, { signal, headers: { prefer: `wait=${wait}` } })).changed) return true;
  }
  return false;
}
