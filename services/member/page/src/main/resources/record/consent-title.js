// Names a Consent by what it states. Its own title is only its category, which is the same for opposite wishes.

import { isEmergency, namedGuardians, namedMembers, permitsMembers, permittedLevel, siteNames } from './consent-terms.js';
import { many } from './format/json.js';
import { words } from './words.js';

/** @type {(concept: any) => string[]} */
const codesOf = (concept) => many(concept?.coding).map((coding) => coding?.code);

/** @type {(consent: any, consortium: import('./view.js').View['consortium']) => string | undefined} */
function denialTitle(consent, consortium) {
  if (!consent.provision?.actor) return words.optOutHeading;
  const excluded = [consortium.names(namedMembers(consent)), ...siteNames(consent), ...namedGuardians(consent).map(words.guardianNamed)].filter(Boolean);
  return excluded.length > 0 ? words.exclusionOf(excluded.join(', ')) : undefined;
}

/**
 * Returns the title of an exclusion, an opt-out, a permission or an emergency access. Returns nothing for any other entry,
 * such as an advance directive, a draft, or a Consent with exceptions.
 *
 * @type {(entry: {resource: any, traits?: string[]}, consortium: import('./view.js').View['consortium']) => string | undefined}
 */
export function consentTitle({ resource, traits = [] }, consortium) {
  const { resourceType, status, scope, provision, policyRule } = resource;
  const isAboutAccess = !traits.includes('advance-directive') && (!scope || codesOf(scope).includes('patient-privacy'));
  if (resourceType !== 'Consent' || !isAboutAccess || !['active', 'inactive'].includes(status) || provision?.provision) return undefined;
  if (provision ? provision.type === 'deny' : codesOf(policyRule).includes('OPTOUT')) return denialTitle(resource, consortium);
  const members = consortium.names(namedMembers(resource));
  const readers = [members, ...namedGuardians(resource)].filter(Boolean).join(', ');
  if (isEmergency(resource)) return words.emergencyFor(members);
  if (provision?.type === 'permit' && readers && permittedLevel(resource)) return words.restrictedPermitFor(readers);
  return permitsMembers(resource) ? words.consentFor(members) : undefined;
}
