// Compares the page's hash functions with Node's for every length across several blocks, so that all paddings occur.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { sha256Hex, sha256OfBase64, sha3, sha3Hex } from './hashes.js';

const expected = (algorithm, data) => createHash(algorithm).update(data).digest('hex');
const lengths = [...Array(700).keys(), 1_000_003];

for (const length of lengths) {
  const binary = Buffer.from(Array.from({ length }, (_, index) => (index * 151 + length) % 256));
  assert.equal(sha256OfBase64(binary.toString('base64url')), expected('sha256', binary));
  for (const text of ['a'.repeat(length), `${'b'.repeat(length)}é€😀`]) {
    assert.equal(sha256Hex(text), expected('sha256', text));
    assert.equal(sha3Hex(text), expected('sha3-256', text));
    assert.equal(Buffer.from(sha3(text)).toString('hex'), expected('sha3-256', text));
  }
}
console.log(`${lengths.length} lengths agree`);
