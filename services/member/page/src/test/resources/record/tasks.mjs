// Tests the daily tasks: what each one writes, and what the chart shows afterward.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { newVersion } from './change.js';
import { recordOf, server } from './chart-service.mjs';
import { isRestricted, loadEvidence } from './clinical-warnings/drafts.js';
import { documentRows } from './documents/tab.js';
import { loadUnlessAbandoned } from './editing/actions.js';
import { doseChange, doseValues, exceedsForm } from './editing/dose.js';
import { contextOf } from './editing/forms.js';
import { checkRange, checkValue, corrected, parseSigned, relabeledLimits, result, resultValues } from './editing/results.js';
import { dosage } from './editing/resources.js';
import { retractionOf } from './editing/retraction.js';
import { settlementOf } from './editing/settle-forms.js';
import { stop } from './editing/status-forms.js';
import { scopeOf, tasksFor } from './editing/tasks.js';
import { confirmed, dated, ended, newVersions, resolutionOf, settledWithin, stopped } from './editing/versions.js';
import { changesOf, leavesConflict, submissionOf } from './editing/writes.js';
import { summarize, withoutStamp } from './entries.js';
import { parseWithPrecision } from './format/decimals.js';
import { typeName } from './format/type-name.js';
import { withReadings } from './proposals.js';
import { readDrafts, readResources } from './readings.js';
import { Record } from './record.js';

const HL7 = 'http://terminology.hl7.org/CodeSystem';
const RESTRICTED = { security: [{ system: `${HL7}/v3-Confidentiality`, code: 'R' }] };
const OWN = { url: 'https://example.org/own', valueString: 'kept' };
const OVERRIDE = { url: 'https://countersign.health/warning-override', extension: [{ url: 'reason', valueString: 'Known' }] };
const subject = { reference: 'Patient/p' };

const context = () => ({ user: { display: 'Dr. Orr' }, now: new Date(), stored: ({ resource }) => resource, once: (request) => request(), patient: subject });

/** Each entry is a list of its author, its resource and optionally its version. */
const card = (id, entries, parties = ['clinic']) => ({
  card: id,
  organization: 'clinic',
  parties,
  flags: [],
  sections: {
    medical: { unconfirmed: [], entries: entries.map(([author, resource, version = 'v1']) => ({ type: resource.resourceType, id: resource.id, version, author, resource })) },
  },
});

/** The view records the paths of its requests. */
async function viewOf(cards) {
  const requests = [];
  const ask = (path, options) => {
    requests.push(path);
    return server.ask(path, options);
  };
  return { cards, requests, record: await recordOf(cards), server: { ask }, claims: { scope: 'cards:read cards:write' }, consortium: { writes: () => true, name: (id) => id } };
}

/** Returns the view of the record once some writes are committed. */
const viewAfter = (view, writes) => viewOf(view.cards.map(({ card: id, parties, sections }) => {
  const written = writes.filter((each) => each.card === id).map(({ resource }) => ['clinic', resource, crypto.randomUUID()]);
  const kept = sections.medical.entries.filter((each) => !written.some(([, resource]) => resource.resourceType === each.type && resource.id === each.id));
  return card(id, [...kept.map(({ author, resource, version }) => [author, resource, version]), ...written], parties);
}));

const recordAfter = async (view, writes) => (await viewAfter(view, writes)).record;
const chart = (...entries) => viewOf([card('a', entries)]);
const read = async (resource) => (await readResources(server, [resource]))[0];
const groupsOf = (record, list) => record.lines(list).map(({ reading }) => reading.group).sort();
const writesOf = (task, entry, view, update, values = {}) => newVersions(scopeOf(task, entry, view).entries, update)(values, context());

const allergy = (id, more) => ({
  resourceType: 'AllergyIntolerance', id, code: { text: 'Penicillin' }, clinicalStatus: { coding: [{ code: 'active' }] }, criticality: 'high',
  reaction: [{ manifestation: [{ text: `Reaction ${id}` }] }], ...more,
});

test('each way of ending an allergy ends the entries of all organizations', async () => {
  const view = await chart(['a', allergy('1', { extension: [OWN, { url: 'https://countersign.health/uncertainty' }] })], ['b', allergy('2')]);
  const [line] = view.record.lines('allergies');
  for (const [outcome, groups] of [['resolved', ['past']], ['refuted', ['past']], ['mistaken', []]]) {
    const writes = writesOf('end', line, view, ended, { outcome, reason: 'Test dose' });
    assert.deepEqual(groupsOf(await recordAfter(view, writes), 'allergies'), groups, outcome);
    const { resource } = writes.find((each) => each.resource.id === '1');
    assert.deepEqual([resource.extension, resource.criticality, resource.note[0].authorString], [[OWN], 'high', 'Dr. Orr']);
    assert.equal('clinicalStatus' in resource, outcome !== 'mistaken');
  }
});

