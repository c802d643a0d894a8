// Amendments that name a new chain or Kafka cluster. The first two follow an amendment that enables `relocation`.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { Agreement } from './agreement.js';

const { consortium, histories } = JSON.parse(readFileSync('histories.json', 'utf8'));

for (const amendments of histories.slice(0, 2)) await Agreement.of(consortium, amendments);
for (const amendments of histories.slice(2)) await assert.rejects(Agreement.of(consortium, amendments), /did not agree on version 3/);
