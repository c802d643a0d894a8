// Who has read or changed the record, by person and purpose; for a patient also at other organizations, which give no names.

import { el } from './element.js';
import { later, part, quiet, table } from './parts.js';
import { group } from './record.js';
import { formatInstant } from './format/time.js';
import { oncePerView } from './view.js';
import { words } from './words.js';

/** The most that one organization is asked for at once. */
const MOST = 999;

/** A purpose is a code, or a code with a reason, or any words. */
function purpose(text) {
  if (!text) return words.noPurpose;
  const [code, ...reason] = text.split(': ');
  return [words.purposes[code] ?? code, ...reason].join(': ');
}

/** The words for the reads that are not of the record itself. */
const KINDS = { 'emergency-search': words.searched, 'treatment-search': words.searched, admission: words.admitted };

/** One row for each person and purpose, the latest first. */
export function readers(reads) {
  const rows = new Map();
  for (const each of reads) {
    const key = JSON.stringify([each.organization, each.subject, each.actor, each.reason, each.action in KINDS && each.action]);
    const row = rows.get(key) ?? { ...each, times: 0 };
    rows.set(key, { ...row, times: row.times + 1, at: Math.max(row.at, each.at) });
  }
  return [...rows.values()].sort((one, other) => other.at - one.at);
}

const isRead = ({ action }) => ['read', 'emergency', ...Object.keys(KINDS)].includes(action);
const isLogRequest = ({ action }) => action === 'log-request';
const isWrite = (entry) => !isRead(entry) && !isLogRequest(entry);

/** Marks what the patient, a guardian or the service itself did. */
const marked = (who, { actor }) => (words.actors[actor] ? `${who} (${words.actors[actor]})` : who);

const readersTable = (entries, who) => table([words.reader, words.times, words.last, words.purpose], readers(entries.filter(isRead)),
  (each) => [who(each), String(each.times), formatInstant(each.at), KINDS[each.action]?.(purpose(each.reason)) ?? purpose(each.reason)], words.noReads, 10);

const writersTable = (entries, who) => table([words.reader, words.action, words.when], entries.filter(isWrite).sort((one, other) => other.at - one.at),
  (each) => [who(each), words.actions[each.action] ?? each.action, formatInstant(each.at)], words.noReads, 10);

/** Lists each request for the log with its time, so that the patient can recognize one that she did not cause. */
function logRequests(entries, who) {
  const requests = entries.filter(isLogRequest).sort((one, other) => other.at - one.at);
  return requests.length === 0 ? [] : [el('details', {}, el('summary', {}, words.logRequests), quiet(words.logRequestsHint),
    table([words.logRequester, words.when], requests, (each) => [who(each), formatInstant(each.at)], words.noReads, 10))];
}

const localLog = oncePerView(async (view) => (await Promise.all(view.record.cards.map((card) => view.server.ask(`/v1/cards/${card.card}/reads?writes=true`))))
  .flatMap((each) => each.reads));

/** Names a user of this organization. A patient's user ID means nothing to the reader. */
export function localUser(entry, { isPatient, claims, consortium }) {
  const organization = consortium.name(entry.organization);
  if (isPatient && entry.subject === claims.sub) return marked(`${words.you}, ${organization}`, entry);
  return entry.actor === 'patient' ? words.thePatientAt(organization) : marked(`${entry.subject}, ${organization}`, entry);
}

function here(view) {
  const who = (each) => localUser(each, view);
  return [
    part(words.reads, later(() => localLog(view), (entries) => [readersTable(entries, who), logRequests(entries, who)].flat())),
    part(words.writes, later(() => localLog(view), (entries) => writersTable(entries, who))),
  ];
}

/** What one organization tells: each answers for itself, so that nobody waits for one that is away. */
function at(view, organization, cards) {
  const ask = (card) => view.server.ask(`/v1/cards/${card}/reads/${organization}?limit=${MOST}&writes=true`);
  const explain = (problem) => {
    if (problem.code === 'sharing-restricted') return null;
    throw problem.status === 502 ? Object.assign(problem, { message: words.noAnswer(view.consortium.name(organization)), detail: '' }) : problem;
  };
  const who = (each) => marked(`${view.consortium.name(each.organization)} (${each.roles.map((role) => words.sections[role] ?? role).join(', ')})`, each);
  return later(() => Promise.all(cards.map(ask)).catch(explain), (answers) => {
    if (!answers) return el('p', { class: 'notice' }, words.logNotSent(view.consortium.name(view.record.organization)));
    const earlier = answers.reduce((sum, each) => sum + each.earlier, 0);
    const reads = answers.flatMap((each) => each.reads).map((each) => ({ ...each, reason: each.purpose }));
    return [readersTable(reads, who), reads.some(isWrite) ? writersTable(reads, who) : [], logRequests(reads, who), earlier ? quiet(words.earlierReads(earlier)) : ''].flat();
  });
}

/** The other organizations that ever held one of the cards, each with the cards that it held. */
async function otherHolders({ record, server }) {
  const held = await Promise.all(record.cards.map(async ({ card }) => (await server.ask(`/v1/cards/${card}/holders`)).holders.map((holder) => ({ ...holder, card }))));
  return group(held.flat().filter((each) => each.organization !== record.organization), (each) => each.organization);
}

const elsewhere = (view) => part(words.readsElsewhere, quiet(words.readsElsewhereHint), later(() => otherHolders(view), (holders) => [...holders]
  .flatMap(([organization, held]) => [el('h3', {}, view.consortium.name(organization)), at(view, organization, held.map((each) => each.card))])));

export const readsPart = (view) => (view.isPatient ? [...here(view), elsewhere(view)] : here(view));
