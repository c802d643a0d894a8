// The part of the banner that nobody may overlook: critical results, flags, directives, pregnancy, implants, allergies and doubts about identity.

import { currentEntries } from '../attribution.js';
import { followWarnings } from '../clinical-warnings/rows.js';
import { el } from '../element.js';
import { summarize } from '../entries.js';
import { name } from '../entry.js';
import { tabLink } from '../parts.js';
import { mayRead } from '../permissions.js';
import { distinct, join } from '../format/json.js';
import { group, has } from '../record.js';
import { mayLackEntries } from '../warnings.js';
import { words } from '../words.js';
import { criticalBox, criticalResults } from './critical-results.js';
import { labels } from './words.js';

/** @typedef {import('../view.js').Entry & {awaiting?: string[]}} Entry */
/** @typedef {import('../view.js').View} View */

/** The resource types that can be alerts, in the order in which the banner lists them. */
export const ALERT_TYPES = ['Flag', 'Consent', 'Condition', 'ServiceRequest', 'Observation'];

export const DEVICE_TYPES = ['Device', 'DeviceUseStatement'];

/** @type {(one: Entry, other: Entry) => boolean} */
const isSameEntry = (one, other) => one.card === other.card && one.type === other.type && one.id === other.id;

/**
 * Returns the entries that apply, including those that are pending approval: a warning is better known too early. A pending
 * change that would lift a warning does not lift it yet.
 *
 * @type {(view: View, types: string[], applies: (entry: Entry) => boolean) => Entry[]}
 */
function withPending({ record }, types, applies) {
  /** @type {Entry[]} */
  const pending = record.unconfirmed.filter((/** @type {Entry} */ each) => types.includes(each.type) && !has(each, 'entered-in-error') && applies(each));
  /** @type {Entry[]} */
  const committed = types.flatMap((type) => (type === 'AllergyIntolerance' ? record.lines('allergies') : record.of(type))).filter(applies);
  return [...committed.filter((each) => currentEntries(each).length > 1 || !pending.some((newer) => isSameEntry(each, newer))), ...pending];
}

/**
 * Keeps the first entry for each key.
 *
 * @type {(entries: Entry[], key: (entry: Entry) => string) => Entry[]}
 */
const firstOfEach = (entries, key) => [...group(entries, key).values()].map(([first]) => first);

/** @type {(entry: Entry, view: View) => HTMLElement} */
function warningItem(entry, view) {
  const reading = view.record.read(entry);
  const details = join(', ', [...reading.details, entry.awaiting && words.waitsFor(view.consortium.names(entry.awaiting))]);
  return el('li', {}, entry.awaiting ? el('strong', {}, join(', ', [reading.title, ...reading.labels])) : name(entry, view), details && el('span', { class: 'reaction' }, `: ${details}`));
}

/**
 * Returns the line that replaces or accompanies the list of allergies. "No known allergies" is trusted only if the record is
 * complete.
 *
 * @type {(view: View, hasAllergies: boolean) => HTMLElement | false}
 */
function allergyStatus({ record }, hasAllergies) {
  const readings = record.lines('allergies').map((/** @type {Entry} */ each) => record.read(each));
  const statements = distinct(readings.filter((each) => each.group === 'absent')
    .map((/** @type {import('../entries.js').Reading} */ each) => join(': ', [each.title, summarize(each)]))).join('; ');
  if (hasAllergies) return Boolean(statements) && el('p', { class: 'neutral' }, labels.otherStatements(statements));
  if (mayLackEntries(record, 'AllergyIntolerance')) return el('p', { class: 'notice warning' }, join(' ', [words.allergiesUnknown, statements && labels.otherStatements(statements)]));
  return el('p', { class: 'neutral' }, statements || (readings.length > 0 ? words.noAllergiesToday : words.noAllergies));
}

/**
 * Returns the allergies of the banner and of the readable summary, with the critical ones first.
 *
 * @type {(view: View) => Entry[]}
 */
export const currentAllergies = (view) => withPending(view, ['AllergyIntolerance'], (each) => view.record.read(each).group === 'current')
  .sort((one, other) => Number(view.record.read(other).severity === 'critical') - Number(view.record.read(one).severity === 'critical'));

/** @type {(shown: Entry[], view: View) => unknown} */
function allergies(shown, view) {
  if (!mayRead(view.claims, 'AllergyIntolerance')) return null;
  if (!view.record.reads('medical')) return el('p', { class: 'neutral' }, words.medicalClosed);
  return [
    shown.length > 0 && el('div', { class: 'alarm allergies' }, el('h2', {}, words.allergies), el('ul', {}, shown.map((each) => warningItem(each, view)))),
    allergyStatus(view, shown.length > 0),
  ];
}

/**
 * Returns the values that differ from the newest of several Observations, each with the last time at which it was recorded.
 *
 * @type {(entries: Entry[]) => string[]}
 */
