// One person's record: everything on all cards that are joined, as this organization may see it.
// The service reads and reconciles the entries, and returns a long record in pages: docs/chart/api.md.

import { completeReading, newestFirst } from './entries.js';
import { parseWithPrecision } from './format/decimals.js';
import { many } from './format/json.js';
import { isDeceased } from './format/patient.js';
import { extendSeries, resolveLine, resolveSeries } from './lines.js';
import { isResourceType, ListPages } from './list-pages.js';
import { words } from './words.js';

/** @typedef {import('./view.js').Entry} Entry */
/** @typedef {import('./lines.js').Series} Series */

/** The service returns the older results of at most this many tests in one response. */
const MAX_TESTS = 100;

/** What a reference names on its card, however it was signed: Type/id, an address, or the id alone of urn:uuid:id. */
const target = (reference) => String(reference?.reference).replace(/\/_history\/.*/, '').replace(/^urn:uuid:/, '').split('/').slice(-2).join('/');

/** What has the same key, together. */
export function group(all, key) {
  const groups = new Map();
  for (const each of all) {
    const name = key(each);
    if (groups.has(name)) groups.get(name).push(each);
    else groups.set(name, [each]);
  }
  return groups;
}

/** Whether a resource holds an imported message or FHIR document. */
export const isOriginal = (resource) => many(resource.category ?? resource.type)[0]?.coding?.[0]?.system === 'https://countersign.health/originals';

/** A raw message is opened from its entries, and is left out of the clinical lists. */
export const isRawMessage = (resource) => resource.resourceType === 'Media' && isOriginal(resource);

/** Who somebody is, is erased only with the whole card. */
export const isErased = (card) => card.flags.some((flag) => flag.code === 'erased' && flag.section === 'identity');

/** Whether a resource is a Patient that only holds links or a decision about another card, and describes nobody. */
export const isLinkHolder = ({ resourceType, name, identifier, birthDate, gender, link, extension }) => resourceType === 'Patient'
  && !name && !identifier && !birthDate && !gender && Boolean(link ?? extension);

/** @type {(entry: {traits?: string[]}, trait: string) => boolean} */
export const has = (entry, trait) => entry.traits?.includes(trait) ?? false;

/** Whether the service has refused the name of the browser's time zone. */
let isZoneRefused = false;

/** Returns the browser's current offset from UTC, such as +05:30. */
function utcOffset() {
  const minutes = -new Date().getTimezoneOffset();
  const digits = [Math.floor(Math.abs(minutes) / 60), Math.abs(minutes) % 60].map((each) => String(each).padStart(2, '0'));
  return (minutes < 0 ? '-' : '+') + digits.join(':');
}

/**
 * Adds the browser's time zone and other parameters to the path of a request.
 *
 * @type {(path: string, parameters?: object) => string}
 */
export function withZone(path, parameters = {}) {
  const [route, search] = path.split('?');
  const query = new URLSearchParams(search);
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  // A browser that cannot determine its zone reports a name that the service would refuse.
  const zone = timeZone && timeZone !== 'Etc/Unknown' && !isZoneRefused ? timeZone : utcOffset();
  Object.entries({ zone, ...parameters }).filter(([, value]) => value !== undefined).forEach(([name, value]) => query.set(name, value));
  return `${route}?${query}`;
}

/**
 * Reads the first page of the chart of a card and of those that are joined with it.
 *
 * @param {{restricted?: false}} [parameters] apply to all pages
 */
export async function readRecord(server, card, parameters) {
  const read = (path, more) => server.ask(withZone(path, { ...parameters, ...more }), { parse: parseWithPrecision });
  const path = `/v1/cards/${card}/chart`;
  const chart = await read(path).catch(async (problem) => {
    if (problem.status !== 400) throw problem;
    // The browser can know a zone that the service does not.
    const withOffset = await read(path, { zone: utcOffset() });
    isZoneRefused = true;
    return withOffset;
  });
  return new Record(chart, read);
}

