// A consortium whose founding document enables the protocol features. FoundingFeaturesFixture describes the lane.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Agreement } from './agreement.js';
import { Lane } from './lane.js';

const { consortium, amendment, unknown, transactions } = JSON.parse(readFileSync('founded.json', 'utf8'));

const lane = new Lane(await Agreement.of(consortium, [amendment]), 0);
for (const transaction of transactions) await lane.take(transaction);

assert.deepEqual(lane.faults, [2, 4].map((at) => ({ transaction: transactions[at].id })));
assert.equal(lane.standing.size, 2);
assert.equal(lane.agreement.all.length, 2);
await assert.rejects(Agreement.of(unknown, []), /does not know/);
