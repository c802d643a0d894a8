// Fills the start page with the links that the server returns for the key in the page's address.

import { enableDemonstrations } from './demonstrations.js';

/**
 * @typedef {{name: string, topic: string, description: string, tab: string, viewer: string, link: string}} Patient
 * @typedef {{name: string, roles: string[], link: string}} Organization
 * @typedef {object} Links
 * @property {Patient[]} patients
 * @property {Organization[]} organizations
 * @property {string} workLists
 * @property {string} dashboard
 * @property {string} api
 * @property {string} directory
 * @property {boolean} hasCompetitors
 * @property {string} [demonstrationPatient] the patient's name, which is missing if there are no samples
 */

/** @type {Record<string, string>} The SVG path of the icon for each tab of the chart. */
const ICONS = {
  results: 'M4 4v16h16M8 15l4-4 3 2 5-6',
  documents: 'M6 3h8l4 4v14H6zM14 3v4h4M9 12h6M9 16h6',
  billing: 'M6 3h12v18l-3-2-3 2-3-2-3 2zM10 8l4 4M14 8l-4 4',
  summary: 'M9 11a3 3 0 1 0 0-6 3 3 0 0 0 0 6M3 20a6 6 0 0 1 12 0M16 5a3 3 0 0 1 0 6M18 15a6 6 0 0 1 3 5',
  sharing: 'M12 15V4M8 8l4-4 4 4M5 13v7h14v-7',
};

/** @type {Record<string, string>} */
const ROLES = { medical: 'Treats patients', billing: 'Submits claims', insurance: 'Decides on claims' };

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * Copies a template, and fills in its link and the elements that have a `data-field` attribute.
 *
 * @param {string} id
 * @param {Record<string, string>} fields
 */
function fromTemplate(id, fields) {
  const { content } = /** @type {HTMLTemplateElement} */ (byId(id));
  const card = /** @type {HTMLElement} */ (content.children[0].cloneNode(true));
  card.querySelector('a')?.setAttribute('href', fields.link);
  for (const element of card.querySelectorAll('[data-field]')) {
    element.textContent = fields[element.getAttribute('data-field') ?? ''];
  }
  return card;
}

/** @param {Patient} patient */
function patientCard(patient) {
  const card = fromTemplate('patient', patient);
  card.dataset.tab = patient.tab;
  card.querySelector('path')?.setAttribute('d', ICONS[patient.tab]);
  return card;
}

/** @param {Organization} organization */
function organizationCard({ roles, ...fields }) {
  return fromTemplate('organization', { ...fields, role: roles.map((role) => ROLES[role] ?? role).join(', ') });
}

/** @param {Links} links */
function showLinks(links) {
  byId('demonstrations').hidden = !links.demonstrationPatient;
  if (!links.hasCompetitors) document.getElementById('competitor')?.remove();
  byId('no-demonstrations').hidden = Boolean(links.demonstrationPatient);
  byId('demonstration-patient').textContent = links.demonstrationPatient ?? '';
  byId('patients').replaceChildren(...links.patients.map(patientCard));
  byId('no-patients').hidden = links.patients.length > 0;
  byId('organizations').replaceChildren(...links.organizations.map(organizationCard));
  byId('work-lists').setAttribute('href', links.workLists);
  byId('dashboard').setAttribute('href', links.dashboard);
  byId('api').setAttribute('href', links.api);
  byId('directory').textContent = links.directory;
  byId('content').hidden = false;
}

/** @param {HeadersInit} headers */
async function showSites(headers) {
  /** @type {{name: string, id: string, link: string}[] | null} */
  const sites = await fetch('sites.json', { headers }).then((found) => (found.ok ? found.json() : null)).catch(() => null);
  byId('sites').replaceChildren(...(sites ?? []).map(({ id, ...fields }) => fromTemplate('organization', { ...fields, role: id })));
  byId('no-sites').hidden = sites !== null;
  byId('site-section').hidden = sites?.length === 0;
}

addEventListener('hashchange', () => location.reload());

const headers = { authorization: `Bearer ${location.hash.slice(1)}` };
const response = await fetch('links.json', { headers }).catch(() => null);
if (response?.ok) {
  enableDemonstrations(headers);
  showLinks(await response.json());
  await showSites(headers);
} else {
  byId('problem').textContent = "To see the links, open the complete address that 'countersign up' printed.";
  byId('problem').hidden = false;
}
