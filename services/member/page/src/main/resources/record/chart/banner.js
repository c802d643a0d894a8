// The patient banner: who this is, what nobody may overlook, and whether the record can be trusted.

import { authorName, partyNames } from '../attribution.js';
import { isLocked } from '../card-flags.js';
import { entryActions } from '../editing/actions.js';
import { el } from '../element.js';
import { emergencyNotices } from '../emergency-history.js';
import { name, variants } from '../entry.js';
import { quiet } from '../parts.js';
import { privacyNotices } from '../privacy-notices.js';
import { formatAddress, formatConcepts, formatName } from '../format/datatypes.js';
import { distinct, join, lookup, many, textOf } from '../format/json.js';
import { ageAt, formatContacts, formatDeath, formatTelecom, isFormer, patientName } from '../format/patient.js';
import { formatDate } from '../format/time.js';
import { correctionButtons } from '../registration/actions.js';
import { verificationBadge } from '../verification.js';
import { identityWarnings } from '../warnings.js';
import { words } from '../words.js';
import { alertBar } from './alerts.js';
import { bannerIdentifiers, formatWithIssuer } from './identifiers.js';
import { importGapNotice } from './import-gaps.js';
import { recordNotices } from './notices.js';
import { labels } from './words.js';

/** @typedef {import('../format/json.js').Json} Json */
/** @typedef {import('../view.js').Entry} Entry */
/** @typedef {import('../view.js').View} View */

/** The fixed part of the banner covers at most this share of the window. */
const MAX_FIXED_SHARE = 1 / 3;

/** The media query of the phone layout in the style sheets. */
const PHONE = 'screen and (max-width: 46rem)';

/** A longer name gets smaller type on a phone, and its full text is repeated in the details. */
const MAX_SHORT_NAME = 18;

/** @type {(view: View, patient: Json) => HTMLElement} */
function demographics({ record, consortium }, patient) {
  if (!record.reads('identity')) return quiet(words.identityClosed);
  const death = formatDeath(record.subject);
  const age = !death && ageAt(patient.birthDate, record.now);
  const facts = [age, lookup(words.gender, patient.gender), patient.birthDate && words.born(formatDate(patient.birthDate)), bannerIdentifiers({ record, consortium })];
  return el('p', { class: 'demographic-line' }, death && [el('strong', { class: 'deceased' }, death), ' '],
    facts.filter(Boolean).map((fact, index) => [index > 0 && ' · ', el('span', {}, fact)]));
}

/** @type {(view: View, entry: Entry) => HTMLElement} */
function contactDetails(view, entry) {
  const { record } = view;
  const { resource: patient } = entry;
  const { now } = record;
  /** @type {(elements: Json[], format: (element: Json) => string) => string[]} */
  const formatAll = (elements, format) => [false, true].flatMap((former) => elements.filter((each) => isFormer(each, now) === former).map(format)
    .filter(Boolean).map((text) => (former ? labels.former(text) : text)));
  /** @type {[string, string[]][]} */
  const rows = [
    [labels.fullName, [patientName(patient)].filter((text) => text.length > MAX_SHORT_NAME)],
    [words.phone, formatTelecom(many(patient.telecom).filter((each) => each.system !== 'email'), now)],
    [words.email, formatTelecom(many(patient.telecom).filter((each) => each.system === 'email'), now)],
    [words.address, formatAll(many(patient.address), formatAddress)],
    [labels.contactPerson, formatContacts(patient, now)],
    [labels.languages, [formatConcepts(many(patient.communication).map((each) => each.language))]],
    [labels.otherNames, many(patient.name).map(formatName).filter((each) => each !== patientName(patient))],
    [words.numbers, formatAll(record.of('Patient').flatMap((/** @type {Entry} */ each) => many(each.resource.identifier)), formatWithIssuer)],
  ];
  return el('details', { class: 'contact' }, el('summary', {}, words.contact),
    el('dl', {}, rows.filter(([, texts]) => texts.some(Boolean)).map(([label, texts]) => el('div', {}, el('dt', {}, label), el('dd', {}, distinct(texts).join('; '))))),
    el('p', { class: 'buttons' }, correctionButtons(view),
      record.of('Patient').map((/** @type {Entry} */ each) => name(each, view, labels.allDetails(authorName(each.author, each.resource, view))))));
}

