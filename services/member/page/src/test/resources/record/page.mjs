// What the modules of the page make of FHIR's data, without a browser: node --test page.mjs
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mistaken } from './change.js';
import { recordOf, server } from './chart-service.mjs';
import { differingValues } from './chart/alerts.js';
import { amountPaid, claimRows, claimState } from './chart/billing.js';
import { bannerIdentifiers } from './chart/identifiers.js';
import { languages as lineLanguages } from './chart/line-words.js';
import { otherTypes } from './chart/lists.js';
import { describeGaps } from './chart/notices.js';
import { plotsOf } from './chart/plots.js';
import { languages as chartLanguages } from './chart/words.js';
import { consentCards } from './consent-dialog.js';
import { consentsOf } from './consent-terms.js';
import { effect } from './consent.js';
import { queryPatient } from './demographics.js';
import { compare } from './duplicates.js';
import { decodeText } from './documents/formats.js';
import { corrected, values } from './edit.js';
import { cardIn, lacks } from './emergency.js';
import { summarize } from './entries.js';
import { linkedOthers, people } from './find.js';
import { findOriginal } from './original.js';
import { date, invalidDate, searches } from './patient-query.js';
import { mayWriteConsents } from './permissions.js';
import { formatQuantity } from './format/datatypes.js';
import { parseWithPrecision } from './format/decimals.js';
import { ageAt } from './format/patient.js';
import { formatDate } from './format/time.js';
import { languages as formatLanguages } from './format/words.js';
import { readResources } from './readings.js';
import { readers } from './reads.js';
import { mayLackEntries } from './warnings.js';
import { languages } from './words.js';

const section = (...entries) => ({ readable: true, entries, unconfirmed: [] });
const entry = (resource) => ({ type: resource.resourceType, id: resource.id, author: 'clinic', resource });
const card = (medical, billing = [], id = 'card') => ({
  card: id, organization: 'clinic', parties: ['clinic'], flags: [],
  sections: { identity: section(), medical: section(...medical.map(entry)), billing: section(...billing.map(entry)) },
});
const readAll = async (resources) => (await readResources(server, resources)).map(({ reading }) => reading);
const medicine = (dose) => ({
  resourceType: 'MedicationRequest', id: 'm', status: 'active', medicationCodeableConcept: { text: 'Ramipril' },
  dosageInstruction: [{ timing: { repeat: { frequency: 2, period: 1, periodUnit: 'd' } }, doseAndRate: [{ doseQuantity: { value: dose, unit: 'mg' } }] }],
});

test('both languages say the same things', () => {
  const keys = (words) => Object.entries(words).flatMap(([key, value]) => (typeof value === 'object' ? keys(value).map((each) => `${key}.${each}`) : [key])).sort();
  assert.deepEqual(keys(languages.de), keys(languages.en));
  assert.deepEqual(keys(chartLanguages.de), keys(chartLanguages.en));
});

test('a date is found however it is written, and a day is the same everywhere', () => {
  assert.deepEqual(['1980-02-03', '3.2.1980', '2/3/1980', '1980', '0815', 'Miller'].map(date), ['1980-02-03', '1980-02-03', '1980-02-03', '1980', undefined, undefined]);
  assert.equal(formatDate('1980-02-03'), 'Feb 3, 1980');
  assert.equal(formatDate('1980-02'), 'February 1980');
});

test('a text with a number can be a name or a number', () => {
  assert.deepEqual(searches('Anna Miller 3.2.1980'), [[['name:text', 'Anna'], ['name:text', 'Miller,Anna Miller'], ['birthdate', '1980-02-03']]]);
  assert.equal(searches('Miller 1980').length, 1);
  assert.deepEqual(searches('MRN 7')[1], [['identifier', 'MRN 7,mrn 7']]);
  assert.deepEqual(searches('urn:Own|b-5501')[1], [['identifier', 'urn:Own|b-5501,urn:Own|B-5501']]);
  assert.deepEqual(searches('2024-17').at(-1), [['identifier', '2024-17']]);
  assert.deepEqual(searches(' , '), []);
  assert.deepEqual(['Miller 31.2.1980', 'Miller 13/1/1980', 'Miller 29.2.1980'].map(invalidDate), ['31.2.1980', '13/1/1980', undefined]);
});

