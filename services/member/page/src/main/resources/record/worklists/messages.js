// The work lists of gateway messages: those that were not delivered, and those that were delivered with warnings.

import { el } from '../element.js';
import { button, link, quiet } from '../parts.js';
import { mayCorrect } from '../permissions.js';
import { formatInstant } from '../format/time.js';
import { confirmDiscard, messageReason, MESSAGES_PATH, messageTitle, messageWarnings, openMessage } from './message-dialog.js';
import { filtered, linkCursor, PagedList, problemNotice, withCursor, writeProblemNotice } from './paged-list.js';
import { words } from './words.js';

/** @typedef {import('./page.js').Context} Context */
/** @typedef {import('./message-dialog.js').Message} Message */

/**
 * Returns the patient identifiers of a message, as `system|value`. The gateway's other ordering keys are left out.
 *
 * @type {(message: Message) => string[]}
 */
const patientIdentifiers = ({ patients = [] }) => patients.filter((key) => /\|./.test(key));

/**
 * Looks up the records that a message matches. A refused message may be about another person than its identifier says,
 * so the user sees which identifier led to which record.
 *
 * @type {(message: Message, context: Context) => Promise<HTMLElement>}
 */
async function findRecords({ id }, { server }) {
  /** @type {{identifiers: string[], patients: string[]}} */
  const { identifiers, patients } = await server.ask(`${MESSAGES_PATH}/${id}/patients`);
  const byIdentifier = await Promise.all(identifiers.map(async (identifier) => {
    /** @type {{cards: string[]}} */
    const { cards } = await server.ask(`/v1/cards?${new URLSearchParams({ identifier })}`);
    return cards.map((card) => link(words.recordWith(identifier.slice(identifier.indexOf('|') + 1)), `?card=${card}`));
  }));
  const links = [...byIdentifier.flat(), ...patients.map((patient) => link(words.matchingRecord, `?${new URLSearchParams({ patient })}`))];
  return el('div', { role: 'status' }, links.length > 0 ? el('p', { class: 'buttons' }, links) : quiet(words.noRecord));
}

/** @type {(message: Message, context: Context, refresh: () => void) => HTMLElement} */
function item(message, context, refresh) {
  const place = el('div', {});
  let isBusy = false;
  /** @type {(label: string, run: () => Promise<HTMLElement | void>) => HTMLElement} */
  const action = (label, run) => button(label, async () => {
    if (isBusy) return;
    isBusy = true;
    place.replaceChildren(await run().catch(problemNotice) ?? '');
    isBusy = false;
  });
  const mayWrite = mayCorrect(context.claims);
  const mayChange = mayWrite && message.state !== 'delivered';
  const changeLabel = message.assignable ? words.assignOrCorrect : words.correctAndResend;
  const review = () => context.server.send(`${MESSAGES_PATH}/${message.id}/review`, { method: 'POST' }).then(refresh, writeProblemNotice);
  return el('li', {}, el('h2', {}, messageTitle(message), ' ', el('span', { class: `label ${message.state}` }, words.messageStates[message.state])),
    el('small', {}, [words.received(formatInstant(message.received)), message.format, ...patientIdentifiers(message)].join(' · ')),
    messageReason(message), messageWarnings(message),
    el('p', { class: 'buttons' }, !message.erased && action(mayChange ? changeLabel : words.viewMessage, () => openMessage(message, context, refresh)),
      mayChange && button(words.discard, () => confirmDiscard(message, context, refresh)),
      mayWrite && message.needsReview && !message.withheld && action(words.markReviewed, review),
      !message.erased && action(words.findRecord, () => findRecords(message, context))),
    place);
}

/**
 * @param {Context} context
 * @param {string} filter the query parameter that selects the messages
 */
function listOf(context, filter) {
  /** @type {PagedList<Message>} */
  const list = new PagedList({
    load: async (after) => {
      const response = await context.server.send(withCursor(`${MESSAGES_PATH}?erased=false&${filter}`, after));
      const { messages, total } = await response.json();
      return { items: messages, total, next: linkCursor(response) };
    },
    render: (message) => item(message, context, () => list.reload()),
    empty: words.noMessages,
  });
  return list.element;
}

/** @param {Context} context */
export const messagesList = (context) => filtered(words.messageFilters, (states) => listOf(context, `state=${states}`));

/** @param {Context} context */
export const warningsList = (context) => listOf(context, 'attention=true');
