// Tests the page's modules for permissions, restrictions and emergencies without a browser.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { recordOf } from './chart-service.mjs';
import { confidentiality, consentsOf, excludedMembers, isOptOut, isPatientsOwnDenial, isRestrictedEntryPermit } from './consent-terms.js';
import { Consortium } from './consortium.js';
import { mergeEmergencies } from './emergency-history.js';
import { lacks } from './emergency.js';
import { forecastExclusion } from './exclusion-forecast.js';
import { directoryCard, globalId } from './hashes.js';
import { isGuardian, isScopeLimited, mayCorrect, mayRead, mayWriteConsents } from './permissions.js';
import { ProofDisclosureTracker } from './proof-disclosure.js';
import { refusalEffects } from './sharing.js';
import { listSites } from './site-directory.js';
import { rememberSite, siteScope, withSiteScopes } from './site-sign-in.js';
import { oncePerView } from './view.js';

const ROLES = { a: 'medical', b: 'medical', c: 'medical', office: 'billing', insurer: 'insurance' };
const everyone = ['medical', 'billing', 'insurance'];
const consortium = new Consortium({
  document: {
    organizations: Object.entries(ROLES).map(([id, role]) => ({ id, name: id, roles: [role] })),
    sections: {
      identity: { writers: ['medical'], readers: everyone, policy: 'any(role:medical)' },
      medical: { writers: ['medical'], readers: ['medical'], policy: 'any(role:medical)' },
      billing: { writers: ['billing'], readers: everyone, policy: 'all(role:insurance, any(role:medical))' },
    },
  },
}, []);

const record = (consents, flags = []) => recordOf([{
  card: 'card', organization: 'c', parties: ['a', 'b'], flags: flags.map((code) => ({ code })),
  sections: { consent: { readable: true, unconfirmed: [], entries: consents.map((each, id) => ({ type: 'Consent', id: `c${id}`, ...each })) } },
}]);

const emergencyConsent = (start, status, display) => ({
  effect: status === 'active' ? 'enforced' : 'recorded-not-enforced',
  resource: {
    resourceType: 'Consent',
    status,
    provision: {
      type: 'permit', period: { start }, purpose: [{ code: 'ETREAT' }],
      actor: [{ reference: { identifier: { system: 'https://countersign.health/organizations', value: 'c' }, display } }],
    },
  },
});

test('an exclusion pauses a card only if no second medical party remains', () => {
  const pauses = (parties, excluded) => forecastExclusion(consortium, [{ parties }], excluded).pauses;
  assert.equal(pauses(['a', 'b', 'c'], ['b']), false);
  assert.equal(pauses(['a', 'b', 'c'], ['b', 'c']), true);
  assert.equal(pauses(['a', 'b', 'insurer'], ['b']), true);
  assert.equal(pauses(['a', 'b'], ['c']), false);
  assert.equal(forecastExclusion(consortium, [{ parties: ['a', 'b', 'c'] }, { parties: ['a', 'b'] }], ['b']).pauses, true);
});

test('an exclusion reports only the sections that it blocks', () => {
  const blocked = (parties, excluded) => forecastExclusion(consortium, [{ parties }], excluded).blockedSections;
  assert.deepEqual(blocked(['a', 'b', 'office', 'insurer'], ['insurer']), ['billing']);
  assert.deepEqual(blocked(['a', 'b', 'insurer'], ['insurer']), []);
});

test('a token is limited if it reads only some types or categories', () => {
  const limited = ['user/Patient.rs user/Appointment.cruds', 'user/*.rs?category=laboratory', 'patient/Observation.read', 'user/*.cud user/Patient.r'];
  const unlimited = ['cards:read user/Patient.rs', 'user/*.rs', 'patient/*.read patient/Consent.cu', 'access_as_user', undefined];
  assert.deepEqual(limited.filter((scope) => !isScopeLimited({ scope })), []);
  assert.deepEqual(unlimited.filter((scope) => isScopeLimited({ scope })), []);
});

