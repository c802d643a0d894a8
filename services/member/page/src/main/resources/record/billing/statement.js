// The content of a patient's statement. It has no diagnoses and no services, because other people may open the letter.

import { formatAddress } from '../format/datatypes.js';
import { distinct, join, many, textOf } from '../format/json.js';
import { hasEnded } from '../format/time.js';
import { group } from '../record.js';
import { negate, sign, sum } from '../worklists/amounts.js';
import { balanceOf, hasBalance, isClosed, isConfidential, paidToPatient, posted, providerOf } from './accounts.js';
import { X12 } from './draft.js';

/** @typedef {import('../format/json.js').Json} Json */
/** @typedef {import('./accounts.js').Account} Account */
/** @typedef {import('../record.js').Record} PatientRecord */
/** @typedef {Record<typeof AMOUNTS[number], string>} Amounts */
/** @typedef {Amounts & {date: string, numbers: string[], unidentified: string, paidToPatient: string, isAppealed: boolean}} Visit */
/** @typedef {{provider: string, address: string, currency: string, visits: Visit[], totals: Amounts, isIncomplete: boolean}} Statement */

/** The amounts of a visit, in the order of the statement's columns. */
export const AMOUNTS = /** @type {const} */ (['charge', 'insurerPaid', 'adjusted', 'pending', 'patientPaid', 'due']);

/**
 * Returns the address for letters: a current billing address, or else another current one.
 *
 * @type {(person: Json, now: number) => Json}
 */
export function mailingAddress(person, now) {
  const current = many(person?.address).filter(({ use, period }) => use !== 'old' && !hasEnded(period, now));
  return current.find(({ use }) => use === 'billing') ?? current.find(({ use }) => use === 'home') ?? current[0];
}

/**
 * Returns an address that a claim has only in the segments of its 837.
 *
 * @param {Account[]} accounts
 * @param {string[]} parties the categories of the party's segments. The first party that a claim has is used.
 * @returns {Json}
 */
export function addressIn837(accounts, ...parties) {
  const segments = new Map(many(accounts.flatMap(({ claims }) => claims).find(({ stored }) => stored?.resource.supportingInfo)?.stored?.resource.supportingInfo)
    .flatMap(({ category, valueString }) => many(category?.coding).filter(({ system }) => system === `${X12}segment`).map(({ code }) => [code, textOf(valueString).split('*').slice(1)])));
  const party = parties.find((each) => segments.has(each));
  const [city, state, postalCode] = segments.get(`${party}/N4`) ?? [];
  return city && { line: segments.get(`${party}/N3`), city, state, postalCode: postalCode?.replace(/^(\d{5})(\d{4})$/, '$1-$2') };
}

/**
 * Returns the accounts for each statement, which covers one provider and one currency. If linked cards contradict each
 * other, the other cards may be another person's.
 *
 * @type {(accounts: Account[], record: PatientRecord) => Account[][]}
 */
export const statementGroups = (accounts, record) => [...group(
  accounts.filter(({ claims }) => record.isOnePerson || claims.every(({ card }) => card === record.cards[0].card)),
  (/** @type {Account} */ account) => join(' ', [providerOf(account, record).key, account.currency])).values()];

/** @type {(account: Account) => Visit} */
const visitOf = (account) => ({
  date: account.date,
  numbers: distinct(account.claims.filter((claim) => !isClosed(claim) || account.claims.every(isClosed)).map(({ number }) => number)),
  charge: posted(account, 'charge'),
  insurerPaid: negate(posted(account, 'payment', 'payer')),
  adjusted: negate(posted(account, 'adjustment')),
  pending: balanceOf(account, 'payer'),
  patientPaid: negate(posted(account, 'payment', 'patient')),
  due: balanceOf(account, 'patient'),
  unidentified: negate(posted(account, 'payment', 'unidentified')),
  paidToPatient: paidToPatient(account.claims),
  isAppealed: account.claims.some(({ appeals }) => appeals.some(({ pending }) => pending)),
});

/**
 * @param {Account[]} accounts one of the `statementGroups`
 * @param {PatientRecord} record
 * @param {{withConfidential: boolean, openOnly: boolean}} options
 * @returns {Statement}
 */
export function statementOf(accounts, record, { withConfidential, openOnly }) {
  const permitted = accounts.filter((account) => withConfidential || !isConfidential(account));
  const visits = permitted.filter((account) => !openOnly || hasBalance(account)).map(visitOf)
    .filter((visit) => AMOUNTS.some((name) => sign(visit[name]) !== 0)).reverse();
  // The name of a provider who has only confidential claims would reveal them.
  const { name, resource } = permitted.length > 0 ? providerOf(permitted[0], record) : { name: '', resource: undefined };
  return {
    provider: name,
    address: formatAddress(mailingAddress(resource, record.now) ?? addressIn837(permitted, 'provider/NM1-87', 'provider/NM1-85')),
    currency: accounts[0].currency,
    visits,
    totals: /** @type {Amounts} */ (Object.fromEntries(AMOUNTS.map((amount) => [amount, sum(visits.map((visit) => visit[amount]))]))),
    isIncomplete: !record.isOnePerson || permitted.some(({ incomplete, claims }) => incomplete || claims.some(({ stored }) => !stored)),
  };
}
