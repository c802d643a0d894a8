// Tests which changes a user must see before a save, and which dates are plausible.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { chartOf, recordOf } from './chart-service.mjs';
import { hasNewWarning } from './clinical-warnings/drafts.js';
import { consentResource, organizationPermit, withLevel } from './consent-terms.js';
import { checkBirth, checkDate, checkYear } from './dialog/plausible-dates.js';
import { noteOwnChange, SeenRecord } from './dialog/seen-record.js';
import { withNames } from './dialog/service-messages.js';

const cardsWith = (resources) => [{
  card: 'a', organization: 'clinic', parties: ['clinic'], flags: [], revision: String(resources.length),
  sections: { medical: { unconfirmed: [], entries: resources.map((resource) => ({ type: resource.resourceType, id: resource.id, version: `v-${resource.id}`, author: 'b', resource })) } },
}];

const result = (id, text, more) => ({ resourceType: 'Observation', id, status: 'final', code: { text }, valueQuantity: { value: 1 }, ...more });
const medicine = (resourceType, id) => ({ resourceType, id, status: 'active', medicationCodeableConcept: { text: id } });
const SHOWN = [medicine('MedicationRequest', 'shown')];

async function seenBefore(added) {
  const cards = cardsWith([...SHOWN, ...added]);
  const ask = async (path) => (path.includes('/changed') ? { changed: !path.endsWith(`since=${cards[0].revision}`) } : chartOf(cards));
  return new SeenRecord({ server: { ask }, record: await recordOf(cardsWith(SHOWN)) });
}

test('a save is concerned with its own matter and with the banner, but not with routine results', async () => {
  const seen = await seenBefore([
    { resourceType: 'AllergyIntolerance', id: 'allergy', code: { text: 'Penicillin' } },
    medicine('MedicationStatement', 'reported'), medicine('MedicationRequest', 'own'),
    result('pulse', 'Pulse'), result('critical', 'Potassium', { interpretation: [{ coding: [{ code: 'HH' }] }] }),
  ]);
  noteOwnChange('v-own');
  const unseen = (resource) => seen.unseen([{ card: 'a', resource }]).map(({ id }) => id).sort();
  assert.deepEqual([await seen.update(), await seen.update()], ['changed', 'unchanged']);
  assert.deepEqual(unseen(medicine('MedicationRequest', 'new')), ['allergy', 'critical', 'reported']);
  assert.deepEqual(unseen(result('new', 'pulse')), ['allergy', 'critical', 'pulse']);
  assert.deepEqual(unseen({ resourceType: 'PaymentReconciliation', id: 'new' }), []);
  seen.markSeen(seen.latest.entries);
  assert.deepEqual(unseen(medicine('MedicationRequest', 'new')), []);
});

test('a new permission for restricted entries concerns only a save with a label', async () => {
  const seen = await seenBefore([{ ...consentResource('p', organizationPermit('b', { level: 'R' })), id: 'permit' }]);
  await seen.update();
  const unseen = (level) => seen.unseen([{ card: 'a', resource: withLevel({ resourceType: 'Condition', id: 'new' }, level) }]).map(({ id }) => id);
  assert.deepEqual([unseen('R'), unseen(undefined)], [['permit'], []]);
});

test('a check that fails is not taken for an unchanged record', async () => {
  const seen = new SeenRecord({ server: { ask: () => Promise.reject(new Error('unavailable')) }, record: await recordOf(cardsWith(SHOWN)) });
  assert.equal(await seen.update(), 'unknown');
});

test('a reason covers only the warnings that the user has seen', () => {
  const [dose, allergy] = ['dose', 'allergy'].map((detail) => ({ level: 'warning', detail }));
  assert.deepEqual([[[dose]], [[]], [[dose, allergy]], [[], [dose]]].map((warnings) => hasNewWarning(warnings, [[dose]])), [false, false, true, true]);
});

test('a year is plausible from 1900 until 20 years from now', () => {
  const dates = ['0027-01-10', '1080', '1900-01-01', '2047-12-31T08:00', '2072-01-10', '20270-01-10', ''];
  assert.deepEqual(dates.filter((date) => !checkYear(date, new Date(2027, 0, 10).getTime())), ['1900-01-01', '2047-12-31T08:00', '']);
});

test('only a planned date may be in the future, and a payment is at most ten years old', () => {
  const dates = ['1927-01-10', '2016-12-31', '2017-01-01', '2027-01-10T23:59', '2027-01-11', '2037-01-10', ''];
  const refused = (kind) => dates.filter((date) => checkDate(date, kind, new Date(2027, 0, 10).getTime()));
  assert.deepEqual(refused('planned'), []);
  assert.deepEqual(refused(undefined), ['2027-01-11', '2037-01-10']);
  assert.deepEqual(refused('money'), ['1927-01-10', '2016-12-31', '2027-01-11', '2037-01-10']);
});

test('a date is refused only if it is before the pregnancy by every birth date', () => {
  const refused = (...births) => ['1905-03-04', '1954-06-01T08:00', '1955-03-01', ''].filter((date) => checkBirth(date, births));
  assert.deepEqual(refused('1955-11-20'), ['1905-03-04', '1954-06-01T08:00']);
  assert.deepEqual(refused('1955'), ['1905-03-04']);
  assert.deepEqual([refused('1955-11-20', '1905-01-01'), refused('unknown'), refused()], [[], [], []]);
});

test('a warning names its organizations, and keeps the id of an entry that is not loaded', async () => {
  const warning = { message: 'The clinic has it: clinic, b. Shared: Condition/a.1.', organizations: ['clinic', 'b'], resources: ['Condition/a.1'] };
  assert.equal(await withNames(warning, { consortium: { name: (id) => id.toUpperCase() } }), 'The clinic has it: CLINIC, B. Shared: Condition/a.1.');
});