test('a word of a name can continue the words before it, but not across a comma', () => {
  const values = (text) => searches(text)[0].map(([, value]) => value);
  assert.deepEqual(values('De la Cruz, Ida'), ['De', 'la,De la', 'Cruz,De la Cruz,la Cruz', 'Ida']);
  assert.deepEqual(values('Smith-Jones'), ['Smith', 'Jones,Smith Jones']);
  assert.deepEqual(['Mueller', 'Müller', 'Weiß', 'Groesser', 'Sue', 'Bauer'].flatMap(values),
    ['Mueller,Müller', 'Müller,Mueller', 'Weiß,Weiss', 'Groesser,Groeßer,Grösser,Größer', 'Sue', 'Bauer']);
  assert.deepEqual(values('O’Brien'), ["O'Brien,O’Brien"]);
  assert.equal(values('a b c d e f g').at(-1).split(',').length, 5);
});

test('people are one if both of their cards say so', () => {
  const [anna, other, stranger] = ['anna', 'other', 'stranger'].map((id) => ({ id }));
  const link = (id, ...named) => ({ id, link: named.map((each) => ({ other: { reference: `Patient/${each}` } })) });
  const found = [anna, other, stranger];
  assert.equal(people(found, [link('one', 'anna', 'other'), link('two', 'other', 'anna')]).length, 2);
  assert.equal(people(found, [link('one', 'anna', 'stranger')]).length, 3);
});

test('what stands today is not what is over', async () => {
  const condition = (status) => ({ clinicalStatus: { coding: [{ code: status }] } });
  assert.deepEqual((await readAll([condition('active'), condition('resolved'), {}].map((each) => ({ resourceType: 'Condition', ...each })))).map(({ group }) => group), ['current', 'past', 'current']);
});

test('a medicine is taken on its last day, too', async () => {
  const today = new Date().toLocaleDateString('sv');
  const until = (end) => ({ resourceType: 'MedicationStatement', status: 'active', effectivePeriod: { end } });
  const readings = await readAll([today, today.slice(0, 7), today.slice(0, 4), undefined, '2020-01-31', '2020'].map(until));
  assert.deepEqual(readings.map(({ group }) => group === 'current'), [true, true, true, true, false, false]);
});

test('results out of range come first, and only with a range or a word of the laboratory', async () => {
  const result = (id, value, more) => ({ resourceType: 'Observation', id, code: { text: id }, valueQuantity: { value }, ...more });
  const usual = { referenceRange: [{ low: { value: 4 }, high: { value: 6 } }] };
  const readings = await readAll([result('a', 5, usual), result('a', 7, usual), result('a', 3, usual), result('a', 700)]);
  assert.deepEqual(readings.map((each) => summarize(each).match(/\w+ range(?= ·)/)?.[0]), [undefined, 'above range', 'below range', undefined]);
  const record = await recordOf([card([result('well', 5, usual), result('ill', 9, usual)])]);
  assert.deepEqual(record.series().map(({ latest }) => latest.id), ['ill', 'well']);
});

test('a claim comes with its answer and its payments', async () => {
  const claim = { resourceType: 'Claim', id: 'c', created: '2026-01-01' };
  const answer = { resourceType: 'ExplanationOfBenefit', id: 'e', claim: { reference: 'urn:uuid:c' } };
  const notice = { resourceType: 'PaymentNotice', id: 'p', request: { reference: 'Claim/c' } };
  const [bill] = claimRows(await recordOf([card([], [claim, answer, notice])]));
  assert.deepEqual(bill.replies.map((each) => each.id), ['e', 'p']);
  assert.deepEqual([bill, { ...bill, replies: [] }].map(claimState), ['answered', 'unknown']);
});