/**
 * Returns whether a failed request shows that the user may no longer read the record.
 *
 * @type {(problem: {status?: number}) => boolean}
 */
export const isAccessLost = ({ status }) => status === 403 || status === 404;

/**
 * Reads a record again, with the pages that the user had loaded. The first page can have a new allergy or a critical result,
 * so it is returned even if a further page fails. That list then offers to load its rest.
 *
 * @param {Record} shown
 */
export async function rereadRecord(server, shown) {
  const record = await readRecord(server, shown.cards[0].card);
  await record.loadLike(shown).catch((problem) => {
    if (isAccessLost(problem)) throw problem;
    if (problem.status === undefined) console.error(problem);
  });
  return record;
}

const nameOf = ({ card, type, id }) => `${card}/${type}/${id}`;

const entriesOf = (cards, list) => cards.flatMap((card) => Object.entries(card.sections)
  .flatMap(([section, each]) => (each[list] ?? []).map((entry) => ({ ...entry, reading: completeReading(entry.reading), section, card: card.card }))));

/** The part of a record that is loaded. It dispatches the event `load` when further pages have been added. */
export class Record extends EventTarget {
  #read;
  #byName = new Map();
  #committed = new Map();
  #standing;
  #lines;
  #series;
  /** @type {Map<string, ListPages>} */
  #pages;
  /** The instant from which the user has asked for all results of a series, by its key. */
  #requestedResults = new Map();
  #find = (name) => this.#committed.get(name);