test('a confirmed allergy loses its label and its generated narrative, and can only be ended', async () => {
  const unconfirmed = { verificationStatus: { coding: [{ code: 'unconfirmed' }] }, text: { status: 'generated', div: '<div>Unconfirmed</div>' } };
  const view = await chart(['a', allergy('1', unconfirmed)], ['b', allergy('2', unconfirmed)]);
  const [line] = view.record.lines('allergies');
  assert.deepEqual(tasksFor(line, view), ['confirm', 'end']);
  const after = await viewAfter(view, writesOf('confirm', line, view, confirmed, { comment: 'Skin test' }));
  const [next] = after.record.lines('allergies');
  assert.deepEqual([next.reading.labels, next.reading.notes, next.resource.text], [[], ['Confirmed by Dr. Orr: Skin test'], undefined]);
  assert.deepEqual(tasksFor(next, after), ['end']);
});

test('an entry that cannot be changed is named, and the conflict is predicted', async () => {
  for (const cards of [
    [card('a', [['a', allergy('1')], ['b', allergy('2', { meta: RESTRICTED })]])],
    [card('a', [['a', allergy('1')]]), card('b', [['b', allergy('2')]], ['b'])],
  ]) {
    const view = await viewOf(cards);
    const [line] = view.record.lines('allergies');
    assert.deepEqual(scopeOf('end', line, view).locked.map(({ id }) => id), ['2']);
    assert.ok(await leavesConflict(view, line, writesOf('end', line, view, ended, { outcome: 'refuted' })));
  }
});

test('the service is asked about a conflict only if the task leaves an entry of the line as it is', async () => {
  const view = await chart(['a', allergy('1')], ['b', allergy('2')]);
  const [line] = view.record.lines('allergies');
  const writes = writesOf('end', line, view, ended, { outcome: 'refuted' });
  assert.deepEqual([await leavesConflict(view, line, writes), view.requests], [false, []]);
  assert.deepEqual([await leavesConflict(view, line, writes.slice(1)), view.requests.length], [true, 1]);
});

test('a new version replaces the version that was shown, even if a further page has brought a newer one', async () => {
  const shown = { card: 'a', type: 'AllergyIntolerance', id: '1', version: 'v1', resource: allergy('1') };
  const bases = [];
  const view = { record: { entries: [{ ...shown, version: 'v2' }] }, server: { ask: async (path, { body }) => ({ change: bases.push(body.bases) }) } };
  await submissionOf(view, [shown], 'a test', [shown])();
  await (await newVersion(view, shown, 'a test', (resource) => resource))();
  assert.deepEqual(bases, Array(2).fill({ 'AllergyIntolerance/1': 'v1' }));
});

test('the evidence of a warning is loaded, and counts as restricted if that fails', async () => {
  const warning = { kind: 'allergy', evidence: [{ card: 'a', type: 'AllergyIntolerance', id: '1' }] };
  const isRestrictedWith = async (readPage) => {
    const record = new Record({ cards: [card('a', [])], more: { AllergyIntolerance: '/next' } }, readPage);
    await loadEvidence([warning], record);
    return isRestricted(warning, record);
  };
  assert.equal(await isRestrictedWith(async () => ({ cards: [card('a', [['a', allergy('1')]])] })), false);
  assert.equal(await isRestrictedWith(() => Promise.reject(new Error('unavailable'))), true);
});

test('the entries of all refused changes are read with one request', async () => {
  const view = await chart();
  const report = (...names) => ({ card: 'a', entries: names.map((text) => ({ resource: allergy('1', { code: { text } }) })) });
  const reports = await withReadings([report('Latex'), { card: 'a' }, report('Egg', 'Soy')], (drafts) => readDrafts(view, drafts));
  assert.deepEqual([reports.map(({ entries }) => entries.map(({ reading }) => reading.title)), view.requests.length], [[['Latex'], [], ['Egg', 'Soy']], 1]);
});

test('resources that exceed the limits of one request are read in several', async () => {
  const batches = async (resources) => {
    const sizes = [];
    await readResources({ ask: async (path, { body }) => ({ entries: body.resources.map(() => ({})), count: sizes.push(body.resources.length) }) }, resources);
    return sizes;
  };
  assert.deepEqual(await batches([]), []);
  assert.deepEqual(await batches(Array(1001).fill(allergy('1'))), [1000, 1]);
  assert.deepEqual(await batches(Array(3).fill(allergy('1', { note: [{ text: 'x'.repeat(1_200_000) }] }))), [2, 1]);
});

