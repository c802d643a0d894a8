// Builds and classifies the FHIR Consents with which a patient controls access to a record.

import { SITES } from './attribution.js';
import { many } from './format/json.js';

/** @typedef {import('./view.js').Entry} Entry */
/** @typedef {import('./attribution.js').Site} Site */
/** @typedef {'R' | 'V'} Level restricted or very restricted; V includes R */
/** @typedef {{excluded: string[], from?: string, until?: string}} Restriction an opt-out if `excluded` is empty */
/** @typedef {{restrictions: Restriction[], guardians: string[], sites?: Site[], stricter: boolean}} Refusal how the service enforces a Consent */
/** @typedef {{policy: 'OPTIN' | 'OPTOUT', provision: object}} Terms */

export const ORGANIZATIONS = 'https://countersign.health/organizations';
const ORGANIZATIONS_ALIAS = 'https://countersign.health/organization';
const GUARDIANS = 'https://countersign.health/guardians';
/** Marks the copy of a Consent that the service has made for a linked card. Its value is `card/id/version`. */
const COPY_OF = 'https://countersign.health/copy-of';
/** Marks a restriction that a guardian has recorded. */
const RECORDED_BY_GUARDIAN = 'https://countersign.health/recorded-by-guardian';
const HL7 = 'http://terminology.hl7.org/CodeSystem';
const CONFIDENTIALITY = `${HL7}/v3-Confidentiality`;
/** The names of that code system that the service accepts. */
const CONFIDENTIALITY_SYSTEMS = [CONFIDENTIALITY, 'http://hl7.org/fhir/v3/Confidentiality', 'urn:oid:2.16.840.1.113883.5.25'];

/** HL7's code for emergency treatment. */
export const EMERGENCY_PURPOSE = 'ETREAT';

/** @type {(system: string, value: string, display?: string) => object} */
const recipient = (system, value, display) => ({
  role: { coding: [{ system: `${HL7}/v3-ParticipationType`, code: 'IRCP' }] },
  reference: { identifier: { system, value }, ...display && { display } },
});

/** @type {(actor: object, limits: {lastDay?: string, level?: Level}) => Terms} */
const permit = (actor, { lastDay, level }) => ({
  policy: 'OPTIN',
  provision: {
    type: 'permit',
    ...lastDay && { period: { end: lastDay } },
    actor: [actor],
    ...level && { securityLabel: [{ system: CONFIDENTIALITY, code: level }] },
  },
});

/** @type {(organization: string, limits: {lastDay?: string, level?: Level}) => Terms} */
export const organizationPermit = (organization, limits) => permit(recipient(ORGANIZATIONS, organization), limits);

/** @type {(subject: string, level: Level) => Terms} */
export const guardianPermit = (subject, level) => permit(recipient(GUARDIANS, subject), { level });

/** @type {(actor: object) => Terms} */
const denial = (actor) => ({ policy: 'OPTIN', provision: { type: 'deny', actor: [actor] } });

/** @type {(organization: string) => Terms} */
export const exclusion = (organization) => denial(recipient(ORGANIZATIONS, organization));

/** @type {(site: Site) => Terms} */
export const siteExclusion = ({ id, name }) => denial(recipient(SITES, id, name));

/** @type {Terms} */
export const OPT_OUT = { policy: 'OPTOUT', provision: { type: 'deny' } };

/** @type {(patient: string, terms: Terms) => object} */
export const consentResource = (patient, { policy, provision }) => ({
  resourceType: 'Consent',
  status: 'active',
  scope: { coding: [{ system: `${HL7}/consentscope`, code: 'patient-privacy' }] },
  category: [{ coding: [{ system: 'http://loinc.org', code: '59284-0', display: 'Patient Consent' }] }],
  patient: { reference: `Patient/${patient}` },
  dateTime: new Date().toISOString(),
  policyRule: { coding: [{ system: `${HL7}/v3-ActCode`, code: policy }] },
  provision,
});

/** @type {(consent: any, system: string) => string[]} */
const actors = (consent, system) => many(consent.provision?.actor).map((actor) => actor?.reference?.identifier)
  .filter((identifier) => identifier?.system === system).map((identifier) => identifier.value);

/** @type {(consent: any) => string[]} */
export const namedMembers = (consent) => [...new Set([...actors(consent, ORGANIZATIONS), ...actors(consent, ORGANIZATIONS_ALIAS)])];

/**
 * Returns the names that a Consent itself gives to sites, or else their ids. A Consent that is in force has the current names.
 *
 * @type {(consent: any) => string[]}
 */
export const siteNames = (consent) => many(consent.provision?.actor).map((actor) => actor?.reference)
  .filter((reference) => reference?.identifier?.system === SITES).map(({ display, identifier }) => display ?? identifier.value);

/** @type {(consent: any) => string[]} */
export const namedGuardians = (consent) => actors(consent, GUARDIANS);

/** @type {(codings: any[]) => Level | undefined} */
const highestLevel = (codings) => /** @type {Level[]} */ (['V', 'R'])
  .find((level) => codings.some((coding) => coding?.code === level && CONFIDENTIALITY_SYSTEMS.includes(coding.system ?? CONFIDENTIALITY)));

/**
 * Returns the confidentiality level of a resource, or nothing if it is not labeled restricted.
 *
 * @type {(resource: any) => Level | undefined}
 */
export const confidentiality = (resource) => highestLevel([
  ...many(resource.meta?.security),
  ...resource.resourceType === 'DocumentReference' ? many(resource.securityLabel).flatMap((label) => many(label?.coding)) : [],
]);

/** @typedef {{resource: any, restricted?: string}} LabeledEntry */

