// Who this is, and what nobody may overlook: allergies, and whether the record is complete.

import { correctContact } from './change.js';
import { el } from './element.js';
import { emergencyNotices } from './emergency-history.js';
import { name } from './entry.js';
import { button, quiet, tabLink } from './parts.js';
import { mayCorrect, mayRead } from './permissions.js';
import { isLocked, PRIVACY_FLAGS, privacyNotices } from './privacy-notices.js';
import { group, isErased } from './record.js';
import { caveat, isCurrent, title } from './resource.js';
import { address, called, day, many } from './said.js';
import { verificationBadge } from './verification.js';
import { IDENTITY_FLAGS, identityWarnings, mayLackEntries } from './warnings.js';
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

/** Of these nothing is missing, or a line of its own says what. */
const TOLD_APART = ['reader-only', 'erased', ...IDENTITY_FLAGS, ...PRIVACY_FLAGS];
/** These are as the organizations or the patient want it: no operator can help. */
const MEANT = ['history-not-shared', 'no-longer-party', 'no-longer-reader'];

/** A red line if a part could be taken for the whole. What broke the ledger's rules is not missing: it never counted. */
function incomplete(record) {
  // The notice of a lock already explains why the entries of other organizations are absent.
  const explained = isLocked(record) ? [...TOLD_APART, ...MEANT] : TOLD_APART;
  const codes = record.flags.filter((each) => !each.transaction && !explained.includes(each.code)).map((each) => each.code);
  const missing = gaps(codes);
  const broken = record.flags.filter((each) => each.transaction).length;
  return [
    missing.length > 0 && el('p', { class: 'alarm', role: 'alert' }, `${words.notComplete}: ${missing.join('; ')}.`, codes.some((code) => !MEANT.includes(code)) && ` ${words.tellOperator}`),
    broken > 0 && el('p', { class: 'notice' }, words.broken(broken)),
  ];
}

/** "Nothing recorded" must not be believed where something was erased. */
function erased(record) {
  const sections = record.cards.filter((card) => !isErased(card)).flatMap((card) => card.flags).filter((each) => each.code === 'erased');
  return [
    record.cards.some(isErased) && (record.isErased ? words.erasedRecord : words.erasedCard),
    sections.length > 0 && words.erasedSections([...new Set(sections.map((each) => words.sections[each.section]))].join(', ')),
  ].filter(Boolean).map((text) => el('p', { class: 'notice' }, text));
}

const readsOnly = ({ flags }) => flags.some((each) => each.code === 'reader-only') && !flags.some((each) => each.code === 'no-longer-reader')
  && el('p', { class: 'notice' }, words.readerOnly);

function undecided(view) {
  const { unconfirmed } = view.record;
  return unconfirmed.length > 0 && el('p', { class: 'notice' }, tabLink(words.waiting, 'history'), `: ${unconfirmed.slice(0, 5).map((each) => view.record.title(each)).join('; ')}${unconfirmed.length > 5 ? ` … (${unconfirmed.length})` : ''}`);
}

const noAllergies = (record, past) => (mayLackEntries(record)
  ? el('p', { class: 'notice warning' }, words.allergiesUnknown)
  : el('p', {}, past.length ? words.noAllergiesToday : words.noAllergies));

/** Also those that the others have not confirmed: an allergy is better known too early. */
function allergies(view) {
  const { record } = view;
  if (!mayRead(view.claims, 'AllergyIntolerance')) return null;
  if (!record.reads('medical')) return quiet(words.medicalClosed);
  const waiting = record.unconfirmed.filter((each) => each.type === 'AllergyIntolerance');
  const all = record.of('AllergyIntolerance').filter((each) => !waiting.some((newer) => newer.id === each.id));
  const row = (each) => el('li', {}, name(each, view), caveat(each.resource) && ` (${caveat(each.resource)})`);
  const [known, past] = [true, false].map((today) => all.filter((each) => isCurrent(each.resource) === today).map(row));
  const waits = (each) => [caveat(each.resource), words.waitsFor(view.consortium.names(each.awaiting))].filter(Boolean).join(', ');
  return [
    known.length || waiting.length
      ? el('div', { class: 'alarm allergies' }, el('h2', {}, words.allergies), el('ul', {}, known, waiting.map((each) => el('li', {}, `${title(each.resource)} (${waits(each)})`))))
      : noAllergies(record, past),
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
  const writes = mayCorrect(view.claims) && view.consortium.writes(view.record.organization, 'identity') && view.record.entries.includes(entry) && view.record.isOwn(entry.card);
  return el('details', {}, el('summary', {}, words.contact),
    el('dl', {}, said.map(([what, text]) => el('div', {}, el('dt', {}, what), el('dd', {}, text)))),
    writes && button(words.correct, () => correctContact(entry, view)));
}

export function personPart(view) {
  const { record } = view;
  const entry = record.patient;
  const patient = entry?.resource ?? {};
  const heading = record.isErased ? words.erased : called(patient) || (isLocked(record) ? words.lockedRecord : words.nameless);
  return el('section', { class: 'person', 'aria-label': heading },
    el('div', { class: 'banner-core' }, el('h1', { tabindex: '-1' }, heading),
      record.reads('identity') ? el('p', {}, life(patient)) : quiet(words.identityClosed), verificationBadge(view)),
    emergencyNotices(view), privacyNotices(view), identityWarnings(view), incomplete(record), erased(record), !record.isErased && [readsOnly(record), allergies(view)], undecided(view), entry && contact(view, entry),
    quiet(words.shares(view.consortium.names(record.parties)), record.readers.length > 0 && `. ${words.readByConsent(view.consortium.names(record.readers))}`));
}
