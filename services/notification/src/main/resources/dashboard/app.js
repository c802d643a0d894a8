// Wires the page: sign-in, stream, figures, search, list and detail.

import { Access } from './access.js';
import { Changes } from './changes.js';
import { Consortium } from './consortium.js';
import { Detail } from './detail.js';
import { byId, duration, el, number, setText } from './elements.js';
import { Filters } from './filters.js';
import { Flow } from './flow.js';
import { Members } from './members.js';
import { Search } from './search.js';
import { NotAuthenticated, Server } from './server.js';
import { Stream } from './stream.js';

const STATES = {
  idle: 'not connected',
  connecting: 'connecting…',
  behind: 'catching up…',
  live: 'live',
  waiting: 'disconnected',
  unauthenticated: 'invalid token',
  withdrawn: 'access revoked',
};

/** How often the page asks who the members are, and when each was last heard. */
const MEMBERS_MILLIS = 15_000;
const TOLD_MILLIS = 500;

class Page {
  constructor(consortium, server, records) {
    Object.assign(this, { consortium, server });
    this.connection = { name: 'idle' };
    const named = (section, author) => consortium.named(section, author);
    this.changes = new Changes(named);
    this.card = new Changes(named);
    this.cards = 0;
    this.filters = new Filters(consortium, () => this.touch());
    this.flow = new Flow(consortium, (change) => this.select(change));
    this.members = new Members(consortium, records, () => this.showMembers());
    this.detail = new Detail(consortium, this.members.element, {
      close: () => this.close(),
      showCard: (card) => this.filters.showCard(card),
      select: (change) => this.select(change),
      touch: () => this.touch(),
    });
    this.stream = new Stream(server, {
      state: (name, details) => this.state(name, details),
      refused: (problem) => notice(`The subscription was rejected: ${problem.title}. ${problem.detail}`),
      gap: () => notice('Some events are no longer in the event log, so this list is incomplete. The patient records are not affected.'),
    });
    this.stream.subscribe('flow', {}, 'recent', (event) => this.take(event), () => this.state('live', {}));
    this.search = new Search({ server, records, stream: this.stream, consortium, changed: () => this.touch() });
    this.showVersion();
    setText(byId('caller'), `as ${consortium.name(consortium.caller)}`);
    document.addEventListener('keydown', (event) => { if (event.key === 'Escape' && byId('detail').dataset.open === 'true') this.close(); });
    byId('search').addEventListener('submit', (event) => {
      event.preventDefault();
      this.look(byId('find').value);
    });
    byId('found-end').addEventListener('click', () => this.look(''));
    addEventListener('popstate', () => this.find());
    setInterval(() => this.figures(), 500);
    setInterval(() => this.lookAtMembers(), MEMBERS_MILLIS);
    this.stream.connect();
    this.find();
  }

  take(event) {
    this.changes.take(event);
    this.search.take(event);
    if (event.data.change === this.detail.change?.id) this.askWhoWasTold();
    this.touch();
  }

  /** Looks for what somebody typed; the address keeps it, so that it can be sent to others. */
  look(text) {
    const address = new URL(location.href);
    if (text.trim()) address.searchParams.set('find', Search.lasting(text));
    else address.searchParams.delete('find');
    history.pushState(null, '', address);
    this.find();
  }

  find() {
    const text = new URLSearchParams(location.search).get('find') ?? '';
    this.picked = false;
    if (text) this.search.begin(text);
    else this.search.end();
    byId('find').value = this.search.text;
    this.touch();
  }

  async lookAtMembers() {
    this.members.askWhatWaits();
    try {
      this.consortium.take(await this.server.ask('v1/consortium'));
      this.members.show();
      this.showVersion();
    } catch {
      // The stream says that the service is away, and this is asked again.
    }
  }

  showVersion() {
    const { consortium, version, lanes } = this.consortium.tree;
    setText(byId('consortium'), `${consortium}, version ${version} · ${lanes} ${lanes === 1 ? 'lane' : 'lanes'} ·`);
  }

  showMembers() {
    this.lookAtMembers();
    this.close();
    byId('detail').dataset.open = 'true';
    byId('detail').focus();
  }

  /** Who is told follows what happens by a moment. */
  askWhoWasTold() {
    const { change } = this.detail;
    clearTimeout(this.asking);
    this.asking = setTimeout(async () => {
      const { steps } = await this.server.ask(`v1/trace/${change.id}`).catch(() => ({ steps: [] }));
      change.told = new Map(steps.map(({ event, told }) => [event.id, told]));
      change.version += 1;
      this.touch();
    }, TOLD_MILLIS);
  }

  /** Something changed: draw with the next frame. */
  touch() {
    if (this.touched) return;
    this.touched = true;
    requestAnimationFrame(() => {
      this.touched = false;
      this.draw();
    });
  }

  draw() {
    const { filters } = this;
    const all = (this.search.changes ?? this.changes).list;
    const shown = filters.active ? all.filter((change) => filters.matches(change)) : all.slice();
    this.drawFound(shown);
    this.flow.show(shown);
    this.detail.draw(this.card);
    this.empty(shown.length);
  }

  /** What was found opens by itself if it is all that there is. */
  drawFound(shown) {
    byId('found').hidden = !this.search.changes;
    if (!this.search.changes) return;
    setText(byId('found-text'), this.search.words);
    if (this.search.state === 'done' && shown.length === 1 && !this.picked) this.select(shown[0]);
  }

