// Tests the edits of a Patient, the duplicate check and the creation of a card.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Record } from './record.js';
import { checkDuplicates, eligibleCandidates } from './registration/check.js';
import { changesIdentity, checkValues, newPatient, valuesOf, withValues } from './registration/details.js';
import { correctablePatients, linkedCorrections } from './registration/linked.js';
import { CardOpening, defaultParties } from './registration/register.js';
import { Problem } from './server.js';

const NOW = Date.parse('2026-06-01T12:00:00Z');
const MRN = { system: 'urn:mrn', value: '17' };
const extension = [{ url: 'urn:kept', valueString: 'kept' }];

const stored = () => ({
  resourceType: 'Patient',
  id: 'p',
  meta: { security: [{ code: 'N' }] },
  extension,
  identifier: [{ ...MRN, assigner: { display: 'Ward' } }, { value: 'other' }],
  name: [{ use: 'maiden', family: 'Roth' }, { use: 'official', prefix: ['Dr.'], family: 'Orr', given: ['Mary Ann'], _given: [{ extension }] }, { use: 'nickname', text: 'Mo' }],
  birthDate: '1980-02-03',
  _birthDate: { extension },
  telecom: [{ system: 'phone', value: '0', use: 'old' }, { system: 'phone', value: '2', rank: 2 }, { system: 'phone', value: '1', rank: 1 }, { system: 'fax', value: '9' }],
  address: [{ use: 'old', city: 'Bonn' }, { line: ['1 Elm St', 'Flat 2', 'Rear'], city: 'Salem', district: 'Essex', extension }],
  link: [{ type: 'seealso', other: { reference: 'Patient/q' } }],
});

const edit = (patient, values) => withValues(patient, { ...valuesOf(patient, NOW), ...values }, NOW);

test('an untouched form changes nothing', () => {
  for (const patient of [stored(), { name: [{ text: ' 李明 ' }], address: [{ text: 'One\nTwo' }], birthDate: '1899' }, {}]) assert.equal(edit(patient, {}), patient);
});

test('a corrected phone number leaves everything else alone', () => {
  const { telecom } = stored();
  assert.deepEqual(edit(stored(), { phone: '5' }), { ...stored(), telecom: telecom.with(2, { system: 'phone', value: '5', rank: 1 }) });
  assert.deepEqual(edit(stored(), { phone: '', email: 'a@b.example' }).telecom, [...telecom.toSpliced(2, 1), { system: 'email', value: 'a@b.example' }]);
  assert.deepEqual(edit({ telecom: [telecom[2]] }, { phone: '' }), {});
  assert.equal(changesIdentity(stored(), edit(stored(), { phone: '5', city: 'Lynn' })), false);
});

test('a typing error replaces the name, and a change of name keeps the former one', () => {
  const [maiden, official, nickname] = stored().name;
  assert.deepEqual(edit(stored(), { family: 'Ore', nameEdit: 'error' }), { ...stored(), name: [maiden, { ...official, family: 'Ore' }, nickname] });
  const changed = edit(stored(), { family: 'Berg', nameEdit: 'change' });
  assert.deepEqual(changed.name, [{ ...official, family: 'Berg' }, maiden, { ...official, use: 'old' }, nickname]);
  assert.equal(valuesOf(changed, NOW).family, 'Berg');
  assert.ok(changesIdentity(stored(), changed));
});

