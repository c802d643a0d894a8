// The part in which a patient excludes an organization or opts out of sharing, and reverses either.

import { hostOf } from './attribution.js';
import {
  consentCards, consentPatients, consentWriter, consequenceList, endButton, mayManageConsents, memberSelect, openConsentDialog, selectableMembers,
  selectOptions,
} from './consent-dialog.js';
import { consentsOf, excludedMembers, exclusion, isOptOut, OPT_OUT, siteExclusion } from './consent-terms.js';
import { el } from './element.js';
import { name, source } from './entry.js';
import { button, list, part, quiet } from './parts.js';
import { formatDateTime } from './format/time.js';
import { group } from './record.js';
import { words } from './words.js';

/** @typedef {import('./view.js').View} View */
/** @typedef {import('./view.js').Entry} Entry */
/** @typedef {import('./attribution.js').Site} Site */
/** @typedef {ReturnType<typeof import('./exclusion-forecast.js').forecastExclusion>} Forecast */

/**
 * Returns what the user must know before excluding an organization.
 *
 * @param {View} view
 * @param {string} organization
 * @param {Forecast} forecast
 */
function exclusionConsequences({ consortium, record }, organization, { pauses, blockedSections }) {
  const who = consortium.name(organization);
  const sections = blockedSections.map((section) => words.sections[section] ?? section).join(', ');
  const isOwn = organization === record.organization;
  return [
    pauses && el('p', { class: 'alarm' }, words.exclusionPauses(who)),
    isOwn && el('p', { class: 'alarm' }, words.exclusionOfHost(who)),
    consequenceList([
      words.exclusionStopsSharing(who),
      words.exclusionBlocksEmergency(who),
      pauses && words.pausedExceptPayments,
      !pauses && sections !== '' && words.exclusionBlocksSections(who, sections),
      consentCards(record).length > 1 && words.restrictionLinked,
      words.restrictionIsVisible,
      !isOwn && words.restrictionIsReversible,
    ]),
  ].filter(Boolean);
}

/**
 * Returns what the user must know before excluding a site.
 *
 * @type {(view: View, site: Site) => (HTMLElement | false)[]}
 */
function siteExclusionConsequences({ consortium, record }, site) {
  const isOwn = site.id === consortium.site?.id;
  return [
    isOwn && el('p', { class: 'alarm' }, words.exclusionOfHost(site.name)),
    consequenceList([
      words.exclusionStopsSharing(site.name),
      words.exclusionKeepsHost(site.name, consortium.name(hostOf(site.id))),
      consentCards(record).length > 1 && words.restrictionLinked,
      !isOwn && words.restrictionIsReversible,
    ]),
  ];
}

/**
 * Returns the sites that can be excluded. If the directories cannot be read, these are only the sites that have the record.
 *
 * @type {(view: View) => Promise<{sites: Site[], isComplete: boolean}>}
 */
async function excludableSites({ consortium, record, server }) {
  const listed = consortium.document.sharing ? await import('./site-directory.js').then(({ listSites }) => listSites(server)).catch(() => null) : null;
  const excluded = consentsOf(record).flatMap((entry) => entry.refusal?.sites ?? []).map(({ id }) => id);
  const sites = (listed ?? record.sites).filter((/** @type {Site} */ { id }) => !excluded.includes(id));
  return { sites, isComplete: listed !== null || !consortium.document.sharing };
}

/** @type {(view: View, sites: Site[]) => HTMLElement[]} */
function siteGroups({ consortium, record }, sites) {
  const hasRecord = (/** @type {Site} */ { id }) => record.sites.some((/** @type {Site} */ each) => each.id === id);
  // Practices in different places can have the same name.
  const counts = group(sites, (/** @type {Site} */ site) => site.name);
  const label = (/** @type {Site} */ { id, name: text }) => ({ id, name: `${text} (${counts.get(text).length > 1 ? id : consortium.name(hostOf(id))})` });
  return [{ title: words.sitesWithRecord, all: sites.filter(hasRecord) }, { title: words.otherSites, all: sites.filter((site) => !hasRecord(site)) }]
    .filter(({ all }) => all.length > 0).map(({ title, all }) => el('optgroup', { label: title }, selectOptions(all.map(label))));
}

/**
 * @param {View} view
 * @param {{id: string, name: string}[]} members
 */
