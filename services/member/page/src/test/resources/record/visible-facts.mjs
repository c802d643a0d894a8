// Prints what the chart shows as current or latest after each entry of some scenarios: node visible-facts.mjs scenarios.json
import { readFileSync } from 'node:fs';
import { reconcile } from './reconciled-record.mjs';

function visibleText(entries) {
  const { record, lines, series } = reconcile(entries, { now: Date.now() });
  const shown = [...lines.filter((each) => each.reading.group !== 'past'), ...series.flatMap((each) => [each.latest, ...each.concurrent])];
  return shown.map((each) => record.read(each)).map(({ title, details }) => [title, ...details].join(' ')).join('\n');
}

const scenarios = JSON.parse(readFileSync(process.argv[2], 'utf8'));
console.log(JSON.stringify(scenarios.map((entries) => entries.map((_, index) => visibleText(entries.slice(0, index + 1))))));
