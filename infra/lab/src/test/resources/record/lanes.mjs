// Prints what is on the lanes of these cards and counts for nothing. Arguments: address, token and cards.
import { laneOf } from './hashes.js';
import { complete } from './verify.js';

const [address, token, ...cards] = process.argv.slice(2);
const ask = async (path) => {
  const answer = await fetch(address + path, { headers: { authorization: `Bearer ${token}` } });
  if (!answer.ok) throw Object.assign(new Error(`${path}: ${answer.status}`), { status: answer.status });
  return answer.json();
};

const { lanes } = await ask('/v1/consortium');
const oneOfEach = new Map(cards.map((card) => [laneOf(card, lanes.length), card]));
for (const card of oneOfEach.values()) {
  const { hidden, wrong, faults } = await complete(await ask(`/v1/cards/${card}`), ask);
  if (hidden.length || wrong.length) throw new Error(`${card}: ${JSON.stringify({ hidden, wrong })}`);
  faults.forEach(({ transaction, change }) => console.log(transaction, change ?? 'all'));
}