test('new is what came after the visit before the last one', async () => {
  const visit = (id, day$) => ({ resourceType: 'Encounter', id, period: { start: day$, end: day$ } });
  const procedure = (id, day$) => ({ resourceType: 'Procedure', id, performedDateTime: day$ });
  const record = await recordOf([card([visit('1', '2026-01-01'), visit('2', '2026-03-01'), procedure('old', '2025-12-31'), procedure('new', '2026-02-01')])]);
  assert.deepEqual(record.activity.news.map((each) => each.id), ['new']);
});

test('joined cards are one record, and one that cannot be read is missed', async () => {
  const record = await recordOf([{ ...card([medicine(5)]), joined: ['card', 'second', 'unread'] }, card([{ ...medicine(10), id: 'n' }], [], 'second')]);
  assert.equal(record.of('MedicationRequest').length, 2);
  assert.deepEqual(describeGaps(record.flags.map((each) => each.code)), ['a linked record could not be loaded']);
});

test('what is entered in error is not in the record, in the way of its type', async () => {
  const condition = { resourceType: 'Condition', id: 'c', clinicalStatus: { coding: [{ code: 'active' }] } };
  const record = await recordOf([card([mistaken(condition), mistaken(medicine(5))])]);
  assert.deepEqual(record.of('Condition', 'MedicationRequest'), []);
  assert.equal('clinicalStatus' in mistaken(condition), false);
});

test('what is corrected changes only where somebody typed', () => {
  const found = values(medicine(5));
  const dose = found.find((each) => each.value === 5);
  assert.deepEqual(dose.path, ['dosageInstruction', '0', 'doseAndRate', '0', 'doseQuantity', 'value']);
  assert.ok(found.some((each) => each.value === 'Ramipril'));
  assert.deepEqual(corrected(medicine(5), found.map((each) => (each === dose ? { ...each, value: 10 } : each))), medicine(10));
});

test('readers are counted by person and purpose, the latest first', () => {
  const read = (subject, reason, at) => ({ organization: 'clinic', subject, reason, at });
  const rows = readers([read('ada', 'TREAT', 1), read('bob', 'TREAT', 2), read('ada', 'TREAT', 3), read('ada', 'BTG: fall', 0)]);
  assert.deepEqual(rows.map((each) => [each.subject, each.times, each.at]), [['ada', 2, 3], ['bob', 1, 2], ['ada', 1, 0]]);
});

test('numbers are not rounded, and an entry has a name without a readable code', async () => {
  assert.deepEqual([0.125, 1.125, 0.0625].map((value) => formatQuantity({ value, unit: 'mg' })), ['0.125 mg', '1.125 mg', '0.0625 mg']);
  assert.equal(formatQuantity({ value: 5.04, unit: '{score}' }), '5.04 score');
  assert.equal((await readAll([{ resourceType: 'Claim', item: [{ productOrService: { text: 'Check-up' } }], type: { coding: [{ code: 'professional' }] } }]))[0].title, 'Check-up');
  assert.equal((await readAll([{ resourceType: 'Observation', code: { coding: [{ code: '8867-4' }] } }]))[0].title, 'Result 8867-4');
});

const coded = (code, system) => ({ coding: [{ system, code }] });
const euros = (value) => ({ value, currency: 'EUR' });

test('systems that number each type from 1 keep their claims and medicines apart', async () => {
  const record = await recordOf([card(
    [{ resourceType: 'Medication', id: '1', code: { text: 'Digoxin' } }, { resourceType: 'MedicationRequest', id: '1', medicationReference: { reference: 'Medication/1/_history/2' } }],
    [{ resourceType: 'Claim', id: '1' }, { resourceType: 'ExplanationOfBenefit', id: '1', claim: { reference: 'https://payer.example/fhir/Claim/1' } }],
  )]);
  assert.equal(record.title(record.of('MedicationRequest')[0]), 'Digoxin');
  assert.deepEqual(claimRows(record).map(claimState), ['answered']);
});

