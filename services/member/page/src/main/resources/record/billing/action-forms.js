// The forms that record or cancel a patient's payment, a write-off and an appeal.

import { changeDialog, newVersion, submission } from '../change.js';
import { MONEY_DATE } from '../dialog/plausible-dates.js';
import { row } from '../editing/fields.js';
import { patientLine } from '../editing/forms.js';
import { localDateTime, today } from '../editing/resources.js';
import { el } from '../element.js';
import { join } from '../format/json.js';
import { formatAmount, negate, parseAmount, sign, sum } from '../worklists/amounts.js';
import { balanceOf, posted } from './accounts.js';
import { choice, field, reasonBox, subjectLines } from './fields.js';
import { actionResource, appealedResponse } from './postings.js';
import { allReasons } from './reasons.js';
import { words } from './words.js';

/** @typedef {import('./accounts.js').Account} Account */
/** @typedef {import('./accounts.js').AccountClaim} AccountClaim */
/** @typedef {import('../view.js').View} View */
/** @typedef {Record<string, string>} Values */

/**
 * @typedef {object} ActionForm
 * @property {string} title
 * @property {unknown} fields
 * @property {(values: Values) => Record<string, string | false>} [check]
 * @property {(values: Values) => Pick<import('./postings.js').Action, 'type' | 'amount' | 'response'>} action
 */

const MAX_NOTE_LENGTH = 500;

/** @type {(value: string) => HTMLElement} */
const amountField = (value) => field(words.amount, 'amount', value, { inputmode: 'decimal', required: true });

const dateField = () => field(words.date, 'date', today(), { ...MONEY_DATE, required: true });

/** @type {(label: string, required: boolean) => HTMLElement[]} */
const noteField = (label, required) => [field(label, 'note', '', { maxlength: MAX_NOTE_LENGTH, required }), el('small', {}, words.noteReaders)];

/** @type {(text: string, limit?: {amount: string, message: string}) => string | false} */
function amountError(text, limit) {
  const amount = parseAmount(text);
  if (!amount || sign(amount) === 0) return words.errors.positiveAmount;
  return limit !== undefined && sign(sum([amount, negate(limit.amount)])) > 0 && limit.message;
}

/** @type {(form: ActionForm, claim: AccountClaim, account: Account, view: View) => void} */
function openActionForm({ title, fields, check, action }, claim, account, view) {
  // All attempts have the same id, so that not even an edited retry can add a second entry.
  const id = crypto.randomUUID();
  changeDialog(view, {
    title,
    fields: [subjectLines(claim, account, view), fields],
    check,
    prepare: (values) => {
      const details = { ...action(values), claim: claim.entry, currency: account.currency, date: values.date, number: values.number, note: values.note };
      return submission(view, claim.card, [actionResource(details, id, localDateTime(new Date()))], 'account updated');
    },
  });
}

/** @type {(claim: AccountClaim, account: Account, view: View) => void} */
export function openPaymentForm(claim, account, view) {
  const format = (/** @type {string} */ amount) => formatAmount(amount, account.currency);
  const due = balanceOf(account, 'patient');
  const paid = negate(posted(account, 'payment', 'patient', 'unidentified'));
  /** @type {[string, string][]} */
  const kinds = [['payment', words.patientPayment], ['refund', words.refund]];
  openActionForm({
    title: words.payment,
    fields: [
      el('p', {}, sign(due) < 0 ? words.patientCredit(format(negate(due))) : words.patientOwes(format(due))),
      choice(words.kind, 'kind', kinds.slice(0, sign(paid) > 0 ? 2 : 1), sign(due) < 0 ? 'refund' : 'payment'),
      row(amountField(sign(due) === 0 ? '' : due.replace('-', '')), dateField()),
      field(words.receipt, 'number', '', { maxlength: 50 }),
      noteField(words.note, false),
    ],
    check: ({ kind, amount }) => ({ amount: amountError(amount, kind === 'refund' ? { amount: paid, message: words.errors.refundLimit(format(paid)) } : undefined) }),
    action: ({ kind, amount }) => ({ type: 'patient-payment', amount: `${kind === 'refund' ? '-' : ''}${parseAmount(amount)}` }),
  }, claim, account, view);
}

/** @type {(claim: AccountClaim, account: Account, view: View) => void} */
export function openWriteOffForm(claim, account, view) {
  /** @type {Values} */
  const open = { 'write-off': claim.payerBalance, 'patient-write-off': claim.patientBalance };
  const format = (/** @type {string} */ type) => formatAmount(open[type], account.currency);
  const types = Object.keys(open).filter((type) => sign(open[type]) > 0);
  const part = choice(words.part, 'type', types.map((type) => [type, (type === 'write-off' ? words.payerPart : words.patientPart)(format(type))]));
  const amount = amountField(open[types[0]]);
  part.addEventListener('change', ({ target }) => {
    /** @type {HTMLInputElement} */ (amount.querySelector('input')).value = open[/** @type {HTMLSelectElement} */ (target).value];
  });
  openActionForm({
    title: words.writeOff,
    fields: [part, row(amount, dateField()), noteField(words.reason, true)],
    check: (values) => ({ amount: amountError(values.amount, { amount: open[values.type], message: words.errors.writeOffLimit(format(values.type)) }) }),
    action: (values) => ({ type: values.type === 'write-off' ? 'write-off' : 'patient-write-off', amount: parseAmount(values.amount) }),
  }, claim, account, view);
}

/** @type {(claim: AccountClaim, account: Account, view: View) => void} */
export function openAppealForm(claim, account, view) {
  openActionForm({
    title: words.appeal,
    fields: [
      reasonBox(allReasons(claim, account)),
      el('p', {}, words.appealHint),
      row(dateField(), field(words.appealNumber, 'number', '', { maxlength: 50 })),
      noteField(words.grounds, true),
    ],
    action: () => ({ type: 'appeal', response: appealedResponse(claim, account) }),
  }, claim, account, view);
}

/** @type {(entry: import('../view.js').Entry, view: View) => void} */
export function openCancelForm(entry, view) {
  const { title, details } = view.record.read(entry);
  changeDialog(view, {
    title: words.cancelEntry,
    submit: words.cancelEntry,
    fields: [patientLine(view), el('p', {}, el('strong', {}, join(' · ', [title, ...details]))), el('p', {}, words.cancelHint)],
    prepare: () => newVersion(view, entry, 'account entry canceled', (/** @type {object} */ resource) => ({ ...resource, status: 'cancelled' })),
  });
}