/** @type {(view: View, patient: Json) => HTMLElement} */
function reachability({ record, consortium }, patient) {
  const [phone] = formatTelecom(many(patient.telecom).filter((each) => each.system === 'phone' && !isFormer(each, record.now)), record.now);
  const [contact] = formatContacts(patient, record.now);
  return quiet(join(' · ', [
    phone && `${words.phone}: ${phone}`,
    contact && `${labels.contactPerson}: ${contact}`,
    words.shares(partyNames({ record, consortium })),
    record.readers.length > 0 && words.readByConsent(consortium.names(record.readers)),
  ]));
}

/**
 * Keeps the alerts in the fixed part of the banner if they fit. Otherwise they scroll with the page, and are never cut off.
 * On a phone, the fixed part has only their digest.
 *
 * @type {(core: HTMLElement, alerts: ReturnType<typeof alertBar>) => void}
 */
function placeAlerts(core, { bar, digest }) {
  const isPhone = matchMedia(PHONE).matches;
  const isFixed = core.contains(bar);
  const fits = !isPhone && core.offsetHeight + (isFixed ? 0 : bar.offsetHeight) <= innerHeight * MAX_FIXED_SHARE;
  if (isFixed && !fits) core.after(bar);
  else if (!isFixed && fits) core.append(bar);
  if (!isPhone || !digest.textContent) digest.remove();
  else if (!core.contains(digest)) core.append(digest);
}

/**
 * Returns the heading with the patient's name. On a phone, a very long name has its family name on the second line, where the
 * given names cannot push it out.
 *
 * @type {(text: string, patient: Json) => HTMLElement}
 */
function nameHeading(text, patient) {
  const starts = many(patient.name).map(({ family }) => (textOf(family) ? text.lastIndexOf(` ${textOf(family)}`) : -1));
  const split = starts.find((index) => index > 0) ?? text.lastIndexOf(' ');
  if (text.length <= 2 * MAX_SHORT_NAME || split <= 0) return el('h1', { tabindex: '-1', class: text.length > MAX_SHORT_NAME ? 'long' : '' }, text);
  return el('h1', { tabindex: '-1', class: 'long' }, el('span', {}, text.slice(0, split)), ' ', el('span', {}, text.slice(split + 1)));
}

/** Shows where sources disagree on the patient's death or on a merge. @type {(view: View) => HTMLElement[]} */
const patientConflicts = (view) => view.record.of('Patient').filter((/** @type {Entry} */ { rivals }) => rivals)
  .map((/** @type {Entry} */ each) => el('div', { class: 'notice' }, name(each, view), variants(each, view), entryActions(each, view)));

/** @type {(view: View) => HTMLElement} */
export function banner(view) {
  const { record } = view;
  const entry = record.patient;
  const patient = entry?.resource ?? {};
  const heading = record.isErased ? words.erased : patientName(patient) || (isLocked(record) ? words.lockedRecord : words.nameless);
  const place = () => placeAlerts(core, alerts);
  const alerts = alertBar(view, place);
  const core = el('div', { class: 'banner-core' }, nameHeading(heading, patient), demographics(view, patient), verificationBadge(view), alerts.bar);
  const person = el('section', { class: 'person', 'aria-label': heading }, core,
    emergencyNotices(view), privacyNotices(view), identityWarnings(view), patientConflicts(view), importGapNotice(view), recordNotices(record),
    el('div', { class: 'about' }, reachability(view, patient), entry && contactDetails(view, entry)));
  place();
  requestAnimationFrame(place);
  addEventListener('resize', place, { signal: view.signal });
  return person;
}
