// Loads the histories of a record's cards page by page, and merges them: docs/chart/api.md, "History".

import { differences } from './difference.js';
import { parseWithPrecision } from './format/decimals.js';
import { classifyLinkChange } from './link-change.js';
import { withZone } from './record.js';

/** @typedef {import('./format/elements.js').Structures} Structures */
/** @typedef {import('./format/json.js').Json} Json */
/** @typedef {Pick<import('./view.js').View['server'], 'ask'>} Server */

/**
 * The history of one card.
 *
 * @typedef {object} Feed
 * @property {Json[]} changes those that are loaded but not merged yet, newest first
 * @property {string | undefined} next the path of the next page
 */

/**
 * Returns one row for each version that a change wrote, or one for an erasure or a handover.
 *
 * @type {(change: Json, structures: Structures) => Json[]}
 */
function rowsOf(change, structures) {
  const { card, author, at, approvals } = change;
  // A handover writes an Organization that only names its author.
  const versions = change.handover && change.entries[0]?.type === 'Organization' && change.entries.length === 1 ? [] : change.entries;
  const rows = versions.map((/** @type {Json} */ { previous, ...version }) => ({
    ...version,
    card,
    author,
    at,
    approvals,
    isNew: !previous,
    previousStatus: previous?.resource.status,
    linkChange: classifyLinkChange(version.resource, previous?.resource),
    differences: previous ? differences(previous, version, structures) : [],
  }));
  return change.erasure || change.handover ? [change, ...rows] : rows;
}

/**
 * A change whose content is missing has no time. It must not hold back the other changes of its card.
 *
 * @type {(feed: Feed) => number}
 */
const newestTime = ({ changes }) => changes[0].at ?? Infinity;

/** @type {(feed: Feed) => boolean} */
const needsPage = ({ changes, next }) => changes.length === 0 && next !== undefined;

export class HistoryLoader {
  /**
   * The loaded rows, newest first. No change that is still to be loaded is newer than any of them.
   *
   * @type {Json[]}
   */
  rows = [];

  #server;
  #structures;
  /** @type {Feed[]} */
  #feeds;
  /** @type {Promise<void> | undefined} */
  #loading;

  /**
   * @param {Server} server
   * @param {string[]} cards
   * @param {Structures} structures
   * @param {{type: string, id: string}} [entry] limits the history to the versions of one entry
   */
  constructor(server, cards, structures, entry) {
    this.#server = server;
    this.#structures = structures;
    const parameters = { entry: entry && `${entry.type}/${entry.id}` };
    this.#feeds = cards.map((card) => ({ changes: [], next: withZone(`/v1/cards/${card}/chart/history`, parameters) }));
  }

  get isComplete() {
    return this.#feeds.every(({ changes, next }) => changes.length === 0 && next === undefined);
  }

  /** Adds at least one row, unless the history is complete. It can be called again after a failure. */
  loadOlder() {
    this.#loading ??= this.#load().finally(() => { this.#loading = undefined; });
    return this.#loading;
  }

  async #load() {
    const count = this.rows.length;
    while (this.rows.length === count && !this.isComplete) {
      // A retry must not repeat a request that is still running, so all of them end before a failure is reported.
      const results = await Promise.allSettled(this.#feeds.filter(needsPage).map((feed) => this.#fetch(feed)));
      const failed = results.find((result) => result.status === 'rejected');
      if (failed) throw failed.reason;
      this.#merge();
    }
  }

  /** @param {Feed} feed */
  async #fetch(feed) {
    const { changes, next } = await this.#server.ask(String(feed.next), { parse: parseWithPrecision });
    Object.assign(feed, { changes, next });
  }

  /** Stops as soon as a card needs its next page, which can have changes that are newer than those of the other cards. */
  #merge() {
    const rows = [];
    while (!this.#feeds.some(needsPage) && !this.isComplete) {
      const newest = this.#feeds.filter(({ changes }) => changes.length > 0)
        .reduce((one, other) => (newestTime(other) > newestTime(one) ? other : one));
      rows.push(...rowsOf(newest.changes.shift(), this.#structures));
    }
    this.rows = [...this.rows, ...rows];
  }
}