test('writes are split by card and label, and a change is sent only after the previous one is committed', async () => {
  const writes = [{ card: 'a', resource: allergy('1') }, { card: 'a', resource: allergy('2', { meta: RESTRICTED }) }, { card: 'b', resource: allergy('3') }];
  assert.equal(changesOf(writes).length, 3);
  const submit = (report) => {
    let count = 0;
    const ask = async (path) => (path.endsWith('/changes') ? { change: `change ${count += 1}` } : report);
    return submissionOf({ server: { ask }, record: {} }, writes, 'a test')();
  };
  assert.equal(await submit({ final: true, state: 'committed' }), 'change 3');
  assert.equal(await submit({ final: true, state: 'refused' }), 'change 1');
  await assert.rejects(submit({ final: false }), { status: 504 });
});

test('a saved entry is tagged once as entered on the page, and keeps its labels and other tags', async () => {
  const origin = { system: 'https://countersign.health/entry-origin', code: 'record-page' };
  const meta = { ...RESTRICTED, tag: [{ system: 'urn:ehr', code: 'imported' }, origin] };
  const sent = [];
  const ask = async (path, { body }) => ({ change: sent.push(body.entries[0].resource.meta) });
  await submissionOf({ server: { ask }, record: {} }, [{ card: 'a', resource: allergy('1') }], 'a test')();
  await submissionOf({ server: { ask }, record: {} }, [{ card: 'a', resource: allergy('2', { meta }) }], 'a test')();
  assert.deepEqual(sent, [{ tag: [origin] }, meta]);
});

const daily = (value, more) => ({ timing: { repeat: { frequency: 1, period: 1, periodUnit: 'd' } }, doseAndRate: [{ doseQuantity: { value, unit: 'mg' } }], ...more });
const medicine = (resourceType, id, more) => ({ resourceType, id, status: 'active', subject, medicationCodeableConcept: { text: 'Warfarin' }, ...more });
const order = (id, more) => medicine('MedicationRequest', id, { intent: 'order', authoredOn: '2020-01-01', dosageInstruction: [daily(5)], ...more });
const statement = (id, more) => medicine('MedicationStatement', id, { effectiveDateTime: '2020-02-01', dosage: [daily(5)], ...more });

async function changeDose(view, values = {}) {
  const line = view.record.lines('medications').find(({ reading }) => reading.group === 'current');
  const writes = await doseChange(line, view, { ...doseValues(line, Date.now()), dose: '2', ...values }, context());
  return { writes, next: writes[0].resource, after: await recordAfter(view, writes) };
}

test('a dose change keeps the level of a restricted change whose entry lacks that label', async () => {
  for (const [meta, level] of [[undefined, 'R'], [RESTRICTED, 'V']]) {
    const stored = card('a', [['clinic', order('1', { meta })]]);
    stored.sections.medical.entries[0].restricted = level;
    const view = await viewOf([stored]);
    const [line] = view.record.lines('medications');
    const writes = await doseChange(line, view, { ...doseValues(line, Date.now()), dose: '2' }, contextOf(view));
    assert.deepEqual(writes.map(({ resource }) => resource.meta?.security.map(({ code }) => code)), [[level], [level]]);
  }
});

test('after a dose change the chart has one current medication, and the old dose is past', async () => {
  const today = new Date().toISOString().slice(0, 10);
  for (const entries of [
    [['a', order('1')]],
    [['a', order('1', { authoredOn: today, meta: { source: 'urn:ehr' } })]],
    [['a', statement('1')]],
    [['a', order('1')], ['b', statement('2')], ['c', order('3', { meta: { source: 'urn:ehr' } })]],
    [['a', order('1', { dosageInstruction: [daily(9)], authoredOn: '2019-01-01' })], ['a', order('2', { priorPrescription: { reference: 'MedicationRequest/1' } })]],
  ]) {
    const { after } = await changeDose(await chart(...entries));
    const [current, ...others] = after.lines('medications').filter(({ reading }) => reading.group !== 'past');
    assert.deepEqual([others, current.reading.group, current.reading.labels, current.line.members.length], [[], 'current', [], 1]);
    assert.match(summarize(current.reading), /^2 mg once daily/);
    assert.ok(after.lines('medications').some(({ reading }) => /^stopped · 5 mg once daily · Dose changed/.test(summarize(reading))));
  }
});

test('a dispense of the old dose does not contradict the new one', async () => {
  const dispense = medicine('MedicationDispense', '2', { status: 'completed', whenHandedOver: new Date(Date.now() - 2e8).toISOString(), dosageInstruction: [daily(5)] });
  const { after, writes } = await changeDose(await chart(['a', order('1')], ['b', dispense]));
  const [line] = after.lines('medications');
  assert.deepEqual([writes.at(-1).resource.resourceType, line.reading.group, line.line.conflicts, line.id], ['DetectedIssue', 'current', [], writes[0].resource.id]);
});

