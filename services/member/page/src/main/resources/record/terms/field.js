// The form field for an allergen, a problem, a medication or a test: a text with suggestions, and an optional code.

import { labeledControl } from '../editing/fields.js';
import { el } from '../element.js';
import { CodingControls } from './coding.js';
import { codeLabel, SuggestionList } from './list.js';
import { SuggestionLoader } from './suggestions.js';
import { SYSTEMS_BY_KIND } from './systems.js';
import { words } from './words.js';

/** @typedef {import('./suggestions.js').Term} Term */
/** @typedef {{coding?: {system?: string, code?: string, display?: string}[], text?: string}} Concept a FHIR CodeableConcept */

/**
 * @typedef {object} Options
 * @property {string} [name] the name of the text input
 * @property {string} label
 * @property {import('./systems.js').Kind} kind
 * @property {boolean} [required]
 * @property {Concept} [value] the initial value, which the field returns unchanged until the user edits it
 */

class TermField {
  /** The concept that the user chose or the form started with. Any edit discards it. @type {{concept: Concept, unit?: string} | null} */
  #chosen = null;
  /** Whether the code came with the text. It stays true if the user edits that code, which still belongs to the text. */
  #isCodeBoundToText = false;
  #isCodeRemoved = false;
  #status = el('p', { class: 'term-status quiet', role: 'status' });
  #input;
  #coding;
  #list;
  #loader;

  /**
   * @param {import('../server.js').Server} server
   * @param {Options} options
   */
  constructor(server, { name = 'name', label, kind, required = false, value }) {
    this.#input = /** @type {HTMLInputElement} */ (el('input', {
      name, type: 'text', autocomplete: 'off', spellcheck: 'false', required,
      oninput: () => this.#onTyped(), onkeydown: (/** @type {KeyboardEvent} */ event) => this.#onKey(event), onblur: () => this.#close(),
    }));
    this.#list = new SuggestionList(this.#input, (term) => this.#choose(term));
    this.#loader = new SuggestionLoader(server, kind, (terms) => this.#suggest(terms));
    this.#coding = new CodingControls(SYSTEMS_BY_KIND[kind]);
    this.#coding.element.addEventListener('input', () => {
      this.#chosen = null;
      this.#isCodeRemoved = false;
      this.#report('');
    });
    this.element = el('div', { class: 'term-field' },
      el('div', { class: 'term-box' }, labeledControl(label, { required }, this.#input), this.#status, this.#list.element, this.#list.announcement),
      this.#coding.element);
    if (value) this.#set(value);
  }

  /** @returns {Concept} */
  concept() {
    const [text, coding] = [this.#input.value.trim(), this.#coding.get()];
    return this.#chosen?.concept ?? { ...coding && { coding: [coding] }, ...text && { text } };
  }

  unit() { return this.#chosen?.unit; }

  /**
   * @param {Concept} concept
   * @param {string} [unit]
   */
  #set(concept, unit) {
    const codings = concept.coding ?? [];
    const coding = codings.find(({ system, code }) => system && code);
    this.#input.value = concept.text ?? codings.find(({ display }) => display)?.display ?? codings[0]?.code ?? '';
    this.#coding.set(coding);
    this.#chosen = { concept, unit };
    this.#isCodeBoundToText = coding !== undefined;
    this.#isCodeRemoved = false;
  }

  /** @param {Term} term */
  #choose({ system, code, display, unit }) {
    this.#close();
    this.#set({ coding: [{ system, code, display }], text: display }, unit);
    this.#report(words.chosen(codeLabel({ system, code })));
    for (const type of ['input', 'change']) this.element.dispatchEvent(new Event(type, { bubbles: true }));
  }

  #onTyped() {
    if (this.#isCodeBoundToText) {
      this.#coding.set();
      this.#isCodeBoundToText = false;
      this.#isCodeRemoved = true;
      this.#report('');
    }
    this.#chosen = null;
    this.#list.show([]);
    this.#loader.load(this.#input.value.trim());
  }

  /** @param {Term[] | null} terms */
  #suggest(terms) {
    this.#list.show(terms ?? []);
    this.#report(terms === null ? words.unavailable : terms.length === 0 ? words.none : '');
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    if (event.isComposing) return;
    if (this.#list.isOpen && this.#list.press(event.key)) event.preventDefault();
    else if (event.key === 'ArrowDown') this.#loader.load(this.#input.value.trim());
  }

  #close() {
    this.#loader.cancel();
    this.#list.show([]);
  }

  /** @param {string} notice is announced by screen readers, so an unchanged text is not set again */
  #report(notice) {
    const text = [this.#isCodeRemoved && words.codeRemoved, notice].filter(Boolean).join(' ');
    if (this.#status.textContent !== text) this.#status.textContent = text;
  }
}

/**
 * Creates the text input and the controls `system` and `code`, which validate themselves. When the user chooses a suggestion,
 * `element` fires `input` and `change`.
 *
 * @param {Pick<import('../view.js').View, 'server'>} view
 * @param {Options} options
 * @returns {{element: HTMLElement, concept: () => Concept, unit: () => string | undefined}} `unit` returns the usual unit of the
 *     chosen test as a UCUM code, such as `mg/dL`
 */
export function termField({ server }, options) {
  const field = new TermField(server, options);
  return { element: field.element, concept: () => field.concept(), unit: () => field.unit() };
}
