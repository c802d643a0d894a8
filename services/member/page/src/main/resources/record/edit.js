// Corrects what an entry says, value by value, and proposes it again: the answer to a refusal.

import { changeDialog, hasNumbers, latestVersion, submission } from './change.js';
import { labelControl } from './confidentiality/control.js';
import { el } from './element.js';
import { isRawMessage } from './record.js';
import { elementLabel } from './format/elements.js';
import { exactNumber, parseExactly } from './server.js';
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
  const set = (node, [key, ...rest], value) => Object.assign(Array.isArray(node) ? [...node] : { ...node }, { [key]: rest.length ? set(node[key], rest, value) : value });
  return changes.reduce((node, { path, value }) => set(node, path, value), tree);
}

const label = (path) => path.filter((key) => !/^\d+$/.test(key)).map(elementLabel).join(' › ');

/** Returns the control for one value. Its `changes` are empty if the user left the value alone. */
function input({ path, value }) {
  const isFlag = typeof value === 'boolean';
  const isNumber = typeof value === 'number';
  const box = el(String(value).includes('\n') ? 'textarea' : 'input', {
    type: isFlag && 'checkbox', autocomplete: 'off', checked: value === true,
    ...isNumber && { inputmode: 'decimal', required: true, pattern: '-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+\\-]?\\d+)?' },
  });
  if (!isFlag) box.value = value;
  const initial = box.value;
  const read = () => (isFlag ? box.checked : isNumber ? exactNumber(box.value) : box.value.trim());
  const isChanged = () => (isFlag ? box.checked !== value : box.value !== initial);
  return { row: el('label', {}, label(path), box), changes: () => (isChanged() ? [{ path, value: read() }] : []) };
}

/** A correction must name the versions that it replaces, and the first page of a long record can lack them. */
export async function replacedVersions({ card, entries }, { record, server }) {
  const versions = [];
  for (const { resource: { resourceType: type, id } } of entries) {
    const loaded = record.entries.find((each) => each.card === card && each.type === type && each.id === id);
    versions.push(loaded ?? (id && !record.isComplete(type) && await latestVersion(server, { card, type, id })));
  }
  return versions.filter(Boolean);
}

/** @param report of a change that was not accepted. Each of its entries has a reading. */
export function answerRefusal(report, view) {
  const inputs = report.entries.map(({ resource }) => (isRawMessage(resource) ? [] : values(resource).map(input)));
  const label = report.section === 'medical'
    && labelControl(view, report.entries.map(({ resource }) => ({ card: report.card, author: view.record.organization, site: view.consortium.site?.id, resource })));
  changeDialog(view, {
    title: words.answer,
    submit: words.sendAgain,
    fields: [report.entries.map((entry, index) => el('fieldset', {}, el('legend', {}, view.record.title(entry)), inputs[index].map((each) => each.row))), label && label.element],
    prepare: async () => {
      const shown = await replacedVersions(report, view);
      const { entries } = hasNumbers(report.entries.map(({ resource }) => resource)) ? await view.server.ask(`/v1/proposals/${report.change}`, { parse: parseExactly }) : report;
      const resources = entries.map(({ resource }, index) => corrected(resource, inputs[index].flatMap((each) => each.changes())));
      return submission(view, report.card, label ? resources.map(label.apply) : resources, 'corrected after a refusal', { shown });
    },
  });
}
