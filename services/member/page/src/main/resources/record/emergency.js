// In an emergency whoever looks says why. The service then does not wait for its record of reads, the patient is told,
// and a card of other organizations is fetched: docs/privacy/guide.md, "Open a record in an emergency".

import { EMERGENCY_PURPOSE } from './consent-terms.js';
import { DemographicsFields } from './demographics.js';
import { el } from './element.js';
import { button, dialog, quiet } from './parts.js';
import { readRecord } from './record.js';
import { Problem, sleep } from './server.js';
import { words } from './words.js';

const LONGEST = 180;
const PATIENCE_MILLIS = 90_000;
/** Pauses grow between these, since each look at a card that is partly there is a row in the record of reads. */
const [SHORTEST_MILLIS, LONGEST_MILLIS] = [300, 5000];

/** Headers have the letters of ISO 8859-1 only. */
const plain = (text) => text.normalize('NFC').replace(/[^\x20-\x7e\xa0-\xff]/g, '?');

/** The id of a card in what somebody typed or scanned: alone, or in the link of any organization's page. */
export const cardIn = (text) => text.replace(/\s/g, '').toLowerCase().match(/(?:^|[?&]card=)([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})(?:$|[&#])/)?.[1];

/** Returns why the service refused an emergency request, or nothing if the request failed for another reason. */
const refusal = ({ status, code }) => (code === 'sharing-restricted' ? words.emergencyRestricted : words.emergencyRefusals[status]);

const refusalNotice = (problem) => el('div', { class: 'alarm', role: 'alert' },
  el('p', {}, words.emergencyNotGranted, ' ', refusal(problem) ?? problem.message), problem.detail && el('p', { lang: 'en' }, problem.detail));

/** Asks all organizations for the patient. @return her card; if there is none, `status` says why */
async function findCard({ server, consortium }, demographics, reason, status) {
  const warn = (...text) => status.replaceChildren(el('p', { class: 'alarm', role: 'alert' }, ...text));
  status.replaceChildren(el('p', { role: 'status' }, words.saving));
  try {
    const { outcome, card, unanswered = [] } = await demographics.query(server, reason);
    if (outcome === 'match') return card;
    warn(words.queryOutcomes[outcome], unanswered.length > 0 && ` ${words.queryUnanswered(consortium.names(unanswered))}`);
  } catch (problem) {
    warn(words.queryFailed, ' ', refusal(problem) && `${refusal(problem)} `, problem.detail ? el('span', { lang: 'en' }, problem.detail) : problem.message);
  }
  return undefined;
}

/** @param begin is told the reason, and the card if one was named or found */
export function askReason(view, begin) {
  const reason = el('textarea', { required: true, maxlength: LONGEST, rows: 3 });
  const demographics = new DemographicsFields();
  const card = el('input', { autocomplete: 'off', spellcheck: 'false', oninput: () => {
    card.setCustomValidity(!card.value.trim() || cardIn(card.value) ? '' : words.emergencyNoCard);
    demographics.element.disabled = Boolean(card.value.trim());
  } });
  const status = el('div', {});
  const submit = el('button', { type: 'submit' }, words.emergencyBegin);
  const form = el('form', { onsubmit: async (event) => {
    event.preventDefault();
    const said = reason.value.trim().replace(/\s+/g, ' ');
    if (!said) return;
    const proceed = (found) => {
      box.close();
      begin(said, found);
    };
    if (cardIn(card.value) || !demographics.isFilledIn) {
      proceed(cardIn(card.value));
      return;
    }
    submit.disabled = true;
    const found = await findCard(view, demographics, said, status);
    submit.disabled = false;
    if (!found) status.append(el('p', { class: 'buttons' }, button(words.querySkip, () => proceed())));
    else if (box.open) proceed(found); // not if the user has canceled in the meantime
  } }, el('label', {}, words.emergencyWhy, reason), quiet(words.emergencyNote), el('label', {}, words.emergencyCard, card), quiet(words.emergencyCardNote),
  demographics.element, status, el('p', { class: 'buttons' }, submit, button(words.cancel, () => box.close())));
  const box = dialog(words.emergency, form);
}

/** What the emergency's consent will bring, and is not here yet. */
const AWAITED = ['emergency-ended', 'no-longer-party', 'no-longer-reader', 'history-not-shared', 'content-waiting', 'content-unavailable'];

/** The emergency also opens the linked cards, which arrive one by one. */
const AWAITED_LINKS = ['linked-card-unavailable', 'card-unread'];

/** How many parts of the record the emergency can still bring. It brings nothing for a card of which this organization is a party. */
export const lacks = ({ cards, flags, organization }) => flags.filter((each) => AWAITED_LINKS.includes(each.code)).length
  + cards.filter((card) => !card.parties.includes(organization)).flatMap((card) => card.flags).filter((each) => AWAITED.includes(each.code)).length;

export class Emergency {
  #server;
  /** The cards for which the service has been asked, each with what went wrong then, or null. */
  #asked = new Map();

  constructor(server, reason) {
    this.#server = server;
    this.reason = reason;
    this.purpose = `${EMERGENCY_PURPOSE}: ${plain(reason)}`;
  }

  /**
   * Draws at once what this organization has of a card, whatever becomes of the request, and again when the rest is there.
   *
   * @param status the element that says what is going on until there is something to draw
   * @param warn shows a notice above the record or instead of it
   */
  async open(card, { draw, status, warn, isWanted }) {
    const asking = this.#ask(card);
    let record = await this.#read(card);
    if (record) await draw(record);
    status.textContent = words.emergencyAsking;
    const problem = await asking;
    if (problem && (refusal(problem) || (record && lacks(record)))) {
      warn(refusalNotice(problem));
      return;
    }
    if (problem && !record) throw problem.status === 404 ? Object.assign(problem, { message: words.emergencyRefused }) : problem;
    if (problem) return;
    for (let waited = 0; (!record || lacks(record)) && waited < PATIENCE_MILLIS && isWanted();) {
      const pause = Math.min(SHORTEST_MILLIS + waited / 4, LONGEST_MILLIS);
      await sleep(pause);
      waited += pause;
      const next = await this.#read(card).catch((away) => { if (!record) throw away; });
      if (next && (!record || lacks(next) !== lacks(record) || next.cards.length !== record.cards.length)) await draw(record = next);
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