test('a dose change has no writes if the service cannot tell whether a dispense contradicts it', async () => {
  const view = await chart(['a', order('1')], ['b', medicine('MedicationDispense', '2', { status: 'completed', whenHandedOver: new Date().toISOString(), dosageInstruction: [daily(5)] })]);
  await assert.rejects(changeDose({ ...view, server: { ask: () => Promise.reject(new Error('unavailable')) } }), /unavailable/);
});

/** Returns the view after a dose change of some entries. Its history has the versions before that change. */
async function viewAfterDoseChange(...entries) {
  const view = await chart(...entries);
  const { writes } = await changeDose(view);
  const versionsOf = (path) => [...writes.map(({ resource }) => resource), ...entries.map(([, resource]) => resource)].filter(({ id }) => path.endsWith(`%2F${id}`));
  return { ...await viewAfter(view, writes), server: { ask: async (path) => ({ changes: versionsOf(path).map((resource) => ({ entries: [{ resource }] })) }) } };
}

test('retracting a dose change restores all of its predecessors in the same change', async () => {
  const before = [order('1', { extension: [OWN] }), statement('2')];
  const view = await viewAfterDoseChange(['a', before[0]], ['b', before[1]]);
  const writes = (await retractionOf(view.record.lines('medications')[0], view)).writes({ restore: 'on' }, context());
  assert.deepEqual([changesOf(writes).length, writes[0].resource.status], [1, 'entered-in-error']);
  assert.deepEqual(writes.slice(1).map(({ resource }) => resource).sort((one, other) => one.id - other.id), before);
  assert.deepEqual(groupsOf(await recordAfter(view, writes), 'medications'), ['current']);
});

test('retracting a dose change does not restore another drug that ended at the same instant', async () => {
  const view = await viewAfterDoseChange(['a', order('1')]);
  const old = view.record.of('MedicationRequest').find(({ id }) => id === '1').resource;
  const after = await viewAfter(view, [{ card: 'a', resource: { ...old, id: '9', medicationCodeableConcept: { text: 'Digoxin' } } }]);
  const { scope } = await retractionOf(after.record.lines('medications').find(({ resource }) => resource.status === 'active'), { ...after, server: view.server });
  assert.deepEqual([scope.entries.map(({ id }) => id), scope.locked], [['1'], []]);
});

test('a stop replaces a planned end, and keeps an earlier one', () => {
  const now = new Date(2026, 0, 3, 12);
  const endAfterStop = (end) => stop(statement('1', { effectivePeriod: { start: '2026-01-01', end } }), {}, { now }).effectivePeriod.end;
  assert.deepEqual([endAfterStop('2026-01-08').slice(0, 10), endAfterStop('2026-01-02')], ['2026-01-03', '2026-01-02']);
  assert.equal(endAfterStop(undefined).slice(0, 10), '2026-01-03');
});

test('a dose can be given once or at bedtime, and in milliequivalents', async () => {
  const orderOf = (frequency) => order('1', { dosageInstruction: [dosage({ dose: '20', unit: 'mEq', frequency, route: 'sublingual' })] });
  assert.deepEqual([(await read(orderOf('once'))).dosage, (await read(orderOf('bedtime'))).dosage],
    ['20 mEq (once only), Sublingual route', '20 mEq once daily before bedtime, Sublingual route']);
  assert.equal((await read({ ...orderOf('once'), authoredOn: new Date(Date.now() - 60_000).toISOString() })).reading.group, 'current');
  const { unit, frequency, route } = doseValues({ resource: orderOf('bedtime') }, 0);
  assert.deepEqual([unit, frequency, route], ['mEq', 'bedtime', 'sublingual']);
});

test('a settlement is as confidential as any entry from which its id derives', async () => {
  const view = await chart(['a', { resourceType: 'Patient', id: 'p' }], ['a', order('1')], ['b', statement('2', { status: 'stopped' })], ['c', order('3', { meta: RESTRICTED })]);
  const [entry] = view.record.lines('medications');
  const { writes } = settlementOf(entry, view);
  assert.deepEqual(entry.line.positions.map((_, position) => writes({ position }, context())[0].resource.meta), Array(3).fill(RESTRICTED));
});

test('an old dose that is not restored is uncertain until it is stopped again', async () => {
  const view = await viewAfterDoseChange(['a', order('1')]);
  const after = await viewAfter(view, (await retractionOf(view.record.lines('medications')[0], view)).writes({}, context()));
  const [line] = after.record.lines('medications');
  assert.deepEqual([line.reading.group, tasksFor(line, after)], ['uncertain', ['dose', 'stop']]);
  const writes = newVersions(scopeOf('stop', line, after).entries, stop)({}, { ...context(), now: new Date(Date.now() + 5000) });
  assert.deepEqual(groupsOf(await recordAfter(after, writes), 'medications'), ['past']);
});

