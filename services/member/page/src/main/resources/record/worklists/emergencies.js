// The work list of emergency accesses by the organization's users that nobody has reviewed.

import { el } from '../element.js';
import { button, dialog, link, quiet } from '../parts.js';
import { formatInstant } from '../format/time.js';
import { words as shared } from '../words.js';
import { linkCursor, PagedList, withCursor, writeProblemNotice } from './paged-list.js';
import { words } from './words.js';

/** @typedef {import('./page.js').Context} Context */
/** @typedef {{number: number, at: string, subject: string, card: string, reason: string}} Emergency */

/** The service's limit for a note. */
const MAX_NOTE_LENGTH = 190;

/**
 * Returns the list of what was read in the record during an emergency.
 *
 * @type {(emergency: Emergency, context: Context) => HTMLElement}
 */
const readsList = ({ number }, { server }) => new PagedList({
  load: async (after) => {
    const response = await server.send(withCursor(`/v1/emergencies/${number}?limit=20`, after));
    return { items: (await response.json()).reads, next: linkCursor(response) };
  },
  render: (/** @type {{at: string, subject: string, what: string}} */ read) => el('li', {}, `${formatInstant(read.at)} · ${read.subject} · `, el('code', {}, read.what)),
  empty: words.noReads,
}).element;

/** @type {(emergency: Emergency, context: Context, onReviewed: () => void) => void} */
function openReview(emergency, context, onReviewed) {
  const isOwn = emergency.subject === context.claims.sub;
  const note = /** @type {HTMLInputElement} */ (el('input', { autocomplete: 'off', required: true, maxlength: MAX_NOTE_LENGTH }));
  const save = /** @type {HTMLButtonElement} */ (el('button', { type: 'submit' }, words.markReviewed));
  const status = el('div', {});
  const submit = async (/** @type {Event} */ event) => {
    event.preventDefault();
    save.disabled = true;
    box.onclose = onReviewed;
    try {
      await context.server.ask(`/v1/emergencies/${emergency.number}/review`, { method: 'POST', body: { note: note.value } });
      box.close();
    } catch (problem) {
      status.replaceChildren(writeProblemNotice(problem));
      save.disabled = false;
    }
  };
  const box = dialog(words.reviewEmergency, el('div', { class: 'worklists' },
    el('p', {}, el('strong', {}, emergency.subject), `, ${formatInstant(emergency.at)}: ${emergency.reason}`),
    el('h3', {}, words.readsDuringEmergency), readsList(emergency, context),
    el('form', { onsubmit: submit }, isOwn ? el('p', { class: 'notice' }, words.ownEmergency) : [el('label', {}, words.reviewNote, note), quiet(words.reviewIsFinal)],
      status, el('p', { class: 'buttons' }, !isOwn && save, button(shared.close, () => box.close())))));
}

/** @param {Context} context */
export function emergenciesList(context) {
  /** @type {PagedList<Emergency>} */
  const list = new PagedList({
    load: async (after) => {
      const response = await context.server.send(withCursor('/v1/emergencies?pending=true', after));
      return { items: (await response.json()).emergencies, next: linkCursor(response) };
    },
    render: (emergency) => el('li', {}, el('h2', {}, emergency.subject), el('small', {}, formatInstant(emergency.at)), el('p', {}, emergency.reason),
      el('p', { class: 'buttons' }, button(words.review, () => openReview(emergency, context, () => list.reload())),
        link(words.openRecord, `?card=${emergency.card}&tab=sharing`))),
    empty: words.noEmergencies,
  });
  return list.element;
}
