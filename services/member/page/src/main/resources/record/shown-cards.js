// The cards against which the browser checks that a record lacks nothing.

import { isLocked } from './card-flags.js';
import { group, readRecord } from './record.js';

/** @typedef {import('./format/json.js').Json} Json */
/** @typedef {import('./view.js').Entry} Entry */
/** @typedef {import('./view.js').View} View */
/** @typedef {(path: string) => Promise<Json>} Ask */

/** @type {(entry: Entry) => string} */
const keyOf = ({ type, id }) => `${type}/${id}`;

/**
 * Returns a card with all of its entries. The service is asked for those of the types that are not loaded completely.
 * No other entry is added, and a loaded entry takes the place of the service's, so that the chart cannot omit an entry or
 * show an outdated version unnoticed.
 *
 * @type {(view: Pick<View, 'record' | 'server'>, card: Json) => Promise<Json>}
 */
export async function withAllEntries({ record, server }, card) {
  if (record.isWhole) return card;
  const whole = await server.ask(`/v1/cards/${card.card}`);
  const loaded = record.entries.filter((each) => each.card === card.card);
  const keys = new Set(loaded.map(keyOf));
  const isUnloaded = (/** @type {Entry} */ each) => !record.isComplete(each.type) && !keys.has(keyOf(each));
  const entriesIn = (/** @type {string} */ section) => [...loaded.filter((each) => each.section === section), ...whole.sections[section].entries.filter(isUnloaded)];
  return { ...card, sections: Object.fromEntries(Object.entries(card.sections).map(([name, section]) => [name, { ...section, entries: entriesIn(name) }])) };
}

/**
 * The check reads a card again to tell a hidden entry from a new one. For the types that are loaded completely, the second
 * read is the chart too. An entry that only the chart hides would otherwise pass for a new one.
 *
 * @type {(view: View, ask: Ask) => Ask}
 */
export const rereadingChart = ({ record, server }, ask) => async (path) => {
  const card = record.cards.find((/** @type {Json} */ each) => path === `/v1/cards/${each.card}`);
  if (!card) return ask(path);
  const current = await readRecord(server, card.card);
  await current.load(...current.types.filter((type) => record.isComplete(type)));
  return withAllEntries({ record: current, server }, current.cards[0]);
};

/**
 * Reads cards again, and returns those of the displayed entries that the service no longer shows in that version. A proof
 * is newer than the page, so it need not cover them.
 *
 * @param {View} view
 * @param {{card: string, entry: Entry}[]} suspects
 * @returns {Promise<{count: number, has: (entry: Entry) => boolean, isLocked: boolean}>} `isLocked` is true if one of these
 *     cards is locked now
 */
export async function findOutdated(view, suspects) {
  const reread = rereadingChart(view, (path) => view.server.ask(path));
  const nameOf = (/** @type {Entry} */ entry) => `${entry.version} ${keyOf(entry)}`;
  const outdated = new Set();
  let isAnyLocked = false;
  for (const [card, all] of group(suspects, (/** @type {{card: string}} */ each) => each.card)) {
    const now = await reread(`/v1/cards/${card}`);
    const current = new Set(Object.values(now.sections).flatMap((section) => section.entries).map(nameOf));
    for (const { entry } of all) if (!current.has(nameOf(entry))) outdated.add(nameOf(entry));
    isAnyLocked ||= isLocked(now);
  }
  return { count: outdated.size, has: (entry) => outdated.has(nameOf(entry)), isLocked: isAnyLocked };
}