const conflictingChart = () => chart(['a', { resourceType: 'Patient', id: 'p' }], ['a', order('1')], ['b', statement('2', { status: 'stopped' })]);

/** Settles the first line for its position with some status, and returns the writes, the bases and the view afterward. */
async function settle(view, status, values = {}) {
  const [entry] = view.record.lines('medications');
  const { writes: create, entries } = settlementOf(entry, view);
  const position = entry.line.positions.findIndex(({ members }) => members[0].entry.resource.status === status);
  const writes = create({ position, ...values }, context());
  let bases;
  await submissionOf({ record: view.record, server: { ask: async (path, { body }) => ({ change: { bases } = body }) } }, writes, 'a test', entries)();
  return { writes, bases, after: await viewAfter(view, writes) };
}

test('competing settlements create the same entry, and a later one edits it', async () => {
  const view = await conflictingChart();
  const [first, second] = [await settle(view, 'stopped'), await settle(view, 'active')];
  const name = `DetectedIssue/${first.writes[0].resource.id}`;
  assert.deepEqual([first.bases, second.bases], Array(2).fill({ [name]: null }));
  assert.deepEqual(groupsOf(first.after.record, 'medications'), ['past']);
  const third = await settle(first.after, 'active');
  assert.deepEqual(third.bases, { [name]: first.after.record.of('DetectedIssue')[0].version });
  assert.deepEqual(groupsOf(third.after.record, 'medications'), ['current']);
  assert.deepEqual(groupsOf(await recordAfter(third.after, [{ card: 'a', resource: order('1', { dosageInstruction: [daily(9)] }) }]), 'medications'), ['uncertain']);
});

test('a settlement overrules earlier ones that cancel each other', async () => {
  const view = await conflictingChart();
  const earlier = [await settle(view, 'stopped'), await settle(view, 'active')].map(({ writes: [{ resource }] }, index) => ({ card: 'a', resource: { ...resource, id: `d${index}` } }));
  const canceled = await viewAfter(view, earlier);
  assert.deepEqual(groupsOf(canceled.record, 'medications'), ['uncertain']);
  const { after } = await settle(canceled, 'active');
  assert.deepEqual(groupsOf(after.record, 'medications'), ['current']);
  assert.deepEqual(groupsOf((await settle(after, 'stopped')).after.record, 'medications'), ['past']);
});

test('a settlement for stopped can stop the order too, and a later prescription shows neither', async () => {
  const view = await conflictingChart();
  assert.equal((await settle(view, 'active', { stopOrders: 'on' })).writes.length, 1);
  const { writes, after } = await settle(view, 'stopped', { stopOrders: 'on', reason: 'Confirmed with patient' });
  assert.deepEqual([writes[1].resource.id, writes[1].resource.status, writes[1].resource.statusReason], ['1', 'stopped', { text: 'Confirmed with patient' }]);
  assert.deepEqual(after.record.lines('medications').map(({ reading, line }) => [reading.group, line.decisions.length]), [['past', 1]]);
  const [again] = (await recordAfter(after, [{ card: 'a', resource: order('3', { authoredOn: new Date().toISOString() }) }])).lines('medications');
  assert.deepEqual([again.id, again.line.decisions], ['3', []]);
});

test('a conflict within an entry is closed with either side, and keeps the digits of a rival dose', async () => {
  const conflict = (group, rival) => ({
    url: 'https://countersign.health/conflict',
    extension: Object.entries({ group, rival, organization: 'b', time: '2026-03-01T12:00:00Z' }).map(([url, valueString]) => ({ url, valueString })),
  });
  const dosage = '"medicationCodeableConcept":{"text":"Warfarin"},"dosageInstruction":[{"doseAndRate":[{"doseQuantity":{"value":2.50}}]}]';
  const stored = order('1', { status: 'stopped', statusReason: { text: 'Bleeding' }, extension: [OWN] });
  const marks = [{ url: 'https://countersign.health/uncertainty', valueString: 'Sources disagree about this entry.' }, conflict('status', '{"status":"active"}'), conflict('dosage', `{${dosage}}`)];
  const [{ resource, rivals, line }] = (await chart(['a', { ...stored, extension: [OWN, ...marks] }])).record.lines('medications');
  assert.deepEqual(line.conflicts, ['status', 'dosage']);
  assert.deepEqual(settledWithin(resource, []), stored);
  const doubt = { ...marks[0], valueString: 'No end date.' };
  assert.deepEqual(settledWithin({ ...stored, extension: [doubt, ...marks] }, []).extension, [doubt]);
  assert.deepEqual(settledWithin(resource, [rivals[0]]), order('1', { extension: [OWN] }));
  assert.match(JSON.stringify(settledWithin(resource, rivals)), /"status":"active".*"value":2\.50}/);
});

