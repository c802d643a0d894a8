// Tells apart the proofs that the service must not disclose to this user from proofs that fail.

import { withholdsEntries } from './card-flags.js';

/** @typedef {import('./view.js').View} View */

/**
 * Notes which changes a service's proofs do not disclose. A proof with `maskedLeaves` discloses the entries that the
 * user may see, and only the hashes of the change's other entries.
 */
export class ProofDisclosureTracker {
  /** @type {Set<string>} */
  #undisclosed = new Set();
  /** @type {Set<string>} */
  #masked = new Set();
  #server;

  /** @param {View} view */
  constructor({ server, record, isLimited, isGuardian }) {
    this.#server = server;
    /**
     * Whether the service may leave out entries that its organization can read. A guardian is never told whether it does.
     * In such a view, an absent entry is no sign of tampering.
     */
    this.isPartial = isLimited || isGuardian || withholdsEntries(record);
  }

  /** Sends a request on behalf of the verification code. */
  ask = async (/** @type {string} */ path) => {
    const response = await this.#server.ask(path);
    for (const { change, leaves, maskedLeaves } of response.changes ?? []) {
      if ((maskedLeaves ?? leaves)?.length === 0) this.#undisclosed.add(change);
      else if (maskedLeaves) this.#masked.add(change);
    }
    return response;
  };

  /**
   * Returns whether an entry has to be reported as not checked. In a complete view, a missing proof is a failure.
   *
   * @param {{version: string}} entry
   */
  cannotCheck(entry) {
    return this.isPartial && this.#undisclosed.has(entry.version);
  }

  /**
   * Returns whether the only fault of an entry may be that its proof was not disclosed. That also happens if the entry has
   * been locked, restricted or erased since the page read it.
   *
   * @param {{entry: {version: string}, steps: {step: string, ok: boolean}[]}} result
   */
  lacksOnlyContent({ entry: { version }, steps }) {
    return (this.#undisclosed.has(version) || this.#masked.has(version)) && steps.every(({ step, ok }) => ok !== (step === 'content'));
  }
}
