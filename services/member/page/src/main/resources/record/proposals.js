// What waits for whom, and what was not accepted, with its content and the reasons.

import { authorName } from './attribution.js';
import { reasons, writeFailure } from './change.js';
import { answerRefusal } from './edit.js';
import { consentTitle } from './consent-title.js';
import { el } from './element.js';
import { completeReading, summarize } from './entries.js';
import { erasureOf } from './history.js';
import { button, later, list, part } from './parts.js';
import { mayCorrect } from './permissions.js';
import { formatDate, formatInstant } from './format/time.js';
import { typeName } from './format/type-name.js';
import { readDrafts } from './readings.js';
import { words } from './words.js';

const where = (entry, view) => {
  if (entry.awaiting.length) return words.waitsFor(view.consortium.names(entry.awaiting));
  return entry.state === 'expired' || entry.state === 'rejected' ? words.undecided : words.sealing;
};

/** Only its author can take a change back. */
function withdraw(change, view) {
  const place = el('span', {}, button(words.withdraw, async () => {
    try {
      await view.server.ask(`/v1/proposals/${change}`, { method: 'DELETE' });
      place.replaceChildren(el('span', { role: 'status' }, words.withdrawn));
    } catch (problem) {
      place.append(writeFailure(problem));
    }
  }));
  return place;
}

/** Left out when nothing waits: that is how it is on most days. */
export function waitingPart(view) {
  const { unconfirmed, organization } = view.record;
  if (!unconfirmed.length) return null;
  return part(words.waiting, list(unconfirmed, (entry) => [
    el('strong', {}, consentTitle(entry, view.consortium) ?? view.record.title(entry)), el('div', {}, summarize(view.record.read(entry))),
    el('div', { class: 'state' }, where(entry, view)),
    el('small', {}, words.recordedBy(authorName(entry.author, entry.resource, view), entry.at && formatInstant(entry.at))),
    mayCorrect(view.claims) && entry.author === organization && entry.state !== 'endorsed' && withdraw(entry.version, view),
  ]));
}

/** What this organization can read of a change. */
const content = (report, titleOf) => (report.entries?.length
  ? el('ul', { class: 'differences' }, report.entries.map((entry) => el('li', {}, el('strong', {}, titleOf(entry)), ' ', summarize(entry.reading))))
  : el('p', { class: 'quiet' }, report.content === 'erased' ? words.contentErased : words.contentClosed));

const erasure = (report, consortium) => [el('strong', {}, erasureOf(report)),
  Object.entries(report.erasure.keepUntil ?? {}).map(([who, until]) => el('div', {}, words.mustKeep(consortium.name(who), formatDate(until))))];

const namedByType = ({ card, resource }) => (
  { card, type: resource.resourceType, id: resource.id, resource, reading: completeReading({ title: typeName(resource), details: [words.detailsUnavailable] }) });

/**
 * Adds a reading to each entry of some reports, with one request for all of them. A refusal must be listed even if that
 * request fails, so its entries are then named by their types.
 *
 * @template {{card: string, entries?: any[]}} R
 * @param {R[]} reports
 * @param {(drafts: {card: string, resource: any}[]) => Promise<import('./view.js').Entry[]>} read
 * @returns {Promise<R[]>}
 */
export async function withReadings(reports, read) {
  const drafts = reports.flatMap(({ card, entries }) => (entries ?? []).map(({ resource }) => ({ card, resource })));
  const described = await read(drafts).catch(() => drafts.map(namedByType));
  return reports.map((report) => ({ ...report, entries: described.splice(0, report.entries?.length ?? 0) }));
}

/** Returns the content of a rejected or expired change, and the reasons. Without a record, the titles are those of the readings. */
export const describeFailure = (report, { consortium, record }) => [
  report.erasure ? erasure(report, consortium) : content(report, (entry) => record?.title(entry) ?? entry.reading.title),
  el('div', { class: 'state' }, `${words.outcomes[report.outcome?.code] ?? report.outcome?.sentence ?? report.state}`, report.outcome?.why && el('span', { lang: 'en' }, ` (${report.outcome.why})`)),
  report.refusals.length ? reasons(report, consortium) : null,
];

const lost = (view) => (report) => [
  describeFailure(report, view),
  !view.isPatient && report.author === view.record.organization && view.record.isOwn(report.card) && report.entries?.length > 0 && button(words.answer, () => answerRefusal(report, view)),
  el('small', {}, words.recordedBy(authorName(report.author, report.entries?.[0]?.resource, view), report.at && formatInstant(report.at))),
];

/** A change that was proposed again under another id is not lost. */
const isLost = (report) => ['rejected', 'expired'].includes(report.state) && !report.replacedBy;

async function loadLost(view) {
  const responses = await Promise.all(view.record.cards.map((card) => view.server.ask(`/v1/cards/${card.card}/proposals`)));
  return withReadings(responses.flatMap((each) => each.proposals).filter(isLost).reverse(), (drafts) => readDrafts(view, drafts));
}

export const refusedPart = (view) => part(words.refused, later(() => loadLost(view), (reports) => list(reports, lost(view), words.noRefused, 5)));
