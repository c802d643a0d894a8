// Tests the history of a record: its differences, and the merging of the pages of linked cards.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { server } from './chart-service.mjs';
import { consentResource, exclusion, guardianPermit, OPT_OUT, organizationPermit } from './consent-terms.js';
import { describeVersion, parseStructures } from './format/elements.js';
import { describeConsent, describeHandover } from './history-events.js';
import { HistoryLoader } from './history-loader.js';
import { readResources } from './readings.js';
import { localUser } from './reads.js';

const structures = parseStructures(readFileSync('format/r4.txt', 'utf8'));

const twiceDaily = { repeat: { frequency: 2, period: 1, periodUnit: 'd' } };
const dosage = (dose) => ({ timing: twiceDaily, doseAndRate: [{ doseQuantity: { value: dose, unit: 'mg' } }] });
const medicine = (...doses) => ({ resourceType: 'MedicationRequest', id: 'm', status: 'active', medicationCodeableConcept: { text: 'Ramipril' }, dosageInstruction: doses.map(dosage) });

/** Returns the rows for the versions of one entry, which are given oldest first. */
async function rowsOf(...resources) {
  const versions = await readResources(server, resources);
  const changes = versions.map((version, at) => ({ card: 'a', at, entries: [{ ...version, previous: versions[at - 1] }] })).reverse();
  const loader = new HistoryLoader({ ask: async () => ({ changes }) }, ['a'], structures);
  await loader.loadOlder();
  return loader.rows;
}

const changed = async (before, after) => (await rowsOf(before, after))[0].differences.map((each) => Object.values(each).join(' | '));

test('a new dose is told as before and after', async () => {
  const rows = await rowsOf(medicine(5), { ...medicine(10), meta: { source: 'x' } });
  assert.deepEqual(rows[0].differences, [{ field: 'Dosage', before: '5 mg twice daily', after: '10 mg twice daily' }]);
  assert.deepEqual(rows.map((each) => [each.at, each.isNew, each.differences.length]), [[1, false, 1], [0, true, 0]]);
  assert.deepEqual(await changed(medicine(5), medicine(5, 10)), ['Dosage | 5 mg twice daily | 5 mg twice daily; 10 mg twice daily']);
});

test('a reference range reads as in the results', async () => {
  const result = (high) => ({ resourceType: 'Observation', id: 'k', referenceRange: [{ low: { value: 3.5, unit: 'mmol/L' }, high: { value: high, unit: 'mmol/L' } }] });
  assert.deepEqual(await changed(result(5), result(5.1)), ['Reference range | 3.5–5 mmol/L | 3.5–5.1 mmol/L']);
});

test('numbers that the service has no text for keep their labels', async () => {
  const order = (frequency) => ({ resourceType: 'ServiceRequest', id: 's', occurrenceTiming: { repeat: { ...twiceDaily.repeat, frequency } } });
  assert.deepEqual(await changed(order(2), order(3)), ['Occurrence | Frequency: 2, Period: 1, Period unit: d | Frequency: 3, Period: 1, Period unit: d']);
  const panel = (limit) => ({ resourceType: 'Observation', id: 'p', component: [{ referenceRange: [{ [limit]: { value: 5 } }] }] });
  assert.deepEqual(await changed(panel('low'), panel('high')), ['Component | Low: 5 | High: 5']);
});

test('the details keep every dosage below their common text', async () => {
  const [version] = await readResources(server, [medicine(5, 10)]);
  const nodes = describeVersion(version, structures).filter((node) => node.key === 'dosageInstruction');
  assert.deepEqual(nodes.map((node) => [node.text, node.children.map((child) => child.value)]), [[version.dosage, [dosage(5), dosage(10)]]]);
});

