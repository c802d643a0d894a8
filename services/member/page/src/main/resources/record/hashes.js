// The bytes that are hashed and signed, as docs/reference/protocol.md has them.
import jsSha256 from './js-sha256.js';
import jsSha3 from './js-sha3.js';

const sha256 = (message) => jsSha256.array(message);
const utf8 = (text) => new TextEncoder().encode(text);
const hex = (bytes) => [...bytes].map((byte) => byte.toString(16).padStart(2, '0')).join('');

/** From base64url. */
export const bytes = (text) => {
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  const array = new Uint8Array(binary.length);
  for (let at = 0; at < array.length; at++) array[at] = binary.charCodeAt(at); // ten times as fast as Uint8Array.from
  return array;
};

/** From base64url to what the ledger writes keys in. */
export const base58 = (text) => {
  const key = bytes(text);
  let digits = '';
  for (let rest = BigInt(`0x${hex(key)}`); rest; rest /= 58n) digits = '123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz'[rest % 58n] + digits;
  return digits.padStart(digits.length + key.findIndex(Boolean), '1');
};

const join = (...parts) => {
  const whole = new Uint8Array(parts.reduce((length, part) => length + part.length, 0));
  parts.reduce((at, part) => { whole.set(part, at); return at + part.length; }, 0);
  return whole;
};

/** JSON with sorted keys and upper-case escapes, so that what is equal has equal bytes. */
export const canonical = (tree) => {
  if (Array.isArray(tree)) return `[${tree.map(canonical).join(',')}]`;
  if (tree !== null && typeof tree === 'object') {
    return `{${Object.keys(tree).sort().map((key) => `${canonical(key)}:${canonical(tree[key])}`).join(',')}}`;
  }
  return JSON.stringify(tree).replace(/\\u([0-9a-f]{4})|\\./g, (escape, code) => (code ? `\\u${code.toUpperCase()}` : escape));
};

/** Whether this is a list of texts, each greater than the one before. */
export const isAscending = (list) => Array.isArray(list) && list.every((each, at) => typeof each === 'string' && (at === 0 || list[at - 1] < each));

export const statement = (kind, tree) => utf8(`countersign/${kind}/v1\0${canonical(tree)}`);
export const digest = (kind, tree) => hex(sha256(statement(kind, tree)));
export const sha256Hex = (text) => hex(sha256(utf8(text)));
/** @type {(base64: string) => string} */
export const sha256OfBase64 = (base64) => hex(sha256(bytes(base64)));
export const sha3Hex = (text) => jsSha3.sha3_256(utf8(text));
export const sha3 = (text) => Uint8Array.from(sha3Hex(text).match(/../g), (pair) => parseInt(pair, 16));

/** The lane of a card. */
export const laneOf = (card, lanes) => Number(BigInt(`0x${hex(sha256(utf8(card)).slice(0, 8))}`) % BigInt(lanes));

/**
 * The hash of a Merkle leaf. A masked leaf consists only of that hash, in hexadecimal.
 *
 * @type {(leaf: string[]) => number[]}
 */
const leafHash = ([random, value]) => {
  if (value !== undefined) return sha256(join([0], bytes(random), bytes(value)));
  if (!/^[0-9a-f]{64}$/.test(random)) throw new Error('A masked leaf must be a SHA-256 hash');
  return Array.from(random.match(/../g) ?? [], (pair) => parseInt(pair, 16));
};

/**
 * Replaces a Merkle leaf by its hash, which hides the value and keeps the commitment verifiable.
 *
 * @type {(leaf: string[]) => string[]}
 */
export const maskLeaf = (leaf) => [hex(leafHash(leaf))];

/** What a header commits to that has these leaves, pairs of random and value (RFC 6962). */
export const commitment = (leaves) => {
  const root = (hashes) => {
    if (hashes.length === 1) return hashes[0];
    const split = 2 ** Math.floor(Math.log2(hashes.length - 1));
    return sha256(join([1], root(hashes.slice(0, split)), root(hashes.slice(split))));
  };
  return digest('commitment', [leaves.length, hex(root(leaves.map(leafHash)))]);
};

/**
 * Returns the commitment to which the Merkle proof of one leaf leads, or null if the proof does not fit the tree.
 *
 * @param {string[]} leaf the random and the value
 * @param {number} index the position of the leaf, from 0
 * @param {number} size the number of leaves
 * @param {string[]} path the hashes of the siblings in hexadecimal, nearest first
 */
export function commitmentOfPath(leaf, index, size, path) {
  /** @type {(at: number, count: number, depth: number) => number[] | null} */
  const root = (at, count, depth) => {
    if (count === 1 || depth === 0) return count === 1 && depth === 0 ? leafHash(leaf) : null;
    const split = 2 ** Math.floor(Math.log2(count - 1));
    const own = at < split ? root(at, split, depth - 1) : root(at - split, count - split, depth - 1);
    const sibling = leafHash([path[depth - 1]]);
    return own && sha256(at < split ? join([1], own, sibling) : join([1], sibling, own));
  };
  // A random of another length could hide a part of the value.
  const hash = Number.isInteger(index) && index >= 0 && index < size && bytes(leaf[0]).length === 32 && root(index, size, path.length);
  return hash ? digest('commitment', [size, hex(hash)]) : null;
}

const keys = new Map();
const read = (key) => {
  if (!keys.has(key)) keys.set(key, crypto.subtle.importKey('raw', bytes(key), 'Ed25519', false, ['verify']));
  return keys.get(key);
};

/** Whether an Ed25519 signature is of this key, both in base64url. */
export const isSigned = async (key, signature, message) => crypto.subtle.verify('Ed25519', await read(key), bytes(signature), message);

/** Fails where nothing can be checked: in a page without TLS, and in browsers that do not know Ed25519. */
export const requireEd25519 = async () => {
  if (!globalThis.crypto?.subtle) throw new Error('Signatures can be checked only over HTTPS');
  await read('11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo');
};

/** Returns the id that every organization's FHIR API accepts for an entry. */
export const globalId = ({ card, type, id }) => sha256Hex(`${card} ${type}/${id} 0`).slice(0, 32);

/**
 * Returns the id of the card that holds a member's provider directory.
 *
 * @type {(member: string) => string}
 */
export const directoryCard = (member) => sha256Hex(`countersign/directory/${member}`).replace(/(.{4})(.{3})(.{3})(.{12}).*/, '00000000-$1-8$2-8$3-$4');