  /**
   * @param chart the first page
   * @param {(path: string) => Promise<any>} [read] requests a further page
   */
  constructor({ now, cards, lines = {}, results = [], activity = {}, more = {} }, read) {
    super();
    this.#read = read;
    /** The cards, with the entries of the first page. */
    this.cards = cards;
    this.organization = cards[0].organization;
    this.parties = [...new Set(cards.flatMap((each) => each.parties))];
    /** @type {import('./attribution.js').Site[]} the sites that have one of the cards */
    this.sites = [...new Map(cards.flatMap((each) => each.sites ?? []).map((site) => [site.id, site])).values()];
    /** Who reads it by consent now. */
    this.readers = [...new Set(cards.flatMap((each) => each.readers ?? []))];
    const unread = (cards[0].joined ?? []).filter((card) => !cards.some((each) => each.card === card));
    /** Whether nothing of this person is left. */
    this.isErased = unread.length === 0 && cards.every(isErased);
    this.flags = [...cards.flatMap((each) => each.flags), ...unread.map(() => ({ code: 'card-unread' }))];
    /** The time for which the entries were read, in milliseconds since the epoch. */
    this.now = now;
    /** Whether the first page had the whole record. */
    this.isWhole = Object.keys(more).length === 0 && results.every((each) => each.completeFrom === undefined);
    /** @type {any[]} */
    this.unconfirmed = entriesOf(cards, 'unconfirmed');
    this.unconfirmed.forEach((entry) => this.#register(entry));
    /** The entries of provider directories to which the record refers, by their reference. */
    this.directory = new Map();
    /** @type {any[]} the loaded entries, newest first */
    this.entries = [];
    this.#add(cards);
    this.#pages = new Map(Object.entries(more).map(([list, path]) => [list, new ListPages(list, path, read)]));
    this.#lines = new Map(Object.entries(lines).map(([list, all]) => [list, all.map((line) => resolveLine(line, this.#find))]));
    this.#series = results.map((series) => resolveSeries(series, this.#find));
    /** @type {{last?: Entry, next?: Entry, since?: string, news: Entry[], omitsNews?: boolean}} */
    this.activity = { ...activity, last: this.#find(activity.lastVisit), next: this.#find(activity.nextVisit), news: (activity.news ?? []).map(this.#find) };
    // A death that one organization recorded applies to the whole record, unless the linked cards may be different people.
    this.isOnePerson = this.cardsWithFlag('link-contradictory').length === 0;
    const { deceasedBoolean, deceasedDateTime } = (this.isOnePerson && this.of('Patient').find((each) => isDeceased(each.resource)))?.resource ?? {};
    /** The Patient resource that the banner describes. */
    this.subject = { ...this.patient?.resource, ...deceasedBoolean && { deceasedBoolean }, ...deceasedDateTime && { deceasedDateTime } };
  }

  #register(entry) { this.#byName.set(`${entry.card} ${entry.id}`, entry).set(`${entry.card} ${entry.type}/${entry.id}`, entry); }

  /** An entry that is already loaded stays the same object, unless the page has another version of it. */
  #add(cards) {
    for (const entry of entriesOf(cards, 'entries').filter((each) => !this.#find(nameOf(each)) || this.#find(nameOf(each)).version !== each.version)) {
      // Only the first page marks alerts.
      if (has(this.#find(nameOf(entry)) ?? {}, 'alert') && !has(entry, 'alert')) entry.traits = [...entry.traits ?? [], 'alert'];
      this.#committed.set(nameOf(entry), entry);
      this.#register(entry);
    }
    for (const listed of cards.flatMap((card) => card.directory ?? []).filter((each) => !this.directory.has(each.reference))) {
      const entry = { ...listed, reading: completeReading(listed.reading) };
      this.directory.set(entry.reference, entry);
      this.#byName.set(`${entry.card} ${entry.type}/${entry.id}`, entry);
    }
    this.entries = newestFirst([...this.#committed.values()]);
    this.#standing = group(this.entries.filter((each) => !has(each, 'entered-in-error') && !isRawMessage(each.resource) && !isLinkHolder(each.resource)), (each) => each.type);
  }

  /**
   * Returns the loaded lines of a list, newest first. Each is the entry that the line shows, with the line and its reading.
   *
   * @type {(list: 'allergies' | 'problems' | 'medications' | 'immunizations') => Entry[]}
   */
  lines(list) { return this.#lines.get(list) ?? []; }

  /**
   * Returns the results by test. Tests with a critical latest result come first, then abnormal ones, then the most recent.
   *
   * @returns {Series[]}
   */
  series() { return this.#series; }

  /**
   * Returns whether these lists of lines or resource types are loaded completely.
   *
   * @type {(...lists: string[]) => boolean}
   */
  isComplete(...lists) { return lists.every((list) => this.#pages.get(list)?.isComplete ?? true); }

  /**
   * Returns how many further pages of these lists have been loaded.
   *
   * @type {(...lists: string[]) => number}
   */
  loadedPages(...lists) { return lists.reduce((sum, list) => sum + (this.#pages.get(list)?.count ?? 0), 0); }

  /**
   * Loads all remaining pages of these lists of lines or resource types.
   *
   * @type {(...lists: string[]) => Promise<void>}
   */
  async load(...lists) {
    for (const list of lists) await this.#loadPages(list, Infinity);
  }

  /**
   * Loads one further page of a resource type.
   *
   * @type {(type: string) => Promise<void>}
   */
  async loadNext(type) { await this.#loadPages(type, this.loadedPages(type) + 1); }

  async #loadPages(list, count) {
    await this.#pages.get(list)?.load(count, (pages, added) => {
      this.#add(added.flatMap((page) => page.cards));
      const lines = pages.flatMap((page) => page.lines?.[list] ?? []);
      if (lines.length > 0) this.#lines.set(list, lines.map((line) => resolveLine(line, this.#find)));
      this.dispatchEvent(new Event('load'));
    });
  }

  /**
   * Loads the results that precede the newest `completeFrom` of some series.
   *
   * @type {(series: Series[]) => Promise<void>}
   */
  async loadOlder(series) {
    await this.#loadResults(series);
    series.forEach(({ key, completeFrom }) => this.#requestedResults.set(key, completeFrom ?? -Infinity));
  }

  /**
   * Returns whether older results of a series have been loaded on request.
   *
   * @type {(series: Series) => boolean}
   */
  hasLoadedOlder({ key }) { return this.#requestedResults.has(key); }

  async #loadResults(series) {
    const incomplete = series.filter((each) => each.completeFrom !== undefined);
    const before = Math.max(...incomplete.map((each) => each.completeFrom));
    const tests = [...new Set(incomplete.map((each) => each.test))];
    while (tests.length > 0) {
      const batch = tests.splice(0, MAX_TESTS);
      const query = new URLSearchParams([['list', 'results'], ...batch.map((test) => ['test', test]), ['before', before]]);
      const { cards, results = [] } = await this.#read(`/v1/cards/${this.cards[0].card}/chart?${query}`);
      this.#add(cards);
      // Another series of these tests would get a gap if its loaded results do not reach back to the page.
      this.#series.filter((each) => batch.includes(each.test) && each.completeFrom <= before)
        .forEach((each) => extendSeries(each, results, this.#find));
      this.dispatchEvent(new Event('load'));
    }
  }

  /**
   * Loads the pages that the user had loaded of an earlier read of this record. Results are loaded by series, and never
   * as the type Observation, which can have hundreds of pages.
   *
   * @param {Record} earlier
   */
  async loadLike(earlier) {
    for (const [list, pages] of earlier.#pages) {
      if (list !== 'Observation') await this.#loadPages(list, pages.isComplete ? Infinity : pages.count);
    }
    this.#requestedResults = new Map(earlier.#requestedResults);
    const lagging = () => this.#series.filter(({ key, completeFrom }) => completeFrom > this.#requestedResults.get(key));
    while (lagging().length > 0) await this.#loadResults(lagging());
  }

  reads(section) { return this.cards[0].sections[section].readable; }

  /** The cards that this organization can change: a reader by consent or a former party cannot. */
  get own() { return this.cards.filter((each) => each.parties.includes(this.organization) && !isErased(each)); }

  cardsWithFlag(code) { return this.cards.filter((card) => card.flags.some((flag) => flag.code === code)).map((card) => card.card); }

  isOwn(card) { return this.own.some((each) => each.card === card); }

  /** The loaded entries of these types that stand, the newest first. */
  of(...types) {
    const all = types.map((type) => this.#standing.get(type) ?? []).filter((each) => each.length);
    return all.length > 1 ? newestFirst(all.flat()) : all[0] ?? [];
  }

  /** The types of the loaded entries that stand, and the types of which entries are not loaded. */
  get types() { return [...new Set([...this.#standing.keys(), ...[...this.#pages.keys()].filter((list) => isResourceType(list) && !this.isComplete(list))])]; }

  /** The entry that another one refers to. */
  target(entry, reference) { return this.#byName.get(`${entry.card} ${target(reference)}`) ?? this.directory.get(target(reference)); }

  /**
   * Returns the text that a clinician reads for an entry, or for an earlier or a proposed version of it.
   *
   * @returns {import('./entries.js').Reading}
   */
  read(entry) { return entry.reading; }

  title(entry) { return entry.resource && isLinkHolder(entry.resource) ? words.linkHolder : this.read(entry).title; }

  /** The Patient who says most: two cards that are joined have several. */
  get patient() {
    // If linked cards contradict each other, the heading must name the person whose card was opened.
    const opened = this.cardsWithFlag('link-contradictory').length > 0 ? 8 : 0.5;
    const weight = ({ card, resource }) => (card === this.cards[0].card ? opened : 0) + (resource.name ? 4 : 0) + (resource.birthDate ? 2 : 0) + (resource.telecom ? 1 : 0);
    const people = [...this.of('Patient'), ...this.unconfirmed.filter((each) => each.type === 'Patient' && !isLinkHolder(each.resource))];
    return people.reduce((best, each) => (best && weight(best) >= weight(each) ? best : each), null);
  }
}
