// What fhir-kit-client makes of a server. Arguments: its address, a token, a patient with 40 observations.
import assert from 'node:assert/strict';
import { Client } from 'fhir-kit-client';
import { admission, assertAdmitted } from './admission.js';

const [baseUrl, bearerToken, patient] = process.argv.slice(2);
const client = new Client({ baseUrl, bearerToken });
const resourceType = 'Patient';

const { id } = await client.create({ resourceType, body: { resourceType, name: [{ family: 'Kit' }] } });
const mine = await client.read({ resourceType, id });
const saved = await client.update({ resourceType, id, body: { ...mine, active: true } });
assert.equal(saved.active, true);
await assert.rejects(
  client.update({ resourceType, id, body: { ...mine, active: false } }),
  (refused) => refused.response.status === 412,
);

const answer = await client.transaction({ body: admission('Kitten') });
await assertAdmitted('Kitten', answer, (type, made) => client.read({ resourceType: type, id: made }));

const found = [];
let bundle = await client.search({ resourceType: 'Observation', searchParams: { patient, _count: 7 } });
while (bundle) {
  found.push(...bundle.entry.map((entry) => entry.resource.id));
  bundle = await client.nextPage({ bundle });
}
assert.equal(found.length, 40);
assert.equal(new Set(found).size, 40);