export const differingValues = (entries) => firstOfEach(entries, (each) => each.result?.value ?? '').slice(1)
  .map(({ result }) => join(', ', [result?.value, result?.time]));

/**
 * A status that is observed repeatedly is shown once, with its newest value. Earlier values that differ follow it, because
 * the organization that recorded the newest one may not have known of them.
 *
 * @type {(entries: Entry[], view: View) => HTMLElement}
 */
function alertItem(entries, view) {
  const item = warningItem(entries[0], view);
  const differing = entries[0].type === 'Observation' ? differingValues(entries) : [];
  if (differing.length > 0) item.append(' ', el('strong', {}, `(${labels.earlierStatusDiffers(differing.join('; '))})`));
  return item;
}

/**
 * Returns the flags, directives, pregnancies and implants that the banner shows.
 *
 * @type {(view: View) => Entry[]}
 */
export const alertEntries = (view) => [ALERT_TYPES, DEVICE_TYPES].flatMap((types) => withPending(view, types, (each) => has(each, 'alert')));

/**
 * Returns the alerts of the banner and of the readable summary. The entries of one group state the same alert, newest first.
 *
 * @type {(view: View) => Entry[][]}
 */
export const alertGroups = (view) => [...group(alertEntries(view), (/** @type {Entry} */ each) => join(' ',
  [view.record.title(each), each.type === 'Observation' && !each.awaiting ? '' : summarize(view.record.read(each))])).values()];

/**
 * The full warnings follow below the banner. This reminder stays visible while the user scrolls.
 *
 * @param {View} view
 */
function identityReminder({ record }) {
  const has = (/** @type {string} */ code) => record.cardsWithFlag(code).length > 0;
  return (has('link-contradictory') && labels.identityInDoubt) || ((has('possibly-same-person') || has('record-elsewhere') || has('link-unconfirmed')) && labels.possibleDuplicate);
}

/**
 * Returns the chips that count the contents of the alert bar.
 *
 * @type {(counts: {critical: number, alerts: number}, allergens: Entry[], view: View) => HTMLElement[]}
 */
function digestChips({ critical, alerts }, allergens, view) {
  const { record } = view;
  const isUnknown = allergens.length === 0 && record.reads('medical') && mayRead(view.claims, 'AllergyIntolerance') && mayLackEntries(record, 'AllergyIntolerance');
  /** @type {(tone: string, text: string, rest?: string) => HTMLElement} */
  const chip = (tone, text, rest) => el('span', { 'data-tone': tone }, el('strong', {}, text), rest && el('span', {}, `: ${rest}`), ' ');
  return /** @type {HTMLElement[]} */ ([
    critical > 0 && chip('critical', labels.digest.critical(critical)),
    alerts > 0 && chip('warn', labels.digest.alerts(alerts)),
    allergens.length > 0 && chip('bad', labels.digest.allergies(allergens.length), allergens.map((each) => join(' ', [record.title(each), ...record.read(each).labels.map((text) => `(${text})`)])).join(', ')),
    isUnknown && chip('warn', labels.digest.allergiesUnknown),
    identityReminder(view) && chip('warn', labels.digest.identity),
  ].filter(Boolean));
}

/**
 * Returns the alert bar, and the digest that stands for it in the header of a phone. The digest may be empty.
 *
 * @param {View} view
 * @param {() => void} onChange is called when the clinical warnings have arrived, which can add critical results to both
 * @returns {{bar: HTMLElement, digest: HTMLElement}}
 */
export function alertBar(view, onChange) {
  const { record } = view;
  const bar = el('div', { class: 'alert-bar' });
  const digest = tabLink('', record.reads('medical') ? 'summary' : 'billing');
  digest.className = 'alert-digest screen';
  digest.addEventListener('click', () => scrollTo(0, 0));
  if (record.isErased) return { bar, digest };
  const [alerts, reminder] = [alertGroups(view), identityReminder(view)];
  const allergens = firstOfEach(currentAllergies(view), (each) => `${record.title(each)} ${summarize(record.read(each))}`);
  bar.append(...[
    alerts.length > 0 && el('div', { class: 'notice warning flags' }, el('h2', {}, labels.alerts), el('ul', {}, alerts.map((entries) => alertItem(entries, view)))),
    allergies(allergens, view),
    reminder && el('p', { class: 'notice screen identity-reminder' }, el('strong', {}, reminder)),
  ].flat().filter(Boolean));
  followWarnings(view, (warnings) => {
    const critical = criticalResults(record, warnings);
    const [shown, box] = [bar.querySelector('.critical-results'), critical.length > 0 ? criticalBox(critical, view) : null];
    // An unchanged box stays, so that it keeps the focus.
    if (shown?.textContent !== box?.textContent) {
      shown?.remove();
      if (box) bar.prepend(box);
    }
    digest.replaceChildren(...digestChips({ critical: critical.length, alerts: alerts.length }, allergens, view));
  }).then(onChange);
  return { bar, digest };
}
