// Tests the modules of the billing tab without a browser.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { rowOf, withEntries } from './billing/accounts.js';
import { attached837, omits837, withCorrected837 } from './billing/corrected-837.js';
import { correctedClaim } from './billing/correction.js';
import { CPT, draftErrors, ICD_10_CM, readDraft, totalOf, X12 } from './billing/draft.js';
import { actionResource, appealedResponse } from './billing/postings.js';
import { payerReasons } from './billing/reasons.js';
import { statementGroups, statementOf } from './billing/statement.js';
import { server } from './chart-service.mjs';
import { amountPaid, claimState } from './chart/billing.js';
import { concept } from './editing/resources.js';
import { adjustmentReasons, describeReason } from './format/adjustment-reasons.js';
import { readResources } from './readings.js';
import { Record } from './record.js';
import { money, parseAmount } from './worklists/amounts.js';

const TODAY = '2026-04-01';
const usd = (value) => ({ value, currency: 'USD' });
const item = (sequence, code, charge, more) => ({
  sequence, productOrService: concept(CPT, code), servicedDate: '2026-03-09', quantity: { unit: 'UN', value: 1 }, net: usd(charge),
  locationCodeableConcept: concept('places', '11'), diagnosisSequence: [2], encounter: [{ reference: 'Encounter/v' }], ...more,
});
const copy = (sequence, path, valueString) => ({ sequence, category: concept(`${X12}segment`, path), valueString });

const CLAIM = {
  resourceType: 'Claim', id: 'old', status: 'active', created: '2026-03-10', text: { div: 'stale' }, total: usd(150),
  meta: { versionId: '1', security: [{ code: 'R' }] },
  identifier: [{ system: `${X12}interchange/LAKESIDE`, value: '77' }],
  billablePeriod: { start: '2026-03-09', end: '2026-03-09' },
  insurance: [{ focal: true, coverage: { identifier: { value: 'W1' } }, preAuthRef: ['A-1'] }],
  contained: [{ resourceType: 'ClaimResponse', item: [{ itemSequence: 1 }, { itemSequence: 2, noteNumber: [9] }] }],
  careTeam: [{ sequence: 1, provider: { display: 'FIRST' } }, { sequence: 2, provider: { display: 'SECOND' } }],
  diagnosis: ['J06.9', 'R05.1'].map((code, index) => ({ sequence: index + 1, diagnosisCodeableConcept: concept(ICD_10_CM, code) })),
  item: [item(1, '99213', 100, { careTeamSequence: [1] }), item(2, '87880', 50, { careTeamSequence: [2], unitPrice: usd(50) })],
  supportingInfo: [copy(1, 'provider/NM1-85', 'NM1*85*2*LAKESIDE'), copy(2, 'claim/HI', 'HI*ABK:J069*ABF:R051'), copy(3, 'line-2/NTE-ADD', 'NTE*ADD*RAPID'),
    { sequence: 4, valueAttachment: { contentType: 'application/edi-x12', data: 'stale' } }],
};

const FILE = `ISA|00||00||ZZ|A|ZZ|B|260310|1745|^|00501|000000077|0|P|>~GS|HC~ST|837|0001~BHT|0019|00|B|20260310~HL|1||20|1~NM1|85|2|LAKESIDE~
HL|2|1|22|0~NM1|IL|1|MUÑOZ|ELENA||||MI|W1~CLM|C-1|150|||11>B>1|Y~REF|G1|A-1~HI|ABK>J069|ABF>R051~SBR|P~NM1|IL|1|OTHER|||||MI|K7~
LX|1~SV1|HC>99213|100|UN|1|||2~DTP|472|D8|20260309~NM1|82|1|FIRST~
LX|2~SV1|HC>87880|50|UN|1|||2||Y~DTP|472|D8|20260309~NTE|ADD|RAPID~NM1|82|1|SECOND~SE|21|0001~GE|1|77~IEA|1|000000077~`;