test('the history shows a change that the formatted value would hide', async () => {
  const edited = (before, after) => changed({ ...medicine(5), ...before }, { ...medicine(5), ...after });
  const drug = (code) => ({ medicationCodeableConcept: { text: 'Ramipril', coding: [{ code }] } });
  assert.deepEqual(await edited(drug('1'), drug('2')), ['Medication | Ramipril, 1 | Ramipril, 2']);
  assert.deepEqual(await edited({ medicationReference: { reference: 'Medication/1' } }, { medicationReference: { reference: 'Medication/2' } }), ['Medication | Medication/1 | Medication/2']);
  assert.deepEqual(await edited({}, { modifierExtension: [{ url: 'https://example.org/void', valueBoolean: true }] }), ['Modifier extension: void |  | yes']);
  const url = 'http://hl7.org/fhir/5.0/StructureDefinition/extension-MedicationRequest.effectiveDosePeriod';
  assert.match((await edited({}, { extension: [{ url, valuePeriod: { start: '2020-03-04' } }] }))[0], /^Period of use \| .*Mar 4, 2020/);
});

test('the history says what each version of a link or an identity decision did', async () => {
  const links = (...others) => ['own', ...others].map((id) => ({ type: 'seealso', other: { reference: `Patient/${id}` } }));
  const decision = (kind) => [{ url: `https://countersign.health/${kind}-person`, valueReference: { reference: 'Patient/b' } }];
  const linkChanges = async (...versions) => (await rowsOf(...versions.map((fields) => ({ resourceType: 'Patient', id: 'p', ...fields }))))
    .reverse().map((each) => each.linkChange);
  const different = { extension: decision('different'), link: links() };

  assert.deepEqual(await linkChanges({ link: links('b', 'c') }, { link: links('b') }, { link: links() }), ['added', 'removed', 'removed']);
  assert.deepEqual(await linkChanges(different, { extension: decision('same'), link: links('b') }, different), ['different', 'added', 'different']);
  assert.deepEqual(await linkChanges(different, { link: links() }), ['different', 'withdrawn']);
  // The history shows the differences of a Patient that has or had any other data.
  assert.deepEqual(await linkChanges({ name: [{ family: 'Weber' }], link: links('b') }, { link: links() }), [undefined, undefined]);
  assert.deepEqual(await linkChanges({ link: links('b'), deceasedBoolean: true }), [undefined]);
});

const change = (at) => ({ at, entries: [{ type: 'Basic', id: 'b', resource: { resourceType: 'Basic' } }] });

/** Serves the pages of each card. A page that is an Error fails once, and the next request gets the following page. */
function pagedServer(pagesByCard) {
  const requests = [];
  const ask = async (path) => {
    requests.push(path);
    const pages = pagesByCard[path.split('/')[3]];
    const changes = pages.shift();
    if (changes instanceof Error) throw changes;
    return { changes, next: pages.length > 0 ? path : undefined };
  };
  return { ask, requests };
}

const times = (loader) => loader.rows.map((row) => row.at);

test('no change is shown before a newer one of a linked card that is not loaded yet', async () => {
  const pages = pagedServer({ a: [[9, 8].map(change), [6, 5].map(change), [change(1)]], b: [[7, 4].map(change), [change(2)]] });
  const loader = new HistoryLoader(pages, ['a', 'b'], structures);
  for (const [expected, requests] of [[[9, 8], 2], [[9, 8, 7, 6, 5], 3], [[9, 8, 7, 6, 5, 4], 4], [[9, 8, 7, 6, 5, 4, 2, 1], 5]]) {
    assert.equal(loader.isComplete, false);
    await Promise.all([loader.loadOlder(), loader.loadOlder()]);
    assert.deepEqual([times(loader), pages.requests.length], [expected, requests]);
  }
  assert.equal(loader.isComplete, true);
});

test('changes without content neither end the history nor hold back their card', async () => {
  const erasure = { at: 9, erasure: { wholeCard: false }, entries: [] };
  const loader = new HistoryLoader(pagedServer({ a: [[{ at: 10, entries: [] }], [{ entries: [] }, erasure]], b: [[change(7)]] }), ['a', 'b'], structures);
  await loader.loadOlder();
  assert.deepEqual([times(loader), loader.rows[0], loader.isComplete], [[9, 7], erasure, true]);
});

