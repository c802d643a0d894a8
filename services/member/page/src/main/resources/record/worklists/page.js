// The work lists: tasks across patients. `?worklists=NAME` shows one of them.

import { authorizationQueue, authorizationsList } from '../authorization/lists.js';
import { authorizationReport } from '../authorization/report.js';
import { pairItem } from '../duplicates.js';
import { el } from '../element.js';
import { link, quiet } from '../parts.js';
import { isSite, mayUse } from '../permissions.js';
import { words as shared } from '../words.js';
import { claimsList } from './claims.js';
import { emergenciesList } from './emergencies.js';
import { failedChangesList } from './failed-changes.js';
import { messagesList, warningsList } from './messages.js';
import { PagedList, withCursor } from './paged-list.js';
import { receivablesList } from './receivables.js';
import { unmatchedList } from './unmatched.js';
import { words } from './words.js';

/**
 * @typedef {object} Context
 * @property {import('../permissions.js').Claims & {sub?: string}} claims
 * @property {import('../server.js').Server} server
 * @property {import('../consortium.js').Consortium} consortium
 * @property {string} organization the id of the user's organization
 */

/**
 * @typedef {object} WorkList
 * @property {keyof typeof words.lists} name the value of `worklists` in the address
 * @property {'cards:read' | 'audit:read'} scope the scope that the list's route requires
 * @property {string[]} sections the sections that the organization must be able to read
 * @property {string[]} [roles] the organization must have one of these roles
 * @property {(context: Context) => unknown} render
 */

/** @param {Context} context */
const duplicatesList = (context) => new PagedList({
  load: async (after) => {
    const { pairs, next } = await context.server.ask(withCursor('/v1/possible-duplicates', after));
    return { items: pairs, next };
  },
  render: (pair) => pairItem(context, pair),
  empty: shared.noPairs,
}).element;

/** @type {Pick<WorkList, 'scope' | 'sections'>} */
const AUTHORIZATIONS = { scope: 'cards:read', sections: ['billing', 'insurance'] };

/** @type {WorkList[]} */
const LISTS = [
  { name: 'claims', scope: 'cards:read', sections: ['billing', 'insurance'], roles: ['insurance'], render: claimsList },
  { name: 'authorization-queue', ...AUTHORIZATIONS, roles: ['insurance'], render: authorizationQueue },
  { name: 'changes', scope: 'cards:read', sections: [], render: failedChangesList },
  { name: 'messages', scope: 'cards:read', sections: [], render: messagesList },
  { name: 'warnings', scope: 'cards:read', sections: [], render: warningsList },
  { name: 'receivables', scope: 'cards:read', sections: ['billing', 'insurance'], render: receivablesList },
  { name: 'unmatched', scope: 'cards:read', sections: ['billing', 'insurance'], roles: ['billing', 'medical'], render: unmatchedList },
  { name: 'authorizations', ...AUTHORIZATIONS, roles: ['billing', 'medical'], render: authorizationsList },
  { name: 'authorization-report', ...AUTHORIZATIONS, render: authorizationReport },
  { name: 'duplicates', scope: 'cards:read', sections: ['identity'], render: duplicatesList },
  { name: 'emergencies', scope: 'audit:read', sections: ['medical'], render: emergenciesList },
];

/** The lists whose routes accept a site's token. */
const SITE_LISTS = ['receivables', 'authorizations', 'authorization-report', 'duplicates'];

/** @type {(list: WorkList, context: Context) => string | null} */
function whyUnavailable({ name, scope, sections, roles }, { claims, consortium, organization }) {
  if (isSite(claims) && !SITE_LISTS.includes(name)) return words.notForSite;
  if (!sections.every((section) => consortium.reads(organization, section))) return words.notForOrganization;
  if (roles && !roles.some((role) => consortium.hasRole(organization, role))) return words.notForRole;
  return mayUse(claims, scope) ? null : words.needsScope(scope);
}

/** @type {(lists: WorkList[], current: WorkList | undefined) => HTMLElement} */
const navigation = (lists, current) => el('nav', { class: 'tabs', 'aria-label': shared.workLists }, lists.map((list) => {
  const anchor = link(words.lists[list.name].title, `?worklists=${list.name}`);
  if (list === current) anchor.setAttribute('aria-current', 'page');
  return anchor;
}));

/**
 * Returns the page of one work list. Only that list is read, because each read appears in its patients' access logs.
 *
 * @param {Context} context
 * @param {string} name the name of a list; empty for the first list that the user can open
 * @returns {HTMLElement}
 */
export function workListsPage(context, name) {
  const available = LISTS.filter((list) => !whyUnavailable(list, context));
  const current = name ? LISTS.find((list) => list.name === name) : available[0] ?? LISTS[0];
  const refusal = current ? whyUnavailable(current, context) : words.unknownList(name);
  const text = current && words.lists[current.name];
  return el('div', { class: 'worklists' }, available.length > 0 && navigation(available, current),
    el('section', {}, el('h1', { tabindex: '-1' }, text?.title ?? shared.workLists),
      refusal ? el('p', { class: 'notice' }, refusal) : [quiet(text?.hint), current?.render(context)]));
}
