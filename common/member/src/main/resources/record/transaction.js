// A transaction of BigchainDB with a batch of changes, as docs/ledger.md has it.
import { bytes, canonical, digest, sha3, sha3Hex } from './hashes.js';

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

/** Who sealed a transaction by this agreement, and its changes by their ids; both are empty if it is not whole. */
export async function read(transaction, agreement) {
  const { id, inputs: [input], metadata: batch, asset, operation } = transaction;
  const body = (fulfillment) => canonical({ ...transaction, id: null, inputs: [{ ...input, fulfillment }] });
  const { transaction_id: parent, output_index: output } = input.fulfills;
  const whole = sha3Hex(body(input.fulfillment)) === id && transaction.inputs.length === 1 && operation === 'TRANSFER'
    && asset.id === agreement.lanes[batch.lane] && batch.parent === parent;
  if (!whole) return { sealed: [], changes: new Map() };
  return {
    lane: batch.lane,
    sealed: await agreement.sealers(signatures(bytes(input.fulfillment)), sha3(body(null) + parent + output)),
    changes: new Map(batch.changes.map((change, at) => [digest('change', change.header), { ...change, place: [batch.seq, at], number: batch.numbers?.[at] }])),
  };
}
