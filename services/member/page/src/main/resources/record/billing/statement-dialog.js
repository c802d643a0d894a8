// Shows a patient's statement, and prints it without the rest of the page.

import { today } from '../editing/resources.js';
import { el } from '../element.js';
import { button, dialog, quiet } from '../parts.js';
import { displayText, join, many, textOf } from '../format/json.js';
import { formatDate } from '../format/time.js';
import { words as pageWords } from '../words.js';
import { formatAmount, negate, sign } from '../worklists/amounts.js';
import { isConfidential, providerOf } from './accounts.js';
import { choice } from './fields.js';
import { addressIn837, AMOUNTS, mailingAddress, statementGroups, statementOf } from './statement.js';
import { words } from './words.js';

/** @typedef {import('../format/json.js').Json} Json */
/** @typedef {import('./accounts.js').Account} Account */
/** @typedef {import('./statement.js').Statement} Statement */
/** @typedef {import('../view.js').View} View */

/** @type {(address: Json) => string[]} */
function addressLines(address) {
  const lines = [...many(address?.line), join(' ', [join(', ', [textOf(address?.city), textOf(address?.state)]), textOf(address?.postalCode)]), address?.country];
  return (address?.city || !address?.text ? lines : [address.text]).map(displayText).filter(Boolean);
}

/** @type {(statement: Statement) => HTMLElement} */
function visitTable({ visits, totals, currency }) {
  const { statement: text } = words;
  const cells = (/** @type {import('./statement.js').Amounts} */ amounts) => AMOUNTS
    .map((name) => el('td', { class: 'short', 'data-name': text.columns[name] }, formatAmount(amounts[name], currency)));
  const notes = (/** @type {import('./statement.js').Visit} */ visit) => [
    visit.numbers.length > 0 && words.claimNumber(visit.numbers.join(', ')),
    visit.isAppealed && words.underAppeal,
    sign(visit.unidentified) !== 0 && text.otherPayment(formatAmount(visit.unidentified, currency)),
    sign(visit.pending) < 0 && text.insurerOverpaid,
  ].filter(Boolean).map((note) => el('small', {}, note));
  return el('table', {},
    el('thead', {}, el('tr', {}, [text.visit, ...AMOUNTS.map((name) => text.columns[name])].map((head) => el('th', { scope: 'col' }, head)))),
    el('tbody', {}, visits.map((visit) => el('tr', {}, el('th', { scope: 'row' }, formatDate(visit.date) || '–', notes(visit)), cells(visit))),
      el('tr', { class: 'statement-total' }, el('th', { scope: 'row' }, text.total), cells(totals))));
}

/** @type {(statement: Statement, addressee: string[]) => HTMLElement} */
function sheet(statement, addressee) {
  const { provider, address, currency, visits, totals, isIncomplete } = statement;
  const { statement: text } = words;
  const hasCredit = sign(totals.due) < 0;
  return el('div', { class: 'statement' },
    el('div', { class: 'statement-head' },
      el('p', {}, el('strong', {}, provider || text.unnamedProvider), address && el('small', {}, address)),
      el('div', {}, el('h3', {}, text.title), el('p', {}, text.date(formatDate(today()))))),
    el('p', { class: 'addressee' }, addressee.map((line) => el('span', {}, line))),
    isIncomplete && el('p', { class: 'notice warning' }, text.incomplete),
    visits.length > 0 ? visitTable(statement) : quiet(text.noVisits),
    el('p', { class: 'amount-due' }, text.due(formatAmount(hasCredit ? '0' : totals.due, currency))),
    hasCredit && el('p', {}, text.credit(formatAmount(negate(totals.due), currency))),
    visits.filter(({ paidToPatient }) => sign(paidToPatient) > 0)
      .map(({ date, paidToPatient }) => el('p', {}, text.paidToPatient(formatAmount(paidToPatient, currency), formatDate(date) || '–'))),
    visits.some(({ pending }) => sign(pending) > 0) && quiet(text.pendingHint));
}

/** @type {(accounts: Account[], view: View) => void} */
export function openStatement(accounts, { record }) {
  const { statement: text } = words;
  const groups = statementGroups(accounts, record);
  const patient = record.patient;
  const address = mailingAddress(patient?.resource, record.now) ?? (record.isOnePerson && addressIn837(accounts.filter((account) => !isConfidential(account)), 'patient/NM1-QC', 'subscriber/NM1-IL'));
  const addressee = [patient ? record.title(patient) : '', ...addressLines(address)];
  const provider = choice(text.provider, 'provider', groups.map(([first], index) => [String(index), join(' · ', [providerOf(first, record).name || text.unnamedProvider, first.currency])]));
  const [confidential, openOnly] = [el('input', { type: 'checkbox' }), el('input', { type: 'checkbox' })];
  const preview = el('div', {});
  // A modal dialog does not break into pages, so the printer gets a copy.
  const paper = el('div', { class: 'print-only statement-paper' });
  const draw = () => {
    const selected = groups[Number(provider.querySelector('select')?.value)];
    const content = selected ? sheet(statementOf(selected, record, { withConfidential: confidential.checked, openOnly: openOnly.checked }), addressee) : quiet(text.noVisits);
    preview.replaceChildren(content);
    paper.replaceChildren(content.cloneNode(true));
  };
  const box = dialog(words.printStatement,
    el('div', { class: 'statement-options', onchange: draw }, groups.length > 1 && provider,
      el('label', { class: 'choice' }, openOnly, ' ', words.openOnly),
      accounts.some(isConfidential) && el('label', { class: 'choice' }, confidential, ' ', text.withConfidential, el('small', {}, text.confidentialHint)),
      addressee.length < 2 && el('p', { class: 'notice' }, text.noAddress),
      el('p', { class: 'buttons' }, button(pageWords.print, () => print()), button(pageWords.close, () => box.close()))),
    preview);
  draw();
  document.body.append(paper);
  box.addEventListener('close', () => paper.remove());
}
