// Who else may read the record; people give and end that here: docs/privacy/guide.md.

import { consentCards, consentPatients, consentWriter, endButton, mayManageConsents, memberSelect, openConsentDialog, selectableMembers } from './consent-dialog.js';
import { consentsOf, excludedMembers, hasEnded, isEmergency, isOptOut, isRestrictedEntryPermit, namedMembers, organizationPermit } from './consent-terms.js';
import { consentTitle } from './consent-title.js';
import { PLANNED_DATE } from './dialog/plausible-dates.js';
import { el } from './element.js';
import { name, source } from './entry.js';
import { button, list, part, quiet } from './parts.js';
import { formatDateTime } from './format/time.js';
import { has } from './record.js';
import { words } from './words.js';

/** What a Consent does, in words. */
export function effect(entry, consortium) {
  if (entry.effect === 'enforced') return words.enforced(consortium.names(namedMembers(entry.resource)), formatDateTime(entry.resource.provision.period?.end));
  if (hasEnded(entry)) return words.consentOver;
  return has(entry, 'advance-directive') ? words.advanceDirective : words.notEnforced;
}

const heading = (entry, { consortium, record }) => ((entry.effect === 'enforced' || hasEnded(entry)) && consentTitle(entry, consortium)) || record.title(entry);

/** The cards that an organization does not have and that this one can open to it, each by its Patient. */
const closedTo = (organization, { record }) => consentPatients(record, (card) => !card.parties.includes(organization));

function give(view, others) {
  const { consortium } = view;
  const reads = el('p', { class: 'quiet', 'aria-live': 'polite' });
  const sections = (id) => Object.keys(words.sections).filter((each) => consortium.reads(id, each)).map((each) => words.sections[each]).join(', ');
  const who = memberSelect(others, () => { reads.textContent = who.value && words.consentReads(consortium.name(who.value), sections(who.value)); });
  const last = el('input', { ...PLANNED_DATE, min: new Date().toISOString().slice(0, 10) });
  const write = consentWriter(view);
  openConsentDialog(view, {
    title: words.consentGive,
    content: [el('label', {}, words.consentWho, who), el('label', {}, words.consentLast, last), reads, consentCards(view.record).length > 1 && quiet(words.consentLinked)],
    confirm: words.consentYes,
    send: () => write(closedTo(who.value, view)[0], organizationPermit(who.value, { lastDay: last.value })),
  });
}

/** Emergencies, and the refusals and permits for restricted entries that apply, are listed in their own parts. */
const hasOwnPart = (entry) => isEmergency(entry.resource) || entry.refusal !== undefined || isRestrictedEntryPermit(entry);

/** Left out where there is none and none can be given. */
export function consentPart(view) {
  const { consortium, record } = view;
  const all = consentsOf(record).filter((each) => !hasOwnPart(each));
  const excluded = excludedMembers(record);
  const others = consortium.enforcesConsent && mayManageConsents(view) && !consentsOf(record).some(isOptOut)
    ? selectableMembers(view, (id) => !excluded.includes(id) && closedTo(id, view).length > 0) : [];
  const past = all.filter((each) => hasEnded(each));
  const row = (entry) => [name(entry, view, heading(entry, view)), el('div', {}, effect(entry, consortium)), source(entry, view),
    endButton(entry, view, words.consentEnd, words.consentEndAsk(heading(entry, view)))];
  return all.length + others.length > 0 && part(words.consents, list(all.filter((each) => !past.includes(each)), row, words.noConsents),
    past.length > 0 && el('details', {}, el('summary', {}, `${words.earlierConsents} (${past.length})`), list(past, row, '')),
    others.length > 0 && el('p', { class: 'buttons' }, button(words.consentGive, () => give(view, others))));
}
