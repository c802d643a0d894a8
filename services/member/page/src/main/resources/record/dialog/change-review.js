// The step of every save that shows what has changed in the record since the user saw it.

import { sourceName } from '../attribution.js';
import { consentTitle } from '../consent-title.js';
import { words } from '../editing/words.js';
import { el } from '../element.js';
import { summarize } from '../entries.js';
import { typeName } from '../format/type-name.js';
import { words as shared } from '../words.js';
import { isReplacedBy, SeenRecord } from './seen-record.js';

/** @typedef {import('../view.js').View} View */
/** @typedef {import('../editing/writes.js').Write} Write */

/**
 * The second click of a double click on "Save" must not dismiss a notice that the user has not seen.
 *
 * @type {(event: MouseEvent) => void}
 */
export const ignoreSecondClick = (event) => { if (event.detail > 1) event.preventDefault(); };

/** Interrupts a save once for each change that concerns it. A form without a record, such as a registration, has nothing to show. */
export class ChangeReview {
  element = el('div', { class: 'change-review', tabindex: '-1', role: 'group', 'aria-label': words.meanwhile.title, hidden: true });

  #view;
  #seen;
  /** Whether the last check failed, and whether the user knows. @type {'no' | 'unreported' | 'reported'} */
  #failure = 'no';

  /** @param {Pick<View, 'server' | 'consortium'> & Partial<View>} view */
  constructor(view) {
    this.#view = view;
    this.#seen = view.record && new SeenRecord({ server: view.server, record: view.record });
  }

  /** The newest known state of the record. */
  get latest() { return this.#seen?.latest; }

  /** Returns the newest known state of the record if it has, or may have, changed in any way since the last call. */
  async update() {
    const result = await this.#seen?.update() ?? 'unchanged';
    if (result !== 'unknown') this.#failure = 'no';
    else if (this.#failure === 'no') this.#failure = 'unreported';
    return result === 'unchanged' ? undefined : this.#seen?.latest;
  }

  /**
   * Returns true if the user has seen all changes that concern the writes. Otherwise shows them. The writes can never be saved
   * if they would replace a version that the form was not built from.
   *
   * @param {Write[]} writes
   */
  confirm(writes) {
    const entries = this.#seen?.unseen(writes) ?? [];
    const stale = entries.filter((entry) => isReplacedBy(entry, writes) && this.#seen?.latest.entries.includes(entry));
    const hasFailed = this.#failure === 'unreported';
    this.element.hidden = entries.length === 0 && !hasFailed;
    this.element.replaceChildren();
    if (this.element.hidden) return true;
    if (hasFailed) this.#failure = 'reported';
    this.#seen?.markSeen(entries.filter((entry) => !isReplacedBy(entry, writes)));
    this.element.append(el('div', stale.length > 0 ? { class: 'alarm', role: 'alert' } : { class: 'notice' },
      hasFailed && el('p', {}, words.meanwhile.unknown),
      entries.length > 0 && [el('p', {}, el('strong', {}, words.meanwhile.changed)), el('ul', {}, entries.map((entry) => this.#item(entry)))],
      el('p', {}, stale.length > 0 ? words.stale : words.meanwhile.saveAgain)));
    return false;
  }

  /** @param {import('../view.js').Entry} entry */
  #item(entry) {
    const view = /** @type {View} */ ({ ...this.#view, record: this.#seen?.latest });
    const consent = consentTitle(entry, view.consortium);
    const title = consent && entry.resource.status === 'inactive' ? `${consent} ${shared.ended}` : consent ?? view.record.title(entry);
    return el('li', { 'data-severity': entry.reading.severity }, `${typeName(entry.resource)}: `, el('strong', {}, title), el('div', {}, summarize(entry.reading)),
      el('small', {}, shared.recordedBy(sourceName(entry, view)), view.record.unconfirmed.includes(entry) && ` · ${shared.waiting}`));
  }
}
