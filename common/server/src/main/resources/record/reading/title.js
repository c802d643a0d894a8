// Names a resource, and the resources that it refers to.

import { codesIn, formatConcept, formatConcepts, formatName, formatRatio, formatReference, HL7 } from './datatypes.js';
import { distinct, extension, join, lookup, many, textOf } from './json.js';
import { patientName } from './patient.js';
import { absenceStatement } from './status.js';
import { terms } from './words.js';

/** @typedef {import('./json.js').Json} Json */
/** @typedef {import('./reading.js').Context} Context */

export const EXPOSURE_RISK = 'http://hl7.org/fhir/StructureDefinition/allergyintolerance-substanceExposureRisk';

/** @type {(resource: Json) => string} */
export const typeName = (resource) => lookup(terms.types, resource.resourceType) ?? textOf(resource.resourceType).replace(/(?<=.)[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

/**
 * Returns the resource that a reference points to, either inside the referring resource or on its card.
 *
 * @type {(reference: Json, resource: Json, context: Context) => Json}
 */
export const resolve = (reference, resource, context) => (textOf(reference?.reference).startsWith('#')
  ? many(resource.contained).find((each) => `#${textOf(each.id)}` === reference.reference)
  : reference?.reference && context.resolve(reference));

/**
 * Formats a concept for a title. A bare code such as 8867-4 gets the name of the resource type.
 *
 * @type {(concept: Json, resource: Json) => string}
 */
function conceptTitle(concept, resource) {
  const text = formatConcept(concept);
  const isBareCode = /\d/.test(text) && !concept.text && many(concept.coding).some((coding) => coding.code === text && !coding.display);
  return isBareCode ? `${typeName(resource)} ${text}` : text;
}

/** @type {(medication: Json) => string} */
function medicationTitle(medication) {
  const ingredients = join(' + ', many(medication.ingredient)
    .map((each) => join(' ', [formatConcept(each.itemCodeableConcept) || formatReference(each.itemReference), formatRatio(each.strength)])));
  const name = conceptTitle(medication.code, medication);
  // A name without a number does not state the strength.
  const needsStrength = !/\d/.test(formatConcept(medication.code)) && many(medication.ingredient).some((each) => each.strength);
  return name && needsStrength ? `${name} (${ingredients})` : name || ingredients;
}

/** @type {(resource: Json, context: Context) => string} */
function referencedMedication(resource, context) {
  const medication = resolve(resource.medicationReference, resource, context);
  return (medication && medicationTitle(medication)) || textOf(resource.medicationReference?.display);
}

/** @type {(allergy: Json) => string} */
const allergen = (allergy) => formatConcept(extension(extension(allergy, EXPOSURE_RISK), 'substance')?.valueCodeableConcept)
  || formatConcepts(many(allergy.reaction).map((each) => each.substance)) || terms.unnamedAllergen;

/** @type {(concepts: Json) => string} */
const readableConcepts = (concepts) => formatConcepts(many(concepts).filter((each) => each.text || many(each.coding).some((coding) => coding.display)));

/** @type {(consent: Json) => string} */
const directiveTitle = (consent) => distinct(codesIn(consent.category, `${HL7}consentcategorycodes`).map((code) => lookup(terms.directives, code))).join(', ')
  || (codesIn(consent.scope, `${HL7}consentscope`).includes('adr') ? terms.directives.acd : '');

/** @type {Record<string, (resource: Json) => string>} */
const FALLBACK_TITLES = {
  AllergyIntolerance: allergen,
  Appointment: (resource) => textOf(resource.description) || readableConcepts(resource.serviceType),
  Consent: (resource) => readableConcepts(resource.category) || directiveTitle(resource),
  Coverage: (resource) => distinct(many(resource.payor).map((payor) => textOf(payor.display))).join(', '),
  Device: (resource) => textOf(many(resource.deviceName)[0]?.name),
  Encounter: (resource) => readableConcepts(resource.type) || lookup(terms.encounterClasses, resource.class?.code) || textOf(resource.class?.display),
  FamilyMemberHistory: (resource) => join(': ', [formatConcept(resource.relationship), formatConcepts(many(resource.condition).map((each) => each.code))]),
  Goal: (resource) => formatConcept(resource.description),
  MedicationAdministration: () => terms.unnamedMedication,
  MedicationDispense: () => terms.unnamedMedication,
  MedicationRequest: () => terms.unnamedMedication,
  MedicationStatement: () => terms.unnamedMedication,
  Patient: patientName,
  Practitioner: (resource) => formatName(many(resource.name)[0]),
  RelatedPerson: (resource) => formatName(many(resource.name)[0]),
};

/**
 * Returns the name of a resource, or the name of its type if it has none.
 *
 * @type {(resource: Json, context: Context) => string}
 */
export function title(resource, context) {
  const concept = resource.medicationCodeableConcept ?? resource.vaccineCode ?? many(resource.code)[0] ?? resource.codeCodeableConcept
    ?? resource.suppliedItem?.itemCodeableConcept ?? many(resource.item)[0]?.productOrService;
  return absenceStatement(concept) || (resource.resourceType === 'Medication' ? medicationTitle(resource) : conceptTitle(concept, resource))
    || referencedMedication(resource, context) || lookup(FALLBACK_TITLES, resource.resourceType)?.(resource) || textOf(resource.title)
    || textOf(resource.name) || readableConcepts(resource.type) || readableConcepts(resource.category) || typeName(resource);
}

/**
 * Names the target of a reference. An unresolved address says nothing to a clinician, and is left to the entry's details.
 *
 * @type {(reference: Json, resource: Json, context: Context) => string}
 */
export function referenceTitle(reference, resource, context) {
  const target = !reference?.display && resolve(reference, resource, context);
  return target ? title(target, context) : textOf(reference?.display);
}
