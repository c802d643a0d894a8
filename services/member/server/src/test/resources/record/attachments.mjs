// Verifies a card whose first medical entry has a large inline attachment. Arguments: address, token and card.
import assert from 'node:assert/strict';
import process from 'node:process';
import { verify } from './verify.js';

const [address, token, card] = process.argv.slice(2);

/** @type {(path: string) => Promise<any>} */
const ask = async (path) => {
  const response = await globalThis.fetch(address + path, { headers: { authorization: `Bearer ${token}` } });
  assert.ok(response.ok, path);
  return response.json();
};

/** @type {(entry: object) => Promise<string[]>} */
const failedSteps = async (entry) => (await verify(card, entry, ask)).filter((step) => !step.ok).map((step) => step.step);

const [signed] = (await ask(`/v1/cards/${card}?attachments=signed`)).sections.medical.entries;
const [inline] = (await ask(`/v1/cards/${card}`)).sections.medical.entries;
assert.deepEqual(await failedSteps(signed), []);
assert.deepEqual(await failedSteps(inline), []);

const { attachment } = inline.resource.content[0];
for (const altered of [`AAAA${attachment.data}`, 'not base64!']) {
  attachment.data = altered;
  assert.deepEqual(await failedSteps(inline), ['content']);
}
