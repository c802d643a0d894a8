// Reads an AllergyIntolerance. A statement such as "No known allergies" is not an allergy.

import { codesIn, formatCode, formatConcept, formatConcepts, HL7, realCodings } from './datatypes.js';
import { distinct, extension, join, lookup, many, textOf } from './json.js';
import { absenceStatement, isInactive, modifiers } from './status.js';
import { EXPOSURE_RISK, title } from './title.js';
import { terms } from './words.js';

/** @typedef {import('./json.js').Json} Json */
/** @typedef {import('./reading.js').Context} Context */
/** @typedef {import('./reading.js').Findings} Findings */

/** The exact texts with which systems that do not code allergies record that none is known. */
const ABSENCE_TEXT = /^(nk[dfm]?a|n(o|il) known|no (known )?((drug|medication|food|active) )?allerg(y|ies)|keine (bekannten )?allergien?( bekannt)?)$/i;

/** @type {(allergy: Json) => boolean} */
const hasNoExposureRisk = (allergy) => codesIn(extension(extension(allergy, EXPOSURE_RISK), 'exposureRisk')?.valueCodeableConcept,
  `${HL7}allerg-intol-substance-exp-risk`).includes('no-known-reaction-risk');

/**
 * Every coding must agree, because one without a display name could be an allergen.
 *
 * @type {(concept: Json) => boolean}
 */
const isWordedAsAbsence = (concept) => [formatConcept(concept), ...realCodings(concept).map((coding) => textOf(coding.display))].every((text) => ABSENCE_TEXT.test(text.trim()));

/** @type {(allergy: Json) => boolean} */
const statesAbsence = (allergy) => Boolean(absenceStatement(allergy.code)) || hasNoExposureRisk(allergy) || isWordedAsAbsence(allergy.code);

/** @type {(reaction: Json, allergen: string) => string} */
function formatReaction(reaction, allergen) {
  const substance = formatConcept(reaction.substance);
  const symptoms = distinct([formatConcepts(reaction.manifestation), textOf(reaction.description)]).join(', ');
  return join(': ', [substance !== allergen && substance, join(' ', [symptoms, reaction.severity && `(${formatCode(reaction.severity)})`])]);
}

/** @type {(allergy: Json, context: Context) => Findings} */
export function readAllergy(allergy, context) {
  const reactions = distinct(many(allergy.reaction).map((reaction) => formatReaction(reaction, title(allergy, context))));
  // A recorded reaction or an unknown modifier contradicts the statement that there is no allergy.
  const isContradicted = many(allergy.reaction).some((reaction) => reaction.substance || reaction.severity) || allergy.criticality === 'high' || modifiers(allergy).length > 0;
  const wording = textOf(allergy.code?.text).trim();
  const isAbsence = statesAbsence(allergy) && !isContradicted;
  const group = (isInactive(allergy) && 'past') || (isAbsence ? 'absent' : 'current');
  return {
    group,
    severity: group === 'current' && (allergy.criticality === 'high' || many(allergy.reaction).some((reaction) => reaction.severity === 'severe')) ? 'critical' : undefined,
    labels: [allergy.type === 'intolerance' && terms.intolerance],
    details: [
      // The title is the standard statement, but the author's text can restrict it.
      absenceStatement(allergy.code) && !ABSENCE_TEXT.test(wording) && wording !== absenceStatement(allergy.code) && wording,
      hasNoExposureRisk(allergy) && terms.noExposureRisk,
      reactions.join('; '),
      !isAbsence && (lookup(terms.criticalities, allergy.criticality) ?? textOf(allergy.criticality)),
    ],
  };
}