test('no result is hidden behind another one, or for want of a value', async () => {
  const result = (id, more) => ({ resourceType: 'Observation', id, code: coded('1', id), ...more });
  const pressure = result('ward', { component: [{ valueQuantity: { value: 190 }, interpretation: [coded('H')] }] });
  const record = await recordOf([card([result('lab', { valueString: 'clear' }), pressure, result('broken', { dataAbsentReason: { text: 'tube broke' } })])]);
  assert.deepEqual(record.series().map(({ latest }) => [latest.id, record.read(latest).details[0]]), [['ward', '190'], ['lab', 'clear'], ['broken', 'no value: tube broke']]);
});

test('a chart plots one unit, and marks every other dated result', async () => {
  const result = (day, valueQuantity, more) => ({ resourceType: 'Observation', id: day, code: coded('1'), effectiveDateTime: `2026-01-${day}`, valueQuantity, ...more });
  const record = await recordOf([card([
    result('01', { value: 1, unit: 'mg/dL' }, { referenceRange: [{ high: { value: 1.1, unit: 'mg/dL' } }] }),
    result('02', { value: 354, unit: 'umol/L' }),
    result('03', { value: 0.2, unit: 'mg/dL', comparator: '<' }),
    result('04', { value: 9, unit: 'mg/dL' }, { status: 'cancelled' }),
    result('05', { value: 1.9, unit: 'mg/dL' }, { interpretation: [coded('H')] }),
  ])]);
  const [plot, ...others] = plotsOf(record.series()[0]);
  assert.deepEqual(others, []);
  assert.deepEqual(plot.lines[0].points.map(({ value, isAbnormal }) => [value, isAbnormal]), [[1, false], [1.9, true]]);
  assert.deepEqual(plot.markers.map(({ text }) => text), ['canceled', '< 0.2 mg/dL', '354 µmol/L']);
  assert.deepEqual([plot.range.low, plot.range.high], [NaN, 1.1]);
});

test('a death on a linked card applies to the record, unless the link is contradictory', async () => {
  const dead = card([{ resourceType: 'Patient', id: 'dead', gender: 'female', deceasedBoolean: true }], [], 'second');
  const first = card([{ resourceType: 'Patient', id: 'named', name: [{ family: 'Lind' }] }, medicine(5)]);
  const groupOf = (record) => record.read(record.of('MedicationRequest')[0]).group;
  assert.deepEqual(await Promise.all([[first, dead], [{ ...first, flags: [{ code: 'link-contradictory' }] }, dead]].map(async (cards) => groupOf(await recordOf(cards)))), ['past', 'current']);
});

test('an answer without its claim is shown, and a payment stays with its claim', async () => {
  const answer = (id, more) => ({ resourceType: 'ClaimResponse', id, payment: { amount: euros(80) }, ...more });
  const record = await recordOf([card([], [
    { resourceType: 'Claim', id: 'c' }, { resourceType: 'Claim', id: 'x', status: 'cancelled' },
    answer('a', { request: { reference: 'Claim/c' } }), answer('void', { request: { reference: 'Claim/c' }, status: 'cancelled' }), answer('alone'),
    { resourceType: 'PaymentNotice', id: 'p', response: { reference: 'ClaimResponse/a' }, amount: euros(80) },
  ])]);
  assert.deepEqual(claimRows(record).map((each) => [each.claim.id, each.replies.map(({ id }) => id), claimState(each)]),
    [['c', ['a', 'void', 'p'], 'answered'], ['x', [], 'voided'], ['alone', ['alone'], 'unmatched']]);
});

test('an explanation of benefit without a claim shows its own state and payment', async () => {
  const carin = (system, code) => ({ coding: [{ system: `http://hl7.org/fhir/us/carin-bb/CodeSystem/${system}`, code }] });
  const share = (code, value) => ({ category: carin('C4BBAdjudication', code), amount: euros(value) });
  const benefit = (id, status) => ({
    resourceType: 'ExplanationOfBenefit', id, status, total: [share('paidtoprovider', 240)], payment: { type: carin('C4BBPayerAdjudicationStatus', 'paid') },
    item: [{ adjudication: [share('paidtoprovider', 240), share('paidtopatient', 10)] }],
  });
  const rows = claimRows(await recordOf([card([], [benefit('paid', 'active'), benefit('void', 'cancelled')])]));
  assert.deepEqual(rows.map((row) => `${claimState(row)} ${amountPaid(row)}`).sort(), ['paid €250.00', 'voided ']);
});

