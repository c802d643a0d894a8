// Fetches the FHIR Bundles that a user can download.

import { globalId } from '../hashes.js';
import { parseExactly } from '../server.js';

/** @typedef {import('../view.js').View} View */

/** @type {(view: View) => string} */
const patientPath = ({ record }) => `/fhir/Patient/${globalId(record.of('Patient')[0])}`;

/**
 * Returns the International Patient Summary exactly as the server sent it.
 *
 * @type {(view: View, restricted: boolean) => Promise<string>}
 */
export const fetchSummary = async (view, restricted) => (await view.server.send(`${patientPath(view)}/$summary?restricted=${restricted}`)).text();

/**
 * Returns all pages of `$everything` as one Bundle. Decimals keep their digits.
 *
 * @type {(view: View) => Promise<string>}
 */
export async function fetchRecord(view) {
  /** An entry that changes during the download appears again on a later page. @type {Map<string, any>} */
  const entries = new Map();
  for (let query = '?_count=1000'; query;) {
    const page = await view.server.ask(`${patientPath(view)}/$everything${query}`, { parse: parseExactly });
    for (const entry of page.entry ?? []) entries.set(entry.fullUrl, entry);
    const next = page.link?.find((/** @type {{relation: string}} */ link) => link.relation === 'next');
    // The link has the server's public address, which can differ from the address of this page.
    query = next ? new URL(next.url).search : '';
  }
  const all = [...entries.values()];
  const matches = all.filter((entry) => entry.search.mode !== 'outcome');
  const entry = [...matches, ...all.filter((each) => each.search.mode === 'outcome')];
  return JSON.stringify({ resourceType: 'Bundle', type: 'searchset', timestamp: new Date().toISOString(), total: matches.length, entry });
}
