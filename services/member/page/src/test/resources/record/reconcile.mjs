// Tests reconciliation against the table of examples: node reconcile.mjs lines.json
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

const table = JSON.parse(readFileSync(process.argv[2], 'utf8'));
const now = Date.parse(table.now);

// The readers create their formatters when they are loaded.
process.env.TZ = table.timeZone;
const { reconcile } = await import('./reconciled-record.mjs');
const { languages } = await import('./reconcile/words.js');

for (const { name, entries, expected, isOnePerson, contains = [], variants, practices } of table.examples) {
  test(name, () => {
    const { record, lines: [first], descriptions } = reconcile(entries, { now, isOnePerson });
    assert.deepEqual(descriptions, expected);
    contains.forEach((text) => assert.ok(first.reading.details.join().includes(text), text));
    if (variants) assert.equal(first.line.variants.length, variants);
    if (practices) assert.deepEqual(first.line.members.map(({ entry }) => record.reconciled.sources.of(entry).practice), practices);
  });
}

test('both languages have the same terms', () => {
  const keys = (terms) => Object.entries(terms).flatMap(([key, value]) => (typeof value === 'object' ? keys(value).map((each) => `${key}.${each}`) : [key])).sort();
  assert.deepEqual(keys(languages.de), keys(languages.en));
});
