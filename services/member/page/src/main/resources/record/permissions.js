// Reads from a token's claims who the user is and which parts of the page the token can use. The page uses this only to
// leave out controls that would fail. The service enforces the permissions.

import { many } from './format/json.js';

/** @typedef {{patient?: string, fhirUser?: unknown, profile?: unknown, guardian_of?: unknown, hosted_site?: string, scope?: string | string[], scp?: string | string[], roles?: string | string[]}} Claims */

/** A SMART App Launch scope, with its resource type and its permissions. A query may follow. */
const SMART_SCOPE = /^(?:patient|user|system)\/(\w+|\*)\.(read|write|\*|c?r?u?d?s?)(\?.*)?$/;

/** @type {Record<string, string>} */
const VERSION_1_PERMISSIONS = { read: 'rs', write: 'cud', '*': 'cruds' };

/** @type {(claims: Claims) => boolean} */
export const isSite = (claims) => Boolean(claims.hosted_site);

/**
 * Returns whether the token has a scope that a site's staff can use.
 *
 * @type {(claims: Claims) => boolean}
 */
export const hasSiteScope = ({ scope, scp, roles }) => [scope, scp, roles].some((each) => /(^| )site:/.test(many(each).join(' ')));

/**
 * Within its site, a site's token has the rights of a member's staff.
 *
 * @type {(claims: Claims) => string[]}
 */
const scopes = ({ scope, scp, roles }) => many(scope ?? scp ?? roles).flatMap((each) => String(each).split(' '))
  .map((each) => each.replace(/^site:/, 'cards:'));

/** @param {Claims} claims */
const smartScopes = (claims) => scopes(claims).flatMap((scope) => {
  const [, type, permissions, query] = SMART_SCOPE.exec(scope) ?? [];
  return type ? [{ type, permissions: VERSION_1_PERMISSIONS[permissions] ?? permissions, query }] : [];
});

/** @type {(claims: Claims, type: string, permission: string) => boolean} */
const permits = (claims, type, permission) => smartScopes(claims)
  .some((scope) => [type, '*'].includes(scope.type) && scope.permissions.includes(permission));

/** A relative or absolute FHIR reference, with its resource type and its id. A version or a query may follow. */
const REFERENCE = /^(?:[^?#]*\/)?([A-Z][A-Za-z]*)\/([^/?#]+)(?:\/_history\/[^/?#]+)?\/?(?:[?#].*)?$/;
const PRIVATE_PERSONS = ['Patient', 'RelatedPerson', 'Person'];
const STAFF = ['Practitioner', 'PractitionerRole'];
const STAFF_SCOPE = /^(?:cards:|audit:|user\/|system\/)/;

/**
 * Returns whether the user has a guardian's limits, because the token shows neither the patient nor a member of staff.
 *
 * @param {Claims} claims
 */
function isAnotherPerson(claims) {
  const { patient, fhirUser, profile } = claims;
  const [, type = '', id] = REFERENCE.exec(String(fhirUser || profile)) ?? [];
  if (PRIVATE_PERSONS.includes(type)) return type !== 'Patient' || id !== patient;
  return Boolean(patient) && !STAFF.includes(type) && !scopes(claims).some((scope) => STAFF_SCOPE.test(scope));
}

/** @type {(claims: Claims) => boolean} */
export const isGuardian = (claims) => many(claims.guardian_of).length > 0 || isAnotherPerson(claims);

/** @type {(claims: Claims) => boolean} */
export const isPatientOrGuardian = (claims) => Boolean(claims.patient) || isGuardian(claims);

/**
 * Returns whether the user is the patient, and not a guardian or a member of staff with a patient in context.
 *
 * @type {(claims: Claims) => boolean}
 */
export const isThePatient = (claims) => Boolean(claims.patient) && !isGuardian(claims)
  && !STAFF.includes(REFERENCE.exec(String(claims.fhirUser || claims.profile))?.[1] ?? '') && !scopes(claims).some((scope) => STAFF_SCOPE.test(scope));

/**
 * Returns whether the token reads only some resource types or categories. A token whose scopes the page cannot find is
 * not treated as limited.
 *
 * @param {Claims} claims
 */
export function isScopeLimited(claims) {
  const reading = smartScopes(claims).filter((scope) => scope.permissions.includes('r'));
  return reading.length > 0 && !scopes(claims).includes('cards:read') && !reading.some((scope) => scope.type === '*' && !scope.query);
}

/**
 * Returns whether the token reads at least some entries of one of the resource types.
 *
 * @type {(claims: Claims, ...types: string[]) => boolean}
 */
export const mayRead = (claims, ...types) => !isScopeLimited(claims) || types.some((type) => permits(claims, type, 'r'));

/**
 * Returns whether the token has `cards:write`, or a SMART scope that grants it. A token whose scopes the page cannot find
 * is assumed to have it.
 *
 * @param {Claims} claims
 */
function hasWriteScope(claims) {
  const isKnown = scopes(claims).includes('cards:read') || smartScopes(claims).length > 0;
  return !isKnown || scopes(claims).includes('cards:write')
    || smartScopes(claims).some(({ type, permissions, query }) => type === '*' && !query && /c.*u/.test(permissions));
}

/**
 * Returns whether the page offers to correct entries. Corrections use the REST API, which needs `cards:write`.
 *
 * @type {(claims: Claims) => boolean}
 */
export const mayCorrect = (claims) => !isPatientOrGuardian(claims) && hasWriteScope(claims);

/**
 * Returns whether the token may use the routes that require a scope. A token whose scopes the page cannot find is assumed
 * to have it. The service may be configured to read scopes from `roles` although the token also has another such claim.
 *
 * @param {Claims} claims
 * @param {'cards:read' | 'audit:read'} scope
 */
export function mayUse(claims, scope) {
  const all = [...scopes(claims), ...scopes({ roles: claims.roles })];
  const isKnown = all.some((each) => /^(cards|audit):/.test(each) || SMART_SCOPE.test(each));
  return !isKnown || all.includes(scope) || (scope === 'cards:read' && permits(claims, '*', 'r') && !isScopeLimited(claims));
}

/** @type {(claims: Claims) => boolean} */
export const mayWriteConsents = (claims) => mayCorrect(claims) || (permits(claims, 'Consent', 'c') && permits(claims, 'Consent', 'u'));
