// The popup of a combobox, after the pattern "list autocomplete with manual selection" of the ARIA Authoring Practices Guide.

import { el } from '../element.js';
import { systemName } from './systems.js';
import { words } from './words.js';

/** @typedef {import('./suggestions.js').Term} Term */

/** @type {(term: {system: string, code: string}) => string} */
export const codeLabel = ({ system, code }) => `${systemName(system)} ${code}`;

/** Lists suggestions below an input, which keeps the focus. Only a click, or Enter on the highlighted option, chooses one. */
export class SuggestionList {
  /** A press on the list must not take the focus from the input, which would close the list before the click. */
  element = el('ul', {
    id: `terms-${crypto.randomUUID()}`, class: 'term-list', role: 'listbox', 'aria-label': words.suggestions, tabindex: '-1', hidden: true,
    onmousedown: (/** @type {Event} */ event) => event.preventDefault(),
  });

  /** Tells screen readers how many options the list has. */
  announcement = el('p', { class: 'term-announcement', 'aria-live': 'polite' });

  /** @type {Term[]} */
  #terms = [];
  #highlighted = -1;
  #input;
  #onChoose;

  /**
   * @param {HTMLInputElement} input
   * @param {(term: Term) => void} onChoose
   */
  constructor(input, onChoose) {
    this.#input = input;
    this.#onChoose = onChoose;
    const attributes = { role: 'combobox', 'aria-autocomplete': 'list', 'aria-controls': this.element.id, 'aria-expanded': 'false' };
    Object.entries(attributes).forEach(([name, value]) => input.setAttribute(name, value));
  }

  get isOpen() { return this.#terms.length > 0; }

  /** @param {Term[]} terms is empty to close the list */
  show(terms) {
    this.#terms = terms;
    this.element.replaceChildren(...terms.map((term, index) => el('li',
      { id: `${this.element.id}-${index}`, role: 'option', onclick: () => this.#onChoose(term) },
      el('span', {}, term.display), ' ', el('span', { class: 'term-code' }, codeLabel(term)))));
    this.element.hidden = !this.isOpen;
    this.announcement.textContent = this.isOpen ? words.found(terms.length) : '';
    this.#input.setAttribute('aria-expanded', String(this.isOpen));
    this.#highlight(-1);
  }

  /**
   * Handles a key of the open list. Enter never submits the form while the list is open, and Escape never closes the dialog.
   *
   * @param {string} key
   * @returns {boolean} whether the list has consumed the key
   */
  press(key) {
    const count = this.#terms.length;
    if (key === 'ArrowDown') this.#highlight((this.#highlighted + 1) % count);
    else if (key === 'ArrowUp') this.#highlight((Math.max(this.#highlighted, 0) + count - 1) % count);
    else if (key === 'Enter' && this.#highlighted >= 0) this.#onChoose(this.#terms[this.#highlighted]);
    else if (key === 'Enter' || key === 'Escape') this.show([]);
    else return false;
    return true;
  }

  /** @param {number} index is -1 for no option */
  #highlight(index) {
    this.#highlighted = index;
    const options = [...this.element.children];
    options.forEach((option, each) => option.setAttribute('aria-selected', String(each === index)));
    if (index < 0) this.#input.removeAttribute('aria-activedescendant');
    else this.#input.setAttribute('aria-activedescendant', options[index].id);
    options[index]?.scrollIntoView({ block: 'nearest' });
  }
}
