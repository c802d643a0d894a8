// Turns the values of the payer's form into a decision, and checks that each line balances. The name of a line's field is
// its kind and the line's index, such as `paid-0`.

import { centsText, formatCents, parseCents, sumCents } from './cents.js';
import { decisionsToReverse, replacedDecisions } from './claim-task.js';
import { words } from './claim-words.js';

/** @typedef {import('./claim-task.js').ClaimTask} ClaimTask */
/** @typedef {import('./claim-task.js').Decision} Decision */
/** @typedef {import('./claim-task.js').Settlement} Settlement */
/** @typedef {Record<string, string>} Values */

/** The group and the reason code of each field that has a fixed reason. */
const FIXED_REASONS = { discount: ['CO', '45'], earlier: ['OA', '23'], deductible: ['PR', '1'], coinsurance: ['PR', '2'], copay: ['PR', '3'] };

/** The amounts into which a line's charge is divided. */
export const AMOUNT_FIELDS = /** @type {(keyof typeof words.amounts)[]} */ (['paid', ...Object.keys(FIXED_REASONS), 'denied']);

/** An 835 has room for 50 characters, and reserves some punctuation. */
const CHECK_NUMBER = /^[A-Za-z0-9 ./#_-]{0,50}$/;

/** @type {(values: Values, field: string, index: number) => bigint} */
export const amountOf = (values, field, index) => parseCents(values[`${field}-${index}`]) ?? 0n;

/**
 * Returns the part of a line's charge that no field explains. It is negative if the fields exceed the charge.
 *
 * @type {(task: ClaimTask, values: Values, index: number) => bigint}
 */
export function restOf({ lines }, values, index) {
  const assigned = sumCents(AMOUNT_FIELDS.map((field) => amountOf(values, field, index)));
  return (lines[index].charge ?? assigned) - assigned;
}

/** @type {(task: ClaimTask, values: Values) => bigint} */
export const paymentOf = ({ lines }, values) => sumCents(lines.map((_, index) => amountOf(values, 'paid', index)));

/**
 * Returns the message for each invalid field of a line.
 *
 * @type {(task: ClaimTask, values: Values, index: number) => [string, string][]}
 */
export function lineErrors(task, values, index) {
  const names = AMOUNT_FIELDS.map((field) => `${field}-${index}`);
  const invalid = names.filter((name) => parseCents(values[name]) === null);
  if (invalid.length > 0) return invalid.map((name) => [name, words.errors.amount]);
  const rest = restOf(task, values, index);
  if (rest > 0n) return [[names[0], words.errors.unassigned(formatCents(rest, task.currency))]];
  if (rest < 0n) return [[names[0], words.errors.exceeded(formatCents(-rest, task.currency))]];
  if (task.lines[index].charge === undefined && names.every((name) => !values[name])) return [[names[0], words.errors.noAmount]];
  const needed = amountOf(values, 'denied', index) > 0n ? [`group-${index}`, `reason-${index}`] : [];
  return needed.filter((name) => !values[name]).map((name) => [name, words.errors.reason]);
}

/** @type {(task: ClaimTask, values: Values) => Record<string, string | false>} */
export function checkDecision(task, values) {
  // The reversal of a payment to one payee does not pay the other one.
  const reversed = sumCents(decisionsToReverse(task).filter((each) => Boolean(each.paysPatient) === Boolean(values.paysPatient)).map((each) => each.paid));
  const check = values.check ?? '';
  return {
    ...Object.fromEntries(task.lines.flatMap((_, index) => lineErrors(task, values, index))),
    check: CHECK_NUMBER.test(check) ? !check && paymentOf(task, values) > reversed && words.errors.checkMissing : words.errors.checkInvalid,
  };
}

/** @type {(task: ClaimTask, values: Values, index: number) => Settlement} */
function settleLine({ lines }, values, index) {
  const reasons = { ...FIXED_REASONS, denied: [values[`group-${index}`], values[`reason-${index}`]] };
  const adjustments = Object.entries(reasons).map(([field, [group, reason]]) => ({ group, reason, amount: amountOf(values, field, index) }));
  return { charge: lines[index].charge, paid: amountOf(values, 'paid', index), adjustments: adjustments.filter(({ amount }) => amount > 0n) };
}

/**
 * Returns the decision that valid values state.
 *
 * @type {(task: ClaimTask, values: Values) => Decision}
 */
export function readDecision(task, values) {
  const paysPatient = Boolean(values.paysPatient);
  if (!task.lines[0].item) return { ...settleLine(task, values, 0), lines: [], paysPatient };
  const lines = task.lines.map(({ item }, index) => ({ ...settleLine(task, values, index), sequence: item.sequence }));
  return { charge: sumCents(lines.map((line) => line.charge ?? 0n)), paid: paymentOf(task, values), adjustments: [], lines, paysPatient };
}

/**
 * Returns the fields of a line as an earlier decision has filled them. The form has room for one reason of a denial, so
 * several such reasons are left for the user to assign.
 *
 * @type {(decided: Settlement[], index: number) => [string, string][]}
 */
function lineValues(decided, index) {
  const adjustments = decided.flatMap((each) => each.adjustments).map((each) => ({
    ...each, field: Object.entries(FIXED_REASONS).find(([, [group, reason]]) => group === each.group && reason === each.reason)?.[0] ?? 'denied',
  }));
  const denials = adjustments.filter(({ field }) => field === 'denied');
  const hasOneReason = new Set(denials.map(({ group, reason }) => `${group} ${reason}`)).size === 1;
  const parts = [...decided.map(({ paid }) => ({ field: 'paid', amount: paid })), ...adjustments.filter(({ field }) => hasOneReason || field !== 'denied')];
  const amounts = AMOUNT_FIELDS.map((name) => ({ name, amount: sumCents(parts.filter(({ field }) => field === name).map(({ amount }) => amount)) }));
  const texts = amounts.filter(({ amount }) => amount > 0n).map(({ name, amount }) => [name, centsText(amount)]);
  return [...texts, ...hasOneReason ? [['group', denials[0].group], ['reason', denials[0].reason]] : []].map(([name, text]) => [`${name}-${index}`, text]);
}

/**
 * Returns the values with which the form starts: those of the replaced decision, and otherwise none.
 *
 * @type {(task: ClaimTask) => Values}
 */
export function initialValues(task) {
  const { lines } = task;
  const replaced = replacedDecisions(task);
  const decidedLines = replaced.flatMap((each) => each.lines);
  const whole = [...replaced, ...decidedLines.map((line) => ({ ...line, paid: 0n }))];
  return Object.fromEntries(lines.flatMap(({ item }, index) => lineValues(
    item && lines.length > 1 ? decidedLines.filter(({ sequence }) => sequence === item.sequence) : whole, index)));
}