test('no text keeps showing a replaced value', () => {
  assert.deepEqual(edit({ name: [{ text: '山田 太郎', family: '山田', given: ['太郎'] }] }, { given: '次郎' }).name, [{ text: '山田 次郎', family: '山田', given: ['次郎'] }]);
  assert.deepEqual(edit({ name: [{ text: 'Ann Anne', family: 'Anne', given: ['Ann'] }] }, { given: 'Anna' }).name, [{ family: 'Anne', given: ['Anna'] }]);
  assert.deepEqual(edit({ name: [{ text: 'Jon Smith' }] }, { family: 'John Smith' }).name, [{ text: 'John Smith' }]);
  assert.deepEqual(edit({ name: [{ text: 'Smith' }] }, { given: 'John' }).name, [{ family: 'Smith', given: ['John'] }]);
  assert.deepEqual(edit({ address: [{ text: '1 Elm St' }] }, { city: 'Lynn' }).address, [{ city: 'Lynn', line: ['1 Elm St'] }]);
  assert.deepEqual(edit({ text: { status: 'generated' }, birthDate: '1980', _birthDate: { extension } }, { birthDate: '3.2.1981' }), { birthDate: '1981-02-03' });
});

test('an address and the identifiers keep the parts that the form does not show', () => {
  const { address, identifier } = edit(stored(), { line1: '2 Oak St', identifier0: '18', identifier1: '', number0: '18', number0System: 'urn:mrn', number1: 'X', number1Type: '' });
  assert.deepEqual(address, stored().address.with(1, { ...stored().address[1], line: ['2 Oak St', 'Flat 2', 'Rear'] }));
  assert.deepEqual(identifier, [{ ...stored().identifier[0], value: '18' }, { value: 'X' }]);
});

test('a new Patient has no empty elements', () => {
  const empty = valuesOf({}, NOW);
  assert.deepEqual(newPatient({ ...empty, family: 'Suharto', number0: '', number0Type: 'MR' }, 'p', NOW), { resourceType: 'Patient', id: 'p', name: [{ use: 'official', family: 'Suharto' }] });
  assert.deepEqual(newPatient({ ...empty, given: 'Baby  Girl', otherName: '李', birthDate: '2026-05', birthOrder: '2' }, 'p', NOW), {
    resourceType: 'Patient', id: 'p', name: [{ use: 'official', given: ['Baby', 'Girl'] }, { use: 'usual', text: '李' }], birthDate: '2026-05', multipleBirthInteger: 2,
  });
});

test('invalid values are named by their field', () => {
  const before = valuesOf(stored(), NOW);
  const invalid = (values) => Object.entries(checkValues(before, { ...before, ...values }, NOW)).filter(([, message]) => message).map(([name]) => name).join();
  for (const birthDate of ['', '1980-02-30', '1980-13', '2026-06-03', 'May', '3.2.1080']) assert.equal(invalid({ birthDate }), 'birthDate', birthDate);
  for (const values of [{}, { birthDate: '1980' }, { birthDate: '', birthDateUnknown: 'on' }, { given: '', nameEdit: 'error' }]) assert.equal(invalid(values), '');
  assert.equal(invalid({ family: '', given: '', birthOrder: '0', email: 'x', number0System: 'Hospital A' }), 'family,nameEdit,birthOrder,email,number0System');
});

const card = (id, patient, { flags = [], parties = ['clinic'] } = {}) => ({
  card: id,
  organization: 'clinic',
  parties,
  flags: flags.map((code) => ({ code })),
  sections: { identity: { unconfirmed: [], entries: [{ type: 'Patient', id, resource: { resourceType: 'Patient', ...patient } }] } },
});

test('a correction reaches the linked Patients that have the same wrong value', () => {
  const carried = (other, options) => {
    const record = new Record({ cards: [card('a', stored(), options), card('b', other)] });
    const entry = record.of('Patient').find((each) => each.card === 'a');
    return linkedCorrections(record, entry, { ...valuesOf(entry.resource, NOW), birthDate: '1981-02-03', given: 'Mary', gender: 'female', identifier0: '18' }).map((each) => each.values);
  };
  const other = { name: [{ family: 'Orr', given: ['Molly'] }], birthDate: '1980-02-03', identifier: [MRN] };
  assert.deepEqual(carried(other), [{ birthDate: '1981-02-03' }]);
  assert.deepEqual(carried({ ...other, birthDate: '1981-02-03' }), []);
  assert.deepEqual(carried(other, { flags: ['link-contradictory'] }), []);
});

