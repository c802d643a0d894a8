// Exports the requests, decisions, bills and denials of one authorization as an excerpt (ADR 14).

import { buildExcerpt } from '../download/excerpt.js';
import { globalId } from '../hashes.js';
import { fhirUrl, parseExactly } from '../server.js';
import { isExchangeStep, locationOf } from './authorizations.js';

/**
 * The clinical evidence is left out, so that a billing office and the patient can export the same proof.
 *
 * @type {(authorization: import('./authorizations.js').Authorization, view: import('../view.js').View) => Promise<Blob>}
 */
export async function buildProof({ timeline }, view) {
  const { record, server } = view;
  const patients = timeline.flatMap(({ stored }) => (stored && record.target(stored, stored.resource.patient)) ?? []);
  const entry = [];
  for (const name of new Set([...patients, ...timeline.map(locationOf)].map((each) => `${each.type}/${globalId(each)}`))) {
    const resource = await server.ask(`/fhir/${name}`, { parse: parseExactly });
    entry.push({ fullUrl: fhirUrl(`${resource.resourceType}/${resource.id}`), resource });
  }
  // An entry that became confidential later has a second version. Only the approvals of the first one have the remarks.
  const reviewed = timeline.filter(isExchangeStep).map((step) => `${step.change} ${locationOf(step).type}/${step.entry}`);
  return buildExcerpt(view, 'record.json', JSON.stringify({ resourceType: 'Bundle', type: 'collection', timestamp: new Date().toISOString(), entry }), reviewed);
}