function correct(edit, { claim = CLAIM, text = FILE, isOnFile = true } = {}) {
  const [before, draft] = [readDraft(claim), readDraft(claim)];
  edit(draft);
  const errors = draftErrors(draft, before, claim, TODAY);
  if (Object.keys(errors).length > 0) return { errors };
  const correction = { before, draft, id: 'new', today: TODAY, currency: 'USD', isOnFile, payerNumber: 'ICN-1' };
  const corrected = withCorrected837(correctedClaim(claim, correction), text, correction);
  const segments = Buffer.from(attached837(corrected)?.data ?? '', 'base64').toString().split('~\n');
  return { corrected, segments, errors };
}

test('a correction names its prior claim, and keeps what was not edited', () => {
  const { corrected, errors } = correct(() => {});
  assert.deepEqual(errors, {});
  assert.deepEqual(corrected.related, [{ claim: { reference: 'Claim/old' }, relationship: concept('http://terminology.hl7.org/CodeSystem/ex-relatedclaimrelationship', 'prior') }]);
  for (const name of ['item', 'diagnosis', 'insurance', 'careTeam', 'identifier', 'total', 'billablePeriod']) assert.deepEqual(corrected[name], CLAIM[name], name);
  assert.deepEqual([corrected.id, corrected.created, corrected.meta, corrected.text], ['new', TODAY, { security: [{ code: 'R' }] }, undefined]);
});

test('the attached 837 and the copies of its segments follow the correction', () => {
  const { corrected, segments } = correct((draft) => {
    Object.assign(draft, { memberId: 'W2', authorization: '' });
    draft.diagnoses[1] = { ...draft.diagnoses[1], key: 3, code: 'r059' };
    const line = { ...draft.lines[1], pointers: '3' };
    draft.lines = [{ ...line, charge: '0,10', modifiers: 'qw', end: '2026-03-11' }, { ...line, key: 3, code: 'J1100', charge: '0.20', place: '22' }];
  });
  assert.deepEqual(segments.slice(7, -3), [
    'NM1|IL|1|MUÑOZ|ELENA||||MI|W2', 'CLM|C-1|0.3|||11>B>7|Y', 'REF|F8|ICN-1', 'HI|ABK>J069|ABF>R059', 'SBR|P', 'NM1|IL|1|OTHER|||||MI|K7',
    'LX|1', 'SV1|HC>87880>QW|0.1|UN|1|||2||Y', 'DTP|472|RD8|20260309-20260311', 'NTE|ADD|RAPID', 'NM1|82|1|SECOND',
    'LX|2', 'SV1|HC>J1100|0.2|UN|1|22||2', 'DTP|472|D8|20260309', 'SE|20|0001']);
  assert.deepEqual(corrected.supportingInfo.filter(({ valueString }) => /^(HI|NTE|NM1\*85)/.test(valueString)).map(({ category, valueString }) => `${category.coding[0].code} ${valueString}`),
    ['provider/NM1-85 NM1*85*2*LAKESIDE', 'claim/HI HI*ABK:J069*ABF:R059', 'line-1/NTE-ADD NTE*ADD*RAPID']);
  assert.deepEqual([corrected.total, corrected.billablePeriod.end, corrected.item[0].unitPrice], [usd(0.3), '2026-03-11', undefined]);
  assert.deepEqual(corrected.careTeam, [{ sequence: 1, provider: { display: 'SECOND' } }]);
  assert.deepEqual(corrected.contained[0].item, [{ itemSequence: 1, noteNumber: [9] }]);
  assert.deepEqual(corrected.item[1].encounter, [{ reference: 'Encounter/v' }]);
});

test('a correction keeps the authorization numbers of the claim and of a renumbered line', () => {
  const { corrected, segments } = correct((draft) => draft.lines.shift(), { text: FILE.replace('NTE|ADD|RAPID', 'REF|G1|A-2') });
  assert.deepEqual(segments.filter((segment) => /^(REF\|G1|LX)/.test(segment)), ['REF|G1|A-1', 'LX|1', 'REF|G1|A-2']);
  assert.deepEqual(corrected.insurance[0].preAuthRef, ['A-1']);
  assert.equal(corrected.supportingInfo.find(({ valueString }) => valueString === 'REF*G1*A-2').category.coding[0].code, 'line-1/REF-G1');
});

