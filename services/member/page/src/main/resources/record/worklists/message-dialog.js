// The dialogs in which a user reads, corrects, resends, assigns and discards a gateway message.

import { saveFile } from '../download/save.js';
import { el } from '../element.js';
import { button, dialog, quiet } from '../parts.js';
import { mayCorrect } from '../permissions.js';
import { sleep } from '../server.js';
import { words as shared } from '../words.js';
import { assignmentForm } from './assignment.js';
import { editableMessage } from './message-text.js';
import { problemNotice, writeProblemNotice } from './paged-list.js';
import { words } from './words.js';

/** @typedef {import('./page.js').Context} Context */

/**
 * The status of a message, as `GET /v1/gateway/messages` returns it.
 *
 * @typedef {object} Message
 * @property {string} id
 * @property {string} format
 * @property {keyof typeof words.messageStates} state
 * @property {string} received
 * @property {boolean} erased
 * @property {string} [type]
 * @property {string[]} [numbers]
 * @property {string[]} [patients]
 * @property {string[]} [warnings]
 * @property {string[]} [attention] the warnings that a person should look at
 * @property {boolean} [needsReview]
 * @property {boolean} [assignable] whether the message is a document that waits for a user to choose its patient
 * @property {string} [reason]
 * @property {string} [withheld]
 * @property {string} [heldBackBy]
 */

export const MESSAGES_PATH = '/v1/gateway/messages';

/** The delivery is checked so many times, a second apart. The gateway records each check in the audit log. */
const DELIVERY_CHECKS = 15;

/** @type {(message: Message) => string} */
export const messageTitle = ({ type = '', format, numbers = [] }) => [words.messageTypes.get(type) || type || format, ...numbers].join(' · ');

/** @type {(message: Message) => unknown} */
export const messageReason = ({ reason, withheld, heldBackBy }) => [
  reason ? el('p', { lang: 'en' }, reason) : null, withheld && el('p', {}, words.withheld), heldBackBy && el('p', {}, words.heldBack)];

/**
 * Shows the warnings that need attention, followed by the folded routine notes.
 *
 * @type {(message: Message) => unknown}
 */
export function messageWarnings({ warnings = [], attention = [] }) {
  const important = new Set(attention);
  const routine = warnings.filter((text) => !important.has(text));
  return [attention.map((text) => el('p', { class: 'notice attention', lang: 'en' }, text)),
    routine.length > 0 && el('details', {}, el('summary', {}, words.routineNotes(routine.length)), routine.map((text) => el('p', { class: 'quiet', lang: 'en' }, text)))];
}

/** @type {(text: string) => boolean} */
const isClinical = (text) => text.startsWith('clinical-warning: ');

/**
 * Shows the clinical warnings that a message has now. A list only notes that it had some, so they are read from its status.
 *
 * @type {(message: Message, context: Context) => Promise<unknown>}
 */
async function clinicalWarnings({ id, warnings = [] }, { server }) {
  if (!warnings.some(isClinical)) return null;
  /** @type {Message} */
  const status = await server.ask(`${MESSAGES_PATH}/${id}`);
  if (status.withheld) return el('p', { class: 'notice' }, words.withheld);
  return el('div', { class: 'worklists' }, messageWarnings({ ...status, warnings: status.warnings?.filter(isClinical), attention: status.attention?.filter(isClinical) }));
}

/** @type {(response: Response) => unknown} */
const partlyApplied = (response) => response.headers.has('x-committed-changes') && el('p', { class: 'notice', role: 'alert' }, words.partlyApplied);

/** @type {(message: Message, bytes: Uint8Array<ArrayBuffer>) => void} */
const download = (message, bytes) => saveFile(`message-${message.id.slice(0, 12)}.txt`, bytes);

/**
 * Returns the fields of a correction. `read` returns the corrected message, or undefined if nothing was changed, or a
 * sentence that explains why the correction cannot be sent.
 *
 * @param {Uint8Array} bytes
 * @param {boolean} mayWrite
 */
function correctionFields(bytes, mayWrite) {
  const message = editableMessage(bytes);
  const text = /** @type {HTMLTextAreaElement} */ (el('textarea', { rows: 12, spellcheck: 'false', autocomplete: 'off', autocapitalize: 'off', readonly: !mayWrite }));
  text.value = message?.text ?? '';
  const file = /** @type {HTMLInputElement} */ (el('input', { type: 'file' }));
  const read = () => {
    const isEdited = message && text.value !== message.text;
    const chosen = file.files?.[0];
    if (chosen && isEdited) return words.fileAndText;
    if (chosen ? chosen.size === 0 : isEdited && !text.value) return words.emptyCorrection;
    if (!isEdited) return chosen;
    const encoded = message.encode(text.value);
    return encoded ? new Blob([encoded]) : words.cannotEncode;
  };
  const fields = [
    message ? el('label', {}, words.messageText, text) : el('p', { class: 'notice' }, words.notEditable),
    message && !message.isUtf8 && el('p', { class: 'notice' }, words.notUtf8), mayWrite && el('label', {}, words.correctedFile, file)];
  return { fields, read };
}

