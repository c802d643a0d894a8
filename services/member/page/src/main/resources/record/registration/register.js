// The form that registers a patient.

import { changeDialog, newVersion } from '../change.js';
import { el } from '../element.js';
import { quiet } from '../parts.js';
import { many } from '../format/json.js';
import { readRecord } from '../record.js';
import { Problem } from '../server.js';
import { checkDuplicates } from './check.js';
import { checkValues, identifiersNotIn, newPatient, valuesOf } from './details.js';
import { demographicsFields, rememberSystem } from './fields.js';
import { cardOf, DuplicateReview, recordLink } from './review.js';
import { words } from './words.js';

/** @typedef {import('../format/json.js').Json} Json */
/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('./actions.js').Desk} Desk */
/** @typedef {import('./details.js').Values} Values */

/**
 * Returns the organizations that share a new card of this organization: its partners, or all members if there are no partners.
 *
 * @type {(desk: Pick<Desk, 'consortium' | 'organization'>) => string[]}
 */
export function defaultParties({ consortium: { document }, organization }) {
  return document.partners ? [organization, ...document.partners[organization] ?? []] : document.organizations.map((/** @type {{id: string}} */ each) => each.id);
}

/** Creates at most one card, however often the request fails on the way and is sent again. */
export class CardOpening {
  /** The card of the last response. */
  card = '';
  #key = crypto.randomUUID();
  #server;

  /** @param {Desk['server']} server */
  constructor(server) {
    this.#server = server;
  }

  /** @type {(patient: Json) => import('../change.js').Submission} */
  submission(resource) {
    return async () => {
      const body = { reason: 'patient registered', entries: [{ resource }] };
      const { card, change } = await this.#server.ask('/v1/cards', { method: 'POST', body, headers: { 'idempotency-key': this.#key } });
      this.card = card;
      return change;
    };
  }

  /** Allows a new attempt after the other organizations have refused the card. */
  reset() {
    this.#key = crypto.randomUUID();
  }
}

/**
 * Prepares the change that adds identifiers to a Patient that the check has found.
 *
 * @type {(server: Desk['server'], patient: Json, identifiers: Json[]) => Promise<{card: string, submit: import('../change.js').Submission}>}
 */
async function joinRecord(server, patient, identifiers) {
  const card = await cardOf(server, patient);
  const record = await readRecord(server, card);
  const entry = record.of('Patient').find((/** @type {Entry} */ each) => each.card === card && each.version === patient.meta.versionId);
  if (!entry) throw Object.assign(new Problem(409), { message: words.changedMeanwhile });
  const update = (/** @type {Json} */ resource) => ({ ...resource, identifier: [...many(resource.identifier), ...identifiersNotIn(identifiers, resource.identifier)] });
  return { card, submit: await newVersion({ server, record }, entry, 'identifier added', update) };
}

/** @param {Desk} desk */
function sharingNotice(desk) {
  const { consortium, organization } = desk;
  const names = [consortium.site?.name, consortium.names(defaultParties(desk))].filter(Boolean).join(', ');
  return el('div', { class: 'form-patient' }, el('p', {}, el('strong', {}, words.sharedWith(names))),
    quiet(consortium.document.sharing && [words.othersJoin, ' '], words.sharingHint, ' ', words.checkScope(consortium.site?.name ?? consortium.name(organization))));
}

/** @param {Desk} desk */
export function openRegistration(desk) {
  const { server } = desk;
  const id = crypto.randomUUID();
  const empty = valuesOf({}, Date.now());
  const fields = demographicsFields({}, empty, true);
  const draft = (/** @type {Values} */ values) => newPatient(values, id, Date.now());
  const review = new DuplicateReview(desk, fields, {
    submit: words.checkAndRegister,
    draft,
    check: (patient) => checkDuplicates(server, patient, many(patient.identifier)),
    sameLabel: (candidate, patient) => identifiersNotIn(patient.identifier, candidate.patient.identifier).length > 0 && words.addToExisting,
  });
  const opening = new CardOpening(server);
  let submitted = empty;
  let joinedCard = '';

  async function prepare(/** @type {Values} */ values) {
    const same = review.samePerson(values);
    const joined = same && await joinRecord(server, same.patient, draft(values).identifier);
    [submitted, joinedCard] = [values, joined?.card ?? ''];
    rememberSystem(values);
    return joined?.submit ?? opening.submission(draft(values));
  }

  /** @type {(outcome: string, place: HTMLElement) => Promise<void>} */
  async function onOutcome(outcome, place) {
    if (outcome === 'refused') return opening.reset();
    if (outcome === 'committed' && !joinedCard) await review.recordDecision(opening.card, submitted, place);
    place.appendChild(el('p', { class: 'next-step' }, recordLink(words.openRecord, `?card=${joinedCard || opening.card}`))).firstChild.focus();
    return undefined;
  }

  changeDialog({ ...desk, refresh: async () => {} }, {
    title: words.register,
    fields: [sharingNotice(desk), fields],
    check: (values) => ({ ...checkValues(empty, values, Date.now()), family: !values.family && !values.given && words.errors.name }),
    isEdited: () => fields.hasAttribute('data-edited'),
    review,
    prepare,
    onOutcome,
  });
}