test('a receptionist is offered neither medical entries, corrections nor consents', () => {
  const claims = { scp: ['user/Patient.rs', 'user/Appointment.cruds'] };
  assert.deepEqual([mayRead(claims, 'Appointment'), mayRead(claims, 'Condition'), mayCorrect(claims), mayWriteConsents(claims)], [true, false, false, false]);
  assert.equal(mayWriteConsents({ scope: 'user/Patient.rs user/Consent.cruds' }), true);
  assert.equal(mayCorrect({ guardian_of: [{ patient: 'p1' }], scope: 'patient/*.read' }), false);
});

test('a user who is neither the patient nor staff is a guardian', () => {
  const users = ['Patient/p1', 'https://ehr.example/Practitioner/7/_history/1', undefined, 'Patient/p2', 'RelatedPerson/p1', 'nonsense'];
  assert.deepEqual(users.map((fhirUser) => isGuardian({ patient: 'p1', fhirUser })), [false, false, true, true, true, true]);
  assert.deepEqual(['RelatedPerson/7', 'Person/7', 'Device/7'].map((fhirUser) => isGuardian({ fhirUser })), [true, true, false]);
  assert.deepEqual(['Person/7', 'Device/7'].map((fhirUser) => isGuardian({ patient: 'p1', fhirUser, scope: 'user/*.rs' })), [true, false]);
});

test('a denial belongs to the patient unless a guardian has recorded it', () => {
  const denial = { provision: { type: 'deny' } };
  const marked = { ...denial, extension: [{ url: 'https://countersign.health/recorded-by-guardian' }] };
  assert.deepEqual([denial, marked, { provision: { type: 'permit' } }].map((resource) => isPatientsOwnDenial({ resource })), [true, false, false]);
  assert.equal(isPatientsOwnDenial({ refusal: {}, resource: { provision: { type: 'permit', provision: [denial.provision] } } }), true);
});

test('a refusal is described by what the service applies', () => {
  const restrictions = [{ excluded: ['b'] }, { excluded: [], from: '2031-06-15T12:00:00Z', until: '2032-06-15T12:00:00Z' }];
  const [exclusion, optOut, guardian, stricter] = refusalEffects({ restrictions, guardians: ['father'], stricter: true }, consortium);
  assert.equal(exclusion, 'b gets no new entries and no emergency access.');
  assert.match(optOut, /^This record is not shared with any organization from .*2031.* until .*2032/);
  assert.equal(guardian, 'The guardian father cannot read this record.');
  assert.match(stricter, /^This is stricter/);
});

test('a derived Consent is shown only if it outlasts its source', async () => {
  const resource = { resourceType: 'Consent' };
  const shown = async (source, derived) => consentsOf(await record([{ id: 's', resource, ...source }, { id: 'd', derivedFrom: 's', resource, ...derived }])).map((each) => each.id);
  assert.deepEqual(await Promise.all([shown({ refusal: {} }, { refusal: {} }), shown({}, {}), shown({}, { refusal: {} })]), [['s'], ['s'], ['s', 'd']]);
});

test('the highest confidentiality label counts, and only in its own code system', () => {
  const labeled = (...security) => confidentiality({ resourceType: 'Condition', meta: { security } });
  assert.deepEqual([labeled({ code: 'R' }, { code: 'V' }), labeled({ code: 'R' }), labeled({ code: 'N' }), labeled({ system: 'urn:local', code: 'R' })], ['V', 'R', undefined, undefined]);
  assert.equal(confidentiality({ resourceType: 'DocumentReference', securityLabel: [{ coding: [{ code: 'R' }] }] }), 'R');
});

test('only the service decides whether a Consent restricts or permits', async () => {
  const deny = { resourceType: 'Consent', provision: { type: 'deny' } };
  const permit = { resourceType: 'Consent', provision: { type: 'permit', securityLabel: [{ code: 'R' }] } };
  assert.deepEqual([{ effect: 'enforced', excluded: [] }, { effect: 'enforced', excluded: ['b'] }, { effect: 'recorded-not-enforced' }].map(isOptOut), [true, false, false]);
  assert.deepEqual(excludedMembers(await record([{ effect: 'enforced', excluded: ['b'], resource: deny }, { effect: 'recorded-not-enforced', resource: deny }])), ['b']);
  assert.deepEqual(['enforced', 'recorded-not-enforced'].map((effect) => isRestrictedEntryPermit({ effect, resource: permit })), [true, false]);
});