test('the correction of a rejected claim keeps its frequency', () => {
  const { segments } = correct(() => {}, { isOnFile: false });
  assert.ok(segments.includes('CLM|C-1|150|||11>B>1|Y'));
  assert.ok(!segments.some((segment) => segment.startsWith('REF|F8')));
});

test('no stale copy remains if the 837 cannot be read', () => {
  assert.deepEqual(correct(() => {}, { text: '' }).corrected.supportingInfo, [CLAIM.supportingInfo[0]]);
});

test('an 837 that the correction omits is detected', () => {
  assert.deepEqual([FILE, '', 'not X12', FILE.replace('CLM|', 'XXX|')].map((text) => omits837(CLAIM, text)), [false, true, true, true]);
  assert.equal(omits837({ supportingInfo: [CLAIM.supportingInfo[0]] }, ''), false);
  assert.equal(omits837({ supportingInfo: [CLAIM.supportingInfo[3], CLAIM.supportingInfo[3]] }, FILE), true);
});

test('a FHIR claim keeps other code systems, references and lines without a charge', () => {
  const snomed = { coding: [{ system: 'http://snomed.info/sct', code: '185349003', display: 'Check-up' }] };
  const claim = { resourceType: 'Claim', id: 'old', total: usd(80), diagnosis: [{ sequence: 4, diagnosisReference: { reference: 'Condition/c' } }],
    item: [{ sequence: 2, productOrService: snomed, diagnosisSequence: [4] }] };
  const { corrected, errors } = correct(() => {}, { claim, text: '' });
  assert.deepEqual(errors, {});
  assert.deepEqual([corrected.item, corrected.total], [[{ sequence: 1, productOrService: snomed, diagnosisSequence: [1] }], usd(80)]);
  assert.deepEqual(correct((draft) => { draft.diagnoses[0].code = 'Z0000'; }, { claim, text: '' }).corrected.diagnosis,
    [{ sequence: 1, diagnosisCodeableConcept: concept(ICD_10_CM, 'Z00.00') }]);
});

test('a total that differs from the sum of the lines changes only with a charge', () => {
  const options = { claim: { ...CLAIM, total: usd(279.16) }, text: '' };
  assert.deepEqual(correct((draft) => { draft.memberId = 'W2'; }, options).corrected.total, usd(279.16));
  assert.deepEqual(correct((draft) => { draft.lines[1].charge = '60'; }, options).corrected.total, usd(160));
  assert.deepEqual(correct((draft) => { draft.lines.pop(); }, options).corrected.total, usd(100));
});

test('an appeal contests the refused part of a split claim, and refers only to an entry on its card', () => {
  const denied = { response: 'ClaimResponse/denied', charge: '40', paid: '0', adjustments: [{ group: 'CO', reason: '50', amount: '40' }] };
  const paid = { response: 'ClaimResponse/paid', charge: '500', paid: '300', lines: [{ adjustments: [{ group: 'CO', reason: '45', amount: '200' }] }] };
  const claim = { card: 'k', decisions: [denied, paid] };
  const storedOn = (card) => ({ entries: new Map([denied, paid].map(({ response }, index) => [response, { card, type: 'ClaimResponse', id: `r${index}` }])) });
  assert.deepEqual([storedOn('k'), storedOn('linked'), { entries: new Map() }].map((account) => appealedResponse(claim, account)), ['ClaimResponse/r0', undefined, undefined]);
});

test('each invalid value has a message', () => {
  const { errors } = correct((draft) => {
    draft.memberId = 'W1~NM1';
    draft.diagnoses = [{ ...draft.diagnoses[0], code: 'cough' }];
    Object.assign(draft.lines[0], { code: '9921', modifiers: '2', units: '0', charge: '1,000', place: 'office', start: '2026-04-02', end: '2026-03-01', pointers: '1 1' });
  });
  assert.deepEqual(Object.keys(errors).sort(), ['diagnosis-1-code',
    ...['charge', 'code', 'end', 'modifiers', 'place', 'pointers', 'start', 'units'].map((name) => `line-1-${name}`), 'line-2-pointers', 'memberId']);
});

