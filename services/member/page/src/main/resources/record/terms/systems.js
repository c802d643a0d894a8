// The code systems that the forms offer.

/** @typedef {'allergen' | 'problem' | 'medication' | 'test'} Kind */

const SNOMED = 'http://snomed.info/sct';
const RXNORM = 'http://www.nlm.nih.gov/research/umls/rxnorm';
const ATC = 'http://www.whocc.no/atc';
const LOINC = 'http://loinc.org';
const ICD_10_CM = 'http://hl7.org/fhir/sid/icd-10-cm';
const ICD_10_GM = 'http://fhir.de/CodeSystem/bfarm/icd-10-gm';

const NAMES = new Map([
  [SNOMED, 'SNOMED CT'], [RXNORM, 'RxNorm'], [ATC, 'ATC'], [LOINC, 'LOINC'], [ICD_10_CM, 'ICD-10-CM'], [ICD_10_GM, 'ICD-10-GM'],
  ['http://hl7.org/fhir/sid/icd-10', 'ICD-10'], ['http://hl7.org/fhir/sid/ndc', 'NDC'], ['http://fdasis.nlm.nih.gov', 'UNII'],
  ['http://fhir.de/CodeSystem/bfarm/atc', 'ATC (BfArM)'], ['http://fhir.de/CodeSystem/ifa/pzn', 'PZN'],
]);

/** The systems of a code that the user enters by hand. @type {Record<Kind, string[]>} */
export const SYSTEMS_BY_KIND = {
  allergen: [SNOMED, RXNORM, ATC],
  problem: [SNOMED, ICD_10_CM, ICD_10_GM],
  medication: [RXNORM, ATC, SNOMED],
  test: [LOINC, SNOMED],
};

/** Returns the short name of a code system, or else its URI. @type {(system: string) => string} */
export const systemName = (system) => NAMES.get(system) ?? system;