test('a claim shows the state of its life cycle, not the outcome of its response', () => {
  const replies = [{ type: 'ClaimResponse', resource: { outcome: 'complete' } }];
  const shown = ['denied', 'paid-in-part', 'reversed'].map((state) => claimState({ claim: { type: 'Claim', resource: {} }, replies, account: { state } }));
  assert.deepEqual(shown, ['denied', 'paid-in-part', 'reversed']);
});

test('a date that is not valid FHIR is shown as it was recorded', () => {
  assert.equal(formatDate('03.05.1973'), '03.05.1973');
});

test('a Consent says what it does, and only the service says that it is enforced', () => {
  const actor = [{ reference: { identifier: { system: 'https://countersign.health/organizations', value: 'clinic' } } }];
  const does = (said, status, end) => effect({ effect: said, resource: { status, provision: { type: 'permit', actor, period: { end } } } }, { names: (ids) => ids.join() });
  const today = new Date().toISOString().slice(0, 10);
  assert.equal(does('enforced', 'active', '2031-12-31'), 'clinic may read this record until Dec 31, 2031.');
  assert.deepEqual([does('recorded-not-enforced', 'inactive'), does('recorded-not-enforced', 'active', '2001')], ['Ended.', 'Ended.']);
  assert.match(does('recorded-not-enforced', 'active', today), /^Recorded, not enforced/);
});

test('a patient is offered consents only if her token can write them', () => {
  const scopes = ['patient/*.read patient/Consent.cu', 'patient/*.cruds', 'patient/*.write', 'patient/*.read', 'patient/Consent.rs', 'patient/Observation.cu', undefined];
  assert.deepEqual(scopes.map((scope) => mayWriteConsents({ patient: 'p1', scope })), [true, true, true, false, false, false, false]);
});

test('a card is named by its id or by the link on paper', () => {
  const id = '6f1c2f0e-8a41-4c0b-9d57-3e2a1b7c9f04';
  assert.deepEqual([` ${id.toUpperCase()} `, `https://records.example/record/?card=${id}`, `${id}0`, 'Miller', ''].map(cardIn), [id, id, undefined, undefined, undefined]);
});

const flagged = (code, resources = [], id = 'card') => ({ ...card(resources, [], id), flags: [{ code }] });
const ingrid = { resourceType: 'Patient', id: 'ingrid', name: [{ given: ['Ingrid'], family: 'Solberg' }], birthDate: '1961-04-09', gender: 'female' };
const tomas = { resourceType: 'Patient', id: 'tomas', name: [{ given: ['Tomas'], family: 'Solberg' }], birthDate: '1994-11-30', gender: 'male', telecom: [{ system: 'phone', value: '555-0117' }] };

test('a record may lack entries with every flag that hides some, including unknown flags', async () => {
  const lacking = (...codes) => Promise.all(codes.map(async (code) => mayLackEntries(await recordOf([flagged(code)]))));
  assert.ok((await lacking('possibly-same-person', 'link-unconfirmed', 'linked-card-unavailable', 'view-behind', 'added-later')).every(Boolean));
  assert.deepEqual(await lacking('reader-only', 'link-contradictory'), [false, false]);
  assert.ok(mayLackEntries(await recordOf([{ ...card([]), joined: ['unread'] }])));
});

test('a Patient that only holds links or a decision is never the patient', async () => {
  const holders = [{ resourceType: 'Patient', id: 'link', link: [{ type: 'seealso' }] }, { resourceType: 'Patient', id: 'decision', extension: [{ url: 'x' }] }];
  const unidentified = { resourceType: 'Patient', id: 'unidentified', identifier: [{ value: 'ER-17' }] };
  assert.equal((await recordOf([card([...holders, unidentified])])).patient.id, 'unidentified');
  assert.equal((await recordOf([card(holders)])).patient, null);
});

