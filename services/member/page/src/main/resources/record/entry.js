// One entry of a record: what it says, who recorded it, what others remarked, and all of it on demand.

import { currentEntries, rivalsOf, sourceName, sourceNames } from './attribution.js';
import { correctMistake } from './change.js';
import { terms } from './chart/line-words.js';
import { labels } from './chart/words.js';
import { followFindings, rowWarnings } from './clinical-warnings/rows.js';
import { labelOffer } from './confidentiality/label-button.js';
import { confidentiality, levelOf } from './consent-terms.js';
import { entryActions, resettleButton, retractButton, separateButton } from './editing/actions.js';
import { el } from './element.js';
import { summarize, withoutStamp } from './entries.js';
import { isolateRest } from './format/bidi.js';
import { history } from './history.js';
import { originalParts } from './original.js';
import { button, dialog, later, list } from './parts.js';
import { mayCorrect } from './permissions.js';
import { checkEntry } from './proof.js';
import { formatInstant } from './format/time.js';
import { group } from './record.js';
import { words } from './words.js';

/** What organizations found odd, each sentence once. */
export const remarks = (entries, consortium) => [...group(entries.flatMap((each) => each.remarks ?? []), (each) => each.sentence || each.code)]
  .map(([sentence, all]) => words.remark(consortium.names([...new Set(all.map((each) => each.organization))]), sentence));

/** Who recorded an entry, and what the others said of it. */
export function source(entry, view) {
  const entries = currentEntries(entry);
  return [
    el('small', {}, words.recordedBy(sourceNames(entries, view), entries.length === 1 && entry.at && terms.lastSaved(formatInstant(entry.at)))),
    remarks(entries, view.consortium).map((text) => el('small', { class: 'remark review-remark' }, text)),
  ];
}

/** A line can merge a labeled entry with a copy that is still shared. */
function levelLabel({ resource, line }) {
  const label = words.levels[confidentiality(resource)];
  return label && line?.members.some(({ entry }) => !levelOf(entry)) ? words.partlyRestricted : label;
}

/** Returns the labels that change the meaning of an entry, such as "ruled out", and its confidentiality. */
export const labelsOf = (entry, view) => [...view.record.read(entry).labels, levelLabel(entry)].filter(Boolean);

export const qualifiers = (entry, view) => labelsOf(entry, view).map((text) => [' ', el('span', { class: 'label' }, text)]);

/** Returns a button that opens the details of an entry. A name never appears without its qualifiers. */
export const name = (entry, view, text = view.record.title(entry)) => [
  el('button', { type: 'button', class: 'name', onclick: () => openEntry(entry, view) }, text), qualifiers(entry, view)];

/** Returns the comments of an entry's authors. */
export const notes = (entry, view) => view.record.read(entry).notes.map((text) => el('span', { class: 'entry-note' }, text));

function details(entry, view) {
  const texts = view.record.read(entry).details;
  const line = el('div', { class: 'entry-details' }, texts.join(' · '));
  if (entry.type === 'Observation') {
    // The mark "not assessed" would contradict a warning about the result.
    const { interpretation = '', flags = '' } = entry.result ?? {};
    const flagged = texts.map((text) => (text === isolateRest(interpretation) ? isolateRest(flags) : text)).filter(Boolean);
    followFindings(entry, view, (findings) => { line.textContent = (findings.length > 0 ? flagged : texts).join(' · '); });
  }
  return [line, notes(entry, view)];
}

/** Returns one entry of a line as it reads on its own. */
const memberEntry = ({ entry, reading }) => ({ ...entry, reading });

const roleLabel = ({ role }) => role !== 'current' && [el('span', { class: 'label' }, terms.roles[role]), ' '];

/** Returns the entries of a line that disagree or have another dosage, and the statements that contradict stored values. */
export function variants(entry, view) {
  const items = [
    ...(entry.line?.variants ?? []).map((member) => el('li', {},
      roleLabel(member), `${sourceName(member.entry, view)}: `, name(memberEntry(member), view), el('div', { class: 'entry-details' }, member.reading.details.join(' · ')))),
    ...rivalsOf(entry).map((rival) => el('li', {}, `${rival.source}: ${rival.reading.title}`, el('div', { class: 'entry-details' }, summarize(rival.reading)))),
  ];
  return items.length > 0 && el('ul', { class: 'variants' }, items);
}

/** Returns a disclosure with every entry of a line, and with the decisions of clinicians about it. */
function allEntries(shown, view) {
  const { line } = shown;
  const row = (member) => {
    const entry = memberEntry(member);
    return [roleLabel(member), name(entry, view),
      el('span', { class: 'entry-actions' }, line.members.length > 1 && separateButton(entry, view)), details(entry, view), source(entry, view)];
  };
  return [
    line?.members.length > 1 && el('div', { class: 'line-entries screen' }, lazyDetails(terms.allEntries(line.members.length), () => el('div', {}, list(line.members, row, '')))),
    line?.decisions.map((each) => el('small', {}, name(each, view, terms.decision), ` ${[each.resource.author?.display, each.resource.detail].filter(Boolean).join(': ')}`)),
    resettleButton(shown, view),
  ];
}

/** An entry or a line in a list. */
export const item = (entry, view) => [
  name(entry, view), el('span', { class: 'entry-actions' }, entryActions(entry, view)), details(entry, view), variants(entry, view), source(entry, view),
  rowWarnings(entry, view), allEntries(entry, view)];

/** Returns a disclosure whose content is created when it is first opened. */
export function lazyDetails(title, create) {
  const box = el('details', { ontoggle: () => { if (box.open && box.children.length === 1) box.append(create()); } }, el('summary', {}, title));
  return box;
}

async function elements(entry, view) {
  const { allElements } = await import('./chart/element-list.js');
  return allElements({ ...entry, resource: withoutStamp(entry.resource) }, (reference) => {
    const target = view.record.target(entry, reference);
    return target && { title: view.record.title(target), open: () => openEntry(target, view) };
  });
}

/** Opens the details of an entry. */
export function openEntry(entry, view) {
  const label = labelOffer(entry, view);
  const box = dialog(view.record.title(entry),
    el('div', { class: 'entry-summary', tabindex: '-1', autofocus: true }, qualifiers(entry, view), details(entry, view), variants(entry, view), source(entry, view),
      rowWarnings(entry, view), allEntries(entry, view)),
    later(() => elements(entry, view), (list) => list),
    !(view.isPatient && view.record.directory.has(entry.reference)) && checkEntry(entry, view),
    originalParts(entry, view),
    lazyDetails(labels.source, () => el('pre', { class: 'source' }, JSON.stringify(withoutStamp(entry.resource), null, 2))),
    lazyDetails(words.history, () => history(view, entry)),
    label.note,
    el('p', { class: 'buttons' },
      entryActions(entry, view),
      label.button,
      mayCorrect(view.claims) && entry.author === view.record.organization && view.record.isOwn(entry.card)
        && (['MedicationRequest', 'MedicationStatement'].includes(entry.type) ? retractButton : correctMistake)(entry, view),
      button(words.close, () => box.close())));
}