test('the stamp of a version is not displayed', () => {
  const stamp = { url: 'https://countersign.health/stamp', valueString: '{}' };
  assert.deepEqual(withoutStamp({ meta: { ...RESTRICTED, extension: [stamp] } }), { meta: RESTRICTED });
  assert.deepEqual(withoutStamp({ meta: { extension: [OWN, stamp] } }), { meta: { extension: [OWN] } });
});

const DOUBT = { url: 'https://countersign.health/uncertainty', valueString: 'No end date.' };

test('a completed medication can be stopped only while it is uncertain, which settles the doubt', async () => {
  const medication = { resourceType: 'MedicationStatement', id: '1', status: 'completed' };
  const uncertain = { ...medication, extension: [DOUBT, OWN] };
  for (const [resource, isStoppable] of [[medication, false], [uncertain, true], [{ ...uncertain, doNotPerform: true }, false]]) {
    const view = await chart(['a', resource]);
    assert.equal(tasksFor(view.record.lines('medications')[0], view).includes('stop'), isStoppable);
  }
  assert.deepEqual(stopped(uncertain, {}), { ...medication, status: 'stopped', extension: [OWN] });
});

test('a problem whose end is in doubt can be resolved, and is then past', async () => {
  const status = (code) => ({ coding: [{ code }] });
  const resolve = async (elements) => {
    const view = await chart(['a', { resourceType: 'Condition', id: '1', ...elements }]);
    const [line] = view.record.lines('problems');
    assert.deepEqual(tasksFor(line, view), ['resolve']);
    const after = await viewAfter(view, writesOf('resolve', line, view, await resolutionOf(line, view)));
    const [next] = after.record.lines('problems');
    assert.deepEqual([next.reading.group, 'extension' in next.resource, tasksFor(next, after)], ['past', false, []]);
    return next.resource;
  };
  await resolve({ clinicalStatus: status('inactive'), extension: [DOUBT] });
  await resolve({ clinicalStatus: status('active'), verificationStatus: status('refuted'), severity: { text: 'Severe' } });
  await resolve({ clinicalStatus: status('resolved'), abatementDateTime: '2999' });
  await resolve({ clinicalStatus: status('active'), onsetDateTime: '2020', abatementDateTime: '2019' });
  assert.equal((await resolve({ clinicalStatus: status('active'), abatementDateTime: '2019' })).abatementDateTime, '2019');
});

test('the successor keeps the treatment and the label, and nothing of the earlier prescription', async () => {
  const stale = { identifier: [{ value: '7' }], groupIdentifier: { value: '8' }, dispenseRequest: { numberOfRepeatsAllowed: 3 }, encounter: { reference: 'Encounter/e' } };
  const contained = [{ resourceType: 'Medication', id: 'm', code: { text: 'Warfarin' } }, { resourceType: 'Practitioner', id: 'd' }];
  const before = order('1', {
    ...stale, contained, meta: { ...RESTRICTED, source: 'urn:ehr' }, extension: [OWN, OVERRIDE], requester: { reference: '#d' }, reasonCode: [{ text: 'Embolism' }],
    medicationCodeableConcept: undefined, medicationReference: { reference: '#m' }, dosageInstruction: [daily(5, { text: '5 mg daily', site: { text: 'Mouth' } })],
  });
  const { next, writes } = await changeDose(await chart(['clinic', before]));
  assert.deepEqual(Object.keys(next).sort(), ['authoredOn', 'contained', 'dosageInstruction', 'id', 'intent', 'medicationReference', 'meta', 'priorPrescription',
    'reasonCode', 'recorder', 'requester', 'resourceType', 'status', 'subject']);
  assert.deepEqual([next.meta, next.contained, next.requester.display, next.priorPrescription.reference], [RESTRICTED, [contained[0]], 'Dr. Orr', 'MedicationRequest/1']);
  assert.deepEqual(next.dosageInstruction, [daily(2, { site: { text: 'Mouth' } })]);
  const old = writes[1].resource;
  assert.deepEqual({ medicationCodeableConcept: undefined, ...old, extension: old.extension.slice(0, 2) }, { ...before, status: 'stopped', statusReason: { text: 'Dose changed' } });
});

test('a timing that the form does not offer stays, and a dosage that it cannot show is reported', async () => {
  const timing = { repeat: { frequency: 1, period: 1, periodUnit: 'd', dayOfWeek: ['mon'] } };
  const weekly = order('1', { dosageInstruction: [daily(15, { timing })] });
  assert.deepEqual([exceedsForm(weekly), (await changeDose(await chart(['a', weekly]))).next.dosageInstruction], [false, [daily(2, { timing })]]);
  for (const dosageInstruction of [
    [daily(20, { sequence: 1 }), daily(10, { sequence: 2 })],
    [{ doseAndRate: [{ doseRange: { low: { value: 1 }, high: { value: 2 } } }] }],
    [{ doseAndRate: [{ doseQuantity: { value: 1 }, rateQuantity: { value: 2 } }] }],
    [daily(5, { text: 'Then halve it' })],
    [daily(5, { timing: { repeat: { count: 10 } } })],
  ]) assert.ok(exceedsForm(order('1', { dosageInstruction })), JSON.stringify(dosageInstruction));
});

