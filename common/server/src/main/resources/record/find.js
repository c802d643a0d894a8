// Finds a patient by name, birth date or number; people whose cards are joined are one.

import { el } from './element.js';
import { joining } from './join.js';
import { failure, link, quiet } from './parts.js';
import { gaps } from './person.js';
import { called, day } from './said.js';
import { words } from './words.js';

const COUNT = 50;
/** Nobody knows a patient by one. */
const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** Marks a Patient that records the decision that its card and the referenced Patient are different people. */
const DIFFERENT_PERSON = 'https://countersign.health/different-person';

/** A date as people write it, as FHIR has it: 1980, 1980-02-03, 3.2.1980, 2/3/1980. */
export function date(text) {
  const two = (part) => part.padStart(2, '0');
  if (/^(19|20)\d\d(-\d\d){0,2}$/.test(text)) return text;
  const [, d, m, y] = text.match(/^(\d\d?)\.(\d\d?)\.(\d{4})$/) ?? [];
  if (y) return `${y}-${two(m)}-${two(d)}`;
  const [, month, date, year] = text.match(/^(\d\d?)\/(\d\d?)\/(\d{4})$/) ?? [];
  return year && `${year}-${two(month)}-${two(date)}`;
}

/** The searches that one line of text can mean. */
export function searches(text) {
  const all = text.trim().split(/\s+/).map((word) => [date(word) ? 'birthdate' : 'name', date(word) ?? word]);
  const wishes = [all];
  if (/\d/.test(text) && !all.some(([name]) => name === 'birthdate')) wishes.push([['identifier', text.trim()]]);
  return wishes.map((wish) => new URLSearchParams([...wish, ['_revinclude', 'Patient:link'], ['_count', COUNT]]).toString());
}

/**
 * People, each with all their Patients. Cards are joined if both say so: two resources name the same two Patients.
 *
 * @param found Patients that a search found
 * @param others Patients that link to them
 */
export function people(found, others) {
  const ids = new Set(found.map((each) => each.id));
  const said = new Map();
  for (const patient of [...found, ...others]) {
    const named = [...new Set([patient.id, ...(patient.link ?? []).map((each) => each.other?.reference?.split('/').pop())])].filter((id) => ids.has(id)).sort();
    named.forEach((one, at) => named.slice(at + 1).forEach((other) => said.set(`${one} ${other}`, (said.get(`${one} ${other}`) ?? 0) + 1)));
  }
  // This decision overrides links that a source system sends again.
  const idOf = (reference) => reference?.reference?.split('/').pop();
  for (const { extension = [], link: own = [] } of others) {
    extension.filter((each) => each.url === DIFFERENT_PERSON)
      .forEach((each) => own.forEach(({ other }) => said.delete([idOf(other), idOf(each.valueReference)].sort().join(' '))));
  }
  const all = [];
  for (const patient of found) {
    const known = all.find((group) => group.some((each) => said.get([each.id, patient.id].sort().join(' ')) > 1));
    if (known) known.push(patient);
    else all.push([patient]);
  }
  return all;
}

/** Asks for all that the text can mean. @return people, and the codes of what may be missing among them */
async function search(server, text) {
  const bundles = await Promise.all(searches(text).map((query) => server.ask(`/fhir/Patient?${query}`)));
  const entries = bundles.flatMap((each) => each.entry ?? []);
  const of = (mode) => [...new Map(entries.filter((each) => each.search?.mode === mode).map(({ resource }) => [resource.id ?? resource, resource])).values()];
  return {
    people: people(of('match'), of('include')),
    missing: [...new Set(of('outcome').flatMap((each) => each.issue).map((issue) => issue.details?.coding?.[0]?.code))],
    isCut: bundles.some((each) => each.link?.some((to) => to.relation === 'next')),
  };
}

const numbersOf = (patients) => [...new Set(patients.flatMap((each) => each.identifier ?? []).map((each) => each.value))].filter((each) => !UUID.test(each)).slice(0, 3).join(', ');

const described = (patient) => [called(patient) || words.nameless, patient.birthDate && words.born(day(patient.birthDate)), numbersOf([patient])].filter(Boolean).join(', ');

/** Linked Patients with other demographics than the first. A link that is still under review must not hide a person. */
export function linkedOthers([first, ...others]) {
  const demographics = (patient) => JSON.stringify([called(patient), patient.birthDate, patient.gender]);
  return others.filter((each) => demographics(each) !== demographics(first));
}

const row = (patients) => {
  const [patient] = patients;
  const numbers = numbersOf(patients);
  return el('li', {}, link(called(patient) || words.nameless, `?patient=${encodeURIComponent(patient.id)}`),
    el('div', {}, [patient.birthDate && words.born(day(patient.birthDate)), words.gender[patient.gender], patient.address?.[0]?.city].filter(Boolean).join(' · ')),
    numbers && el('small', {}, `${words.numbers}: ${numbers}`),
    linkedOthers(patients).map((other) => el('div', {}, `${words.linkedTo}: `, link(described(other), `?patient=${encodeURIComponent(other.id)}`))));
};

/** @param remember keeps what was looked for, so that the way back leads to the same list */
export function findPart(view, last, remember) {
  const results = el('div', { role: 'status' });
  const input = el('input', { type: 'search', autocomplete: 'off', spellcheck: 'false', 'aria-describedby': 'who-hint', value: last ?? '' });
  const begin = async () => {
    if (!input.value.trim()) return;
    remember(input.value);
    results.replaceChildren(quiet(words.wait));
    try {
      const found = await search(view.server, input.value);
      results.replaceChildren(...[
        found.missing.length ? el('p', { class: 'alarm' }, `${words.notCompleteSearch}: ${gaps(found.missing).join('; ')}.`) : null,
        quiet(found.people.length ? words.foundSome(found.people.length) : words.nobody),
        el('ul', {}, found.people.map(row)),
        found.people.length > 1 && !view.isLimited ? joining(view, found.people.map(([patient]) => [patient, described(patient)]), begin) : null,
        found.isCut ? quiet(words.tooMany) : null].filter(Boolean));
    } catch (problem) {
      results.replaceChildren(failure(problem, begin));
    }
  };
  const form = el('form', { role: 'search', onsubmit: (event) => { event.preventDefault(); begin(); } },
    el('label', {}, words.who, input), el('button', { type: 'submit' }, words.search), el('small', { id: 'who-hint' }, words.whoHint));
  if (last) begin();
  return el('section', {}, el('h1', {}, words.find), form, results);
}
