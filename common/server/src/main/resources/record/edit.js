// Corrects what an entry says, value by value, and proposes it again: the answer to a refusal.

import { write } from './change.js';
import { el } from './element.js';
import { button, dialog } from './parts.js';
import { isRawMessage, title } from './resource.js';
import { field } from './said.js';
import { words } from './words.js';

/** Names, codes and links are for programs; whoever must change these knows FHIR. */
const UNSEEN = new Set(['resourceType', 'id', 'meta', 'text', 'extension', 'contained', 'reference', 'system', 'url', 'coding', 'identifier', 'type', 'use', 'div']);

/** Every value that a person can correct, with the way to it. */
export function values(tree, path = []) {
  return Object.entries(tree).flatMap(([key, value]) => {
    if (UNSEEN.has(key) && !(key === 'text' && path.length)) return [];
    const way = [...path, key];
    return value !== null && typeof value === 'object' ? values(value, way) : [{ path: way, value }];
  });
}

/** The same tree with other values; what nobody touched is as it was. */
export function corrected(tree, changes) {
  const copy = structuredClone(tree);
  for (const { path, value } of changes) {
    const holder = path.slice(0, -1).reduce((place, key) => place[key], copy);
    holder[path.at(-1)] = value;
  }
  return copy;
}

const label = (path) => path.filter((key) => !/^\d+$/.test(key)).map(field).join(' › ');

function input({ path, value }) {
  const type = { number: 'number', boolean: 'checkbox' }[typeof value] ?? 'text';
  const box = el('input', { type, autocomplete: 'off', step: type === 'number' && 'any', required: type === 'number', value: type === 'checkbox' ? null : value, checked: value === true });
  const read = () => ({ number: Number(box.value), boolean: box.checked }[typeof value] ?? box.value.trim());
  return { row: el('label', {}, label(path), box), change: () => ({ path, value: read() }) };
}

/** @param report of a change that was not accepted, with its entries */
export function answerRefusal(report, view) {
  const entries = report.entries.map(({ resource }) => ({ resource, inputs: isRawMessage(resource) ? [] : values(resource).map(input) }));
  const place = el('div', {});
  const send = el('button', { type: 'submit' }, words.sendAgain);
  const form = el('form', { onsubmit: async (event) => {
    event.preventDefault();
    send.disabled = true;
    const resources = entries.map(({ resource, inputs }) => corrected(resource, inputs.map((each) => each.change())));
    send.disabled = await write(place, view, report.card, resources, 'corrected after a refusal');
  } }, entries.map(({ resource, inputs }) => el('fieldset', {}, el('legend', {}, title(resource)), inputs.map((each) => each.row))),
  place, el('p', { class: 'buttons' }, send, button(words.close, () => {
    box.close();
    if (send.disabled) view.refresh();
  })));
  const box = dialog(words.answer, form);
}