test('a paused or proposed medication gets no new dose, and stopping a line stops all of its entries', async () => {
  for (const more of [{ status: 'on-hold' }, { intent: 'proposal' }]) {
    const view = await chart(['a', order('1', more)]);
    assert.deepEqual(tasksFor(view.record.lines('medications')[0], view), ['stop']);
  }
  const view = await chart(['a', order('1')], ['b', statement('2')]);
  assert.deepEqual(groupsOf(await recordAfter(view, writesOf('stop', view.record.lines('medications')[0], view, stopped)), 'medications'), ['past']);
});

test('a result is a number with its comparator, or a text, and a malformed number is neither', () => {
  const values = { value: '≤ 0.5', unit: 'mg/dL', low: '-2', high: '', flag: 'L', status: 'preliminary', day: '2026-03-01', time: '' };
  const unit = { unit: 'mg/dL', system: 'http://unitsofmeasure.org', code: 'mg/dL' };
  const number = result(values, context(), { code: { text: 'CRP' }, unit: 'mg/dL' });
  assert.deepEqual([number.valueQuantity, number.referenceRange, number.effectiveDateTime], [{ value: 0.5, comparator: '<=', ...unit }, [{ low: { value: -2, ...unit } }], '2026-03-01']);
  assert.deepEqual(result({ ...values, value: '0', unit: 'mmol/L' }, context(), { code: {}, unit: 'mg/dL' }).valueQuantity, { value: 0, unit: 'mmol/L' });
  assert.equal(result({ ...values, value: '1:160', unit: '' }, context(), { code: {} }).valueString, '1:160');
  const isValid = (value, text = '') => !Object.values(checkValue({ value, unit: text }, '')).some(Boolean);
  assert.deepEqual(['7.352', '-3,5', '>60', '2+', 'negative'].filter((each) => !isValid(each)), []);
  assert.deepEqual(['250,000', '250.000', '7,352', '5.4 mmol/L', '.5', '1 000', ''].filter((each) => isValid(each)), []);
  assert.deepEqual([isValid('negative', 'mg'), parseSigned('−1'), Boolean(checkRange({ low: '5', high: '3' }).high)], [false, '-1', true]);
});

const flag = (code) => [{ coding: [{ system: `${HL7}/v3-ObservationInterpretation`, code }] }];
const correct = async (shown, values, stored = shown) => corrected(stored, { ...resultValues(shown), reason: 'Typo', ...values }, context(), await read(shown));

test('a correction states the earlier value, and drops its flag, its narrative and its override', async () => {
  const before = {
    resourceType: 'Observation', status: 'final', meta: RESTRICTED, extension: [OWN, OVERRIDE], text: { status: 'additional', div: '<div>9.1</div>' }, code: { text: 'Troponin' },
    effectivePeriod: { start: '2026-03-01T07:00:30Z' }, valueQuantity: { value: 9.1, comparator: '>', unit: 'ng/mL' }, interpretation: flag('HH'), referenceRange: [{ text: '<0.04' }],
  };
  const { note, issued, ...next } = await correct(before, { value: '0.01', flag: 'none' });
  const { meta, code, effectivePeriod, referenceRange } = before;
  assert.deepEqual(next, { resourceType: 'Observation', status: 'corrected', meta, extension: [OWN], code, effectivePeriod, valueQuantity: { value: 0.01, unit: 'ng/mL' }, referenceRange });
  assert.deepEqual([note[0].text, note[0].time], ['Before the correction: > 9.1 ng/mL, critically high. Reason: Typo', issued]);
  assert.equal((await correct(before, { unit: 'ng/L', flag: 'none' })).referenceRange, undefined);
  const moved = await correct(before, { day: '2026-02-01', time: '', flag: 'keep' });
  assert.deepEqual([moved.effectiveDateTime, moved.effectivePeriod, moved.interpretation, moved.valueQuantity], ['2026-02-01', undefined, flag('HH'), before.valueQuantity]);
  assert.equal(resultValues(parseWithPrecision('{"valueQuantity": {"value": 4.0}}')).value, '4.0');
});