  select(change) {
    this.picked = true;
    if (this.detail.change?.card !== change.card) {
      this.leaveCard();
      const card = new Changes(this.card.namedBy);
      this.card = card;
      this.cards += 1;
      this.stream.subscribe(`card-${this.cards}`, { cards: [change.card] }, 'start', (event) => { card.take(event); this.touch(); });
    }
    this.detail.show(change);
    this.flow.selected = (this.search.changes ?? this.changes).byId.get(change.id) ?? null;
    this.askWhoWasTold();
    this.touch();
  }

  leaveCard() {
    this.stream.unsubscribe(`card-${this.cards}`);
  }

  close() {
    this.leaveCard();
    this.detail.idle();
    this.flow.selected = null;
    byId('flow').focus();
    this.touch();
  }

  state(name, details) {
    this.connection = { name, ...details };
    byId('state').dataset.state = name;
    setText(byId('state-text'), STATES[name]);
    if (name === 'behind') notice('');
    if (name === 'unauthenticated') signInAgain();
    if (name === 'withdrawn') notice('This organization is no longer a member. The stream has ended.');
    this.figures();
    this.touch();
  }

  figures() {
    const { counts } = this.changes;
    setText(byId('count-open'), number(counts.open));
    setText(byId('count-committed'), number(counts.committed));
    setText(byId('count-lost'), number(counts.lost));
    setText(byId('rate'), this.changes.rate().toFixed(1));
    setText(byId('latency'), duration(this.changes.median()));
    if (this.connection.name === 'waiting') {
      const seconds = Math.max(0, Math.ceil((this.connection.until - Date.now()) / 1000));
      notice(`${this.connection.why} Retrying in ${seconds} s. The stream will resume after notification ${number(this.stream.sequence('flow'))}, so no events are skipped.`);
    }
  }

  empty(shown) {
    const frame = byId('empty');
    frame.hidden = shown > 0;
    if (shown > 0) return;
    const [title, text] = this.emptyWords();
    if (frame.dataset.title === title) return;
    frame.dataset.title = title;
    frame.replaceChildren(el('p', { class: 'hint-title' }, title), el('p', { class: 'quiet' }, text));
  }

  emptyWords() {
    if (this.search.changes) return [this.search.words, this.search.changes.list.length ? 'Remove a filter to see more changes.' : ''];
    if (this.changes.list.length) return ['No matching changes', 'Remove a filter to see more changes.'];
    if (this.connection.name === 'live') return ['Connected, no changes yet', 'New changes that your organization may see appear here.'];
    if (this.connection.name === 'waiting') return ['Not connected', 'The page reconnects automatically.'];
    return ['Connecting', 'Please wait.'];
  }
}

function notice(text) {
  const element = byId('notice');
  setText(element, text);
  element.hidden = !text;
}

function askForToken(why, access) {
  byId('access-sign-in').hidden = !access.provider;
  byId('access-sign-out').hidden = !page && (!access.provider || Boolean(access.signedOut));
  byId('access-form').hidden = Boolean(access.provider);
  if (why) setText(byId('access-why'), why);
  byId('state').dataset.state = 'unauthenticated';
  setText(byId('state-text'), why ? STATES.unauthenticated : 'no token');
  const dialog = byId('access');
  if (!dialog.open) dialog.showModal();
}

let page = null;
let access = null;

const signInAgain = () => askForToken('Your session has expired. Sign in again to receive new changes.', access);

/** The service of the reader's own organization, where numbers are known. */
function records(services, caller) {
  return services[caller] ? new Server(access, `${services[caller].replace(/\/$/, '')}/`) : null;
}

async function begin() {
  try {
    const settings = await (await fetch('settings.json')).json();
    access = new Access(settings.signIn, signInAgain, { isDisplay: true });
    if (!await signedIn()) return;
    const server = new Server(access);
    const tree = await server.ask('v1/consortium');
    byId('access').close();
    page = new Page(new Consortium(tree), server, records(settings.services, tree.caller));
  } catch (failure) {
    if (failure instanceof NotAuthenticated) {
      access.discardToken();
      askForToken('Your session is invalid or has expired.', access);
    } else {
      byId('state').dataset.state = 'waiting';
      setText(byId('state-text'), STATES.waiting);
      notice('The service is not responding. Retrying in 3 s.');
      setTimeout(begin, 3000);
    }
  }
}

/** Whoever is not goes to the identity provider, or is asked for a token where there is none. */
async function signedIn() {
  try {
    if (await access.begin()) return true;
    if (access.signedOut) askForToken(access.signedOut === 'idle' ? 'You were signed out because of inactivity.' : 'You are signed out.', access);
    else if (access.provider) await access.signIn();
    else askForToken('', access);
  } catch (refused) {
    askForToken(`Sign-in failed: ${refused.message}`, access);
  }
  return false;
}

byId('access-form').addEventListener('submit', (event) => {
  event.preventDefault();
  access.take(byId('token').value);
  byId('access').close();
  if (page) page.stream.connect();
  else begin();
});
// A reload signs in with the current settings. The provider's address may have changed since the page was loaded.
byId('access-sign-in').addEventListener('click', () => {
  access.discardToken();
  location.reload();
});
byId('sign-out').addEventListener('click', () => access?.signOut());
byId('access-sign-out').addEventListener('click', () => access.signOut());
addEventListener('hashchange', () => { if (location.hash.includes('token=')) location.reload(); });

const THEME = 'countersign.theme';
const dark = () => document.documentElement.dataset.theme
  ? document.documentElement.dataset.theme === 'dark'
  : matchMedia('(prefers-color-scheme: dark)').matches;
if (sessionStorage.getItem(THEME)) document.documentElement.dataset.theme = sessionStorage.getItem(THEME);
byId('theme').addEventListener('click', () => {
  document.documentElement.dataset.theme = dark() ? 'light' : 'dark';
  sessionStorage.setItem(THEME, document.documentElement.dataset.theme);
});

begin();
