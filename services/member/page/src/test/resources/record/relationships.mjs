// Verifies valid and forged changes with relationships. The file input.json has the lane and the code of each forgery.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { digest } from './hashes.js';
import { complete, verifyAll } from './verify.js';

const { consortium, card, lane: { amendments, transactions, faults }, flaws } = JSON.parse(readFileSync('input.json', 'utf8'));
const changes = transactions.flatMap(({ id, metadata }) => (metadata?.changes ?? [])
  .map(({ header }) => ({ change: digest('change', header), transaction: id, leaves: [], header })))
  .filter(({ header }) => header.card === card);
const shown = { card, organization: 'clinic', sections: { identity: { entries: [] }, billing: { entries: [] }, insurance: { entries: [] } } };

/** Returns a page of the card's proof. With one change on each page, no base is on the page of its successor. */
const page = (at) => ({
  changes: [changes[at]],
  transactions: transactions.filter(({ id }) => id === changes[at].transaction),
  next: at + 1 < changes.length && `${at + 1}`,
});

async function ask(path) {
  if (path === '/v1/consortium') return consortium;
  if (path === '/v1/consortium/amendments') return { amendments };
  if (path.endsWith('/lane')) return { transactions };
  return page(path.endsWith('/proof') ? 0 : Number(path));
}

const ofLane = (await complete(shown, ask)).faults;
assert.deepEqual(ofLane.map(({ transaction }) => transaction), faults);
assert.deepEqual(ofLane.map(({ change }) => change).sort(), Object.keys(flaws).sort());

// The card's own proof reveals every forgery, except a missing section key.
const entries = changes.map(({ change, header }) => ({ type: 'Claim', id: change, version: change, author: header.author }));
const { checked } = await verifyAll(shown, entries, ask);
assert.deepEqual(
  checked.filter(({ steps }) => steps.some(({ step, ok }) => step !== 'content' && !ok)).map(({ entry }) => entry.version),
  changes.map(({ change }) => change).filter((change) => change in flaws && flaws[change] !== 'section-keys'));
