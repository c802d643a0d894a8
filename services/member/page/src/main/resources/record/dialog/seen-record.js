// Before a save, states to the service which revision of the record the user saw, and finds the changes that concern the save.

import { confidentiality, permittedLevel } from '../consent-terms.js';
import { hasChanged } from '../editing/live.js';
import { entryName, versionName } from '../entries.js';
import { many, textOf } from '../format/json.js';
import { has, isLinkHolder, isOriginal, rereadRecord } from '../record.js';

/** @typedef {import('../view.js').Entry & {section?: string, state?: string}} Entry */
/** @typedef {import('../record.js').Record} PatientRecord */
/** @typedef {import('../editing/writes.js').Write} Write */

const TIMEOUT_MILLIS = 15_000;

/** The types of one group describe the same matter. */
const MEDICATIONS = ['MedicationRequest', 'MedicationStatement', 'MedicationDispense'];
const BILLING = ['Claim', 'ClaimResponse', 'ExplanationOfBenefit', 'PaymentReconciliation'];

/** The changes that the user has submitted on this page. They can be newer than the record on the screen. */
const ownChanges = new Set();

/** @type {(change: string | undefined) => void} */
export const noteOwnChange = (change) => { ownChanges.add(change); };

/** @type {(concept: any) => string[]} */
const namesOf = (concept) => [textOf(concept?.text).toLowerCase(), ...many(concept?.coding).map(({ system, code }) => code && `${system}|${code}`)].filter(Boolean);

/** @type {(entry: Entry, resource: any) => boolean} */
function isSameMatter(entry, resource) {
  const type = resource.resourceType;
  if (type !== entry.type) return [MEDICATIONS, BILLING].some((group) => group.includes(type) && group.includes(entry.type));
  // A monitor sends results all the time, so only those of the same test count.
  return type === 'Observation' ? namesOf(resource.code).some((name) => namesOf(entry.resource.code).includes(name)) : !isOriginal(entry.resource);
}

/** @type {(entry: Entry) => boolean} */
const isInBanner = (entry) => entry.type === 'AllergyIntolerance' || has(entry, 'alert') || entry.reading.severity === 'critical';

/** @type {(entry: Entry, writes: Write[]) => boolean} */
export const isReplacedBy = (entry, writes) => writes.some((write) => entryName(write) === entryName(entry));

/** @type {(entry: Entry, writes: Write[]) => boolean} */
function concerns(entry, writes) {
  if (entry.type === 'Patient') return !isLinkHolder(entry.resource);
  return isReplacedBy(entry, writes) || writes.some(({ resource }) => isSameMatter(entry, resource)
    || (isInBanner(entry) && ![...BILLING, 'Patient', 'Consent'].includes(resource.resourceType))
    // The form has named the readers of a labeled entry, and a permission changes them.
    || Boolean(entry.type === 'Consent' && permittedLevel(entry.resource) && confidentiality(resource))
    // A decision about a line names its entries by their cards and ids.
    || (resource.resourceType === 'DetectedIssue' && JSON.stringify(resource).includes(entryName(entry))));
}

/** @type {(record: PatientRecord) => Entry[]} */
const entriesOf = (record) => [...record.entries, ...record.unconfirmed.filter(({ state }) => !['rejected', 'expired'].includes(state))];

/** The versions of a record that the user of one form has seen. */
export class SeenRecord {
  /** The newest state of the record that is known. */
  latest;
  #server;
  #shown;
  /** @type {Set<string>} */
  #versions;
  /** The entries of the last read, without the pages that were loaded into it later. @type {Entry[]} */
  #entries = [];

  /** @param {Pick<import('../view.js').View, 'server' | 'record'>} view */
  constructor({ server, record }) {
    this.#server = server;
    this.#shown = record;
    this.latest = record;
    this.#versions = new Set(entriesOf(record).map(versionName));
  }

  /**
   * Reads the record again if its revision has changed. Only that read is in the access log.
   *
   * @returns {Promise<'unchanged' | 'changed' | 'unknown'>}
   */
  async update() {
    try {
      if (!await hasChanged({ server: this.#server, record: this.latest, signal: AbortSignal.timeout(TIMEOUT_MILLIS) }, 0)) return 'unchanged';
      this.latest = await rereadRecord(this.#server, this.#shown);
      this.#entries = entriesOf(this.latest);
      return 'changed';
    } catch {
      return 'unknown';
    }
  }

  /**
   * Returns the versions that concern some writes and that the user has not seen.
   *
   * @type {(writes: Write[]) => Entry[]}
   */
  unseen(writes) {
    // A page of a long record that was loaded after the form opened also has entries that are not new.
    const older = new Set(this.#shown.entries.filter(({ at }) => at <= this.#shown.now).map(versionName));
    const isSeen = (/** @type {Entry} */ entry) => ownChanges.has(entry.version) || [this.#versions, older].some((each) => each.has(versionName(entry)));
    return this.#entries.filter((entry) => !isSeen(entry) && concerns(entry, writes));
  }

  /** @param {Entry[]} entries */
  markSeen(entries) {
    entries.forEach((entry) => this.#versions.add(versionName(entry)));
  }
}