test('each emergency is listed once, with the reason from the service or from an older Consent', async () => {
  const consents = [emergencyConsent('2020-01-01T10:00:00Z', 'inactive', 'older reason'), emergencyConsent('2026-01-01T10:00:00Z', 'active')];
  const reported = [
    { organization: 'c', since: '2026-01-01T10:00:00Z', active: true, reason: 'a fall' },
    { organization: 'c', since: '2026-01-01T10:00:00Z', active: true },
    { organization: 'b', since: '2023-01-01T10:00:00Z', active: false, reason: 'on a linked card' },
  ];
  assert.deepEqual(mergeEmergencies(await record(consents), reported).map(({ reason, active, consent }) => [reason, active, Boolean(consent)]),
    [['a fall', true, true], ['on a linked card', false, false], ['older reason', false, true]]);
});

test('a new emergency waits until the copy from an earlier emergency is unlocked', async () => {
  assert.equal(lacks(await record([], ['emergency-ended'])), 1);
});

test('an undisclosed proof excuses an entry only in a partial view', async () => {
  const leaves = [['salt', 'value']];
  const changes = [{ change: 'closed', leaves: [] }, { change: 'open', leaves }, { change: 'masked', leaves: [], maskedLeaves: [...leaves, ['hash']] }];
  const server = { ask: async () => ({ changes }) };
  const excused = async (view) => {
    const tracker = new ProofDisclosureTracker({ server, record: await record([]), isLimited: false, isGuardian: false, ...view });
    await tracker.ask('/proof');
    return ['closed', 'open', 'masked'].filter((version) => tracker.cannotCheck({ version }));
  };
  assert.deepEqual(await excused({}), []);
  for (const view of [{ isLimited: true }, { isGuardian: true }, { record: await record([], ['excluded']) }]) {
    assert.deepEqual(await excused(view), ['closed']);
  }
});

test('parts of one view share a response, and a failed request is sent again', async () => {
  let requests = 0;
  const load = oncePerView(async () => {
    requests += 1;
    if (requests === 1) throw new Error('unavailable');
    return requests;
  });
  const view = {};
  await assert.rejects(load(view));
  assert.deepEqual([await load(view), await load(view), await load({})], [2, 2, 3]);
});

test('the list of sites has all pages, and no Organization that only claims to be a site', async () => {
  const entry = (owner, site, name) => ({ resource: {
    id: globalId({ card: directoryCard(owner), type: 'Organization', id: `hosted-site-${site}` }),
    name,
    identifier: [{ system: 'https://countersign.health/sites', value: `a/${site}` }],
  } });
  const first = { entry: [entry('a', 'south', 'South'), entry('b', 'south', 'Impostor')], link: [{ relation: 'next', url: 'https://a.example/fhir/Organization?page=2' }] };
  const ask = async (path) => (path.endsWith('?page=2') ? { entry: [entry('a', 'east', 'East')] } : first);
  assert.deepEqual(await listSites({ ask }), [{ id: 'a/east', name: 'East' }, { id: 'a/south', name: 'South' }]);
});

test("a site's staff request no scope of the host, and keep those of the identity provider", () => {
  assert.equal(siteScope('openid cards:read cards:write emergency:request user/Patient.rs site:read'), 'openid site:read site:write');
  assert.equal(siteScope('api://tenant/a/access_as_user offline_access'), 'api://tenant/a/access_as_user offline_access');
});

test("a browser requests a site's scopes at ?site, and until another user signs in", () => {
  const stored = new Map();
  const value = { getItem: (key) => stored.get(key) ?? null, setItem: (key, text) => stored.set(key, text), removeItem: (key) => stored.delete(key) };
  Object.defineProperties(globalThis, { localStorage: { value }, location: { value: { search: '' } } });
  const provider = withSiteScopes({ scope: 'cards:read' });
  assert.equal(provider.scope, 'cards:read');
  assert.deepEqual([rememberSite({ hosted_site: 'south' }), rememberSite({ hosted_site: 'south' }), provider.scope], [true, false, 'site:read']);
  assert.deepEqual([rememberSite({}), provider.scope], [false, 'cards:read']);
  globalThis.location.search = '?site';
  assert.equal(provider.scope, 'site:read');
});
