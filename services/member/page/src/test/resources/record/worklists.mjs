// Tests the modules of the work lists without a browser.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mayUse } from './permissions.js';
import { formatAmount, parseDecimals, sum } from './worklists/amounts.js';
import { editableMessage } from './worklists/message-text.js';

const edit = (bytes, from, to) => {
  const message = editableMessage(bytes);
  const encoded = message.encode(message.text.replace(from, to));
  return encoded && Buffer.from(encoded);
};

test('sums are exact', () => {
  assert.equal(sum(['0.1', '0.2']), '0.3');
  assert.equal(sum(['90071992547409.93', '0.01']), '90071992547409.94');
  assert.equal(sum(['1E+2', '-100.05', '1e-3']), '-0.049');
  assert.equal(sum([]), '0');
  assert.deepEqual(parseDecimals('{"balance": 12.25, "incomplete": false}'), { balance: '12.25', incomplete: false });
});

test('amounts are never rounded', () => {
  assert.equal(formatAmount('1250', 'USD'), '$1,250.00');
  assert.equal(formatAmount('0.125', 'EUR'), '€0.125');
  assert.equal(formatAmount('100.5', 'JPY'), '¥100.5');
  assert.equal(formatAmount('-90071992547409.93', 'USD'), '-$90,071,992,547,409.93');
  assert.equal(formatAmount('7.5', 'dollars'), '7.5 dollars');
});

test('an edit keeps the line breaks and the byte order mark', () => {
  assert.deepEqual(edit(Buffer.from('\ufeffMSH|Żak\rPID|1\r'), 'PID|1', 'PID|2\nPV1'), Buffer.from('\ufeffMSH|Żak\rPID|2\rPV1\r'));
  assert.deepEqual(edit(Buffer.from('ISA~\r\nGS~'), 'GS', 'GE'), Buffer.from('ISA~\r\nGE~'));
});

test('a line feed within a segment does not become a segment terminator', () => {
  const mixed = Buffer.from('MSH\rOBX|one\ntwo\r');
  assert.deepEqual(edit(mixed, 'one', '1'), Buffer.from('MSH\rOBX|1\ntwo\r'));
  assert.equal(edit(mixed, 'MSH', 'MSH\nPID'), null);
});

test('an edit keeps every byte of an unknown character set, and adds no new special character', () => {
  const upper = Buffer.from([...Array(128).keys()].map((index) => 128 + index));
  assert.deepEqual(edit(Buffer.concat([Buffer.from('A'), upper]), 'A', 'B'), Buffer.concat([Buffer.from('B'), upper]));
  assert.equal(edit(Buffer.from('Müller', 'latin1'), 'ü', 'ö'), null);
});

test('UTF-16 and large messages are not editable', () => {
  assert.equal(editableMessage(Buffer.from('MSH', 'utf16le')), null);
  assert.equal(editableMessage(Buffer.alloc(500_001, 'x')), null);
});

test('a list is offered only if the token can have its scope', () => {
  const usable = (claims) => ['cards:read', 'audit:read'].filter((scope) => mayUse(claims, scope));
  assert.deepEqual(usable({ scope: 'cards:read cards:write' }), ['cards:read']);
  assert.deepEqual(usable({ scope: 'user/*.rs' }), ['cards:read']);
  assert.deepEqual(usable({ scope: 'user/Observation.rs' }), []);
  assert.deepEqual(usable({ scp: 'access_as_user', roles: ['audit:read'] }), ['audit:read']);
  assert.deepEqual(usable({}), ['cards:read', 'audit:read']);
});
