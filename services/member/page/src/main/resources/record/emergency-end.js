// Ends the emergency access of the user's own organization to a record.

import { el } from './element.js';
import { words } from './emergency-words.js';
import { button, dialog } from './parts.js';
import { Problem, sleep } from './server.js';
import { words as shared } from './words.js';

/** @typedef {import('./server.js').Server} Server */
/** @typedef {{organization: string, consent: string, active: boolean}} ReportedEmergency */

/** The window gets this event when the access has ended. Its `detail` has the cards. */
export const EMERGENCY_ENDED = 'emergencyended';

/** The pauses before each check grow, because each check is an entry in the patient's access log. */
const PAUSES_MILLIS = [500, 1000, 2000, 4000, 8000, 15_000];

/** A card that has not arrived, or that does not exist, has no emergencies. @type {(problem: Problem) => object} */
function emptyIfUnknown(problem) {
  if (problem.status !== 404) throw problem;
  return { consents: [], emergencies: [] };
}

/**
 * Returns whether the organization's own service reports the end.
 *
 * @param {ReportedEmergency[]} emergencies
 * @param {string[]} consents the Consents that a party is ending. There are none if somebody else was faster.
 * @param {string} organization
 */
export const hasEnded = (emergencies, consents, organization) => (consents.length > 0
  ? consents.every((id) => emergencies.some(({ consent, active }) => consent === id && !active))
  : !emergencies.some((each) => each.organization === organization && each.active));

/**
 * Returns the Consents that end. Access that has only just been requested can be ended once it is committed.
 *
 * @type {(server: Server, card: string, pauses?: number[]) => Promise<string[]>}
 */
async function requestEnd(server, card, [pause, ...later] = PAUSES_MILLIS) {
  try {
    return (await server.ask(`/v1/cards/${card}/emergency/end`, { method: 'POST' }).catch(emptyIfUnknown)).consents;
  } catch (/** @type {any} */ problem) {
    if (problem.code !== 'not-confirmed' || !pause) throw problem;
    await sleep(pause);
    return requestEnd(server, card, later);
  }
}

/** @type {(server: Server, organization: string, card: string) => Promise<void>} */
async function endAccess(server, organization, card) {
  const consents = await requestEnd(server, card);
  for (const pause of PAUSES_MILLIS) {
    await sleep(pause);
    const { emergencies } = await server.ask(`/v1/cards/${card}/emergencies`).catch(emptyIfUnknown);
    if (hasEnded(emergencies, consents, organization)) return;
  }
  throw Object.assign(new Problem(504), { message: words.endPending });
}

/**
 * Asks for confirmation, and ends the access. The dialog reports the end only when it has taken effect here.
 *
 * @param {{server: Server, consortium: import('./consortium.js').Consortium, organization: string}} context
 * @param {string[]} cards the cards of one patient
 * @param {string} [patient] the patient's name, if it is known
 * @param {Promise<unknown>} [requests] the requests for access that are under way, which the end must not overtake
 */
export function openEndDialog({ server, consortium, organization }, cards, patient, requests) {
  const outcome = el('div', { class: 'outcome' });
  const submit = el('button', { type: 'submit' }, shared.consentEndYes);
  const close = button(shared.close, () => box.close());
  async function onsubmit(/** @type {Event} */ event) {
    event.preventDefault();
    submit.disabled = true;
    close.focus();
    outcome.replaceChildren(el('p', { role: 'status' }, words.ending));
    try {
      await requests;
      await Promise.all(cards.map((card) => endAccess(server, organization, card)));
      outcome.replaceChildren(el('p', { class: 'right', role: 'status' }, words.ended));
      dispatchEvent(new CustomEvent(EMERGENCY_ENDED, { detail: cards }));
    } catch (/** @type {any} */ problem) {
      submit.disabled = false;
      const cause = problem.detail ? el('p', { lang: 'en' }, problem.detail) : el('p', {}, problem.message);
      outcome.replaceChildren(el('div', { class: 'alarm', role: 'alert' }, el('p', {}, words.endUnconfirmed), cause));
    }
  }
  const box = dialog(shared.emergencyEnd,
    el('form', { onsubmit }, el('p', {}, words.endAsk(consortium.name(organization), patient)), outcome, el('p', { class: 'buttons' }, submit, close)));
}
