// Amounts of a payer's decision as whole cents, so that each line balances exactly.

import { formatAmount, parseAmount, scaled } from './amounts.js';

/**
 * Rounds a JSON number to cents, half away from zero, as the service does.
 *
 * @param {string | number} amount
 */
export function toCents(amount) {
  const { units, scale } = scaled(String(amount));
  const divisor = 10n ** BigInt(scale);
  return (units * 200n + (units < 0n ? -divisor : divisor)) / (2n * divisor);
}

/**
 * Parses a typed amount. An empty field is zero.
 *
 * @param {string} text
 * @returns {bigint | null} null if the text is not an amount, or is negative
 */
export function parseCents(text = '') {
  const amount = parseAmount(text.trim() || '0');
  return amount ? toCents(amount) : null;
}

/**
 * Returns an amount as a decimal string, such as `-0.50`.
 *
 * @type {(cents: bigint) => string}
 */
export const centsText = (cents) => (cents < 0n ? `-${centsText(-cents)}` : `${cents / 100n}.${String(cents % 100n).padStart(2, '0')}`);

/** @type {(cents: bigint, currency: string) => string} */
export const formatCents = (cents, currency) => formatAmount(centsText(cents), currency);

/** @type {(amounts: bigint[]) => bigint} */
export const sumCents = (amounts) => amounts.reduce((total, each) => total + each, 0n);
