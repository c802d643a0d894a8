// Signs the user in, draws the header, and shows the page that the address names.

import { Access } from './access.js';
import { labels } from './chart/words.js';
import { charter, Consortium } from './consortium.js';
import { EMERGENCY_PURPOSE } from './consent-terms.js';
import { duplicatesPart } from './duplicates.js';
import { el } from './element.js';
import { askReason, Emergency } from './emergency.js';
import { EMERGENCY_ENDED, openEndDialog } from './emergency-end.js';
import { words as emergencyWords } from './emergency-words.js';
import { findPart } from './find.js';
import { guardianPatientsPart } from './guardian.js';
import { button, failure, link } from './parts.js';
import { hasSiteScope, isGuardian, isPatientOrGuardian, isScopeLimited, isSite, isThePatient } from './permissions.js';
import { readRecord } from './record.js';
import { Problem, Server } from './server.js';
import { rememberSite, withSiteScopes } from './site-sign-in.js';
import { language, others, speak, words } from './words.js';

const main = document.getElementById('main');
const top = document.getElementById('top');

/** The purpose of reading (HL7 PurposeOfUse) for each kind of user. */
const PURPOSES = { clinician: 'TREAT', desk: 'HPAYMT', patient: 'PATRQT' };

/** The part of the address that names a record. It is the same for all tabs. */
function recordAddress() {
  const query = new URLSearchParams(location.search);
  query.delete('tab');
  return query.toString();
}

const brand = (name) => el('p', { class: 'brand' }, el('img', { src: 'icon.svg', alt: '', width: 28, height: 28 }), el('span', {}, name));

/** Shows and hides the controls that do not fit the header of a phone. */
function menuButton() {
  const menu = button('', () => { menu.ariaExpanded = String(menu.ariaExpanded !== 'true'); }, { class: 'menu', 'aria-label': labels.menu, 'aria-expanded': 'false' });
  return menu;
}

/** Shows who is signed in, with the choice of language and the sign-out button. */
function account(access) {
  const { name, preferred_username: username, email, sub } = access.claims;
  const user = [name, username, email, isThePatient(access.claims) && words.patientUser, sub].find((each) => typeof each === 'string' && each);
  const languageButton = ([code, title]) => button(title, () => { speak(code); location.reload(); }, { lang: code });
  return [
    user && el('p', { class: 'user', title: user }, el('small', {}, words.signedInAs), ' ', user),
    el('p', { class: 'account' }, others.map(languageButton), button(words.signOut, () => access.signOut())),
  ].filter(Boolean);
}

class Page {
  constructor(access, server, consortium, organization) {
    Object.assign(this, { access, server, consortium, organization });
    const isDoctor = consortium.reads(organization, 'medical');
    this.isPatient = isPatientOrGuardian(access.claims);
    this.workplace = consortium.site?.name ?? consortium.name(organization);
    this.isLimited = isScopeLimited(access.claims);
    this.purpose = PURPOSES[this.isPatient ? 'patient' : isDoctor ? 'clinician' : 'desk'];
    this.server.purpose = this.purpose;
    document.title = `${this.workplace} · Countersign`;
    addEventListener('popstate', () => this.navigate());
    addEventListener(EMERGENCY_ENDED, ({ detail: cards }) => this.turn(cards.some((card) => this.emergency?.cards.has(card)) ? null : this.emergency));
    document.addEventListener('click', (event) => this.follow(event));
    this.head();
    this.show();
  }

  head() {
    const isStaffWithFullAccess = !this.isPatient && !this.isLimited;
    const mayRequestEmergency = isStaffWithFullAccess && !isSite(this.access.claims) && this.consortium.reads(this.organization, 'medical');
    top.replaceChildren(
      el('a', { class: 'skip', href: '#main' }, words.skip),
      menuButton(),
      brand(this.workplace),
      el('nav', { 'aria-label': words.mainMenu }, isGuardian(this.access.claims) && link(words.guardianPatients, ''), !this.isPatient && link(words.find, ''),
        isStaffWithFullAccess && link(words.workLists, '?worklists'), button(words.print, () => print()),
        mayRequestEmergency && button(words.emergency, () => this.beginEmergency(), { class: 'urgent' })),
      ...account(this.access),
      this.emergency ? this.emergencyBar() : '',
    );
  }

