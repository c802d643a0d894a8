// Verifies restricted changes and exclusions. The file input.json has the lanes and the verdicts of the Java verifier.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Agreement } from './agreement.js';
import { commitment, digest } from './hashes.js';
import { complete, verifyAll } from './verify.js';

const { checks, consortium, card, evidence, lanes, unread, leaves, hidingTooEarly } = JSON.parse(readFileSync('input.json', 'utf8'));
const { relabeled, hiding, excluded, lifted, misstated, switchedOff } = lanes;
const confidential = [lanes.confidentialClaims, lanes.earlyConfidentialClaims];

// The service opens only the change that has the entries Observation/a and Observation/b, or the evidence.
const changesOf = ({ transactions }) => transactions.flatMap(({ id, metadata }) => (metadata?.changes ?? [])
  .map(({ header }) => ({ change: digest('change', header), transaction: id, leaves: [leaves, evidence.leaves].find((each) => header.commitment === commitment(each)) ?? [] })));

/** Returns the arguments of a check in which the service of an organization shows the Observations with these ids. */
function serve(lane, organization, ids) {
  const changes = changesOf(lane);
  const entries = ids.map((id) => ({ type: 'Observation', id, version: changes.find((each) => each.leaves.length).change }));
  const shown = { card, organization, sections: { identity: { entries: [] }, consent: { entries: [] }, billing: { entries: [] }, medical: { readable: true, entries } } };
  const ask = async (path) => {
    if (path === '/v1/consortium') return consortium;
    if (path === '/v1/consortium/amendments') return { amendments: lane.amendments };
    return path.endsWith(card) ? shown : { changes, transactions: lane.transactions };
  };
  return [shown, ask];
}

for (const lane of [relabeled, hiding, excluded, lifted, misstated, switchedOff, lanes.hospitalClaim, ...confidential, ...unread]) {
  assert.deepEqual((await complete(...serve(lane, 'hospital-b', []))).faults.map((fault) => fault.transaction), lane.faults);
}
assert.deepEqual([relabeled, hiding, excluded, lifted, misstated, switchedOff].map((lane) => lane.faults.length), [0, 0, 0, 0, 2, 2]);
assert.deepEqual(confidential.map((lane) => lane.faults.length), [1, 2]);
assert.deepEqual(unread.map((lane) => lane.faults.length), [1, 0]);
await assert.rejects(Agreement.of(consortium, [...switchedOff.amendments, hidingTooEarly]), /did not agree on version 4/);

// The last two changes write the clinic's directory: one by the clinic, and one by a hospital.
const agreement = await Agreement.of(consortium, lanes.directory.amendments);
const verdicts = await Promise.all(lanes.directory.transactions.slice(-2)
  .map(({ metadata: { changes: [change] } }) => agreement.judge(digest('change', change.header), change)));
assert.deepEqual(verdicts.map(({ author }) => author), [true, false]);
assert.equal(lanes.directory.faults.length, 1);

// The last five changes write checks. Only the first two are valid.
const ofChecks = await Promise.all(checks.transactions.slice(-5)
  .map(({ metadata: { changes: [change] } }) => agreement.judge(digest('change', change.header), change)));
assert.deepEqual(ofChecks.map(({ author, enough }) => author && enough), [true, true, false, false, false]);
assert.equal(checks.faults.length, 3);

/** Returns the entries that the service hides, and the number of changes that it withholds with good reason. */
async function absent(lane, organization, ids = []) {
  const [shown, ask] = serve(lane, organization, ids);
  const results = [(await verifyAll(shown, [], ask)).missing, await complete(shown, ask)]
    .map(({ hidden, closed }) => [hidden.map(({ entry }) => entry ?? 'first medical change'), closed]);
  assert.deepEqual(results[0], results[1]);
  return results[0];
}

// One restricted version explains one absent entry, but not two. The first medical change is never opened.
assert.deepEqual(await absent(relabeled, 'hospital-b', ['b']), [['first medical change'], 1]);
assert.deepEqual(await absent(relabeled, 'hospital-b'), [['first medical change', 'Observation/a', 'Observation/b'], 1]);
assert.deepEqual(await absent(hiding, 'hospital-b', ['b']), [['first medical change'], 0]);

// A card does not list the evidence of a prior authorization, but it must list other entries of that type.
assert.deepEqual(await absent(evidence.lane, 'hospital-b'), [['first medical change', 'CoverageEligibilityRequest/a'], 0]);

// Only an excluded organization may withhold the changes of others, and only until the exclusion is lifted.
assert.deepEqual(await absent(excluded, 'hospital-b'), [[], 1]);
assert.deepEqual(await absent(excluded, 'clinic'), [['first medical change'], 0]);
assert.deepEqual(await absent(lifted, 'hospital-b'), [['first medical change'], 0]);

