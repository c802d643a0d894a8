// Runs a SMART backend service with fhirclient. The arguments are the FHIR base URL of its organization, that of another
// organization, the file with its private keys, and the ID of a Patient.
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import fhir from 'fhirclient';
import security from 'fhirclient/lib/security/server.js';

const [serverUrl, otherUrl, keyFile, patient] = process.argv.slice(2);
// After a 401, fhirclient clears the session of the request that it was given.
const smart = fhir({ session: {} });
const { importJWK, signCompactJws } = security;
const configuration = await (await fetch(`${serverUrl}/.well-known/smart-configuration`)).json();
assert.ok(configuration.capabilities.includes('client-confidential-asymmetric'));
assert.deepEqual(configuration.token_endpoint_auth_methods_supported, ['private_key_jwt']);

for (const alg of configuration.token_endpoint_auth_signing_alg_values_supported) {
  const key = JSON.parse(readFileSync(keyFile, 'utf8')).keys.find((each) => each.alg === alg);
  const claims = { iss: 'backend', sub: 'backend', aud: configuration.token_endpoint, jti: randomUUID(), exp: Math.ceil(Date.now() / 1000) + 300 };
  const body = new URLSearchParams({
    grant_type: 'client_credentials',
    scope: 'system/*.read',
    client_assertion_type: 'urn:ietf:params:oauth:client-assertion-type:jwt-bearer',
    client_assertion: await signCompactJws(alg, await importJWK(key), { typ: 'JWT', kid: key.kid }, claims),
  });
  const tokenResponse = await (await fetch(configuration.token_endpoint, { method: 'POST', body })).json();
  assert.equal(tokenResponse.scope, 'system/*.read', JSON.stringify(tokenResponse));

  const client = smart.client({ serverUrl, tokenResponse });
  assert.equal((await client.request(`Patient/${patient}`)).id, patient);
  await assert.rejects(client.create({ resourceType: 'Patient', name: [{ family: 'Backend' }] }), { status: 403 });
  await assert.rejects(smart.client({ serverUrl: otherUrl, tokenResponse }).request('Patient'), { status: 401 });
}
