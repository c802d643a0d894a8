// Who this is, and what nobody may overlook: allergies, and whether the record is complete.

import { correctContact } from './change.js';
import { el } from './element.js';
import { name } from './entry.js';
import { button, quiet } from './parts.js';
import { checkRecord } from './proof.js';
import { group } from './record.js';
import { caveat, isCurrent, title } from './resource.js';
import { address, called, day, many } from './said.js';
import { words } from './words.js';

/** Full years, and months of a small child. */
export function age(birthDate, now = new Date()) {
  const [year, month = 1, date = 1] = birthDate.split('-').map(Number);
  const months = (now.getFullYear() - year) * 12 + now.getMonth() + 1 - month - (now.getDate() < date ? 1 : 0);
  return months < 24 && birthDate.length > 4 ? words.months(Math.max(0, months)) : words.years(Math.floor(months / 12));
}

const hasAge = (patient) => !patient.deceasedDateTime && !patient.deceasedBoolean && /^\d{4}(-\d\d){0,2}$/.test(patient.birthDate);

const life = (patient) => [
  patient.birthDate && `${words.born(day(patient.birthDate))}${hasAge(patient) ? `, ${age(patient.birthDate)}` : ''}`,
  (patient.deceasedDateTime || patient.deceasedBoolean) && words.died(day(patient.deceasedDateTime)).trim(),
  words.gender[patient.gender],
].filter(Boolean).join(' · ');

/** What is missing, by reason. */
export function gaps(codes) {
  return [...group(codes, (code) => (code in words.flags ? code : 'other'))].map(([code, all]) => words.flags[code](all.length));
}

/** A red line if a part could be taken for the whole. What broke the ledger's rules is not missing: it never counted. */
function incomplete(record) {
  const missing = gaps(record.flags.filter((each) => !each.transaction).map((each) => each.code));
  const broken = record.flags.filter((each) => each.transaction).length;
  return [
    missing.length > 0 && el('p', { class: 'alarm', role: 'alert' }, `${words.notComplete}: ${missing.join('; ')}. ${words.tellOperator}`),
    broken > 0 && el('p', { class: 'notice' }, words.broken(broken)),
  ];
}

function undecided(view) {
  const { unconfirmed } = view.record;
  return unconfirmed.length > 0 && el('p', { class: 'notice' }, el('a', { href: '#waiting' }, words.waiting), `: ${unconfirmed.slice(0, 5).map((each) => view.record.title(each)).join('; ')}${unconfirmed.length > 5 ? ` … (${unconfirmed.length})` : ''}`);
}

/** Also those that the others have not confirmed: an allergy is better known too early. */
function allergies(view) {
  const { record } = view;
  if (!record.reads('medical')) return quiet(words.medicalClosed);
  const waiting = record.unconfirmed.filter((each) => each.type === 'AllergyIntolerance');
  const all = record.of('AllergyIntolerance').filter((each) => !waiting.some((newer) => newer.id === each.id));
  const row = (each) => el('li', {}, name(each, view), caveat(each.resource) && ` (${caveat(each.resource)})`);
  const [known, past] = [true, false].map((today) => all.filter((each) => isCurrent(each.resource) === today).map(row));
  const waits = (each) => [caveat(each.resource), words.waitsFor(view.consortium.names(each.awaiting))].filter(Boolean).join(', ');
  return [
    known.length || waiting.length
      ? el('div', { class: 'alarm allergies' }, el('h2', {}, words.allergies), el('ul', {}, known, waiting.map((each) => el('li', {}, `${title(each.resource)} (${waits(each)})`))))
      : el('p', {}, past.length ? words.noAllergiesToday : words.noAllergies),
    past.length > 0 && el('details', {}, el('summary', {}, `${words.earlierAllergies} (${past.length})`), el('ul', {}, past)),
  ];
}

function contact(view, entry) {
  const { resource } = entry;
  const said = [
    [words.phone, many(resource.telecom).filter((each) => each.system === 'phone').map((each) => each.value)],
    [words.email, many(resource.telecom).filter((each) => each.system === 'email').map((each) => each.value)],
    [words.address, many(resource.address).map(address)],
    [words.numbers, view.record.of('Patient').flatMap((each) => each.resource.identifier ?? []).map((each) => [each.type?.text, each.value].filter(Boolean).join(' '))],
  ].map(([what, texts]) => [what, [...new Set(texts)].join('; ')]).filter(([, text]) => text);
  const writes = !view.isPatient && view.consortium.writes(view.record.organization, 'identity') && view.record.entries.includes(entry);
  return el('details', {}, el('summary', {}, words.contact),
    el('dl', {}, said.map(([what, text]) => el('div', {}, el('dt', {}, what), el('dd', {}, text)))),
    writes && button(words.correct, () => correctContact(entry, view)));
}

export function personPart(view) {
  const { record } = view;
  const entry = record.patient;
  const patient = entry?.resource ?? {};
  const heading = called(patient) || words.nameless;
  return el('section', { class: 'person', 'aria-label': heading }, el('h1', { tabindex: '-1' }, heading),
    record.reads('identity') ? el('p', {}, life(patient)) : quiet(words.identityClosed),
    incomplete(record), allergies(view), undecided(view), entry && contact(view, entry),
    record.entries.length > 0 && checkRecord(view), quiet(words.shares(view.consortium.names(record.parties))));
}
