// A consortium that was amended, as told.json has it with the verdicts of the product's verifier. No change is opened.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { charter, Consortium } from './consortium.js';
import { digest } from './hashes.js';
import { complete, fingerprints, verify, verifyAll } from './verify.js';

const told = JSON.parse(readFileSync('told.json', 'utf8'));
const { card } = told;
const changesOf = ({ transactions }) => transactions.flatMap(({ id, metadata }) => (metadata?.changes ?? [])
  .map(({ header }) => ({ change: digest('change', header), transaction: id, leaves: [] })));
const shownTo = (organization, readable) => ({
  card, organization, sections: { identity: { readable: false, entries: [] }, medical: { readable, entries: [] } },
});
const shown = shownTo('insurer', false);

/** A service with this lane. */
const service = (lane, { amendments = told.amendments, changes = changesOf(lane), asked = [] } = {}) => async (path) => {
  asked.push(path);
  if (path === '/v1/consortium') return told.consortium;
  if (path === '/v1/consortium/amendments') return { amendments };
  return path.endsWith(card) ? shown : { changes, transactions: lane.transactions };
};
const honest = service(told.honest);
const all = changesOf(told.honest);

// Amendments are judged by the founders' file, not believed.
assert.equal((await fingerprints(honest))[2], told.fingerprint);
assert.equal((await fingerprints(service(told.honest, { amendments: [] }))).length, 1);
await assert.rejects(fingerprints(service(told.honest, { amendments: told.amendments.slice(1) })), /did not agree on version 2/);
const [first] = told.amendments;
await assert.rejects(fingerprints(service(told.honest, { amendments: [{ ...first, signatures: first.signatures.slice(1) }] })), /did not agree/);
const counted = [];
for (const [amendment] of told.candidates) {
  counted.push(await fingerprints(service(told.honest, { amendments: [...told.amendments, amendment] })).then(() => true, () => false));
}
assert.deepEqual(counted, told.candidates.map(([, counts]) => counts));
assert.equal(counted.filter(Boolean).length, 3);

// Who has left keeps its name, and reads no more.
const consortium = new Consortium(...await charter(honest));
assert.deepEqual(['hospital-b', 'pharmacy'].map((id) => [consortium.organizations.has(id), consortium.reads(id, 'medical')]), [[true, false], [true, true]]);

// Each change is judged by the version of its batch.
const signedSteps = async ({ change }, ask) => (await verify(card, { version: change }, ask)).slice(1).filter((step) => step.who.length).length;
for (const change of all) assert.equal(await signedSteps(change, honest), 3);
const unamended = service(told.honest, { amendments: [] });
assert.deepEqual([await signedSteps(all[0], unamended), await signedSteps(all[5], unamended)], [3, 0]);

// Numbers show a gap or a missing beginning with one request, and not that the end is cut off.
const asked = [];
const without = async (...places) => (await verifyAll(shown, [], service(told.honest, { asked, changes: all.filter((each, at) => !places.includes(at)) }))).missing;
assert.deepEqual(await without(), { hidden: [], newer: [], closed: 0, gaps: 0, wrong: [], faults: [], head: all[5].change });
assert.deepEqual(asked.filter((path) => path.includes(card)), [`/v1/cards/${card}/proof`]);
for (const places of [[0], [1], [3], [0, 1, 2], [2, 4]]) assert.equal((await without(...places)).gaps, places.length);
assert.deepEqual([(await without(5)).gaps, (await without(5)).head], [0, all[4].change]);
assert.equal(await without(2, 3, 4, 5), undefined);

// A change of another history does not fill a gap.
const mixed = { transactions: [...told.honest.transactions, ...told.withHistory.transactions] };
assert.equal((await verifyAll(shown, [], service(mixed, { changes: all.with(3, changesOf(told.withHistory)[3]) }))).missing, undefined);

// What was written before a handover is owed to a new party only with the history.
const owed = async (lane, organization) => {
  const { missing: { hidden, closed } } = await verifyAll(shownTo(organization, true), [], service(lane));
  return [hidden.length, closed];
};
assert.deepEqual(await owed(told.honest, 'pharmacy'), [0, 1]);
assert.deepEqual(await owed(told.withHistory, 'pharmacy'), [1, 0]);
assert.deepEqual(await owed(told.honest, 'clinic'), [1, 0]);

// Who the patient is, a new party is always owed; a former one is owed nothing that came after.
const identity = async (organization) => {
  const sections = { identity: { readable: true, entries: [] }, medical: { readable: false, entries: [] } };
  return (await verifyAll({ card, organization, sections }, [], honest)).missing.closed;
};
assert.deepEqual([await identity('pharmacy'), await identity('hospital-a')], [0, 1]);

// In a whole lane the version at its place judges a transaction.
for (const lane of [told.honest, ...told.dishonest]) {
  assert.deepEqual((await complete(shown, service(lane))).faults.map((fault) => fault.transaction), lane.faults);
}
assert.deepEqual([told.honest, ...told.dishonest].map((lane) => lane.faults.length), [0, 10, 1]);
await assert.rejects(complete(shown, unamended), /an amendment that the service does not name/);
