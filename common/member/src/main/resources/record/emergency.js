// In an emergency whoever looks says why. The service then does not wait for its record of reads, the patient is told,
// and a card of other organizations is fetched: docs/consent.md, "In an emergency".

import { el } from './element.js';
import { button, dialog, quiet } from './parts.js';
import { readRecord } from './record.js';
import { Problem, sleep } from './server.js';
import { words } from './words.js';

/** HL7's code for emergency treatment. */
export const CODE = 'ETREAT';
const LONGEST = 180;
const PATIENCE_MILLIS = 90_000;
/** Pauses grow between these, since each look at a card that is partly there is a row in the record of reads. */
const [SHORTEST_MILLIS, LONGEST_MILLIS] = [300, 5000];

/** Headers have the letters of ISO 8859-1 only. */
const plain = (text) => text.normalize('NFC').replace(/[^\x20-\x7e\xa0-\xff]/g, '?');

/** The id of a card in what somebody typed or scanned: alone, or in the link of any organization's page. */
export const cardIn = (text) => text.replace(/\s/g, '').toLowerCase().match(/(?:^|[?&]card=)([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})(?:$|[&#])/)?.[1];

/** @param begin is told the reason, and the card if one was named */
export function askReason(begin) {
  const reason = el('textarea', { required: true, maxlength: LONGEST, rows: 3 });
  const card = el('input', { autocomplete: 'off', spellcheck: 'false', oninput: () => card.setCustomValidity(!card.value.trim() || cardIn(card.value) ? '' : words.emergencyNoCard) });
  const form = el('form', { onsubmit: (event) => {
    event.preventDefault();
    const said = reason.value.trim().replace(/\s+/g, ' ');
    if (!said) return;
    box.close();
    begin(said, cardIn(card.value));
  } }, el('label', {}, words.emergencyWhy, reason), quiet(words.emergencyNote), el('label', {}, words.emergencyCard, card), quiet(words.emergencyCardNote),
  el('p', { class: 'buttons' }, el('button', { type: 'submit' }, words.emergencyBegin), button(words.cancel, () => box.close())));
  const box = dialog(words.emergency, form);
}

/** What the emergency's consent will bring, and is not here yet. */
const AWAITED = ['no-longer-party', 'no-longer-reader', 'history-not-shared', 'content-waiting', 'content-unavailable'];

const lacks = (record) => record.cards[0].flags.filter((each) => AWAITED.includes(each.code)).length;
const isParty = ({ cards: [card], organization }) => card.parties.includes(organization);

export class Emergency {
  #server;
  /** The cards for which the service has been asked, each with what went wrong then, or null. */
  #asked = new Map();

  constructor(server, reason) {
    this.#server = server;
    this.reason = reason;
    this.purpose = `${CODE}: ${plain(reason)}`;
  }

  /**
   * Draws at once what this organization has of a card, whatever becomes of the request, and again when the rest is there.
   *
   * @param status the element that says what is going on until there is something to draw
   */
  async open(card, { draw, status, isWanted }) {
    const asking = this.#ask(card);
    let record = await this.#read(card);
    if (record) draw(record);
    if (record && (isParty(record) || !lacks(record))) return;
    status.textContent = words.emergencyAsking;
    const problem = await asking;
    if (problem && !record) throw problem.status === 404 ? Object.assign(problem, { message: words.emergencyRefused }) : problem;
    if (problem) return;
    for (let waited = 0; (!record || lacks(record)) && waited < PATIENCE_MILLIS && isWanted();) {
      const pause = Math.min(SHORTEST_MILLIS + waited / 4, LONGEST_MILLIS);
      await sleep(pause);
      waited += pause;
      const next = await this.#read(card).catch((away) => { if (!record) throw away; });
      if (next && (!record || lacks(next) !== lacks(record))) draw(record = next);
    }
    if (!record) throw Object.assign(new Problem(404), { message: words.emergencyLate });
  }

  /** Once for each card, and again only if it failed. */
  #ask(card) {
    if (!this.#asked.has(card)) {
      this.#asked.set(card, this.#server.ask(`/v1/cards/${card}/emergency`, { method: 'POST', body: { reason: this.reason } }).then(() => null, (problem) => {
        this.#asked.delete(card);
        return problem;
      }));
    }
    return this.#asked.get(card);
  }

  #read(card) {
    return readRecord(this.#server, card).catch((problem) => {
      if (problem.status !== 404) throw problem;
    });
  }
}