async function openExclusionDialog(view, members) {
  const { forecastExclusion } = await import('./exclusion-forecast.js');
  const { consortium, record } = view;
  const consequences = el('div', { 'aria-live': 'polite' });
  /** @type {Site[]} */
  let offered = [];
  const chosenSite = () => offered.find(({ id }) => id === choice.value);
  const explain = () => {
    const site = chosenSite();
    if (site) return siteExclusionConsequences(view, site).filter(Boolean);
    return exclusionConsequences(view, choice.value, forecastExclusion(consortium, consentCards(record), [...excludedMembers(record), choice.value]));
  };
  /** @type {HTMLSelectElement} */
  const choice = memberSelect(members, () => consequences.replaceChildren(...choice.value ? explain() : []));
  const incomplete = el('div', { role: 'status' });
  const write = consentWriter(view);
  openConsentDialog(view, {
    title: words.exclude,
    content: [el('label', {}, words.consentWho, choice), incomplete, consequences],
    confirm: words.excludeConfirm,
    send: () => {
      const site = chosenSite();
      return write(consentPatients(record)[0], site ? siteExclusion(site) : exclusion(choice.value));
    },
  });
  const { sites, isComplete } = await excludableSites(view);
  offered = sites;
  choice.append(...siteGroups(view, sites));
  if (!isComplete) incomplete.append(el('p', { class: 'notice warning' }, words.sitesIncomplete));
}

/** @param {View} view */
function openOptOutDialog(view) {
  const write = consentWriter(view);
  openConsentDialog(view, {
    title: words.optOut,
    content: el('div', {}, el('p', { class: 'alarm' }, words.optOutPauses), consequenceList([
      words.optOutLocks,
      words.pausedExceptPayments,
      words.optOutBlocksEmergency,
      consentCards(view.record).length > 1 && words.restrictionLinked,
      words.restrictionIsVisible,
      words.restrictionIsReversible,
    ])),
    confirm: words.optOutConfirm,
    send: () => write(consentPatients(view.record)[0], OPT_OUT),
  });
}

/**
 * Returns the sentences that state what the service applies for a Consent.
 *
 * @param {import('./consent-terms.js').Refusal} refusal
 * @param {View['consortium']} consortium
 * @returns {string[]}
 */
export function refusalEffects({ restrictions, guardians, sites = [], stricter }, consortium) {
  const sentences = restrictions.map(({ excluded, from, until }) => {
    const period = words.period(formatDateTime(from), formatDateTime(until));
    return excluded.length === 0 ? words.optOutEffect(period) : words.exclusionEffect(consortium.names(excluded), period);
  });
  return [...sentences, ...sites.map((site) => words.siteExclusionEffect(site.name)), ...guardians.map(words.guardianRefused), ...stricter ? [words.refusalStricter] : []];
}

/**
 * @param {Entry} entry a Consent with a refusal
 * @param {View} view
 */
function refusalRow(entry, view) {
  const refusal = /** @type {import('./consent-terms.js').Refusal} */ (entry.refusal);
  const excluded = [...new Set(refusal.restrictions.flatMap((each) => each.excluded))];
  const who = [view.consortium.names(excluded), ...(refusal.sites ?? []).map((site) => site.name), ...refusal.guardians].filter(Boolean).join(', ');
  const [heading, label, question] = refusal.restrictions.some((each) => each.excluded.length === 0)
    ? [words.optOutHeading, words.optOutEnd, words.optOutEndAsk] : [words.exclusionOf(who), words.exclusionEnd, words.exclusionEndAsk(who)];
  // Reviewers refuse a change with which an organization lifts its own exclusion, unless it has published that itself.
  const published = view.record.of('Consent').find((/** @type {Entry} */ each) => each.card === entry.card && each.derivedFrom === entry.id) ?? entry;
  const end = (excluded.includes(view.record.organization) && published.author !== view.record.organization)
    || refusal.sites?.some(({ id }) => id === view.consortium.site?.id)
    ? quiet(words.exclusionEndElsewhere) : endButton(entry, view, label, question);
  return [name(entry, view, heading), ...refusalEffects(refusal, view.consortium).map((text) => el('div', {}, text)), source(entry, view), end];
}

/**
 * Returns the part, or false if the record has no restriction and the user cannot add one.
 *
 * @param {View} view
 */
export function sharingPart(view) {
  const { consortium, record } = view;
  const restrictions = consentsOf(record).filter((entry) => entry.refusal);
  const excluded = excludedMembers(record);
  const mayRestrict = consortium.enforcesConsent && mayManageConsents(view) && consentPatients(record).length > 0;
  const members = selectableMembers(view, (id) => !excluded.includes(id));
  return (restrictions.length > 0 || mayRestrict) && part(words.sharing,
    list(restrictions, (/** @type {Entry} */ entry) => refusalRow(entry, view), words.noRestrictions),
    mayRestrict && el('p', { class: 'buttons' },
      members.length > 0 && button(words.exclude, () => openExclusionDialog(view, members)),
      !restrictions.some(isOptOut) && button(words.optOut, () => openOptOutDialog(view))));
}
