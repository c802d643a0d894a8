// One entry of a record: what it says, who recorded it, what others remarked, and all of it on demand.

import { correctMistake } from './change.js';
import { confidentiality } from './consent-terms.js';
import { el } from './element.js';
import { history } from './history.js';
import { originalParts } from './original.js';
import { button, dialog } from './parts.js';
import { mayCorrect } from './permissions.js';
import { checkEntry } from './proof.js';
import { group } from './record.js';
import { detail } from './resource.js';
import { field, said, time } from './said.js';
import { words } from './words.js';

/** What organizations found odd, each sentence once. */
export const remarks = (entries, consortium) => [...group(entries.flatMap((each) => each.remarks ?? []), (each) => each.sentence || each.code)]
  .map(([sentence, all]) => words.remark(consortium.names([...new Set(all.map((each) => each.organization))]), sentence));

/** Who recorded an entry, and what the others said of it. */
export function source(entry, view) {
  return [
    el('small', {}, words.recordedBy(view.consortium.name(entry.author), entry.at && time(entry.at))),
    remarks([entry], view.consortium).map((text) => el('small', { class: 'remark' }, text)),
  ];
}

/** A name that opens all that an entry says. */
export const name = (entry, view, text = view.record.title(entry)) => [el('button', { type: 'button', class: 'name', onclick: () => open(entry, view) }, text),
  confidentiality(entry.resource) && [' ', el('span', { class: 'label' }, words.levels[confidentiality(entry.resource)])]];

/** An entry in a list. */
export const item = (entry, view) => [name(entry, view), el('div', {}, detail(entry.resource)), source(entry, view)];

const UNSEEN = new Set(['resourceType', 'id', 'meta', 'text', 'extension', 'contained', 'subject', 'patient', 'beneficiary', 'encounter']);

function open(entry, view) {
  const fields = Object.entries(entry.resource)
    .filter(([key]) => !UNSEEN.has(key))
    .map(([key, value]) => [field(key), said(value)])
    .filter(([, text]) => text && text.length < 2000);
  const older = el('details', { ontoggle: () => { if (older.open && older.children.length === 1) older.append(history(view, entry)); } }, el('summary', {}, words.history));
  const box = dialog(view.record.title(entry),
    el('dl', {}, fields.map(([key, text]) => el('div', {}, el('dt', {}, key), el('dd', {}, text)))),
    source(entry, view),
    checkEntry(entry, view),
    originalParts(entry, view),
    older,
    el('p', { class: 'buttons' },
      mayCorrect(view.claims) && entry.author === view.record.organization && view.record.isOwn(entry.card) && correctMistake(entry, view),
      button(words.close, () => box.close(), { autofocus: true })));
}