/**
 * Returns the confidentiality level of an entry. A change of release 0.5.0 or earlier can have a higher level than its labels.
 *
 * @type {(entry: LabeledEntry) => Level | undefined}
 */
export const levelOf = ({ resource, restricted }) => highestLevel([{ code: confidentiality(resource) }, { code: restricted }]);

/**
 * Returns a resource with exactly this level, or without one. Its other security labels stay.
 *
 * @type {(resource: any, level: Level | undefined) => any}
 */
export function withLevel(resource, level) {
  const isOther = (/** @type {any} */ coding) => !CONFIDENTIALITY_SYSTEMS.includes(coding?.system) && !highestLevel([coding]);
  const { meta: { security: stored, ...meta } = /** @type {any} */ ({}), ...result } = resource;
  const security = [...many(stored).filter(isOther), ...level ? [{ system: CONFIDENTIALITY, code: level }] : []];
  if (security.length > 0) meta.security = security;
  if (Object.keys(meta).length > 0) result.meta = meta;
  if (resource.resourceType === 'DocumentReference') {
    result.securityLabel = many(resource.securityLabel).map((label) => (many(label?.coding).every(isOther) ? label : { coding: many(label.coding).filter(isOther) }))
      .filter((label) => label?.coding?.length !== 0);
    if (result.securityLabel.length === 0) delete result.securityLabel;
  }
  return result;
}

/**
 * Adds the level of an entry to a resource that lacks it. Without that label, a new version would be shared.
 *
 * @type {(entry: LabeledEntry, resource: any) => any}
 */
export function withLevelOf(entry, resource) {
  const code = levelOf({ ...entry, resource });
  return code === confidentiality(resource) ? resource : withLevel(resource, code);
}

/**
 * Returns the `meta` element for a resource that must be as confidential as some entries, or no element if none is restricted.
 *
 * @type {(entries: LabeledEntry[]) => {meta?: object}}
 */
export function labeledLike(entries) {
  const code = highestLevel(entries.map((each) => ({ code: levelOf(each) })));
  return code ? { meta: { security: [{ system: CONFIDENTIALITY, code }] } } : {};
}

/** @type {(consent: any) => Level | undefined} */
export const permittedLevel = (consent) => highestLevel(many(consent.provision?.securityLabel));

/** @type {(consent: any) => boolean} */
export const permitsMembers = (consent) => consent.provision?.type === 'permit' && namedMembers(consent).length > 0;

/** @type {(consent: any) => boolean} */
export const isEmergency = (consent) => permitsMembers(consent) && many(consent.provision.purpose)[0]?.code === EMERGENCY_PURPOSE;

/**
 * Returns whether a Consent is an exclusion or an opt-out that the service currently enforces.
 *
 * @type {(entry: Entry) => boolean}
 */
export const isRestriction = (entry) => entry.effect === 'enforced' && entry.excluded !== undefined;

/**
 * Returns whether a Consent is a denial that a guardian cannot end, because no guardian has recorded it.
 *
 * @type {(entry: Entry) => boolean}
 */
export const isPatientsOwnDenial = ({ refusal, resource }) => (refusal !== undefined || resource.provision?.type === 'deny')
  && !many(resource.extension).some((extension) => extension?.url === RECORDED_BY_GUARDIAN);

/** @type {(entry: Entry) => boolean} */
export const isOptOut = (entry) => isRestriction(entry) && entry.excluded?.length === 0;

/**
 * Returns whether a Consent currently lets an organization or a guardian read restricted entries.
 *
 * @type {(entry: Entry) => boolean}
 */
export const isRestrictedEntryPermit = (entry) => entry.effect === 'enforced' && !entry.refusal && permittedLevel(entry.resource) !== undefined;

/**
 * Returns whether the end of a period has passed. A date without a time is in UTC, and includes its last day.
 *
 * @param {unknown} end
 */
function isPast(end) {
  if (typeof end !== 'string') return false;
  return end.includes('T') ? Date.parse(end) < Date.now() : end < new Date().toISOString().slice(0, end.length);
}

/**
 * Returns whether a Consent has ended. A Consent that the service enforces has not, whatever this computer's clock says.
 *
 * @type {(entry: Entry) => boolean}
 */
export const hasEnded = ({ effect, resource }) => effect !== 'enforced'
  && (['inactive', 'rejected'].includes(resource.status) || isPast(resource.provision?.period?.end));

/**
 * Returns each Consent of a record once. A copy is left out only if its original is shown and has the same effect.
 * A derived Consent is left out unless it still restricts sharing after its source has ended.
 *
 * @param {import('./record.js').Record} record
 * @returns {Entry[]}
 */
export function consentsOf(record) {
  /** @type {Entry[]} */
  const all = record.of('Consent');
  const effects = new Map(all.map((entry) => [`${entry.card}/${entry.id}`, entry.effect]));
  const refusing = new Set(all.filter((entry) => entry.refusal).map((entry) => `${entry.card}/${entry.id}`));
  return all.filter((entry) => {
    if (entry.derivedFrom) return entry.refusal !== undefined && !refusing.has(`${entry.card}/${entry.derivedFrom}`);
    const original = many(entry.resource.extension).find((extension) => extension.url === COPY_OF)?.valueString?.split('/').slice(0, 2).join('/');
    const isCopy = effects.has(original) && !original.startsWith(`${entry.card}/`) && !original.includes('/linked-');
    return !isCopy || effects.get(original) !== entry.effect;
  });
}

/**
 * Returns the organizations that the patient currently excludes.
 *
 * @type {(record: import('./record.js').Record) => string[]}
 */
export const excludedMembers = (record) => [...new Set(consentsOf(record).filter(isRestriction).flatMap((entry) => entry.excluded ?? []))];