test('amounts are exact and unambiguous', () => {
  assert.equal(totalOf({ lines: [{ charge: '0.1' }, { charge: '0,20' }, { charge: '' }] }), '0.30');
  assert.equal(totalOf({ lines: [{ charge: '1,000' }] }), undefined);
  assert.deepEqual(['12,5', '1,000', '1.000,00', '-1', '1e3', ''].map(parseAmount), ['12.5', '', '', '', '', '']);
  assert.deepEqual(['.05', '007', '.'].map(parseAmount), ['0.05', '7', '']);
  assert.deepEqual(['100', '100.00', '0.00', '-10.50', '0.05'].map((amount) => money(amount, 'USD')), [100, 100, 0, -10.5, 0.05].map(usd));
});

test('only a payment has an amount that other programs count as money', () => {
  const build = (type) => actionResource({ type, claim: 'c', currency: 'USD', date: TODAY, amount: '20.10' }, 'id', TODAY);
  assert.deepEqual([build('patient-payment').paymentAmount, build('patient-payment').detail[0].amount], [usd(20.1), usd(20.1)]);
  const { paymentAmount, detail: [{ amount, extension }] } = build('patient-write-off');
  assert.deepEqual([paymentAmount, amount, extension[0].valueMoney], [usd(0), undefined, usd(20.1)]);
});

test('reasons are described for the claim and for each line', () => {
  const adjustment = (group, code, value) => ({ category: concept('groups', group), reason: concept('reasons', code), amount: usd(value) });
  const response = {
    adjudication: [adjustment('CO', '999', 5)], processNote: [{ number: 1, text: 'Send the note.' }],
    item: [{ itemSequence: 2, noteNumber: [1], adjudication: [adjustment('CO', '197', 50)], extension: [{ url: `${X12}segment`, valueString: 'LQ*HE*M62' }] }],
  };
  const { general, byLine } = payerReasons({ state: 'denied', responses: ['r'] }, { entries: new Map([['r', { resource: response }]]) });
  assert.deepEqual(general, ['Reason code CO 999: $5.00']);
  assert.deepEqual(byLine.get(2), ['Prior authorization is missing (CO 197): $50.00', 'The authorization number is missing or wrong (M62)', 'Send the note.']);
  const rejection = { status: 'active', outcome: 'error', error: [{ code: concept(`${X12}claim-status`, 'A7:255') }] };
  assert.deepEqual(payerReasons({ state: 'rejected', replies: [{ resource: rejection }] }, {}).general, ['Information is invalid: diagnosis code (A7:255)']);
  assert.equal(describeReason('CO', 'constructor'), 'CO constructor');
});

test('the service describes each reason code as the page does, and no code of a payer’s own', async () => {
  const adjudication = [...Object.keys(adjustmentReasons), '999'].map((code) => ({ category: concept('groups', 'CO'), reason: concept('reasons', code) }));
  const own = { resourceType: 'ClaimResponse', adjudication: [{ category: { text: 'denial' }, reason: concept('https://payer.example', '45') }], payment: { amount: usd(-5) } };
  const [all, reversal] = await readResources(server, [{ resourceType: 'ClaimResponse', adjudication }, own]);
  assert.deepEqual(all.reading.details, [...Object.keys(adjustmentReasons).map((code) => describeReason('CO', code)), 'reason code CO 999']);
  assert.deepEqual(reversal.reading.details.slice(0, 2), ['reverses an earlier decision', 'reason code 45']);
});

test('a statement has the payments that went to the patient, except those for a replaced claim', () => {
  const record = new Record({ cards: [{ card: 'k', parties: [], flags: [], sections: {} }] });
  const claim = (state, amount) => ({ claim: 'Claim/c', state, sources: [], appeals: [], adjustments: [{ group: 'PR', reason: '100', amount }, { group: 'PR', reason: '3', amount: '5' }] });
  const account = { currency: 'USD', debtors: [{ kind: 'patient', balance: '65' }], postings: [], claims: [claim('replaced', '10'), claim('paid-in-part', '60')] };
  assert.equal(statementOf(withEntries([account], record), record, {}).visits[0].paidToPatient, '60');
});