/**
 * Waits for a queued message, and shows in `status` how its delivery ended.
 *
 * @param {string} path
 * @param {Response} response the response to the request that queued the message
 * @param {Context} context
 * @param {HTMLElement} status
 * @returns {Promise<boolean>} whether the message was delivered
 */
async function showDelivery(path, response, { server }, status) {
  /** @type {Message} */
  let message = await response.json();
  const isPending = () => ['queued', 'waiting'].includes(message.state);
  for (let left = DELIVERY_CHECKS; left > 0 && isPending() && !message.heldBackBy && status.isConnected; left -= 1) {
    await sleep(1000);
    // The message is queued even if a check fails, so the last known state still applies.
    message = await server.ask(path).catch(() => message);
  }
  const isDelivered = message.state === 'delivered';
  const outcome = isDelivered || isPending()
    ? el('div', { role: 'status' }, el('p', { class: isDelivered ? 'right' : 'state' }, isDelivered ? words.delivered : words.stillWaiting), messageReason(message))
    : el('div', { class: 'alarm', role: 'alert' }, el('p', {}, words.refusedAgain), messageReason(message));
  status.replaceChildren(el('div', {}, outcome, partlyApplied(response)));
  return isDelivered;
}

/**
 * Reads a message and opens it. The list behind the dialog is refreshed if the user has resent the message.
 *
 * @param {Message} message
 * @param {Context} context
 * @param {() => void} refresh
 */
export async function openMessage(message, context, refresh) {
  const path = `${MESSAGES_PATH}/${message.id}`;
  const bytes = new Uint8Array(await (await context.server.send(`${path}/content`)).arrayBuffer());
  const warnings = await clinicalWarnings(message, context).catch(problemNotice);
  const mayWrite = mayCorrect(context.claims) && message.state !== 'delivered';
  const { fields, read } = correctionFields(bytes, mayWrite);
  const send = /** @type {HTMLButtonElement} */ (el('button', { type: 'submit' }, words.resend));
  const close = button(shared.close, () => box.close());
  const [reason, status] = [el('div', {}, messageReason(message)), el('div', {})];
  let stored = /** @type {Blob | undefined} */ (undefined);
  const submit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    const correction = read();
    if (typeof correction === 'string') return status.replaceChildren(el('p', { class: 'alarm', role: 'alert' }, correction));
    close.focus();
    send.disabled = true;
    box.onclose = refresh;
    try {
      // After an earlier correction, an unchanged text differs from what the gateway has stored.
      stored = correction ?? (stored && new Blob([bytes]));
      status.replaceChildren(el('p', { role: 'status' }, words.resending));
      send.disabled = await showDelivery(path, await context.server.send(`${path}/resend`, { method: 'POST', body: stored }), context, status);
      reason.replaceChildren();
    } catch (problem) {
      status.replaceChildren(writeProblemNotice(problem));
      send.disabled = false;
    }
  };
  const assign = async (/** @type {URLSearchParams} */ query) => {
    close.focus();
    box.onclose = refresh;
    const response = await context.server.send(`${path}/assign?${query}`, { method: 'POST' });
    send.disabled = true;
    reason.replaceChildren();
    status.replaceChildren(el('p', { role: 'status' }, shared.wait));
    send.disabled = await showDelivery(path, response, context, status);
  };
  const box = dialog(messageTitle(message), warnings, mayWrite && message.assignable && assignmentForm(context, assign), el('form', { class: 'worklists message', onsubmit: submit }, reason, fields, status,
    el('p', { class: 'buttons' }, mayWrite && send, button(words.download, () => download(message, bytes)), close)));
}

/**
 * Asks for confirmation, and then discards a message.
 *
 * @param {Message} message
 * @param {Context} context
 * @param {() => void} refresh
 */
export function confirmDiscard(message, { server }, refresh) {
  const status = el('div', {});
  const cancel = button(shared.close, () => box.close(), { autofocus: true });
  const confirm = /** @type {HTMLButtonElement} */ (button(words.discardConfirm, async () => {
    cancel.focus();
    confirm.disabled = true;
    box.onclose = refresh;
    status.replaceChildren(el('p', { role: 'status' }, shared.wait));
    try {
      const response = await server.send(`${MESSAGES_PATH}/${message.id}`, { method: 'DELETE' });
      // The gateway also erases a message that it has delivered since the list was read.
      const erased = await server.ask(`${MESSAGES_PATH}/${message.id}`).catch(() => null);
      const outcome = erased?.state === 'delivered' ? el('p', { class: 'notice', role: 'alert' }, words.discardedTooLate) : el('p', { class: 'right', role: 'status' }, words.discarded);
      status.replaceChildren(el('div', {}, outcome, partlyApplied(response)));
    } catch (problem) {
      status.replaceChildren(writeProblemNotice(problem));
      confirm.disabled = false;
    }
  }));
  const box = dialog(words.discardTitle, el('p', {}, el('strong', {}, messageTitle(message))), quiet(words.discardWarning), status,
    el('p', { class: 'buttons' }, confirm, cancel));
}
