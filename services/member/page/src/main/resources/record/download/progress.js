// Runs one download at a time, and reports its progress or failure.

import { el } from '../element.js';
import { words } from './words.js';

export class DownloadProgress {
  #status = el('p', { role: 'status' });
  #alert = el('div', { role: 'alert' });
  #isBusy = false;

  elements = [this.#status, this.#alert];

  /** @param {() => Promise<string>} download saves a file and returns its name */
  async run(download) {
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.#alert.replaceChildren();
    this.#status.textContent = words.preparing;
    try {
      this.#status.textContent = words.saved(await download());
    } catch (/** @type {any} */ problem) {
      this.#status.textContent = '';
      this.#alert.append(el('p', { class: 'alarm' }, `${words.failed} ${problem.message} `, problem.detail && el('span', { lang: 'en' }, problem.detail)));
    } finally {
      this.#isBusy = false;
    }
  }
}