test('a statement asks only for the patient’s share of one provider’s ordinary claims', () => {
  const providers = { a: '1', b: '1', secret: '1', other: '2' };
  const entries = Object.entries(providers).map(([id, npi]) => ({ type: 'Claim', id, resource: { resourceType: 'Claim', id, provider: { identifier: { value: npi }, display: 'Clinic' } } }));
  const record = new Record({ cards: [{ card: 'k', parties: [], flags: [], sections: { billing: { entries, unconfirmed: [] } } }] });
  const posting = (id, kind, debtor, amount, reverses) => ({ id, kind, debtor: { kind: debtor }, amount, reverses });
  const account = (id) => ({
    currency: 'USD', incomplete: id === 'secret', debtors: [{ kind: 'payer', balance: '20.00' }, { kind: 'patient', balance: '0.10' }],
    claims: [{ claim: `Claim/${id}`, card: 'k', entry: id, confidential: id === 'secret', sources: [], appeals: [] }],
    postings: [posting('1', 'charge', 'payer', '100.00'), posting('2', 'payment', 'payer', '-70.00'), posting('3', 'transfer', 'patient', '10.00'),
      posting('4', 'payment', 'patient', '-9.90'), posting('5', 'adjustment', 'payer', '-20.00'), posting('6', 'reversal', 'payer', '20.00', '5')],
  });
  const groups = statementGroups(withEntries(Object.keys(providers).map(account), record), record);
  assert.deepEqual(groups.map((group) => group.length), [3, 1]);
  const ordinary = statementOf(groups[0], record, {});
  assert.deepEqual(ordinary.totals, { charge: '200.00', insurerPaid: '140.00', adjusted: '0.00', pending: '40.00', patientPaid: '19.80', due: '0.20' });
  const all = statementOf(groups[0], record, { withConfidential: true });
  assert.deepEqual([ordinary.isIncomplete, all.isIncomplete, all.totals.due], [false, true, '0.30']);
  const secret = withEntries([account('secret')], record);
  assert.deepEqual([{}, { withConfidential: true }].map((options) => statementOf(secret, record, options).provider), ['', 'Clinic']);
});

test('a claim has the state and the payments of its account, unless entries of the account are missing', () => {
  const shown = (state, incomplete) => {
    const row = rowOf({ stored: { type: 'Claim', resource: {} }, replies: [], state, paid: '70.50', currency: 'USD' }, { incomplete });
    return [claimState(row), amountPaid(row)];
  };
  assert.deepEqual([shown('paid-in-part', false), shown('paid-in-part', true), shown('replaced', true)], [['paid-in-part', '$70.50'], ['unknown', ''], ['replaced', '']]);
});

test('German has one term for a claim and one for billing it', () => {
  // A claim is a "Rechnung". "Abrechnung" names only billing as a whole, as the label of a tab, a section or a purpose.
  const otherTerms = /(?<!(billing|HPAYMT): ')\bAbrechnung(en)?\b|\b[Bb]erechnet\b/;
  const files = readdirSync('.', { recursive: true }).filter((name) => /(words|reasons)\.js$/.test(name));
  assert.ok(files.length > 5);
  assert.deepEqual(files.flatMap((name) => readFileSync(name, 'utf8').split('\n')).filter((line) => otherTerms.test(line)), []);
});

test('the state of a claim is not guessed if its account could not be read', () => {
  const stateOf = (status, replies) => claimState({ claim: { type: 'Claim', resource: { status } }, replies, isUnavailable: true });
  const denial = { type: 'ClaimResponse', resource: { status: 'active' } };
  assert.deepEqual([stateOf('active', [denial]), stateOf('active', []), stateOf('cancelled', [])], ['unavailable', 'unavailable', 'voided']);
});
