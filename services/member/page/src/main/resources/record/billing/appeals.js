// Describes how the payer has answered an appeal.

import { formatAmount } from '../worklists/amounts.js';
import { words } from './words.js';

/** @type {(appeal: import('./accounts.js').Appeal, currency: string) => string} */
export function describeOutcome({ outcome, paid = '0', paidBefore = '0' }, currency) {
  if (outcome !== 'changed') return words.appealOutcomes[outcome];
  const [now, before] = [paid, paidBefore].map((amount) => formatAmount(amount, currency));
  return `${words.appealOutcomes.changed}. ${now === before ? words.samePayment(now) : words.otherPayment(now, before)}`;
}
