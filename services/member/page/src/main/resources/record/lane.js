// A lane of the ledger from its first transaction on, and which of its changes stand: docs/proof/reference.md, "How to verify".
import { counts, fingerprintOf } from './amendment.js';
import { canonical, digest, laneOf, sha3Hex } from './hashes.js';
import { read } from './transaction.js';

const FORMAT = 2;
const MOST_CHANGES = 500;
const MOST_BYTES = 256 * 1024;

export class Lane {
  #head;
  #lock;
  /** The change that touched each key of each card last. */
  #versions = new Map();
  #parties = new Map();
  /** The number that the next change of each card gets. */
  #numbers = new Map();
  #latest;

  /** @param latest the agreement that lane 0 has come to */
  constructor(latest, number) {
    /** How many transactions came after the first. */
    this.length = 0;
    /** Changes that stand, by id, in their order: `{header, agreement}`. */
    this.standing = new Map();
    /** What is on the ledger and counts for nothing: `{transaction, change}`, or no change if it is all of them. */
    this.faults = [];
    /** What holds for the next transaction. */
    [this.agreement] = latest.all;
    this.number = number;
    this.#latest = latest;
  }

  /** The id of the last transaction: another organization that has read as far has the same. */
  get head() { return this.#head; }

  /** Takes the next transaction; it fails if that is not the next. */
  async take(transaction) {
    const { id, inputs: [{ fulfills }], outputs, metadata: batch } = transaction;
    if (!this.#head) {
      if (id !== this.agreement.lanes[this.number] || sha3Hex(canonical({ ...transaction, id: null })) !== id) throw new Error('The lane begins with another transaction');
      this.#head = id;
      this.#lock = canonical(outputs);
      return;
    }
    if (fulfills?.transaction_id !== this.#head || fulfills.output_index !== 0) throw new Error('A transaction of the lane is missing');
    this.#head = id;
    this.length++;
    if (!this.agreement.usesOriginalProtocol && batch?.v > FORMAT) throw new Error('The lane has a form that this page does not know');
    const { sealed, changes } = Array.isArray(batch?.changes) ? await read(transaction, this.agreement) : { sealed: [] };
    const right = sealed.length > 0 && await this.#isNext(batch, changes);
    if (sealed.length && batch.amendment) {
      if (!await this.#enter(batch.amendment, outputs) || !right) this.faults.push({ transaction: id });
    } else if (right && canonical(outputs) === this.#lock) await this.#takeChanges(id, changes);
    else this.faults.push({ transaction: id });
  }

  async #isNext(batch, changes) {
    const { agreement } = this;
    const numbered = agreement.forms.includes('numbers') && changes.size > 0;
    return batch.lane === this.number && batch.seq === this.length && canonical(batch.consortium) === canonical(agreement.document.version)
      && batch.v === (numbered || batch.amendment ? FORMAT : 1) && batch.numbers?.length === (numbered ? changes.size : undefined)
      && (batch.amendment ? !changes.size && !batch.refused.length : changes.size > 0)
      && (!agreement.usesOriginalProtocol || batch.changes.every(({ header }) => header.v === 1))
      && changes.size === batch.changes.length && changes.size <= MOST_CHANGES && new TextEncoder().encode(canonical(batch)).length <= MOST_BYTES
      && (await Promise.all(batch.refused.map((refusal) => agreement.refuses(...refusal)))).every(Boolean);
  }

  /** Whether the lane goes on in the next version. Amendment and lock decide, whatever else is wrong with an epoch. */
  async #enter(amendment, outputs) {
    if (!await counts(this.agreement, amendment)) return false;
    const next = this.#latest.all[this.agreement.all.length];
    const isNext = next?.fingerprint === fingerprintOf(amendment);
    if (!next || (!isNext && this.number === 0)) throw new Error('The lane has an amendment that the service does not name');
    const { details, keys } = next.lock;
    if (!isNext || canonical(outputs[0].condition.details) !== canonical(details)) return false;
    this.agreement = next;
    this.#lock = canonical([{ amount: '1', public_keys: keys, condition: { details, uri: outputs[0].condition.uri } }]);
    return true;
  }

  async #takeChanges(transaction, changes) {
    const agreed = new Map(await Promise.all([...changes].map(async ([change, said]) => [change, await this.#isAgreed(change, said)])));
    for (const [change, { together }] of changes) {
      if (!together.length) this.faults.push({ transaction, change });
      else if (together[0] === change && !(together.every((each) => agreed.get(each)) && this.#applyAll(together, changes))) {
        this.faults.push(...together.map((each) => ({ transaction, change: each })));
      }
    }
  }

  /** Whether these changes continue the lane, one after the other. If one does not, none has any effect. */
  #applyAll(together, changes) {
    const undo = [];
    const set = (map, key, value) => {
      const before = map.get(key);
      undo.unshift(before === undefined ? () => map.delete(key) : () => map.set(key, before));
      map.set(key, value);
    };
    for (const change of together) {
      const { header, number } = changes.get(change);
      if ((number && canonical(number) !== canonical(this.#due(header.card))) || !this.#continues(change, header)) {
        undo.forEach((step) => step());
        return false;
      }
      this.#apply(change, header, set);
    }
    return true;
  }

  #due(card) { return this.#numbers.get(card) ?? [1, null]; }

  async #isAgreed(id, change) {
    try {
      const { author, enough } = await this.agreement.judge(id, change);
      return author && enough;
    } catch (unreadable) {
      return false;
    }
  }

  #version(card, key) { return this.#versions.get(`${card} ${key}`) ?? null; }

  #continues(id, header) {
    const { card, section, parties, touches, requires } = header;
    const { relationships } = this.agreement;
    const key = (name) => digest('touch', [card, name]).slice(0, 32);
    const begins = (name) => touches.some(([touched, base]) => touched === key(name) && base === null);
    const agreed = begins('card') ? parties : this.#parties.get(card);
    return laneOf(card, this.agreement.lanes.length) === this.number && !this.standing.has(id)
      && touches.every(([touched, base]) => this.#version(card, touched) === base) && requires.every((each) => this.standing.has(each))
      && agreed !== undefined && canonical(agreed) === canonical(parties) && (section === 'identity' || !begins('card'))
      && (relationships.needsNoSectionKey(header) || begins(`keys|${section}`) || this.#version(card, key(`keys|${section}`)) !== null)
      && relationships.ownsBases(header, (base) => this.standing.get(base)?.header);
  }

  #apply(id, header, set) {
    const { card, parties, touches, handover } = header;
    set(this.standing, id, { header, agreement: this.agreement });
    set(this.#numbers, card, [this.#due(card)[0] + 1, id]);
    touches.forEach(([key]) => set(this.#versions, `${card} ${key}`, id));
    set(this.#parties, card, handover?.parties ?? parties);
  }
}
