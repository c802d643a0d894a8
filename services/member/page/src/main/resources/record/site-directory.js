// Reads the sites that the members list in their provider directories: docs/sharing/sites.md. Load this module on demand,
// because it depends on the hash functions.

import { SITES } from './attribution.js';
import { many } from './format/json.js';
import { directoryCard, globalId } from './hashes.js';

/** @typedef {import('./attribution.js').Site} Site */
/** @typedef {import('./server.js').Server} Server */

const PAGE_SIZE = 500;

/**
 * Returns the id in `/fhir` of a site's entry, which only its host can write.
 *
 * @param {string} site
 */
function entryId(site) {
  const [host, name] = site.split('/');
  return globalId({ card: directoryCard(host), type: 'Organization', id: `hosted-site-${name}` });
}

/** @type {(server: Server, site: string) => Promise<Site>} */
export const readSite = async (server, site) => ({ id: site, name: (await server.ask(`/fhir/Organization/${entryId(site)}`)).name });

/**
 * Returns the sites of all members, sorted by name. Other Organizations that have a site's identifier are left out.
 *
 * @type {(server: Server) => Promise<Site[]>}
 */
export async function listSites(server) {
  const sites = [];
  let query = `?${new URLSearchParams({ identifier: `${SITES}|`, _count: String(PAGE_SIZE), _total: 'none' })}`;
  while (query) {
    const bundle = await server.ask(`/fhir/Organization${query}`);
    sites.push(...many(bundle.entry).flatMap(({ resource }) => many(resource.identifier)
      .filter(({ system, value }) => system === SITES && resource.id === entryId(String(value)))
      .map(({ value }) => ({ id: value, name: resource.name }))));
    const next = many(bundle.link).find(({ relation }) => relation === 'next');
    query = next ? new URL(next.url).search : '';
  }
  return sites.sort((one, other) => one.name.localeCompare(other.name));
}
