// Finds the resources that belong in the patient banner: flags, advance directives and resuscitation status.

import { codesIn, HL7, LOINC, SNOMED, systemOf } from './datatypes.js';
import { lookup, many, textOf } from './json.js';
import { isInactive } from './status.js';
import { hasEnded } from './time.js';

/** @typedef {import('./json.js').Json} Json */

const DIRECTIVE_CATEGORIES = ['dnr', 'acd', 'polst', 'hcd'];

/** The codes of a resuscitation status or order, by code system. */
const RESUSCITATION_CODES = {
  [SNOMED]: ['304251008', '304252001', '304253006', '450475007', '450476008'],
  [LOINC]: ['84095-9', '81351-9', '75320-2'],
  'http://hl7.org/fhir/sid/icd-10-cm': ['Z66'],
};

const ENDED_STATUSES = ['inactive', 'rejected', 'revoked', 'cancelled', 'entered-in-error'];

/** The resource types that can be alerts. */
export const ALERT_TYPES = ['Flag', 'Consent', 'Condition', 'ServiceRequest', 'Observation'];

/** @type {(concepts: Json[]) => boolean} */
const concernsResuscitation = (concepts) => concepts
  .some((concept) => many(concept?.coding).some((coding) => lookup(RESUSCITATION_CODES, systemOf(coding))?.includes(textOf(coding.code))));

/**
 * Returns whether a Consent is an advance directive. Such a Consent does not control access to the record.
 *
 * @type {(resource: Json) => boolean}
 */
export const isAdvanceDirective = (resource) => resource.resourceType === 'Consent' && (codesIn(resource.scope, `${HL7}consentscope`, '').includes('adr')
  || codesIn(resource.category, `${HL7}consentcategorycodes`).some((code) => DIRECTIVE_CATEGORIES.includes(code)) || concernsResuscitation(many(resource.category)));

/**
 * Returns whether a resource is an alert that has not ended.
 *
 * @type {(resource: Json, now: number) => boolean}
 */
export const isAlert = (resource, now) => (resource.resourceType === 'Flag' || isAdvanceDirective(resource) || concernsResuscitation([resource.code, resource.valueCodeableConcept]))
  && !ENDED_STATUSES.includes(resource.status) && !isInactive(resource)
  && !hasEnded(resource.period ?? resource.provision?.period ?? resource.occurrencePeriod ?? resource.effectivePeriod, now);
