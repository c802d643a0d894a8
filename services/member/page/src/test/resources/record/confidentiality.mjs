// Tests the page's modules for confidentiality labels and for the begin and end of an emergency without a browser.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { recordOf } from './chart-service.mjs';
import { relabeled } from './confidentiality/control.js';
import { guardianNames, holderNames, isOwnVersion, readerNames } from './confidentiality/readers.js';
import { confidentiality, consentResource, guardianPermit, organizationPermit, withLevel } from './consent-terms.js';
import { Consortium } from './consortium.js';
import { hasEnded } from './emergency-end.js';
import { asOneLine, hasWords } from './emergency-reason.js';

const system = 'http://terminology.hl7.org/CodeSystem/v3-Confidentiality';
const ROLES = { a: 'medical', b: 'medical', c: 'medical', d: 'medical', insurer: 'insurance' };
const consortium = new Consortium({
  document: {
    organizations: Object.entries(ROLES).map(([id, role]) => ({ id, name: id, roles: [role] })),
    sections: { medical: { readers: ['medical'] } },
  },
}, []);

test('a level replaces every earlier label, and other security labels stay', () => {
  const sensitivity = { system: 'http://terminology.hl7.org/CodeSystem/v3-ActCode', code: 'HIV' };
  const document = {
    resourceType: 'DocumentReference',
    meta: { security: [{ code: 'V' }, { system: 'urn:oid:2.16.840.1.113883.5.25', code: 'V' }, sensitivity] },
    securityLabel: [{ coding: [{ system, code: 'V' }], text: 'very restricted' }, { text: 'other' }],
  };
  assert.equal(confidentiality(withLevel(document, 'R')), 'R');
  assert.deepEqual(withLevel(document, undefined), { resourceType: 'DocumentReference', meta: { security: [sensitivity] }, securityLabel: [{ text: 'other' }] });
  assert.deepEqual(withLevel(withLevel({ resourceType: 'Condition' }, 'R'), undefined), { resourceType: 'Condition' });
  assert.equal(confidentiality(document), 'V');
});

test('a form raises the level of its decision, but never lowers it', () => {
  const levelAfter = (resourceType, level) => confidentiality(relabeled(withLevel({ resourceType }, 'R'), (resource) => withLevel(resource, level)));
  assert.deepEqual([levelAfter('MedicationRequest', undefined), levelAfter('DetectedIssue', undefined), levelAfter('DetectedIssue', 'V')], [undefined, 'R', 'V']);
});

test('each level names its own readers', async () => {
  const consents = [organizationPermit('b', { level: 'R' }), organizationPermit('c', { level: 'V' }), guardianPermit('maria', 'R')]
    .map((terms, id) => ({ type: 'Consent', id: `c${id}`, effect: 'enforced', resource: consentResource('p', terms) }));
  const record = await recordOf([{
    card: 'card', organization: 'a', parties: ['a', 'b', 'insurer'], readers: ['c'], flags: [],
    sections: { consent: { readable: true, unconfirmed: [], entries: consents } },
  }]);
  const view = { consortium, record, server: { ask: async () => ({ holders: [{ organization: 'd' }, { organization: 'insurer' }] }) } };
  assert.deepEqual(['N', 'R', 'V'].map((level) => readerNames(level, view).sort().join('')), ['abc', 'abc', 'ac']);
  assert.deepEqual(['R', 'V'].map((level) => guardianNames(level, view)), [['maria'], []]);
  assert.deepEqual(await holderNames([{ card: 'card' }], view), ['d']);
  assert.deepEqual([{ author: 'a' }, { author: 'b' }, { author: 'a', site: 'a/south' }].map((each) => isOwnVersion(each, view)), [true, false, false]);
});

test('the reason of an emergency needs words in any script', () => {
  assert.deepEqual(['fall', '昏迷', '낙상', 'Å–ü…x'].filter((reason) => !hasWords(reason)), []);
  assert.deepEqual(['', ' ', '.', 'xXx', '123 45', 'ab'].filter(hasWords), []);
  assert.equal(asOneLine(' a\u0085fall\r\n– “here” '), 'a fall – “here”');
});

test('access has not ended before the ended Consent has arrived', () => {
  const emergency = (consent, active, organization = 'c') => ({ consent, active, organization });
  assert.equal(hasEnded([], ['one'], 'c'), false);
  assert.equal(hasEnded([emergency('one', true)], ['one'], 'c'), false);
  assert.equal(hasEnded([emergency('one', false)], ['one'], 'c'), true);
  assert.equal(hasEnded([emergency('one', true)], [], 'c'), false);
  assert.equal(hasEnded([emergency('one', true, 'd')], [], 'c'), true);
});