test('with a contradictory link, the patient is the one whose card was opened', async () => {
  assert.equal((await recordOf([flagged('link-contradictory', [ingrid]), card([tomas], [], 'second')])).patient.id, 'ingrid');
});

test('a search result does not hide a linked Patient with other demographics', () => {
  assert.deepEqual(linkedOthers([ingrid, { ...ingrid, id: 'again' }, tomas]), [tomas]);
});

test('a comparison marks different values, but not missing ones', () => {
  assert.deepEqual(compare([ingrid, { ...tomas, birthDate: ingrid.birthDate }]).map((row) => [row.label, row.differs]),
    [['Name', true], ['Date of birth', false], ['Sex', true], ['Phone', false]]);
});

test('the copy of a Consent is hidden only behind an original with the same effect', async () => {
  const withConsent = (id, resource, said) => ({ ...card([], [], id), sections: { consent: section({ ...entry({ resourceType: 'Consent', ...resource }), effect: said }) } });
  const copy = withConsent('second', { id: 'linked-1', extension: [{ url: 'https://countersign.health/copy-of', valueString: 'first/given/abc' }] }, 'enforced');
  const shown = async (...cards) => consentsOf(await recordOf(cards)).map((each) => each.id);
  assert.deepEqual(await shown(withConsent('first', { id: 'given' }, 'enforced'), copy), ['given']);
  assert.deepEqual(await shown(withConsent('first', { id: 'given' }, 'recorded-not-enforced'), copy), ['given', 'linked-1']);
  assert.deepEqual(await shown(copy), ['linked-1']);
});

test('an emergency waits for linked cards, also at a party of the first card', async () => {
  assert.equal(lacks(await recordOf([flagged('linked-card-unavailable')])), 1);
  assert.equal(lacks(await recordOf([flagged('history-not-shared')])), 0);
  assert.equal(lacks(await recordOf([card([]), { ...flagged('content-waiting', [], 'second'), parties: ['hospital-a'] }])), 1);
});

test('a demographic query has no empty fields', () => {
  assert.deepEqual(queryPatient({ family: 'Solberg', given: 'Ingrid Marie', birthDate: '1961-04-09', gender: '', postalCode: '0150', phone: '' }),
    { resourceType: 'Patient', name: [{ family: 'Solberg', given: ['Ingrid', 'Marie'] }], birthDate: '1961-04-09', address: [{ postalCode: '0150' }] });
});

test('a consent is not given on a card behind a contradictory link', async () => {
  const cards = async (first) => consentCards(await recordOf([first, card([tomas], [], 'second')])).map((each) => each.card);
  assert.deepEqual(await cards(card([ingrid])), ['card', 'second']);
  assert.deepEqual(await cards(flagged('link-contradictory', [ingrid])), ['card']);
});

test('people whom staff decided to be different stay apart in a search, even if their links are sent again', () => {
  const linkTo = (id) => [{ other: { reference: `Patient/${id}` } }];
  const found = [{ ...ingrid, link: linkTo('namesake') }, { ...ingrid, id: 'namesake', link: linkTo('ingrid') }];
  const decision = { id: 'decision', link: linkTo('ingrid'), extension: [{ url: 'https://countersign.health/different-person', valueReference: { reference: 'Patient/namesake' } }] };
  assert.deepEqual([people(found, []).length, people(found, [decision]).length], [1, 2]);
});

test('an entry finds its original in either direction, and raw messages are in no list', async () => {
  const kind = { coding: [{ system: 'https://countersign.health/originals' }] };
  const link = (name, reference) => [{ url: `https://countersign.health/${name}`, valueReference: { reference } }];
  const record = await recordOf([card([
    { resourceType: 'Condition', id: 'mapped', extension: link('source-document', 'Media/message') },
    ...['shared', 'imported', 'typed'].map((id) => ({ resourceType: 'Condition', id })),
    { resourceType: 'Media', id: 'message', type: kind, extension: link('derived-entry', 'Condition/shared') },
    { resourceType: 'DocumentReference', id: 'summary', category: [kind], context: { related: [{ reference: 'Condition/imported' }] } },
  ])]);
  assert.deepEqual(record.of('Condition').map((each) => findOriginal(each, record)?.id), ['message', 'message', 'summary', undefined]);
  assert.deepEqual(otherTypes(record), []);
});

