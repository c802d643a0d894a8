// Tests the logic with which insurers decide claims, without a browser.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { test } from 'node:test';
import { commitment, commitmentOfPath, maskLeaf } from './hashes.js';
import { centsText, parseCents, toCents } from './worklists/cents.js';
import { citationSteps, citedCare } from './worklists/citations.js';
import { claimResponses } from './worklists/claim-responses.js';
import { claimTask, conflictOf, correctionOf } from './worklists/claim-task.js';
import { checkDecision, initialValues, readDecision } from './worklists/decision.js';

const REMITTANCE = { payer: 'Insurer', check: '', date: '2026-04-20', note: '', now: new Date('2026-04-20T12:00:00Z') };
const DENIAL = {
  response: 'ClaimResponse/r1',
  charge: '100.30',
  paid: '0.00',
  adjustments: [],
  lines: [
    { sequence: '1', charge: '100.00', paid: '0.00', adjustments: [{ group: 'CO', reason: '50', amount: '100.00' }] },
    { sequence: '2', charge: '0.30', paid: '0.00', adjustments: [{ group: 'PR', reason: '3', amount: '0.30' }] },
  ],
};
const APPEALED = { state: 'denied', decisions: [DENIAL], appeals: [{ pending: true }] };

function task(row = {}, { nets = [100, 0.3], version = 'v1', unconfirmed = [], created = '2026-04-10' } = {}) {
  const item = nets.map((value, index) => ({ sequence: index + 1, net: { value } }));
  const claim = { card: 'k', type: 'Claim', id: 'c1', version, resource: { item, insurer: { reference: '#payer' } } };
  const response = { card: 'k', type: 'ClaimResponse', id: 'r1', version: 'v2', author: 'insurer', resource: { created, identifier: [{ value: 'PM-1' }] } };
  const sources = [{ source: 'ClaimResponse/r1', card: 'k', entry: 'r1' }];
  const claims = [{ card: 'k', entry: 'c1', state: 'submitted', currency: 'USD', charge: '100.30', undecidedRest: '0', decisions: [], appeals: [], sources, ...row }];
  return claimTask({ entries: [claim, response], unconfirmed, target: () => claim }, [{ claims }], 'k', 'c1');
}

const errors = (of, values) => Object.fromEntries(Object.entries(checkDecision(of, values)).filter(([, message]) => message));
const describe = (list = []) => list.map(({ category, reason, amount }) => [category.coding[0].code, reason?.coding[0].code, amount.value].filter((each) => each !== undefined).join(' '));

test('amounts are whole cents', () => {
  assert.deepEqual(['', '7', '0,5', '.05', '1250.50'].map(parseCents), [0n, 700n, 50n, 5n, 125050n]);
  assert.deepEqual(['1,000', '1.234,50', '-5', '1e3', '.', '$5'].map(parseCents), Array(6).fill(null));
  assert.deepEqual([1.005, '-1.005', '1E+2', 0.004].map(toCents), [101n, -101n, 10000n, 0n]);
  assert.equal(centsText(-5n), '-0.05');
});

test('each line must balance to the cent', () => {
  const values = { 'paid-0': '80', 'discount-0': '20', 'paid-1': '0.1', 'copay-1': '0.2', check: 'K1' };
  assert.deepEqual(errors(task(), values), {});
  assert.deepEqual(errors(task(), { ...values, 'paid-0': '80.01', 'paid-1': '0.09' }),
    { 'paid-0': 'The amounts exceed the charge by $0.01.', 'paid-1': '$0.01 of the charge is not assigned yet.' });
});

test('a denial needs a reason, and a payment needs a check number', () => {
  assert.deepEqual(Object.keys(errors(task(), { 'denied-0': '100', 'group-0': 'CO', 'paid-1': '0.30' })), ['reason-0', 'check']);
  assert.deepEqual(Object.keys(errors(task(), { 'paid-0': '100', 'paid-1': '0.30', check: 'K*1~' })), ['check']);
});

test('a response states each line, and the payer without a contained reference', () => {
  const values = { 'paid-0': '60.5', 'discount-0': '20', 'deductible-0': '19.50', 'denied-1': '0.30', 'group-1': 'PR', 'reason-1': '96' };
  const [response, ...others] = claimResponses(task(), [readDecision(task(), values)], { ...REMITTANCE, check: 'K1' }, new Set());
  assert.deepEqual(others, []);
  assert.deepEqual(response.item.map((item) => describe(item.adjudication)),
    [['submitted 100', 'benefit 60.5', 'CO 45 20', 'PR 1 19.5'], ['submitted 0.3', 'benefit 0', 'PR 96 0.3']]);
  assert.deepEqual(describe(response.total), ['submitted 100.3', 'benefit 60.5']);
  assert.deepEqual([response.payment.amount, response.payment.identifier, response.insurer], [{ value: 60.5, currency: 'USD' }, { value: 'K1' }, { display: 'Insurer' }]);
});