  emergencyBar() {
    const { emergency } = this;
    const { address, patient, reason, requested } = emergency;
    const end = () => (requested.size > 0 ? openEndDialog(this, [...requested], patient, emergency.whenAnswered()) : this.turn(null));
    const title = address ? link(emergencyWords.accessTo(patient), `?${address}`) : emergencyWords.choosePatient;
    return el('p', { class: 'alarm', role: 'alert' }, el('span', {}, title, `: ${reason}`), ' ', button(words.emergencyEnd, end));
  }

  beginEmergency() {
    const isRecord = /(^|&)(card|patient)=/.test(this.address) && !/(^|&)(worklists|duplicates)=/.test(this.address);
    const open = isRecord && { address: this.address, patient: this.frame?.hasRecord ? main.querySelector('h1')?.textContent : undefined };
    askReason(this, open, (reason, address) => {
      const emergency = new Emergency(this, reason, address);
      emergency.addEventListener('patient', () => this.head());
      if ((address ?? '') !== this.address) history.pushState(null, '', address ? `?${address}` : './');
      this.turn(emergency);
    });
  }

  /** Shows the page with an emergency, or without one. */
  turn(emergency) {
    this.emergency = emergency;
    this.head();
    this.show();
  }

  /** Stays on this page where a link leads within it. */
  follow(event) {
    const to = event.target.closest('a[data-inside]');
    if (!to || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    top.querySelector('.menu').ariaExpanded = 'false';
    if (to.href !== location.href) history.pushState(null, '', to.href);
    // Only a choice in the search names the patient of an emergency. The Back button and the work lists do not.
    if (this.emergency && !this.emergency.address && to.closest('.patients')) {
      this.emergency.address = recordAddress();
      this.head();
    }
    this.navigate();
  }

  /** Shows what the address names. A change of tab keeps the open record. */
  navigate() {
    if (this.frame?.hasRecord && this.address === recordAddress()) this.frame.selectTab();
    else this.show();
  }

  async show() {
    const query = new URLSearchParams(location.search);
    const own = this.isPatient;
    this.frame?.close();
    this.address = recordAddress();
    // A search lists other patients too, so it has the purpose of an emergency, but not its reason.
    this.server.purpose = this.emergency && !this.emergency.address && !this.address ? EMERGENCY_PURPOSE : this.purpose;
    if (isGuardian(this.access.claims) && !query.has('card')) {
      main.replaceChildren(guardianPatientsPart(this.server));
      main.querySelector('h1').focus();
      return;
    }
    if (!own && query.has('worklists')) {
      await this.openWorkList(query.get('worklists'));
      return;
    }
    if (!own && query.has('duplicates')) {
      main.replaceChildren(duplicatesPart(this, query.getAll('duplicates').filter(Boolean)));
      main.querySelector('h1').focus();
      return;
    }
    if (!own && !query.has('patient') && !query.has('card')) {
      main.replaceChildren(findPart(this, history.state?.who, (who) => history.replaceState({ who }, '')));
      main.querySelector('input').focus();
      return;
    }
    await this.openRecord(query);
  }

  async openWorkList(name) {
    const status = el('p', { class: 'quiet', role: 'status' }, words.wait);
    main.replaceChildren(status);
    const { workListsPage } = await import('./worklists/page.js').catch(() => ({}));
    if (!status.isConnected) return;
    const { server, consortium, organization } = this;
    main.replaceChildren(workListsPage?.({ claims: this.access.claims, server, consortium, organization }, name) ?? failure(new Problem(0), () => location.reload()));
    main.querySelector('h1')?.focus();
  }

  async openRecord(query) {
    const status = el('p', { class: 'quiet', role: 'status' }, words.wait);
    main.replaceChildren(status);
    const { emergency } = this;
    const isNamed = emergency?.address === this.address;
    const card = Promise.resolve(query.get('card') ?? (this.isPatient ? this.ownCard() : this.cardOf(query.get('patient'), (isNamed ? emergency : this).server)));
    const isEmergency = isNamed || (emergency && await card.then((id) => emergency.cards.has(id), () => false));
    const record = isEmergency ? card : card.then((id) => readRecord(this.server, id));
    record.catch(() => {}); // A failure is reported below, unless the user has left by then.
    // Most of the page's code starts only now, while the service reads the record.
    const { RecordFrame } = await import('./record-frame.js').catch(() => ({}));
    if (!status.isConnected) return;
    if (!RecordFrame) {
      // The browser remembers a failed import, so only a reload can repeat it.
      main.replaceChildren(failure(new Problem(0), () => location.reload()));
      return;
    }
    const frame = new RecordFrame(main, { claims: this.access.claims, server: (isEmergency ? emergency : this).server, consortium: this.consortium });
    this.frame = frame;
    const draw = (read) => frame.draw(read);
    try {
      if (isEmergency) await emergency.open(await card, { draw, status, warn: (notice) => frame.warn(notice), isWanted: () => frame.isOpen });
      else await draw(await record);
      if (emergency && !isEmergency) frame.warn(el('p', { class: 'notice screen' }, emergencyWords.notThisRecord));
    } catch (problem) {
      if (frame.isOpen) main.replaceChildren(failure(problem, () => this.show()));
      frame.close();
    }
  }

  /** A patient has one, or several that are joined. */
  async ownCard() {
    const { cards: [card] } = await this.server.ask('/v1/cards');
    if (!card) throw new Problem(404);
    return card;
  }

  /** The card of a Patient as FHIR clients know her: her latest version is a change of it. */
  async cardOf(patient, server = this.server) {
    const { meta } = await server.ask(`/fhir/Patient/${encodeURIComponent(patient)}`);
    return (await server.ask(`/v1/proposals/${meta.versionId}`)).card;
  }
}

/** Asks for a token where the organization has no sign-in page. */
function needToken(access, why) {
  const token = el('input', { type: 'password', autocomplete: 'off', required: true });
  return el('section', { class: 'narrow' }, el('h1', {}, words.needsToken), el('p', {}, why),
    el('form', { onsubmit: (event) => { event.preventDefault(); access.take(token.value); location.reload(); } },
      el('label', {}, words.token, token), el('button', { type: 'submit' }, words.signIn)));
}

const signedOut = (access) => el('section', { class: 'narrow' }, el('h1', {}, words.signedOut), access.signedOut === 'idle' && el('p', {}, words.signedOutIdle),
  el('p', { class: 'buttons' }, button(words.signIn, () => location.reload())));

/** What was read stays on the page when the sign-in ends, and the page says so. */
function expired(access) {
  if (document.getElementById('expired')) return;
  const again = access.provider ? button(words.signIn, () => access.signIn()) : needToken(access, words.needsTokenWhy);
  top.after(el('div', { id: 'expired', class: 'alarm', role: 'alert' }, el('p', {}, words.expired), again));
}

async function begin() {
  document.documentElement.lang = language;
  top.replaceChildren(brand('Countersign'));
  const settings = await new Server({ token: () => null }).ask('/record/settings.json');
  const access = new Access(withSiteScopes(settings.signIn), () => expired(access));
  try {
    if (!await access.begin()) {
      if (access.signedOut) main.replaceChildren(signedOut(access));
      else if (access.provider) await access.signIn();
      else main.replaceChildren(needToken(access, words.needsTokenWhy));
      return;
    }
  } catch (refused) {
    rememberSite({});
    main.replaceChildren(el('p', { class: 'alarm', role: 'alert' }, words.loginFailed(refused.message)), button(words.again, () => access.signIn()));
    return;
  }
  if (rememberSite(access.claims) && access.provider && !hasSiteScope(access.claims)) {
    await access.signIn();
    return;
  }
  // A user without the necessary role gets no further than this, and must be able to sign out.
  top.replaceChildren(brand('Countersign'), ...account(access));
  const server = new Server(access);
  const consortium = new Consortium(...await charter((path) => server.ask(path)));
  if (isSite(access.claims)) {
    const { readSite } = await import('./site-directory.js');
    consortium.site = await readSite(server, `${settings.organization}/${access.claims.hosted_site}`);
  }
  new Page(access, server, consortium, settings.organization);
}

addEventListener('hashchange', () => { if (location.hash.includes('token=')) location.reload(); });
begin().catch((problem) => main.replaceChildren(failure(problem, () => location.reload())));
