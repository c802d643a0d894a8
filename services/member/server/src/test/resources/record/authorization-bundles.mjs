// Prints a request, an update, a cancellation and a decision as the page builds them, one on each line.
import { decisionResource } from './authorization/decision.js';
import { requestBundle } from './authorization/request-bundle.js';
import { canceledClaim, requestedClaim } from './authorization/request.js';
import { NPI } from './billing/accounts.js';
import { CPT, ICD_10_CM } from './billing/draft.js';

const identity = { id: '0b0e6f5e-3f0c-4c55-9d6b-1f1f1f1f1f1f', created: '2027-03-01T10:00:00+01:00' };
const service = (key, units = '2') => ({ key, system: CPT, code: '72148', description: 'MRI', category: '62', modifiers: 'lt', units, start: '2027-03-09', end: '2027-03-31', place: '22' });
const diagnoses = [{ key: 1, system: ICD_10_CM, code: 'M54.16' }];
const parties = {
  patient: { card: 'k', type: 'Patient', id: 'p', resource: { name: [{ family: 'Example' }] } },
  memberId: 'W1',
  payer: { id: 'insurer', name: 'Insurer' },
  provider: { identifier: { system: NPI, value: '1234567893' }, name: 'Hospital' },
};
const relationship = { coding: [{ system: 'http://terminology.hl7.org/CodeSystem/subscriber-relationship', code: 'self' }] };
const insured = { ...parties, coverage: { card: 'k', type: 'Coverage', id: 'c', resource: { relationship, subscriberId: 'W1' } } };
const evidence = { note: 'Six weeks of pain', attachments: [{ contentType: 'text/plain', data: 'QQ==' }], isConfidential: true };

const request = requestBundle({ ...identity, ...evidence, claim: requestedClaim({ diagnoses, services: [service(1), service(2)] }, true, {}) }, parties);
const prior = { card: 'k', type: 'Claim', id: 'r1', resource: { ...request.entry[0].resource, supportingInfo: undefined } };
const update = requestBundle({ ...identity, ...evidence, prior, claim: requestedClaim({ diagnoses, services: [service(2, '3'), service(3)] }, false, prior.resource) }, insured);
const updated = { ...prior, resource: { ...update.entry[0].resource, supportingInfo: undefined } };
const cancellation = requestBundle({ ...identity, prior: updated, claim: canceledClaim(updated.resource) }, insured);
const decision = decisionResource(prior, prior.resource.item.map((stored) => ({ sequence: stored.sequence, stored })), {
  'item-1-action': 'modify', 'item-1-reason': '0L', 'item-1-code': '72149', 'item-1-units': '1', 'item-1-start': '2027-03-10',
  'item-2-action': 'pend', 'item-2-reason': '0U', number: 'N1', days: '7', extensionReason: 'Review', note: 'Send the X-ray.',
}, identity);

// Under Node, the page's address is a file URL.
const base = new URL('../fhir/', import.meta.url).href;
for (const resource of [request, update, cancellation, decision]) console.log(JSON.stringify(resource).replaceAll(base, 'https://hospital.example/fhir/'));
