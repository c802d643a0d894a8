// One person's record: everything on all cards that are joined, as this organization may see it.

import { isMistaken, isRawMessage, title, when } from './resource.js';
import { words } from './words.js';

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

/** Texts of dates sort like dates. */
function newestFirst(entries) {
  const dated = entries.map((entry) => [when(entry.resource), entry]);
  return dated.sort(([one], [other]) => (one < other ? 1 : one > other ? -1 : 0)).map(([, entry]) => entry);
}

/** Who somebody is, is erased only with the whole card. */
export const isErased = (card) => card.flags.some((flag) => flag.code === 'erased' && flag.section === 'identity');

/** Whether a resource is a Patient that only holds links or a decision about another card, and describes nobody. */
export const isLinkHolder = ({ resourceType, name, identifier, birthDate, gender, link, extension }) => resourceType === 'Patient'
  && !name && !identifier && !birthDate && !gender && Boolean(link ?? extension);

/** Reads a card and those that are joined with it. */
export async function readRecord(server, card) {
  const first = await server.ask(`/v1/cards/${card}`);
  const others = (first.joined ?? []).filter((each) => each !== card);
  const answers = await Promise.allSettled(others.map((each) => server.ask(`/v1/cards/${each}`)));
  const read = answers.filter((each) => each.status === 'fulfilled').map((each) => each.value);
  return new Record([first, ...read], others.length - read.length);
}

export class Record {
  #byName = new Map();
  #standing;

  /** @param unread how many cards of this person could not be read */
  constructor(cards, unread = 0) {
    this.cards = cards;
    this.organization = cards[0].organization;
    this.parties = [...new Set(cards.flatMap((each) => each.parties))];
    /** Who reads it by consent now. */
    this.readers = [...new Set(cards.flatMap((each) => each.readers ?? []))];
    /** Whether nothing of this person is left. */
    this.isErased = !unread && cards.every(isErased);
    this.flags = [...cards.flatMap((each) => each.flags), ...Array(unread).fill({ code: 'card-unread' })];
    const all = (list) => cards.flatMap((card) => Object.entries(card.sections)
      .flatMap(([section, each]) => each[list].map((entry) => ({ ...entry, section, card: card.card }))));
    this.entries = newestFirst(all('entries'));
    this.unconfirmed = all('unconfirmed');
    this.entries.forEach((entry) => this.#byName.set(`${entry.card} ${entry.id}`, entry).set(`${entry.card} ${entry.type}/${entry.id}`, entry));
    this.#standing = group(this.entries.filter((each) => !isMistaken(each.resource) && !isRawMessage(each.resource) && !isLinkHolder(each.resource)), (each) => each.type);
  }

  reads(section) { return this.cards[0].sections[section].readable; }

  /** The cards that this organization can change: a reader by consent or a former party cannot. */
  get own() { return this.cards.filter((each) => each.parties.includes(this.organization) && !isErased(each)); }

  cardsWithFlag(code) { return this.cards.filter((card) => card.flags.some((flag) => flag.code === code)).map((card) => card.card); }

  isOwn(card) { return this.own.some((each) => each.card === card); }

  /** Entries of these types that stand, the newest first. */
  of(...types) {
    const all = types.map((type) => this.#standing.get(type) ?? []).filter((each) => each.length);
    return all.length > 1 ? newestFirst(all.flat()) : all[0] ?? [];
  }

  /** The types of entries that stand. */
  get types() { return [...this.#standing.keys()]; }

  /** The entry that another one refers to. */
  target(entry, reference) { return this.#byName.get(`${entry.card} ${target(reference)}`); }

  /** The name of an entry; a medicine may be described by another one. */
  title(entry) {
    if (isLinkHolder(entry.resource)) return words.linkHolder;
    const medicine = this.target(entry, entry.resource.medicationReference);
    const described = medicine?.type === 'Medication' && (medicine.resource.code || medicine.resource.ingredient);
    return title(described ? medicine.resource : entry.resource);
  }

  /** The Patient who says most: two cards that are joined have several. */
  get patient() {
    // If linked cards contradict each other, the heading must name the person whose card was opened.
    const opened = this.cardsWithFlag('link-contradictory').length > 0 ? 8 : 0.5;
    const weight = ({ card, resource }) => (card === this.cards[0].card ? opened : 0) + (resource.name ? 4 : 0) + (resource.birthDate ? 2 : 0) + (resource.telecom ? 1 : 0);
    const people = [...this.of('Patient'), ...this.unconfirmed.filter((each) => each.type === 'Patient' && !isLinkHolder(each.resource))];
    return people.reduce((best, each) => (best && weight(best) >= weight(each) ? best : each), null);
  }
}