test('a claim whose items do not add up, or that has no charge, is decided as a whole', () => {
  assert.deepEqual(task({}, { nets: [100, 5] }).lines, [{ charge: 10030n }]);
  assert.deepEqual(task({}, { nets: [110.3, -10] }).lines, [{ charge: 10030n }]);
  const uncharged = task({ charge: undefined }, { nets: [] });
  assert.deepEqual(Object.keys(errors(uncharged, {})), ['paid-0']);
  assert.deepEqual(describe(claimResponses(uncharged, [readDecision(uncharged, { 'paid-0': '5' })], REMITTANCE, new Set())[0].total), ['benefit 5']);
  assert.equal(task({ charge: '-5' }).status, 'credit');
});

test('the rest of a split claim has only the open lines', () => {
  const part = { ...DENIAL, charge: '100.00', lines: DENIAL.lines.slice(0, 1) };
  const split = task({ state: 'denied', undecidedRest: '0.30', decisions: [part] });
  assert.deepEqual([split.status, split.lines.map(({ item, charge }) => [item.sequence, charge])], ['rest', [[2, 30n]]]);
  assert.deepEqual(task({ state: 'denied', undecidedRest: '0.30', decisions: [{ ...part, lines: [] }] }).lines, [{ charge: 30n }]);
});

test('an upheld decision is reversed and repeated in one check', () => {
  const appealed = task(APPEALED);
  const [reversal, repeated] = claimResponses(appealed, appealed.decisions, REMITTANCE, new Set());
  assert.deepEqual(describe(reversal.item[0].adjudication), ['submitted -100', 'benefit 0', 'CO 50 -100']);
  assert.deepEqual(describe(repeated.item[0].adjudication), ['submitted 100', 'benefit 0', 'CO 50 100']);
  assert.match(reversal.payment.identifier.value, /^NOPAY-/);
  assert.deepEqual([repeated.payment.identifier, repeated.identifier], [reversal.payment.identifier, [{ value: 'PM-1' }]]);
  assert.ok(reversal.created < repeated.created);
});

function replacement(original = {}, prior = { reference: 'Claim/c1' }) {
  const claim = (id, replaced) => ({
    card: 'k', type: 'Claim', id, resource: { identifier: [{ value: `N-${id}` }], related: replaced && [{ relationship: { coding: [{ code: 'prior' }] }, claim: replaced }] },
  });
  const response = { card: 'k', type: 'ClaimResponse', id: 'r1', version: 'v2', resource: { created: '2026-04-10', identifier: [{ value: 'PM-1' }] } };
  const row = (entry, state) => ({ card: 'k', entry, claim: `Claim/${entry}`, state, payer: 'Insurer', currency: 'USD', charge: '100', payerBalance: '0', decisions: [], appeals: [] });
  const payment = { response: 'ClaimResponse/r1', charge: '100', paid: '60', adjustments: [{ group: 'CO', reason: '50', amount: '40' }] };
  const paid = { payerBalance: '-60', decisions: [payment], sources: [{ source: 'ClaimResponse/r1', card: 'k', entry: 'r1' }] };
  const claims = [{ ...row('c1', 'replaced'), ...paid, ...original }, row('c2', 'replaced'), row('c3', 'submitted')];
  const entries = [claim('c1'), claim('c2', prior), claim('c3', { reference: 'Claim/c2' }), response];
  return claimTask({ entries, unconfirmed: [] }, [{ claims }], 'k', 'c3');
}

test('the payment of a replacement is sent with the reversal of the replaced payment', () => {
  const corrected = replacement();
  const responses = claimResponses(corrected, [readDecision(corrected, { 'paid-0': '90', 'copay-0': '10' })], { ...REMITTANCE, check: 'K2' }, new Set());
  assert.deepEqual(responses.map(({ request, payment, identifier }) => [request.reference, payment.amount.value, payment.identifier.value, identifier]),
    [['Claim/c1', -60, 'K2', [{ value: 'PM-1' }]], ['Claim/c3', 90, 'K2', undefined]]);
  assert.deepEqual(describe(responses[0].adjudication), ['CO 50 -40']);
  assert.deepEqual(errors(corrected, { 'paid-0': '60', 'copay-0': '40' }), {});
  assert.equal(conflictOf(corrected, replacement({ decisions: [] })), 'changed');
});

test('only an unrefunded payment of the same payer for a predecessor is reversed', () => {
  const tasks = [replacement({}, { identifier: { value: 'N-c1' } }), replacement({ payer: 'Other' }), replacement({ payerBalance: '0' }), replacement({}, { reference: 'Claim/c9' })];
  assert.deepEqual(tasks.map((each) => each.replacedPayments.length), [1, 0, 0, 0]);
});

test('a decision on a linked card is not mistaken for an entry with the same id', () => {
  assert.equal(task({ ...APPEALED, sources: [{ source: 'ClaimResponse/r1', card: 'linked', entry: 'r1' }] }).decisions[0].entry, undefined);
});

