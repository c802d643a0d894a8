// Chooses the scopes with which a site's staff sign in. Identity providers reject a request for a scope that they do not know, or
// that the user may not have, so the page cannot request the scopes of a site and those of its host together.

import { isSite } from './permissions.js';

/** Is set if the last user of this browser worked for a site. */
const REMEMBERED = 'countersign.record.site';

/** The scopes of this service. All others, such as `openid`, belong to the identity provider. */
const OWN_SCOPE = /^(?:[a-z]+:[a-z]+$|(?:patient|user|system)\/)/;

const isForSite = () => new URLSearchParams(location.search).has('site') || localStorage.getItem(REMEMBERED) !== null;

/**
 * Returns the scopes of a site's staff that correspond to the configured ones.
 *
 * @type {(scope: string) => string}
 */
export const siteScope = (scope) => [...new Set(scope.split(' ').map((each) => each.replace(/^cards:/, 'site:')))]
  .filter((each) => each.startsWith('site:') || !OWN_SCOPE.test(each)).join(' ');

/**
 * Returns a sign-in configuration that requests a site's scopes at the address `?site`, and after a site's user.
 *
 * @type {(provider: {scope: string}) => {scope: string}}
 */
export const withSiteScopes = (provider) => ({ ...provider, get scope() { return isForSite() ? siteScope(provider.scope) : provider.scope; } });

/**
 * Stores whether the user works for a site, for the next sign-in.
 *
 * @param {import('./permissions.js').Claims} claims the token's claims, or none after a failed sign-in
 * @returns {boolean} whether a site's user was not expected, so that the page may have requested the wrong scopes
 */
export function rememberSite(claims) {
  const isUnexpected = isSite(claims) && !isForSite();
  if (isSite(claims)) localStorage.setItem(REMEMBERED, 'true');
  else localStorage.removeItem(REMEMBERED);
  return isUnexpected;
}
