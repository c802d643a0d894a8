// A service that lies, in each way that a browser can find out. Arguments: address, token and card; the card has a dose.
import assert from 'node:assert/strict';
import { canonical, sha3Hex } from './hashes.js';
import { complete, fingerprints, verify, verifyAll } from './verify.js';

const [address, token, card] = process.argv.slice(2);
const honest = async (path) => {
  const answer = await fetch(address + path, { headers: { authorization: `Bearer ${token}` } });
  if (!answer.ok) throw Object.assign(new Error(path), { status: answer.status });
  return answer.json();
};

/** The service, but some of its answers are changed on their way. */
const lying = (lie) => async (path) => {
  const answer = await honest(path);
  lie(answer, path);
  return answer;
};
const inProof = (lie) => lying((answer) => answer.transactions && lie(answer));

const shown = await honest(`/v1/cards/${card}`);
const entries = Object.values(shown.sections).flatMap((section) => section.entries);
const dose = entries.find((entry) => entry.type === 'MedicationRequest');
const failed = (steps) => steps.filter((step) => !step.ok).map((step) => step.step).join();
const check = async (entry, ask) => {
  const [one, { checked: [all] }] = [await verify(card, entry, ask), await verifyAll(shown, [entry], ask)];
  assert.deepEqual(all.steps, one);
  return failed(one);
};

const { checked: all, missing: byNumbers } = await verifyAll(shown, entries, honest);
assert.deepEqual({ ...byNumbers, head: '' }, { hidden: [], newer: [], closed: 0, gaps: 0, wrong: [], faults: [], head: '' });
assert.equal(all.length, 3);
assert.deepEqual(all.map(({ steps }) => failed(steps)), ['', '', '']);
assert.deepEqual((await verify(card, dose, honest)).map((step) => step.who.length > 0), [false, true, true, true]);

// What the page was shown is not what was signed.
const text = (entry) => JSON.parse(JSON.stringify(entry).replace('5 mg', '50 mg'));
assert.equal(await check(text(dose), honest), 'content');
assert.equal(await check({ ...dose, author: 'hospital-b' }, honest), 'author');
assert.equal(await check({ ...dose, version: entries.find((entry) => entry.type === 'Patient').version }, honest), 'content');

// Nor is what the service gives as a proof.
const everything = 'content,author,approved,sealed';
const base64url = (value) => Buffer.from(value).toString('base64url');
const signed = (transaction) => transaction.metadata.changes;
const mine = (proof) => proof.changes.find((change) => change.change === dose.version);
assert.equal(await check(text(dose), inProof((proof) => {
  mine(proof).leaves[0][1] = base64url(JSON.stringify(text(dose).resource));
})), 'content');
assert.equal(await check(dose, inProof((proof) => { mine(proof).leaves = []; })), 'content');
assert.equal(await check(dose, inProof((proof) => { proof.transactions = []; })), everything);
assert.equal(await check({ ...dose, author: 'hospital-b' }, inProof((proof) => {
  proof.transactions.flatMap(signed).forEach((change) => { change.header.author = 'hospital-b'; });
})), everything);

/** Whoever changes a transaction can make its id anew, and nobody's seal. */
const remade = (lie) => inProof((proof) => proof.transactions.forEach((transaction) => {
  lie(transaction);
  const [before, after] = [transaction.id, sha3Hex(canonical({ ...transaction, id: null }))];
  transaction.id = after;
  proof.changes.filter((change) => change.transaction === before).forEach((change) => { change.transaction = after; });
}));
const forged = (lie) => remade((transaction) => signed(transaction).forEach(lie));
assert.equal(await check(dose, forged((change) => { change.approvals = []; })), 'approved,sealed');
assert.equal(await check(dose, forged((change) => { change.approvals[0][0] = change.header.author; })), 'approved,sealed');
assert.equal(await check(dose, forged((change) => { change.signature = change.approvals[0].at(-1); })), 'author,sealed');

// Its place on the ledger is sealed, too.
assert.equal(await check(dose, remade(({ metadata }) => { metadata.lane += 1; })), everything);
assert.equal(await check(dose, remade(({ inputs: [{ fulfills }], metadata }) => {
  fulfills.transaction_id = '0'.repeat(64);
  metadata.parent = fulfills.transaction_id;
})), 'sealed');

// Another consortium is not signed by these members; one that somebody made up has another fingerprint.
const [known] = await fingerprints(honest);
assert.match(known, /^[0-9a-f]{64}$/);
const theirs = lying((answer, path) => { if (path === '/v1/consortium') answer.document.seal = 'any(role:medical)'; });
await assert.rejects(verify(card, dose, theirs), /did not sign/);

// Only the whole lane shows that something is missing.
const whole = await complete(shown, honest);
assert.deepEqual({ ...whole, head: '' }, { hidden: [], newer: [], closed: 0, wrong: [], faults: [], head: '' });
const without = JSON.parse(JSON.stringify(shown));
without.sections.medical.entries = without.sections.medical.entries.filter((entry) => entry.id !== dose.id);
const missing = [{ change: dose.version, section: 'medical', author: 'hospital-a', entry: `MedicationRequest/${dose.id}` }];
const hiding = lying((answer) => { if (answer.sections) answer.sections = without.sections; });
assert.deepEqual((await complete(without, hiding)).hidden, missing);
assert.deepEqual((await complete(without, honest)).newer, missing);
const closing = lying((answer) => {
  if (answer.sections) answer.sections = without.sections;
  if (answer.changes) answer.changes = answer.changes.filter((change) => change.change !== dose.version);
});
assert.deepEqual((await complete(without, closing)).hidden.map((each) => each.change), [dose.version]);
const holds = (transaction) => transaction.metadata?.changes.some((change) => change.header.card === card);
const gap = lying((answer, path) => { if (path.includes('/lane')) answer.transactions = answer.transactions.filter((each, at) => at === 0 || !holds(each)); });
const cut = complete(shown, gap);
await cut.then(({ wrong }) => assert.deepEqual(wrong.map((entry) => entry.id).sort(), entries.map((entry) => entry.id).sort()),
  (failure) => assert.match(failure.message, /is missing/));
