// Readers by consent, groups and erasures, as told.json has them with the verdicts of the product's verifier. No change is opened.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { isDocument } from './amendment.js';
import { digest } from './hashes.js';
import { complete, verify, verifyAll } from './verify.js';

const { consortium, card, honest, erased, dishonest, switchedOff } = JSON.parse(readFileSync('told.json', 'utf8'));
const changesOf = ({ transactions }) => transactions.flatMap(({ id, metadata }) => (metadata?.changes ?? [])
  .map(({ header }) => ({ change: digest('change', header), transaction: id, leaves: [] })));
const shownTo = (organization, flags = [], entries = []) => ({
  card, organization, flags, sections: { identity: { readable: false, entries: [] }, medical: { readable: true, entries } },
});
const shown = shownTo('hospital-b');

const service = (lane, changes = changesOf(lane)) => async (path) => {
  if (path === '/v1/consortium') return consortium;
  if (path === '/v1/consortium/amendments') return { amendments: [lane.amendment] };
  return path.endsWith(card) ? shown : { changes, transactions: lane.transactions };
};
const all = changesOf(honest);
const [, first, forReader, erasure, after] = all.map((each) => each.change);
const flag = (change, section = 'medical') => ({ code: 'erased', section, change });

// The page finds the faults that the verifier finds, and a group that fails leaves nothing behind.
for (const lane of [honest, erased, dishonest, switchedOff]) {
  assert.deepEqual([...new Set((await complete(shown, service(lane))).faults.map((fault) => fault.transaction))], lane.faults);
}
assert.deepEqual([honest, erased, dishonest, switchedOff].map((lane) => lane.faults.length), [0, 0, 9, 3]);
assert.equal((await complete(shown, service(dishonest))).faults.length, 12);

// A single change counts only with its group, also without the lane; only the lane knows what the last group requires.
const counted = async (lane) => (await Promise.all(changesOf(lane).map(({ change }) => verify(card, { version: change }, service(lane)))))
  .map((steps) => Number(steps.find(({ step }) => step === 'approved').ok)).join('');
assert.deepEqual([await counted(honest), await counted(dishonest), await counted(switchedOff)], ['1111111', '110000000000111', '110000']);

// Who shows the beginning of a group withholds its end.
assert.equal((await verifyAll(shown, [], service(honest, all.slice(0, -1)))).missing.gaps, 1);

// What is erased is not hidden, but what was written since can be.
const lacks = async (organization, lane, changes) => {
  const { missing: { hidden, closed } } = await verifyAll(shownTo(organization), [], service(lane, changes));
  return [hidden.map((each) => each.change), closed];
};
assert.deepEqual(await lacks('hospital-b', honest), [[after], 0]);
assert.deepEqual(await lacks('hospital-b', erased), [[], 0]);
assert.deepEqual((await complete(shown, service(honest))).hidden.map((each) => each.change), [after]);

// A reader by consent is owed all up to the last change that names it, and nothing after.
assert.deepEqual(await lacks('clinic', honest, all.slice(0, 3)), [[first, forReader], 0]);
assert.deepEqual(await lacks('clinic', honest), [[], 1]);

// A service cannot say that something is erased, nor keep it, against the ledger.
const erasures = async (said, lane, changes) => (await verifyAll(said, [], service(lane, changes))).erased;
assert.deepEqual(await erasures(shownTo('hospital-b', [flag(erasure)]), honest), { signed: 1, invented: [], kept: [] });
assert.deepEqual((await erasures(shownTo('hospital-b', [flag(erasure, 'billing'), flag(first)]), honest)).invented, ['billing', 'medical']);
assert.deepEqual((await erasures(shownTo('hospital-b', [flag(erasure)]), honest, all.slice(0, 2))).invented, ['medical']);
assert.deepEqual((await erasures(shownTo('hospital-b', [flag(changesOf(dishonest)[2].change)]), dishonest)).invented, ['medical']);
assert.deepEqual((await erasures(shownTo('hospital-b', [flag(changesOf(erased)[2].change, 'billing')]), erased)).invented, []);
const entries = [first, after].map((version) => ({ type: 'Observation', id: version, version }));
assert.deepEqual((await erasures(shownTo('hospital-b', [], entries), honest)).kept, [entries[0]]);

// Partners are other members, and make a document one of the second form.
const withPartners = (v, partners) => isDocument({ ...consortium.document, v, partners });
assert.ok(withPartners(2, { clinic: ['hospital-a', 'insurer'] }));
for (const wrong of [undefined, {}, { clinic: [] }, { clinic: ['clinic'] }, { clinic: ['insurer', 'hospital-a'] }, { clinic: ['nobody'] }, { nobody: ['clinic'] }]) {
  assert.ok(!withPartners(2, wrong));
}
assert.ok(!withPartners(1, { clinic: ['insurer'] }));
