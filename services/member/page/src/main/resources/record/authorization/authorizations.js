// Joins the authorizations that the service derives with the signed entries. States, deadlines and findings come from the service.

import { formatChoice, formatConcept } from '../format/datatypes.js';
import { distinct, join, many, textOf } from '../format/json.js';
import { Problem } from '../server.js';
import { words } from './words.js';

/** @typedef {import('../format/json.js').Json} Json */
/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */

/**
 * A row of `GET /v1/authorizations`.
 *
 * @typedef {Record<'id' | 'card' | 'entry' | 'patient' | 'author' | 'provider' | 'payerMember' | 'state' | 'outcome' | 'requested' | 'due', string>
 *   & Record<'urgent' | 'extended' | 'overdue' | 'late' | 'confidential' | 'incomplete', boolean>
 *   & Record<'services' | 'numbers' | 'findings', string[]>} Summary
 */

/**
 * @typedef {Record<'source' | 'card' | 'entry' | 'change' | 'author' | 'time', string> & {kind: keyof typeof words.steps, approvers: string[], remarks: string[],
 *   stated?: string, confirmed?: boolean, state?: string, number?: string, extension?: {days: number, reason: string}, stored?: Entry}} Step
 */

/** @typedef {{code?: string, quantity?: number, start?: string, end?: string}} Grant */
/** @typedef {{sequence: number, code?: string, display?: string, state: string, number?: string, approved: Grant[], approvedEarlier: boolean, reasons: string[], stored?: Json}} Item */
/** @typedef {Record<'code' | 'cause' | 'claim' | 'detail', string> & {item: number}} Flag */

/** `request` is the latest request. @typedef {Summary & {items: Item[], timeline: Step[], flags: Flag[], request?: Entry}} Authorization */

/** @type {(step: Step) => boolean} */
const isRequestStep = ({ kind }) => ['request', 'update', 'cancellation'].includes(kind);

/** Returns whether a step is a request or a decision, and not a part of the billing. @type {(step: Step) => boolean} */
export const isExchangeStep = (step) => isRequestStep(step) || step.kind === 'decision';

/** @type {(step: Step) => {card: string, type: string, id: string}} */
export const locationOf = ({ source, card, entry }) => ({ card, type: source.split('/')[0], id: entry });

/** An entry that arrived after the record was read is missing until the next refresh. @type {(json: Json, record: View['record']) => Authorization} */
function withEntries(json, record) {
  /** @type {Step[]} */
  const timeline = many(json.timeline).map((step) => ({ ...step, stored: record.target(step, { reference: `${locationOf(step).type}/${step.entry}` }) }));
  const request = timeline.find(({ source }) => source === json.request)?.stored;
  const items = new Map(timeline.filter(isRequestStep).flatMap(({ stored }) => many(stored?.resource.item)).map((item) => [item.sequence, item]));
  return { ...json, timeline, request, items: many(json.items).map((item) => ({ ...item, stored: items.get(item.sequence) })) };
}

/** @type {(view: Pick<View, 'server' | 'record'>) => Promise<Authorization[]>} the result has the most recent request first */
export async function loadAuthorizations({ server, record }) {
  const { authorizations } = await server.ask(`/v1/cards/${record.cards[0].card}/authorizations`);
  return many(authorizations).map((each) => withEntries(each, record)).sort((one, other) => Date.parse(other.requested) - Date.parse(one.requested));
}

/**
 * Fails if a request or a decision has arrived since the user opened a form.
 *
 * @type {(shown: Authorization, view: View) => Promise<void>}
 */
export async function requireUnchanged(shown, view) {
  const current = (await loadAuthorizations(view)).find(({ id }) => id === shown.id);
  const [before, now] = [shown, current].map((each) => each?.timeline.filter(isExchangeStep).map(({ source }) => source).join());
  if (before === now) return;
  view.refresh();
  throw Object.assign(new Problem(409), { message: words.changedMeanwhile });
}

/** Returns the latest request with all items, because an update may omit the unchanged ones. @type {(authorization: Authorization) => Json} */
export const currentClaim = ({ request, items }) => ({ ...request?.resource, item: items.flatMap(({ stored }) => stored ?? []) });

/** @type {(item: Item) => string} */
export const serviceName = ({ code, display, sequence }) => distinct([code, display]).join(' ') || words.line(sequence);

/** @type {(authorization: Authorization) => string} */
export const titleOf = ({ items }) => join(' ', [items[0] ? serviceName(items[0]) : words.authorization, items.length > 1 && words.moreServices(items.length - 1)]);

/** Returns the notes, the errors and the requests for information in a decision. @type {(decision: Json) => string[]} */
export const decisionNotes = (decision) => distinct([
  textOf(decision?.disposition),
  ...many(decision?.processNote).map(({ text }) => textOf(text)),
  ...many(decision?.error).map(({ code }) => formatConcept(code)),
  ...many(decision?.contained).flatMap(({ resourceType, description, payload, input, note }) => [
    resourceType === 'Task' ? textOf(description) : '', ...many(note).map(({ text }) => textOf(text)),
    ...many(payload).map((each) => formatChoice(each, 'content')), ...many(input).map((each) => formatChoice(each, 'value')),
  ]).filter(Boolean).map(words.informationNeeded),
]);

/** Returns the payer's reasons and notes that an update may have to answer. @type {(authorization: Authorization) => string[]} */
export const payerStatements = ({ items, timeline }) => distinct([
  ...items.flatMap(({ reasons }) => reasons), ...decisionNotes(timeline.findLast(({ kind }) => kind === 'decision')?.stored?.resource),
]);
