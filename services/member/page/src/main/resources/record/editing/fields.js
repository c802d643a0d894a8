// The labeled controls of the forms.

import { el } from '../element.js';
import { words } from './words.js';

/** @typedef {keyof typeof words.fields} FieldName */
/** @typedef {Record<string, string | number | boolean>} Attributes */

/** @type {(label: string, attributes: Attributes, control: HTMLElement) => HTMLElement} */
export const labeledControl = (label, { required }, control) => el('label', {}, label, required && el('span', { 'aria-hidden': 'true' }, ' *'), control);

/** @type {(name: FieldName, attributes: Attributes, control: HTMLElement) => HTMLElement} */
const labeled = (name, attributes, control) => labeledControl(words.fields[name], attributes, control);

/**
 * @param {FieldName} name
 * @param {Attributes} attributes
 */
export const input = (name, attributes = {}) => labeled(name, attributes, el('input', { name, type: 'text', autocomplete: 'off', ...attributes }));

/**
 * A text field for a number. A field of the type `number` would silently turn "37,5" into 375 in an English browser.
 *
 * @param {FieldName} name
 * @param {Attributes} attributes
 */
export const decimal = (name, attributes = {}) => input(name, { inputmode: 'decimal', ...attributes });

/**
 * @param {FieldName} name
 * @param {Attributes} attributes
 */
export const textArea = (name, { value = '', ...attributes } = {}) => labeled(name, attributes, el('textarea', { name, rows: 2, ...attributes }, String(value)));

/**
 * @param {FieldName} name
 * @param {Attributes} attributes
 */
export const checkbox = (name, attributes = {}) => el('label', { class: 'choice' }, el('input', { name, type: 'checkbox', ...attributes }), ' ', words.fields[name]);

/**
 * A required choice, of which no option is selected at first.
 *
 * @param {FieldName} name
 * @param {Record<string, string[]>} options the label and the explanation of each value
 */
export const radios = (name, options) => el('fieldset', { class: 'form-part' }, el('legend', {}, words.fields[name]), Object.entries(options)
  .map(([value, [label, hint]]) => el('label', { class: 'option' }, el('input', { type: 'radio', name, value, required: true }), el('span', {}, label, el('small', {}, hint)))));

/**
 * A list in which the attribute `value`, or else the first option, is selected. Start with the empty value to make the user choose.
 *
 * @param {FieldName} name
 * @param {string[]} values
 * @param {Attributes} attributes
 * @param {Record<string, string>} labels the labels of values that are not among the common options
 */
export function select(name, values, { value: selected, ...attributes } = {}, labels = {}) {
  /** @type {Record<string, string>} */
  const all = { ...words.options, ...labels };
  return labeled(name, attributes, el('select', { name, ...attributes }, values.map((value) => el('option', { value, selected: value === selected }, all[value] ?? value))));
}

/**
 * Places controls side by side.
 *
 * @param {HTMLElement[]} controls
 */
export const row = (...controls) => el('div', { class: 'field-row' }, controls);