test('a reversal is never dated before its decision', () => {
  const appealed = task(APPEALED, { created: '2026-04-22' });
  assert.equal(claimResponses(appealed, appealed.decisions, REMITTANCE, new Set())[0].created, '2026-04-22');
});

test('the form for an appeal starts with the appealed decision', () => {
  assert.deepEqual(initialValues(task(APPEALED)), { 'denied-0': '100.00', 'group-0': 'CO', 'reason-0': '50', 'copay-1': '0.30' });
  assert.deepEqual(initialValues(task()), {});
});

test('a payer corrects its own decision without an appeal', () => {
  const decided = task({ state: 'denied', decisions: [DENIAL] });
  const correction = correctionOf(decided, 'insurer');
  assert.deepEqual(initialValues(correction), initialValues(task(APPEALED)));
  const responses = claimResponses(correction, [readDecision(correction, { 'paid-0': '100', 'copay-1': '0.30' })], REMITTANCE, new Set());
  assert.deepEqual(responses.map(({ total }) => describe(total)), [['submitted -100.3', 'benefit 0'], ['submitted 100.3', 'benefit 100']]);
  assert.deepEqual([decided, task(APPEALED), task()].map((current) => conflictOf(decided, current)), [undefined, 'changed', 'decided']);
  assert.deepEqual([correctionOf(decided, 'other'), correctionOf(task(), 'insurer'), correctionOf(task(APPEALED), 'insurer')], [undefined, undefined, undefined]);
});

test('a payment that moves to the other payee needs a check', () => {
  const correction = correctionOf(task({ state: 'paid', decisions: [{ ...DENIAL, paid: '100.30', lines: [], paysPatient: true }] }), 'insurer');
  const values = { 'paid-0': '100', 'paid-1': '0.30' };
  assert.deepEqual([{ ...values, paysPatient: 'on' }, values].map((each) => Object.keys(errors(correction, each))), [[], ['check']]);
});

test('an approval that arrives while the form is open is a conflict', () => {
  assert.equal(conflictOf(task(), task({ approvals: [{ item: '1' }] })), 'changed');
});

test('concurrent decisions write the same entry, and a later one does not', () => {
  const firstId = (of, taken) => claimResponses(of, of.decisions.length ? of.decisions : [readDecision(of, {})], REMITTANCE, new Set(taken))[0].id;
  assert.equal(firstId(task(), []), firstId(task(APPEALED), []));
  assert.notEqual(firstId(task(), [firstId(task(), [])]), firstId(task(), []));
});

test('a claim that has changed since it was opened is a conflict', () => {
  const pending = task({}, { unconfirmed: [{ type: 'ClaimResponse', resource: {} }] });
  const later = [task(), task({ state: 'voided' }), task({ state: 'replaced' }), task({ state: 'denied', decisions: [DENIAL] }), task(APPEALED), pending, task({}, { version: 'v3' }), undefined];
  assert.deepEqual(later.map((current) => conflictOf(task(), current)), [undefined, 'voided', 'replaced', 'decided', 'decided', 'pending', 'changed', 'changed']);
});

test('a citation verifies only with its own value, field and change', () => {
  const base64 = (text) => Buffer.from(text).toString('base64url');
  const leaves = ['{}', 'Encounter', 'e1', '', '2026-03-09/', '', ''].map((value, index) => [base64(String(index).repeat(32)), base64(value)]);
  const node = (left, right) => createHash('sha256').update(Buffer.from(`01${left}${right}`, 'hex')).digest('hex');
  const hash = leaves.map((leaf) => maskLeaf(leaf)[0]);
  const right = node(node(hash[4], hash[5]), hash[6]);
  const type = { entry: 0, field: 'type', random: leaves[1][0], value: leaves[1][1], path: [hash[0], node(hash[2], hash[3]), right] };
  const id = { entry: 0, field: 'id', random: leaves[2][0], value: leaves[2][1], path: [hash[3], node(hash[0], hash[1]), right] };
  const verifies = (opened, header = { commitment: commitment(leaves) }) => citationSteps({ leaves: 7, opened }, { header, approved: [], sealed: [] })[0].ok;
  assert.ok(verifies([type, id]));
  assert.ok(![{ value: base64('e2') }, { field: 'code' }, { entry: 1 }, { path: id.path.slice(1) }].some((forged) => verifies([type, { ...id, ...forged }])));
  assert.ok(!verifies([type, id], {}));
  assert.equal(commitmentOfPath([base64('2'.repeat(32) + 'e'), base64('1')], 2, 7, id.path), null);

  const claim = { item: [{ encounter: [{ reference: 'Encounter/e1' }] }, { encounter: [{ reference: 'Encounter/e1' }] }], prescription: { reference: 'MedicationRequest/m1' } };
  assert.deepEqual(citedCare(claim, [{ citation: { opened: [type, id] } }]).map(({ reference, cited }) => [reference, cited?.fields]),
    [['Encounter/e1', { type: 'Encounter', id: 'e1' }], ['MedicationRequest/m1', undefined]]);
});
