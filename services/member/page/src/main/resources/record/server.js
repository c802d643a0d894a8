// Asks the organization's service, by its public /v1 and /fhir alone.

import { words as editingWords } from './editing/words.js';
import { parseWithPrecision } from './format/decimals.js';
import { language, words } from './words.js';

/** Requests that a service refuses while it starts are asked again so many times, a second apart. */
const TRIES = 20;
const BASE = new URL('..', import.meta.url);

/** This route inlines large attachments by default. The page needs entries as they were signed, to check them. */
const WITH_ENTRIES = /^\/v1\/cards\/[^/?]+$/;

/** What went wrong; its message is for people. */
export class Problem extends Error {
  constructor(status, body) {
    super(words.failed[status] ?? (status ? words.failed.other : words.failed.away));
    this.status = status;
    /** The error code of the REST API, such as `sharing-restricted`. */
    this.code = body?.code;
    /** What the service says of it, in English. */
    this.detail = body?.detail ?? body?.issue?.map((each) => each.diagnostics ?? each.details?.text).join(' ') ?? '';
    this.isPassing = body?.retryable === true;
  }
}

/** @type {(path: string) => string} */
export const fhirUrl = (path) => new URL(`fhir/${path}`, BASE).href;

export const sleep = (millis) => new Promise((done) => { setTimeout(done, millis); });

/**
 * Wraps the text of a JSON number, so that a request keeps its precision: in FHIR, 1.10 and 1.1 differ.
 *
 * @param {string} text
 */
export function exactNumber(text) {
  if (String(Number(text)) === text) return Number(text);
  if (!JSON.rawJSON) throw Object.assign(new Problem(400), { message: editingWords.oldBrowser });
  return JSON.rawJSON(text);
}

/** Parses JSON whose numbers must be sent back exactly as they were received. */
export const parseExactly = (text) => JSON.parse(text, (key, value, context) => (
  typeof value === 'number' ? exactNumber(context?.source ?? `${value}.0`) : value));

/** A header value has one character for each byte. */
const utf8Bytes = (text) => String.fromCharCode(...new TextEncoder().encode(text));

export class Server {
  /** @param access has the token, and is told when it is refused */
  constructor(access) {
    this.access = access;
    this.purpose = null;
  }

  /**
   * The JSON that a path answers, such as `/v1/cards`.
   *
   * @param {string} path
   * @param {{method?: string, body?: unknown, headers?: Record<string, string>, signal?: AbortSignal, parse?: (text: string) => any}} options
   * @returns {Promise<any>}
   */
  async ask(path, { parse = WITH_ENTRIES.test(path) ? parseWithPrecision : JSON.parse, ...options } = {}) {
    const response = await this.send(path, options);
    const text = await response.text().catch(() => { throw new Problem(0); });
    try {
      return parse(text);
    } catch (problem) {
      throw problem instanceof Problem ? problem : new Problem(500);
    }
  }

  /**
   * Sends a request and returns the successful response. Fails with a `Problem` otherwise.
   *
   * @param {string} path
   * @param {{method?: string, body?: unknown, headers?: Record<string, string>, signal?: AbortSignal}} options
   * @returns {Promise<Response>}
   */
  async send(path, { method = 'GET', ...options } = {}) {
    for (let left = TRIES; ; left -= 1) {
      try {
        return await this.#once(path, { method, ...options });
      } catch (problem) {
        if (!problem.isPassing || problem.status !== 503 || method !== 'GET' || left === 0) throw problem;
        await sleep(1000);
      }
    }
  }

  async #once(path, { method, body, headers, signal }) {
    const token = await this.access.token();
    const request = { method, signal, cache: 'no-store', headers: { accept: 'application/json', 'accept-language': language, ...headers } };
    if (token) request.headers.authorization = `Bearer ${token}`;
    if (this.purpose) request.headers['x-purpose-of-use'] = utf8Bytes(this.purpose);
    if (body instanceof Blob) Object.assign(request, { body, headers: { ...request.headers, 'content-type': 'application/octet-stream' } });
    else if (body) Object.assign(request, { body: JSON.stringify(body), headers: { ...request.headers, 'content-type': 'application/json' } });
    const address = new URL(path.replace(/^\//, ''), BASE);
    if (WITH_ENTRIES.test(path)) address.searchParams.set('attachments', 'signed');
    const response = await fetch(address, request).catch(() => { throw new Problem(0); });
    if (response.status === 401) this.access.refused();
    if (!response.ok) throw new Problem(response.status, await response.json().catch(() => null));
    return response;
  }
}
