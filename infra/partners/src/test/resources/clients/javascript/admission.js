// The transaction with which manuals of FHIR clients begin: a Patient, and Observations that refer to her.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';

export function admission(family) {
  const fullUrl = `urn:uuid:${randomUUID()}`;
  const observation = (code) => ({
    fullUrl: `urn:uuid:${randomUUID()}`,
    request: { method: 'POST', url: 'Observation' },
    resource: {
      resourceType: 'Observation',
      status: 'final',
      code: { coding: [{ system: 'http://loinc.org', code }] },
      subject: { reference: fullUrl },
      valueQuantity: { value: 4.12 },
    },
  });
  const resource = { resourceType: 'Patient', name: [{ family, given: ['Only'] }] };
  const patient = { fullUrl, request: { method: 'POST', url: 'Patient' }, resource };
  return { resourceType: 'Bundle', type: 'transaction', entry: [patient, observation('789-8'), observation('718-7')] };
}

// Reads back all that the answer names, with `read(type, id)`.
export async function assertAdmitted(family, answer, read) {
  assert.equal(answer.type, 'transaction-response');
  assert.deepEqual(answer.entry.map((entry) => entry.response.status.slice(0, 3)), ['201', '201', '201']);
  const [patient, ...observations] = await Promise.all(
    answer.entry.map((entry) => read(...entry.response.location.split('/').slice(-4, -2))),
  );
  assert.equal(patient.name[0].family, family);
  assert.deepEqual(observations.map((each) => each.subject.reference), Array(2).fill(`Patient/${patient.id}`));
}
