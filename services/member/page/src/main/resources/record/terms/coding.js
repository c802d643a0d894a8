// The controls for a code and its system, which a suggestion fills in or the user enters by hand.

import { el } from '../element.js';
import { systemName } from './systems.js';
import { words } from './words.js';

/** The controls named `system` and `code`. A code makes the system a required field. */
export class CodingControls {
  #system = /** @type {HTMLSelectElement} */ (el('select', { name: 'system' }));
  #code = /** @type {HTMLInputElement} */ (el('input', { name: 'code', type: 'text', autocomplete: 'off', pattern: '\\S+' }));
  #systems;

  element = el('div', { class: 'field-row' }, el('label', {}, words.system, this.#system), el('label', {}, words.code, this.#code));

  /** @param {string[]} systems the URIs that the user can select */
  constructor(systems) {
    this.#systems = systems;
    this.#code.addEventListener('input', () => { this.#system.required = this.#code.value !== ''; });
    this.set();
  }

  /** @returns {{system: string, code: string} | undefined} */
  get() {
    const [system, code] = [this.#system.value, this.#code.value.trim()];
    return system && code ? { system, code } : undefined;
  }

  /** Without an argument, empties the controls. */
  set({ system = '', code = '' } = {}) {
    this.#system.replaceChildren(...[...new Set(['', ...this.#systems, system])].map((value) => el('option', { value }, systemName(value))));
    [this.#system.value, this.#code.value, this.#system.required] = [system, code, code !== ''];
  }
}