test('a range with a unit is stored as a range, and can be corrected', async () => {
  const typed = { value: '5-10', unit: '/HPF', low: '0', high: '5', status: 'final', day: '2026-03-01', time: '' };
  const stored = result(typed, context(), { code: { text: 'Leukocytes' } });
  assert.deepEqual([checkValue(typed, ''), Boolean(checkValue({ ...typed, value: '10-5' }, '').value)], [{ value: false }, true]);
  assert.deepEqual((await read(stored)).reading.details.slice(0, 2), ['5–10 /HPF', 'not assessed']);
  const severityOf = async (value) => (await read(result({ ...typed, value }, context(), { code: {} }))).reading.severity;
  assert.deepEqual([await severityOf('0-2'), await severityOf('10-20')], [undefined, 'abnormal']);
  const next = await correct(stored, { value: '10 – 20' });
  assert.deepEqual([next.valueRange.high, next.referenceRange], [{ value: 20, unit: '/HPF' }, stored.referenceRange]);
  assert.equal(result({ ...typed, unit: '' }, context(), { code: {} }).valueString, '5-10');
});

test('a limit keeps its number under another unit only if the user confirms that', () => {
  const initial = { unit: 'mg/dL', low: '70', high: '99' };
  const edits = [{}, { unit: 'mmol/L' }, { unit: 'mmol/L', low: '3.9' }, { unit: 'mmol/L', low: '', high: '5.5' }, { unit: 'mg/dl', rangeFits: 'on' }];
  assert.deepEqual(edits.map((edit) => relabeledLimits({ ...initial, ...edit }, initial).join()), ['', 'low,high', 'high', '', '']);
});

test('a correction changes one component, also in a copy that lists them in another order', async () => {
  const component = (code, value, more) => ({ code: { coding: [{ system: 'http://loinc.org', code }] }, valueQuantity: { value, unit: 'mmHg' }, ...more });
  const pressure = { resourceType: 'Observation', code: { text: 'Pressure' }, component: [component('8480-6', 218, { interpretation: flag('HH') }), component('8462-4', 82)] };
  for (const stored of [pressure, { ...pressure, component: pressure.component.toReversed() }]) {
    const next = await correct(pressure, { 'value-0': '128', 'flag-0': 'none' }, stored);
    const { reading } = await read(next);
    assert.deepEqual([reading.details[0], reading.severity], ['128/82 mmHg', undefined]);
  }
});

test('a result that a correction has replaced cannot be corrected', async () => {
  const troponin = (id, status, value) => ['a', { resourceType: 'Observation', id, status, code: { text: 'Troponin' }, effectiveDateTime: '2026-03-01T07:00:00Z', valueQuantity: { value } }];
  const view = await chart(troponin('1', 'preliminary', 9.1), troponin('2', 'corrected', 0.01));
  const [series] = view.record.series();
  assert.deepEqual([series.latest, ...series.corrected].map((each) => tasksFor(each, view)), [['correct', 'withdraw'], ['withdraw']]);
});

test('a letter is sorted by the day on which it was written, and keeps the time of its upload', async () => {
  const letter = (id, date, more) => ({ resourceType: 'DocumentReference', id, date, content: [{ attachment: { title: 'scan.pdf' } }], ...more });
  const old = dated(letter('old', '2026-03-02T08:00:00Z'), { written: '2019-03-04' });
  assert.deepEqual([old.date, old.content], ['2026-03-02T08:00:00Z', [{ attachment: { title: 'scan.pdf', creation: '2019-03-04' } }]]);
  const view = await chart(['a', old], ['a', letter('imported', '2025-01-01T08:00:00Z', { identifier: [{ system: 'https://countersign.health/cda/a' }] })]);
  assert.deepEqual(documentRows(view.record).map(({ entry }) => [entry.id, tasksFor(entry, view)]), [['imported', []], ['old', ['date']]]);
});

test('a button is busy while its form loads, and the form is abandoned if another dialog opens meanwhile', async (t) => {
  const [dialogs, control] = [[{ open: true }], {}];
  Object.assign(globalThis, { location: { search: '' }, document: { querySelectorAll: () => dialogs } });
  t.after(() => Object.assign(globalThis, { location: undefined, document: undefined }));
  assert.equal(await loadUnlessAbandoned(control, async () => `busy: ${control.ariaBusy}`), 'busy: true');
  assert.equal(await loadUnlessAbandoned(control, async () => dialogs.push({ open: true })), null);
  assert.equal(control.ariaBusy, null);
});

test('refused entries are named by their types if the service cannot read them', async () => {
  const reports = [{ card: 'a', entries: [{ resource: { resourceType: 'DiagnosticReport', id: 'r' } }] }, { card: 'a' }];
  const described = await withReadings(reports, () => Promise.reject(new Error('413')));
  assert.deepEqual(described.map(({ entries }) => entries.map(({ id, reading }) => [id, reading.title, summarize(reading)])),
    [[['r', typeName({ resourceType: 'DiagnosticReport' }), 'Details not available']], []]);
});
