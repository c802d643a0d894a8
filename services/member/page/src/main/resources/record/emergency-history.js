// Shows each emergency access to a record, with its reason, and lets the patient or a party end one that is active.

import { endButton } from './consent-dialog.js';
import { consentsOf, EMERGENCY_PURPOSE, hasEnded, isEmergency, namedMembers } from './consent-terms.js';
import { el } from './element.js';
import { openEndDialog } from './emergency-end.js';
import { isSite } from './permissions.js';
import { button, later, list, part } from './parts.js';
import { many } from './format/json.js';
import { formatDateTime, formatInstant } from './format/time.js';
import { oncePerView } from './view.js';
import { words } from './words.js';

/** @typedef {import('./view.js').View} View */
/** @typedef {import('./view.js').Entry} Entry */
/** @typedef {{organization: string, since: string, until?: string, active: boolean, reason?: string}} ReportedEmergency */
/** @typedef {{organizations: string[], since?: string | number, until?: string, active: boolean, reason?: string, consent?: Entry}} EmergencyAccess */

/** How long an emergency stays at the top of the record after it began. */
const NOTICE_MILLIS = 30 * 24 * 3600_000;

/** @type {(emergency: {since?: string | number}) => number} */
const startMillis = ({ since }) => new Date(since ?? 0).getTime();

/**
 * Combines the emergency Consents of a record with the service's list of emergencies, which adds the reasons. An emergency
 * is listed once, although each linked card reports it.
 *
 * @param {import('./record.js').Record} record
 * @param {ReportedEmergency[]} reported
 * @returns {EmergencyAccess[]} the newest first
 */
export function mergeEmergencies(record, reported) {
  const key = (/** @type {string} */ organization, /** @type {{since?: string | number}} */ emergency) => `${organization} ${startMillis(emergency)}`;
  /** @type {Map<string, ReportedEmergency>} */
  const byKey = new Map();
  reported.forEach((each) => byKey.set(key(each.organization, each), { ...byKey.get(key(each.organization, each)), ...each }));
  const recorded = consentsOf(record).filter((entry) => isEmergency(entry.resource)).map((consent) => {
    const { period, actor } = consent.resource.provision;
    const [organizations, since] = [namedMembers(consent.resource), period?.start ?? consent.at];
    // Earlier releases wrote the reason into the Consent.
    const reason = byKey.get(key(organizations[0], { since }))?.reason ?? many(actor)[0]?.reference?.display;
    return { organizations, since, until: period?.end, active: !hasEnded(consent), reason, consent };
  });
  recorded.forEach((each) => byKey.delete(key(each.organizations[0], each)));
  const withoutConsent = [...byKey.values()].map(({ organization, since, until, active, reason }) => ({ organizations: [organization], since, until, active, reason }));
  return [...recorded, ...withoutConsent].sort((one, other) => startMillis(other) - startMillis(one));
}

/** Only patients and medical staff may read the reasons. Other users see what the Consents contain. */
const loadEmergencies = oncePerView(async ({ record, server, isPatient, isLimited }) => {
  const cards = !isLimited && (isPatient || record.reads('medical')) ? record.cards : [];
  const responses = await Promise.all(cards.map((/** @type {{card: string}} */ { card }) => server.ask(`/v1/cards/${card}/emergencies`)));
  return mergeEmergencies(record, responses.flatMap((response) => response.emergencies));
});

/**
 * An organization that is not a party cannot write the Consent, so it asks the parties to end its own access.
 *
 * @type {(organizations: string[], view: View) => HTMLElement | false}
 */
function endOwnButton(organizations, { claims, consortium, isLimited, isPatient, record, server }) {
  const { organization, patient } = record;
  const cards = record.cards.map((/** @type {{card: string}} */ { card }) => card);
  return organizations.includes(organization) && !isPatient && !isLimited && !isSite(claims)
    && button(words.emergencyStop, () => openEndDialog({ server, consortium, organization }, cards, patient && record.title(patient)));
}

/**
 * @param {EmergencyAccess} emergency
 * @param {View} view
 */
function describe({ organizations, since, until, active, reason, consent }, view) {
  const who = view.consortium.names(organizations);
  const endOwn = active && endOwnButton(organizations, view);
  // Only the request to end one's own access also takes the page out of its emergency.
  const isDeclaredHere = view.server.purpose?.startsWith(EMERGENCY_PURPOSE);
  return [
    el('p', {}, words.emergencyOpened(who, since && formatInstant(since), reason), ' ', active ? until && words.emergencyRuns(formatDateTime(until)) : words.emergencyOver),
    (isDeclaredHere && endOwn) || (consent && endButton(consent, view, words.emergencyStop, words.emergencyStopAsk(who))) || endOwn,
  ];
}

/**
 * Returns the notices for the top of the record: in red while an access lasts, and in yellow for a month after it began.
 * They appear at once, and get their reasons when the service has responded.
 *
 * @param {View} view
 */
export function emergencyNotices(view) {
  const notices = (/** @type {EmergencyAccess[]} */ emergencies) => emergencies
    .filter((each) => each.active || Date.now() - startMillis(each) < NOTICE_MILLIS)
    .map((each) => el('div', { class: `emergency ${each.active ? 'alarm' : 'notice'}` }, describe(each, view)));
  const initial = notices(mergeEmergencies(view.record, []));
  if (initial.length === 0) return false;
  const container = el('div', { class: 'notices' }, initial);
  // If the request fails, the notices stay without reasons, and `emergencyHistoryPart` reports the failure.
  loadEmergencies(view).then((emergencies) => container.replaceChildren(...notices(emergencies)), () => {});
  return container;
}

/**
 * Returns the list of all emergencies. Patients always get it, and staff get it if there has been an emergency.
 *
 * @param {View} view
 */
export const emergencyHistoryPart = (view) => ((view.isPatient && view.consortium.enforcesConsent) || mergeEmergencies(view.record, []).length > 0)
  && part(words.emergencyHistory, later(() => loadEmergencies(view), (/** @type {EmergencyAccess[]} */ emergencies) => list(emergencies,
    (/** @type {EmergencyAccess} */ each) => describe(each, view), words.noEmergencies)));