test('a failed page is loaded again, and no change is lost or repeated', async () => {
  const loader = new HistoryLoader(pagedServer({ a: [[change(3)]], b: [new Error('unavailable'), [change(4)]] }), ['a', 'b'], structures);
  await assert.rejects(loader.loadOlder(), /unavailable/);
  assert.deepEqual([times(loader), loader.isComplete], [[], false]);
  await loader.loadOlder();
  assert.deepEqual([times(loader), loader.isComplete], [[4, 3], true]);
});

test('the history of an entry asks only for its versions', async () => {
  const pages = pagedServer({ a: [[change(1)]] });
  await new HistoryLoader(pages, ['a'], structures, { type: 'Basic', id: 'b' }).loadOlder();
  assert.match(pages.requests.join(), /^\/v1\/cards\/a\/chart\/history\?zone=[^&]+&entry=Basic%2Fb$/);
});

const consortium = { name: (id) => id.toUpperCase(), names: (ids) => ids.join(', ').toUpperCase() };

test('the history says what a Consent states, and that it ended', async () => {
  const consent = (terms, more) => ({ ...consentResource('p', terms), id: 'c', ...more });
  const told = async (...versions) => (await rowsOf(...versions)).reverse().map((row) => Object.values(describeConsent(row, consortium) ?? {}).join(' '));

  assert.deepEqual(await told(consent(exclusion('clinic')), consent(exclusion('clinic'), { status: 'inactive' })), ['Exclusion of CLINIC recorded', 'Exclusion of CLINIC ended']);
  assert.deepEqual(await told(consent(OPT_OUT), consent(OPT_OUT, { provision: undefined })), ['Opt-out from sharing recorded', 'Opt-out from sharing changed']);
  assert.deepEqual(await told(consent(organizationPermit('clinic', {}))), ['Consent for CLINIC recorded']);
  assert.deepEqual(await told(consent(guardianPermit('maria', 'R'))), ['Access to restricted entries for maria recorded']);
  const { provision } = organizationPermit('clinic', {});
  assert.deepEqual(await told(consent({ provision: { ...provision, purpose: [{ code: 'ETREAT' }] } })), ['Emergency access for CLINIC recorded']);
  // A refusal of treatment, a draft and a refusal with exceptions are not opt-outs.
  for (const more of [{ scope: { coding: [{ code: 'adr' }] } }, { status: 'draft' }, { provision: { type: 'deny', provision: [provision] } }]) {
    assert.deepEqual(await told(consent(OPT_OUT, more)), ['']);
  }
});

test('a handover is one row that names the parties, and hides no other entry', async () => {
  const extension = [{ url: 'https://countersign.health/handover-cause', valueCode: 'restriction' }];
  const author = { type: 'Organization', id: 'o', resource: { resourceType: 'Organization', extension } };
  const handover = (entries) => ({ handover: { added: ['lab'], removed: ['clinic'] }, entries });
  const loader = new HistoryLoader(pagedServer({ a: [[handover([author]), handover([]), handover(change(1).entries)]] }), ['a'], structures);
  await loader.loadOlder();
  assert.deepEqual(loader.rows.map((row) => row.type ?? 'handover'), ['handover', 'handover', 'handover', 'Basic']);
  assert.deepEqual(describeHandover(loader.rows[0], consortium),
    { title: 'LAB joined the record; CLINIC removed from the record', cause: 'Because a sharing restriction began or ended.' });
});

test('the access log names the patient by her role, and everyone else by user ID', () => {
  const users = (view) => ['patient', 'guardian', 'staff'].map((actor) => localUser({ organization: 'ward', subject: `id-${actor}`, actor }, { consortium, ...view }));
  assert.deepEqual(users({ claims: {} }), ['The patient, through WARD', 'id-guardian, WARD (guardian)', 'id-staff, WARD']);
  assert.equal(users({ isPatient: true, claims: { sub: 'id-patient' } })[0], 'You, WARD (patient)');
});