test('only staff of a party correct a Patient, and not on a paused card', () => {
  const record = new Record({ cards: [card('a', stored()), card('b', stored(), { parties: [] }), card('c', stored(), { flags: ['sharing-paused'] })] });
  const cards = (claims, writes = true) => correctablePatients({ record, claims, consortium: { writes: () => writes } }).map((each) => each.card);
  assert.deepEqual([cards({}), cards({}, false), cards({ scope: 'cards:read' }), cards({ patient: 'a' })], [['a'], [], [], []]);
});

const found = (id, more = {}) => ({ resource: { resourceType: 'Patient', id, meta: { versionId: `v${id}` }, name: [{ family: 'Orr' }], ...more }, search: { mode: 'match' } });
const outcome = (code) => ({ resource: { issue: [{ details: { coding: [{ code }] } }] }, search: { mode: 'outcome' } });
const serverWith = (match, search = {}) => ({
  paths: [],
  async ask(path) {
    this.paths.push(decodeURIComponent(path));
    const response = path.endsWith('$match') ? match : search;
    if (response instanceof Error) throw response;
    return response;
  },
});

test('a check that failed, was cut or may lack patients is not complete', async () => {
  const gapsOf = async (...responses) => checkDuplicates(serverWith(...responses), stored(), [MRN]).then(({ gaps, flags }) => [...gaps, ...flags]);
  assert.deepEqual(await gapsOf({}), []);
  assert.deepEqual(await gapsOf(new Problem(0)), ['failed']);
  assert.deepEqual(await gapsOf({}, new Problem(403)), ['failed']);
  assert.deepEqual(await gapsOf({ total: 11, entry: [found('a')] }), ['cut']);
  assert.deepEqual(await gapsOf({ entry: [outcome('undecided'), outcome('possibly-same-person')] }), ['undecided']);
});

test('a person with too few details is searched for by name', async () => {
  const server = serverWith(new Problem(422), { entry: [found('a')] });
  const { candidates, gaps } = await checkDuplicates(server, { name: [{ family: 'Orr' }] }, []);
  assert.deepEqual([candidates.map((each) => each.reason), gaps], [['name'], ['sparse']]);
  assert.match(server.paths[1], /name:text=Orr/);
});

test('an identifier in use leaves only its holder to choose, unless a family can share it', async () => {
  const server = serverWith({ entry: [found('similar'), found('own')] }, { entry: [found('holder', { identifier: [MRN] }), found('similar')] });
  const eligible = async (identifier) => eligibleCandidates(await checkDuplicates(server, stored(), [identifier], [{ version: 'vown' }])).map((each) => each.patient.id);
  assert.deepEqual(await eligible(MRN), ['holder']);
  assert.deepEqual(await eligible({ ...MRN, type: { coding: [{ system: 'http://terminology.hl7.org/CodeSystem/v2-0203', code: 'MB' }] } }), ['similar', 'holder']);
  assert.deepEqual(await eligible({ value: '1,7|' }), ['similar', 'holder']);
  assert.ok(server.paths.at(-1).includes('identifier=1\\,7\\|&'));
});

test('every attempt to open a card has the same key, until the card is refused', async () => {
  const keys = [];
  const opening = new CardOpening({ ask: async (path, { headers }) => keys.push(headers['idempotency-key']) > 1 ? { card: 'c' } : Promise.reject(new Problem(503)) });
  await assert.rejects(opening.submission({})());
  await opening.submission({})();
  opening.reset();
  await opening.submission({})();
  assert.deepEqual(keys.map((key) => key === keys[0]), [true, true, false]);
});

test('a new card is shared with the partners, or with all members', () => {
  const parties = (partners) => defaultParties({ organization: 'a', consortium: { document: { partners, organizations: [{ id: 'a' }, { id: 'b' }, { id: 'c' }] } } });
  assert.deepEqual([parties(), parties({ a: ['c'] }), parties({ b: ['c'] })], [['a', 'b', 'c'], ['a', 'c'], ['a']]);
});