test('an original is decoded in its own character set, or not at all', () => {
  const text = (contentType) => decodeText({ contentType, bytes: Uint8Array.of(0xfc, 13, 65) });
  assert.deepEqual(['x-application/hl7-v2+er7; charset=windows-1252', 'text/plain', 'application/pdf'].map(text), ['ü\nA', null, null]);
});

test('the banner lists each earlier resuscitation status that differs from the newest', async () => {
  const statuses = [['Full code', '2026-12-04'], ['DNR', '2026-12-03'], ['Full code', '2026-12-02'], ['DNR', '2026-12-01']]
    .map(([valueString, effectiveDateTime]) => ({ resourceType: 'Observation', valueString, effectiveDateTime }));
  assert.deepEqual(differingValues(await readResources(server, statuses)), ['DNR, Dec 3, 2026']);
});

test('the banner shows the own record number, or else every number with its issuer', () => {
  const type = (code) => ({ coding: [{ system: 'http://terminology.hl7.org/CodeSystem/v2-0203', code }] });
  const shown = (identifiers, isOnePerson = true) => {
    const patients = identifiers.map((identifier) => ({ resource: { identifier } }));
    return bannerIdentifiers({ record: { organization: 'b', patient: patients[0], of: () => patients, isOnePerson, now: 0 }, consortium: { name: () => 'Hospital B' } });
  };
  const untyped = { system: 'urn:oid:2.999.1', value: 'T3' };
  const typed = { type: type('MR'), system: 'https://b.example/mrn', value: 'B-5521' };
  assert.equal(shown([[untyped, { type: type('SS'), value: '1' }, { type: type('MB'), value: '2' }]]), 'ID T3 (2.999.1)');
  assert.equal(shown([[untyped, typed]]), '2 IDs: MRN B-5521 (b.example/mrn), ID T3 (2.999.1)');
  assert.equal(shown([[untyped], [typed, untyped]]), shown([[untyped, typed]]));
  assert.equal(shown([[untyped], [typed]], false), 'ID T3 (2.999.1)');
  assert.equal(shown([[{ ...untyped, type: type('MR') }], [{ ...typed, assigner: { display: 'Hospital B' } }]]), 'MRN B-5521 (Hospital B)');
  assert.equal(shown([[]]), '');
});

test('both languages have the same terms for data types and lines', () => {
  const keys = (terms) => Object.entries(terms).flatMap(([key, value]) => (typeof value === 'object' ? keys(value).map((each) => `${key}.${each}`) : [key])).sort();
  [formatLanguages, lineLanguages].forEach(({ en, de }) => assert.deepEqual(keys(de), keys(en)));
});

test('keeping the precision leaves the parsed values unchanged', () => {
  const json = '[{"value":-1.50}, { "value" : 2.0 , "a":{"value":1.0e2}}, {"value":"1.0"}, {"a":"{\\"value\\":1.0}"}, {"b\\"value":1.0}, null]';
  assert.equal(JSON.stringify(parseWithPrecision(json)), JSON.stringify(JSON.parse(json)));
});

test('an age is as exact as the birth date, and is empty for a future or malformed one', () => {
  const ages = [
    ['2026-12-25', '1 day'], ['2026-11-01', '55 days'], ['2026-07-27', '4 months'], ['2000-12-26', '26 years'], ['2000-12-27', '25 years'],
    ['1950', 'about 76 years'], ['1950-06', '76 years'], ['2027-01-01', ''], ['03.05.1973', ''],
  ];
  const now = new Date(2026, 11, 26, 12).getTime();
  assert.deepEqual(ages.map(([birthDate]) => [birthDate, ageAt(birthDate, now)]), ages);
});
