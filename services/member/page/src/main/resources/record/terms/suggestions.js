// Asks the service for the terms that match a typed text.

/** @typedef {{system: string, code: string, display: string, unit?: string}} Term `unit` is a test's usual unit, as a UCUM code */

const MIN_CHARACTERS = 2;
const MAX_CHARACTERS = 100;
const TYPING_PAUSE_MILLIS = 150;
const TIMEOUT_MILLIS = 5000;

/** Requests suggestions while the user types, and reports only the response to the latest text. */
export class SuggestionLoader {
  #latest = new AbortController();
  #server;
  #kind;
  #onResult;

  /**
   * @param {import('../server.js').Server} server
   * @param {import('./systems.js').Kind} kind
   * @param {(terms: Term[] | null) => void} onResult receives null if suggestions are unavailable
   */
  constructor(server, kind, onResult) {
    this.#server = server;
    this.#kind = kind;
    this.#onResult = onResult;
  }

  /** Discards the response to the previous text. */
  cancel() { this.#latest.abort(); }

  /** @param {string} text */
  load(text) {
    this.cancel();
    if (text.length < MIN_CHARACTERS || text.length > MAX_CHARACTERS) return;
    this.#latest = new AbortController();
    const { signal } = this.#latest;
    setTimeout(async () => {
      const terms = signal.aborted ? null : await this.#request(text);
      if (!signal.aborted) this.#onResult(terms);
    }, TYPING_PAUSE_MILLIS);
  }

  /**
   * The text goes into the body, because proxies log addresses.
   *
   * @param {string} text
   * @returns {Promise<Term[] | null>}
   */
  #request(text) {
    return this.#server.ask('/v1/terms/search', { method: 'POST', body: { kind: this.#kind, text }, signal: AbortSignal.timeout(TIMEOUT_MILLIS) })
      .then(({ terms }) => terms, () => null);
  }
}
