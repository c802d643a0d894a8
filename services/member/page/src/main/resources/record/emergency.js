// Asks for the reason of an emergency, and opens the record of its one patient: docs/privacy/guide.md, "Open a record in an
// emergency".

import { EMERGENCY_PURPOSE } from './consent-terms.js';
import { DemographicsFields } from './demographics.js';
import { el } from './element.js';
import { asOneLine, hasWords } from './emergency-reason.js';
import { words as texts } from './emergency-words.js';
import { button, dialog, quiet } from './parts.js';
import { readRecord } from './record.js';
import { Problem, Server, sleep } from './server.js';
import { words } from './words.js';

const LONGEST = 180;
const PATIENCE_MILLIS = 90_000;
/** Pauses grow between these, since each look at a card that is partly there is a row in the record of reads. */
const [SHORTEST_MILLIS, LONGEST_MILLIS] = [300, 5000];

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

/**
 * Opens the form that begins an emergency.
 *
 * @param open the record that the page shows, if any, as its `address` and the name of its `patient`
 * @param begin receives the reason, and the address of the patient's record if it is known
 */
export function askReason(view, open, begin) {
  const reason = el('textarea', { required: true, maxlength: LONGEST, rows: 3, oninput: () => {
    reason.setCustomValidity(hasWords(reason.value) ? '' : texts.needsWords);
  } });
  const isOpenRecord = el('input', { type: 'checkbox', checked: Boolean(open), onchange: () => { otherPatient.hidden = otherPatient.disabled = isOpenRecord.checked; } });
  const demographics = new DemographicsFields();
  const card = el('input', { autocomplete: 'off', spellcheck: 'false', oninput: () => {
    card.setCustomValidity(!card.value.trim() || cardIn(card.value) ? '' : words.emergencyNoCard);
    demographics.element.disabled = Boolean(card.value.trim());
  } });
  const otherPatient = el('fieldset', {  hidden: Boolean(open), disabled: Boolean(open) },
    el('label', {}, words.emergencyCard, card), quiet(words.emergencyCardNote), demographics.element);
  const status = el('div', {});
  const submit = el('button', { type: 'submit' }, words.emergencyBegin);
  const form = el('form', { onsubmit: async (event) => {
    event.preventDefault();
    const said = asOneLine(reason.value);
    const proceed = (found) => {
      box.close();
      begin(said, isOpenRecord.checked ? open.address : found && `card=${found}`);
    };
    if (isOpenRecord.checked || cardIn(card.value) || !demographics.isFilledIn) {
      proceed(cardIn(card.value));
      return;
    }
    [submit.disabled, isOpenRecord.disabled] = [true, true];
    const found = await findCard(view, demographics, said, status);
    [submit.disabled, isOpenRecord.disabled] = [false, false];
    if (!found) status.append(el('p', { class: 'buttons' }, button(words.querySkip, () => proceed())));
    else if (box.open) proceed(found); // not if the user has canceled in the meantime
  } }, el('label', {}, words.emergencyWhy, reason), quiet(words.emergencyNote),
  open && el('label', { class: 'choice' }, isOpenRecord, ' ', texts.forOpenRecord(open.patient)), otherPatient, status, el('p', { class: 'buttons' }, submit, button(words.cancel, () => box.close())));
  const box = dialog(words.emergency, form);
}

/** What the emergency's consent will bring, and is not here yet. */
const AWAITED = ['emergency-ended', 'no-longer-party', 'no-longer-reader', 'history-not-shared', 'content-waiting', 'content-unavailable'];

/** The emergency also opens the linked cards, which arrive one by one. */
const AWAITED_LINKS = ['linked-card-unavailable', 'card-unread'];

/** How many parts of the record the emergency can still bring. It brings nothing for a card of which this organization is a party. */
export const lacks = ({ cards, flags, organization }) => flags.filter((each) => AWAITED_LINKS.includes(each.code)).length
  + cards.filter((card) => !card.parties.includes(organization)).flatMap((card) => card.flags).filter((each) => AWAITED.includes(each.code)).length;

/** Whether a failed request may have been granted nevertheless. */
const isUncertain = ({ status }) => status === 0 || status >= 500;

/** The emergency of one patient. It dispatches the event `patient` when it learns the patient's name. */
export class Emergency extends EventTarget {
  /** The patient's cards, as far as they are known. */
  cards = new Set();
  /** The cards for which access has been granted, or may have been. */
  requested = new Set();
  /** The patient's name, once the record has arrived. */
  patient;
  /** The cards for which the service has been asked, each with what went wrong then, or null. */
  #asked = new Map();
  #organization;

  /** @param address the part of the page's address that names the patient's record; undefined until the user has chosen one */
  constructor({ access, organization }, reason, address) {
    super();
    this.#organization = organization;
    this.reason = reason;
    this.address = address;
    /** Only this client sends the reason, so that no request about another patient can have it. */
    this.server = new Server(access);
    this.server.purpose = `${EMERGENCY_PURPOSE}: ${reason}`;
  }

  /**
   * Draws at once what this organization has of a card, whatever becomes of the request, and again when the rest is there.
   *
   * @param status the element that says what is going on until there is something to draw
   * @param warn shows a notice above the record or instead of it
   */
  async open(card, { draw, status, warn, isWanted }) {
    this.cards.add(card);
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

  /** Resolves when no request for access is under way. */
  whenAnswered() { return Promise.all(this.#asked.values()); }

  /** Once for each card, and again only if it failed. */
  #ask(card) {
    if (!this.#asked.has(card)) {
      this.#asked.set(card, this.#request(card).then(() => null, (problem) => {
        this.#asked.delete(card);
        return problem;
      }));
    }
    return this.#asked.get(card);
  }

  /** After a lost response, a second request would add a second emergency to the patient's record. */
  async #request(card) {
    const isRepeat = this.requested.has(card);
    if (isRepeat && await this.#isGranted(card)) return;
    this.requested.add(card);
    await this.server.ask(`/v1/cards/${card}/emergency`, { method: 'POST', body: { reason: this.reason } }).catch((problem) => {
      if (!isRepeat && !isUncertain(problem)) this.requested.delete(card);
      throw problem;
    });
  }

  async #isGranted(card) {
    const { emergencies } = await this.server.ask(`/v1/cards/${card}/emergencies`).catch(() => ({ emergencies: [] }));
    return emergencies.some(({ organization, active, reason }) => organization === this.#organization && active && reason === this.reason);
  }

  async #read(card) {
    const record = await readRecord(this.server, card).catch((problem) => {
      if (problem.status !== 404) throw problem;
    });
    // Linked cards that contradict each other may be those of two people.
    if (record?.isOnePerson) record.cards.forEach((each) => this.cards.add(each.card));
    if (record?.patient && !this.patient) {
      this.patient = record.title(record.patient);
      this.dispatchEvent(new Event('patient'));
    }
    return record;
  }
}
