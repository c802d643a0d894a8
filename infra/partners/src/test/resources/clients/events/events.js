// Follows one change by webhook, server-sent events and websocket, and lets other people's libraries judge all of it.
import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { createServer } from 'node:http';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { Parser } from '@asyncapi/parser';
import Ajv from 'ajv';
import Ajv2020 from 'ajv/dist/2020.js';
import { HTTP } from 'cloudevents';
import { Webhook } from 'standardwebhooks';
import WebSocket from 'ws';

const [service, token, fhir, fhirToken] = process.argv.slice(2);
const bearer = (text) => ({ authorization: `Bearer ${text}` });
const lenient = { strict: false, validateFormats: false };
const news = new EventEmitter();
setTimeout(() => assert.fail('something never came'), 300_000);

async function until(condition) {
  while (!condition()) await once(news, 'more');
}

async function post(url, headers, body) {
  const request = { method: 'POST', headers: { ...headers, 'content-type': 'application/json' }, body: JSON.stringify(body) };
  let answer;
  do answer = await fetch(url, request); while (answer.status >= 503);
  assert.ok(answer.ok, await answer.clone().text());
  return answer.json();
}

const { document, diagnostics } = await new Parser().parse(await (await fetch(`${service}/asyncapi.json`)).text());
assert.deepEqual(diagnostics.filter((finding) => finding.severity < 2), []);
const ajv = new Ajv(lenient);

function documented(channel, payload, headers) {
  const fits = document.channels().get(channel).messages().all().some((message) =>
    ajv.validate(message.payload().json(), payload) && (!headers || ajv.validate(message.headers().json(), headers)));
  assert.ok(fits, `${channel} has no such message: ${JSON.stringify(payload)}`);
}

const heard = { webhook: [], events: [], stream: [] };
function hear(channel, event) {
  heard[channel].push(event);
  news.emit('more');
}

const endpoint = createServer(async (request, response) => {
  const body = await buffer(request);
  const event = new Webhook(subscription.secret).verify(body, request.headers);
  HTTP.toEvent({ headers: request.headers, body: body.toString() }).validate();
  documented('webhook', event, request.headers);
  response.writeHead(204).end();
  hear('webhook', event);
});
await once(endpoint.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${endpoint.address().port}/`;
const subscription = await post(`${service}/v1/subscriptions`, bearer(token), { url, filter: { own: true } });

const events = await fetch(`${service}/v1/events?own=true`, { headers: bearer(token) });
createInterface({ input: Readable.fromWeb(events.body) }).on('line', (line) => {
  if (!line.startsWith('data: ')) return;
  documented('events', JSON.parse(line.slice(6)));
  hear('events', JSON.parse(line.slice(6)));
});

const socket = new WebSocket(`${service.replace('http', 'ws')}/v1/stream`, { headers: bearer(token) });
socket.on('message', (text) => {
  const message = JSON.parse(text);
  documented('stream', message);
  if (message.event) hear('stream', message.event);
});
await once(socket, 'open');
const subscribe = { type: 'subscribe', filter: { own: true } };
documented('stream', subscribe);
socket.send(JSON.stringify(subscribe));
await once(socket, 'message');

const patient = await post(`${fhir}/Patient`, bearer(fhirToken), { resourceType: 'Patient', name: [{ family: 'Hook' }] });
const change = patient.meta.versionId;
const isEnd = (event) => event.id === `${change}/committed`;
await until(() => Object.values(heard).every((all) => all.some(isEnd)));
const life = (all) => all.slice(0, all.findIndex(isEnd) + 1).filter((event) => event.proposalid === change)
  .map((event) => ({ ...event, sequence: 'its own' }));
assert.deepEqual(life(heard.events), life(heard.webhook));
assert.deepEqual(life(heard.stream), life(heard.webhook));

const test = await post(`${service}/v1/subscriptions/${subscription.id}/test`, bearer(token), {});
await until(() => heard.webhook.some((event) => event.id === test.id));

for (const event of heard.webhook) {
  const schemas = new Ajv2020(lenient).addSchema(await (await fetch(event.dataschema)).json(), event.dataschema.split('#')[0]);
  assert.ok(schemas.validate(event.dataschema, event.data), schemas.errorsText());
  assert.ok(!schemas.validate(event.dataschema, {}));
}

const provenance = await fetch(heard.webhook.find(isEnd).data.provenance, { headers: bearer(fhirToken) });
assert.match(JSON.stringify((await provenance.json()).target), new RegExp(`Patient/${patient.id}`));
process.exit(0);
