// A transaction of BigchainDB with a batch of changes, as docs/ledger/reference.md has it.
import { bytes, canonical, digest, isAscending, sha3, sha3Hex } from './hashes.js';
import { isWellFormedRelationship } from './relationship.js';

const MOST_IN_GROUP = 8;

const base64url = (part) => btoa(String.fromCharCode(...part)).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');

/** Keys and signatures in a fulfillment: DER, in which each Ed25519 part is [4]{[0] key, [1] signature}. */
function signatures(der) {
  const found = [];
  for (let at = 0; at < der.length;) {
    const tag = der[at++];
    let length = der[at++];
    if (length & 128) {
      let more = length & 127;
      for (length = 0; more; more--) length = length * 256 + der[at++];
    }
    const inner = der.subarray(at, at + length);
    if (tag === 0xa4 && length === 100) found.push([base64url(inner.subarray(2, 34)), base64url(inner.subarray(36))]);
    else if ([0xa0, 0xa1, 0xa2].includes(tag)) found.push(...signatures(inner));
    at += length;
  }
  return found;
}

const isSome = (ids) => isAscending(ids) && ids.length > 0;
const isGroup = (group, own) => Array.isArray(group) && group.length >= 2 && group.length <= MOST_IN_GROUP && new Set(group).size === group.length && group.includes(own);
const isPair = (tree, flag) => typeof tree?.[flag] === 'boolean' && Object.keys(tree).length === 2;

/** Whether a header has the form that its `v` says: docs/proof/reference.md, "Verifying a lane". */
function isHeader(header) {
  const { v, commitment, handover, readers, group, erasure, audience, restrictions, relationship } = header;
  const additions = [handover, readers, group, erasure].filter((each) => each !== undefined).length;
  const olderVersion = audience !== undefined || restrictions !== undefined ? 3 : additions ? 2 : 1;
  const { substitute, ...plainHandover } = handover ?? {};
  return (relationship === undefined ? v === (substitute === undefined ? olderVersion : 5) : v === 4 && isWellFormedRelationship(header))
    && (handover === undefined || (isPair(plainHandover, 'history') && isSome(handover.parties)))
    && (readers === undefined || isSome(readers)) && (group === undefined || isGroup(group, commitment))
    && (erasure === undefined || (additions === 1 && isPair(erasure, 'card') && isAscending(erasure.others)));
}

/** The places of the changes that stand only together with the one at this place; none if its group is not whole there. */
function run(headers, at) {
  const { card, author, group, commitment } = headers[at];
  if (!group) return [at];
  const places = group.map((each, place) => at - group.indexOf(commitment) + place);
  const fits = (other, place) => other?.commitment === group[place] && other.card === card && other.author === author && canonical(other.group ?? null) === canonical(group);
  return places.map((place) => headers[place]).every(fits) ? places : [];
}

/** Each has `together`: the ids of its group in their order, its own alone if it names none, and none if that is torn. */
function changesOf(batch) {
  const headers = batch.changes.map((each) => each.header);
  const ids = headers.map((header) => digest('change', header));
  return new Map(batch.changes.map((change, at) => [ids[at],
    { ...change, place: [batch.seq, at], number: batch.numbers?.[at], together: run(headers, at).map((place) => ids[place]) }]));
}

/** Who sealed a transaction by this agreement, and its changes by their ids; both are empty if it is not whole. */
export async function read(transaction, agreement) {
  const { id, inputs: [input], metadata: batch, asset, operation } = transaction;
  const body = (fulfillment) => canonical({ ...transaction, id: null, inputs: [{ ...input, fulfillment }] });
  const { transaction_id: parent, output_index: output } = input.fulfills;
  const whole = sha3Hex(body(input.fulfillment)) === id && transaction.inputs.length === 1 && operation === 'TRANSFER'
    && asset.id === agreement.lanes[batch.lane] && batch.parent === parent && batch.changes.every(({ header }) => isHeader(header));
  if (!whole) return { sealed: [], changes: new Map() };
  return {
    lane: batch.lane,
    sealed: await agreement.sealers(signatures(bytes(input.fulfillment)), sha3(body(null) + parent + output)),
    changes: changesOf(batch),
  };
}
