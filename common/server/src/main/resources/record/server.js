// Asks the organization's service, by its public /v1 and /fhir alone.

import { language, words } from './words.js';

/** Requests that a service refuses while it starts are asked again so many times, a second apart. */
const TRIES = 20;
const BASE = new URL('..', import.meta.url);

/** These routes inline large attachments by default. The page needs entries as they were signed, to check them. */
const WITH_ENTRIES = /^\/v1\/cards\/[^/?]+(\/history)?$/;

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

export const sleep = (millis) => new Promise((done) => { setTimeout(done, millis); });

export class Server {
  /** @param access has the token, and is told when it is refused */
  constructor(access) {
    this.access = access;
    this.purpose = null;
  }

  /** The JSON that a path answers, such as `/v1/cards`. */
  async ask(path, { method = 'GET', body, headers = {} } = {}) {
    for (let left = TRIES; ; left -= 1) {
      try {
        return await this.#once(path, method, body, headers);
      } catch (problem) {
        if (!problem.isPassing || problem.status !== 503 || method !== 'GET' || left === 0) throw problem;
        await sleep(1000);
      }
    }
  }

  async #once(path, method, body, headers) {
    const token = await this.access.token();
    const request = { method, cache: 'no-store', headers: { accept: 'application/json', 'accept-language': language, ...headers } };
    if (token) request.headers.authorization = `Bearer ${token}`;
    if (this.purpose) request.headers['x-purpose-of-use'] = this.purpose;
    if (body) Object.assign(request, { body: JSON.stringify(body), headers: { ...request.headers, 'content-type': 'application/json' } });
    const address = new URL(path.replace(/^\//, ''), BASE);
    if (WITH_ENTRIES.test(path)) address.searchParams.set('attachments', 'signed');
    const answer = await fetch(address, request).catch(() => { throw new Problem(0); });
    const said = await answer.json().catch(() => null);
    if (answer.status === 401) this.access.refused();
    if (!answer.ok || said === null) throw new Problem(answer.ok ? 500 : answer.status, said);
    return said;
  }
}
