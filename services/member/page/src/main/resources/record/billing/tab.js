// The billing tab: the patient's accounts and prior authorizations, and the billing entries that belong to neither.

import { loadAuthorizations } from '../authorization/authorizations.js';
import { isAuthorizationEntry } from '../authorization/pas.js';
import { BILLING_TYPES, claimRows, claimTable, preauthorizationsPart } from '../chart/billing.js';
import { optionalPart } from '../chart/lists.js';
import { labels } from '../chart/words.js';
import { el } from '../element.js';
import { button, failure, later, list, part } from '../parts.js';
import { isBill } from '../format/claim.js';
import { formatDate } from '../format/time.js';
import { words as pageWords } from '../words.js';
import { parseDecimals } from '../worklists/amounts.js';
import { accountView } from './account-view.js';
import { hasBalance, withEntries } from './accounts.js';
import { openStatement } from './statement-dialog.js';
import { words } from './words.js';

/** @typedef {import('./accounts.js').Account} Account */
/** @typedef {import('../view.js').View} View */

const PAGE_SIZE = 10;

/** @type {(view: View) => Promise<unknown[]>} */
async function loadBillParts(view) {
  const { server, record, consortium } = view;
  const { accounts, otherProviders } = await server.ask(`/v1/cards/${record.cards[0].card}/accounts`, { parse: parseDecimals });
  return [
    otherProviders && el('p', { class: 'notice' }, words.otherProviders(consortium.names(otherProviders))),
    billParts(withEntries(accounts, record), view)];
}

/** @type {import('../filter/filter.js').FilterOptions<Account>} */
const FILTER = {
  label: words.findAccount,
  textOf: (account) => [account.date, formatDate(account.date), account.provider, ...account.claims.flatMap(({ number, payer }) => [number, payer])].join('\n'),
  choice: { label: words.openOnly, accepts: hasBalance },
  minItems: 2,
};

/** @type {(accounts: Account[], requested: Account | undefined, view: View) => HTMLElement} */
function accountList(accounts, requested, view) {
  const ordered = requested ? [requested, ...accounts.filter((account) => account !== requested)] : accounts;
  return el('div', { class: 'accounts' }, list(ordered, (/** @type {Account} */ account) => accountView(account, view, account === requested), '', PAGE_SIZE, FILTER));
}

/**
 * Moves to the account or the authorization that the address names. A redraw leaves the user's position alone.
 *
 * @type {(section: HTMLElement, view: View) => void}
 */
function revealRequested(section, { memory }) {
  requestAnimationFrame(() => {
    const account = /** @type {HTMLElement | null} */ (section.querySelector('.requested'));
    if (!account?.isConnected || memory.has('account-revealed')) return;
    memory.set('account-revealed', true);
    account.focus({ preventScroll: true });
    account.scrollIntoView();
  });
}

/** @type {(accounts: Account[], view: View) => HTMLElement} */
function accountsPart(accounts, view) {
  const { consortium, record } = view;
  const claim = new URLSearchParams(location.search).get('claim');
  const having = accounts.filter(({ claims }) => claims.some(({ entry }) => entry === claim));
  // Linked cards can use the same id for different claims.
  const requested = having.find(({ claims }) => claims.some(({ entry, card }) => entry === claim && card === record.cards[0].card)) ?? having[0];
  // An insurer's accounts lack the other payers, so it cannot tell what the patient owes.
  const hasAllPayers = ['medical', 'billing'].some((role) => consortium.hasRole(record.organization, role));
  const section = part(pageWords.claims,
    accounts.some(({ incomplete }) => incomplete) && el('p', { class: 'notice warning' }, words.incomplete),
    claim && !requested && el('p', { class: 'notice screen' }, words.claimNotFound),
    !hasAllPayers && el('p', { class: 'quiet' }, words.ownClaimsOnly),
    hasAllPayers && el('p', { class: 'buttons screen' }, button(words.printStatement, () => openStatement(accounts, view))),
    accountList(accounts, requested, view));
  section.classList.add('billing');
  return section;
}

/** @type {(accounts: Account[], view: View, isUnavailable?: boolean) => unknown[]} */
function billParts(accounts, view, isUnavailable = false) {
  const posted = new Set(accounts.flatMap(({ entries }) => [...entries.values()]));
  const others = claimRows(view.record).filter(({ claim }) => isBill(claim.resource) && !posted.has(claim)).map((row) => ({ ...row, isUnavailable }));
  return accounts.length === 0
    ? [part(pageWords.claims, claimTable(others, view))]
    : [accountsPart(accounts, view), others.length > 0 && part(words.withoutAccount, claimTable(others, view))];
}

/** @type {(view: View) => Promise<unknown[]>} */
async function authorizationParts(view) {
  const { record } = view;
  const hasRequests = record.of('Claim').some((/** @type {import('../view.js').Entry} */ claim) => isAuthorizationEntry(claim, record));
  try {
    const [{ authorizationsPart }, authorizations] = await Promise.all([import('../authorization/part.js'), hasRequests ? loadAuthorizations(view) : []]);
    const section = authorizationsPart(authorizations, view);
    return [section, preauthorizationsPart(view, new Set(authorizations.flatMap(({ timeline }) => timeline.map(({ stored }) => stored))))];
  } catch (problem) {
    return [failure(problem, view.refresh), preauthorizationsPart(view, new Set())];
  }
}

/** @param {View} view */
export function billingTab(view) {
  const { record } = view;
  const load = () => loadBillParts(view).catch((problem) => [failure(problem, view.refresh), billParts([], view, true)]);
  const loadParts = async () => {
    // The rows and all forms of this tab rely on having every claim, response and payment.
    await record.load(...BILLING_TYPES);
    return Promise.all([record.of('Claim').length > 0 || view.isPatient ? load() : billParts([], view), authorizationParts(view)]);
  };
  // Both parts appear together, so that neither moves the other after the page has scrolled.
  const parts = later(loadParts, (/** @type {unknown} */ nodes) => {
    revealRequested(parts, view);
    return nodes;
  });
  return [parts, optionalPart(view, labels.coverage, record.of('Coverage'))];
}
