// What Medplum's client makes of a server. Arguments: its address, a token, a patient with 40 observations.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { MedplumClient } from '@medplum/core';
import { admission, assertAdmitted } from './admission.js';

const [baseUrl, accessToken, patient] = process.argv.slice(2);
const client = new MedplumClient({ baseUrl, fhirUrlPath: '', cacheTime: 0, accessToken });

const { id } = await client.createResource({ resourceType: 'Patient', name: [{ family: 'Plum' }] });
const mine = await client.readResource('Patient', id);
const saved = await client.updateResource({ ...mine, active: true });
assert.equal(saved.active, true);
await assert.rejects(
  client.updateResource({ ...mine, active: false }),
  (refused) => refused.outcome.issue[0].details.coding[0].code === 'stale',
);

const number = { system: 'urn:example:numbers', value: randomUUID() };
const once = { resourceType: 'Patient', name: [{ family: 'Once' }], identifier: [number] };
const search = `identifier=${number.system}|${number.value}`;
const made = await Promise.all(Array.from({ length: 20 }, () => client.createResourceIfNoneExist(once, search)));
assert.equal(new Set(made.map((each) => each.id)).size, 1);

const answer = await client.executeBatch(admission('Damson'));
await assertAdmitted('Damson', answer, (type, each) => client.readResource(type, each));

const found = [];
for await (const page of client.searchResourcePages('Observation', { patient, _count: 7 })) {
  found.push(...page.map((each) => each.id));
}
assert.equal(found.length, 40);
assert.equal(new Set(found).size, 40);