// In a partial view, an unopened change is not shared. An entry that the proof discloses must still be shown.
async function absentInPartialView(lane, ids) {
  const [shown, ask] = serve(lane, 'clinic', ids);
  const { hidden, closed } = (await verifyAll(shown, [], ask, undefined, true)).missing;
  return [hidden.map(({ entry }) => entry), closed];
}
assert.deepEqual(await absentInPartialView(excluded, []), [[], 1]);
assert.deepEqual(await absentInPartialView(relabeled, ['b']), [[], 2]);
assert.deepEqual(await absentInPartialView(relabeled, []), [['Observation/a', 'Observation/b'], 2]);

/** Returns whether the content of Observation/a and of Observation/b verifies against these masked leaves. */
async function verifiedWith(maskedLeaves) {
  const [shown, ask] = serve(relabeled, 'hospital-b', ['a', 'b']);
  const changes = changesOf(relabeled).map((each) => (each.leaves.length ? { ...each, leaves: [], maskedLeaves } : each));
  const entries = shown.sections.medical.entries.map((entry) => ({ ...entry, resource: {} }));
  const { checked } = await verifyAll(shown, entries, async (path) => ({ ...await ask(path), ...path.endsWith('/proof') && { changes } }));
  return checked.map(({ steps }) => steps.find(({ step }) => step === 'content').ok);
}

// Masked leaves prove only the entries that they disclose, and only if the hashes of the other entries are correct.
const mask = (leaf) => [createHash('sha256').update(Buffer.concat([Buffer.of(0), ...leaf.map((part) => Buffer.from(part, 'base64url'))])).digest('hex')];
const onlyB = [...leaves.slice(0, 7).map(mask), ...leaves.slice(7)];
assert.deepEqual(await verifiedWith(onlyB), [false, true]);
assert.deepEqual(await verifiedWith(onlyB.with(0, ['0'.repeat(64)])), [false, false]);

/** Returns what a complete view hides if the service masks the first entries of the change that it opens. */
async function hiddenWithMasks(count, ids) {
  const [shown, ask] = serve(relabeled, 'hospital-b', ids);
  const maskedLeaves = leaves.map((leaf, at) => (at < 7 * count ? mask(leaf) : leaf));
  const changes = changesOf(relabeled).map((each) => (each.leaves.length ? { ...each, leaves: [], maskedLeaves } : each));
  const { missing } = await verifyAll(shown, [], async (path) => ({ ...await ask(path), ...path.endsWith('/proof') && { changes } }));
  return missing.hidden.length;
}

// One restricted version accounts for one masked entry, but not for two. The first medical change is never opened.
assert.equal(await hiddenWithMasks(1, ['b']), 1);
assert.equal(await hiddenWithMasks(2, []), 2);

/** Returns what is hidden and what is newer, if the first read of the card has some flags and the second has others. */
async function acrossReads(lane, ids, first, second, { opensLater = false } = {}) {
  const [shown, ask] = serve(lane, 'hospital-b', ids);
  let proofs = 0;
  const changing = async (path) => {
    if (path.endsWith(card)) return { ...shown, flags: second };
    const response = await ask(path);
    if (!path.endsWith('/proof')) return response;
    proofs += 1;
    return opensLater && proofs === 1 ? { ...response, changes: response.changes.map((each) => ({ ...each, leaves: [] })) } : response;
  };
  const before = opensLater ? serve(lane, 'hospital-b', [])[0] : shown;
  const { hidden, newer } = (await verifyAll({ ...before, flags: first }, [], changing)).missing;
  return [hidden.length, newer.length];
}

const [unopened] = (await verifyAll(serve(relabeled, 'hospital-b', ['b'])[0], [], serve(relabeled, 'hospital-b', ['b'])[1])).missing.hidden;
const flag = (code, { change } = unopened) => [{ code, change }];

// A change that is still arriving is not hidden. The flag excuses no other change, and corrupted content remains a failure.
for (const code of ['content-unavailable', 'content-waiting']) {
  assert.deepEqual(await acrossReads(relabeled, ['b'], flag(code), flag(code)), [0, 0]);
  assert.deepEqual(await acrossReads(relabeled, [], flag(code), flag(code)), [2, 0]);
}
assert.deepEqual(await acrossReads(relabeled, ['b'], flag('content-damaged'), flag('content-damaged')), [1, 0]);

// Between the reads, a change can be granted, its content can arrive, and a lock can begin.
assert.deepEqual(await acrossReads(relabeled, ['b'], [], flag('content-waiting')), [0, 1]);
assert.deepEqual(await acrossReads(relabeled, ['b'], flag('content-waiting'), flag('content-waiting'), { opensLater: true }), [0, 1]);
assert.deepEqual(await acrossReads(relabeled, ['b'], [], [{ code: 'emergency-ended' }]), [0, 1]);
