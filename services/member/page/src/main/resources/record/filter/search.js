// Finds the items of a list that contain the words of a query.

import { spellOutUmlauts } from '../format/spelling.js';

/** @type {(text: string) => string} */
const fold = (text) => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase().replaceAll('ß', 'ss');

/**
 * Returns a function that finds the items whose text contains every word of a query, regardless of case and accents. The
 * text of each item is computed once, on the first search.
 *
 * @type {<T>(items: T[], textOf: (item: T) => string) => (query: string) => T[]}
 */
export function createSearch(items, textOf) {
  /** @type {string[] | undefined} */
  let cache;
  return (query) => {
    const terms = fold(query).split(/\s+/).filter(Boolean);
    if (terms.length === 0) return items;
    cache ??= items.map((item) => textOf(item)).map((text) => fold(`${text}\n${spellOutUmlauts(text)}`));
    const texts = cache;
    return items.filter((_, index) => terms.every((term) => texts[index].includes(term)));
  };
}
