package health.countersign.fhir.reading;

import static health.countersign.fhir.reading.Codings.HL7;
import static health.countersign.fhir.reading.Codings.codesIn;
import static health.countersign.fhir.reading.DataTypeFormatter.formatCode;
import static health.countersign.fhir.reading.DataTypeFormatter.formatConcept;
import static health.countersign.fhir.reading.DataTypeFormatter.formatConcepts;
import static health.countersign.fhir.reading.FhirJson.extension;
import static health.countersign.fhir.reading.FhirJson.flatten;
import static health.countersign.fhir.reading.FhirJson.has;
import static health.countersign.fhir.reading.FhirJson.many;
import static health.countersign.fhir.reading.FhirJson.text;
import static health.countersign.fhir.reading.Texts.distinct;
import static health.countersign.fhir.reading.Texts.enclosed;
import static health.countersign.fhir.reading.Texts.firstOf;
import static health.countersign.fhir.reading.Texts.join;
import static health.countersign.fhir.reading.Texts.texts;
import static health.countersign.fhir.reading.Texts.when;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads an AllergyIntolerance. A statement such as "No known allergies" is not an allergy. */
final class AllergyReader {
    private static final String EXPOSURE_RISK =
            "http://hl7.org/fhir/StructureDefinition/allergyintolerance-substanceExposureRisk";
    /** The exact texts with which systems that do not code allergies record that none is known. */
    private static final Pattern ABSENCE_TEXT = Pattern.compile(
            "nk[dfm]?a|n(o|il) known|no (known )?((drug|medication|food|active) )?allerg(y|ies)"
                    + "|keine (bekannten )?allergien?( bekannt)?",
            Pattern.CASE_INSENSITIVE);

    private AllergyReader() {}

    static Findings read(JsonNode allergy, ReadingContext context) {
        String allergen = TitleReader.title(allergy, context);
        boolean isAbsence = statesAbsence(allergy) && !contradictsAbsence(allergy);
        Group unlessInactive = isAbsence ? Group.ABSENT : Group.CURRENT;
        Group group = StatusReader.isInactive(allergy) ? Group.PAST : unlessInactive;
        return new Findings(
                group,
                group == Group.CURRENT && isHighRisk(allergy) ? Severity.CRITICAL : Severity.NONE,
                List.of(when(text(allergy, "type").equals("intolerance"), "intolerance")),
                List.of(
                        ownWording(allergy.path("code")),
                        when(hasNoExposureRisk(allergy), "no known risk of a reaction"),
                        join(
                                "; ",
                                distinct(texts(
                                        many(allergy, "reaction"), reaction -> formatReaction(reaction, allergen)))),
                        when(!isAbsence, Terms.CRITICALITIES.termOrCode(text(allergy, "criticality")))));
    }

    /** The title of an absence is the standard statement, but the author's text can restrict it. */
    private static String ownWording(JsonNode code) {
        String statement = StatusReader.absenceStatement(code);
        String wording = text(code, "text").strip();
        return when(
                !statement.isEmpty()
                        && !wording.equals(statement)
                        && !ABSENCE_TEXT.matcher(wording).matches(),
                wording);
    }

    static String allergenWithoutCode(JsonNode allergy) {
        return firstOf(
                formatConcept(exposureRisk(allergy, "substance")),
                formatConcepts(flatten(many(allergy, "reaction"), "substance")),
                "Allergen not named");
    }

    private static JsonNode exposureRisk(JsonNode allergy, String part) {
        return extension(extension(allergy, EXPOSURE_RISK), part).path("valueCodeableConcept");
    }

    private static boolean hasNoExposureRisk(JsonNode allergy) {
        return codesIn(exposureRisk(allergy, "exposureRisk"), HL7 + "allerg-intol-substance-exp-risk")
                .contains("no-known-reaction-risk");
    }

    private static boolean isHighRisk(JsonNode allergy) {
        return text(allergy, "criticality").equals("high")
                || many(allergy, "reaction").stream()
                        .anyMatch(reaction -> text(reaction, "severity").equals("severe"));
    }

    private static boolean statesAbsence(JsonNode allergy) {
        JsonNode code = allergy.path("code");
        return !StatusReader.absenceStatement(code).isEmpty() || hasNoExposureRisk(allergy) || isWordedAsAbsence(code);
    }

    /** Every coding must agree, because one without a display name could be an allergen. */
    private static boolean isWordedAsAbsence(JsonNode concept) {
        return Stream.concat(
                        Stream.of(formatConcept(concept)),
                        Codings.realCodings(concept).stream().map(coding -> text(coding, "display")))
                .allMatch(name -> ABSENCE_TEXT.matcher(name.strip()).matches());
    }

    /** A recorded reaction or an unknown modifier contradicts the statement that there is no allergy. */
    private static boolean contradictsAbsence(JsonNode allergy) {
        return many(allergy, "reaction").stream()
                        .anyMatch(reaction -> has(reaction, "substance") || has(reaction, "severity"))
                || isHighRisk(allergy)
                || !StatusReader.modifiers(allergy).isEmpty();
    }

    private static String formatReaction(JsonNode reaction, String allergen) {
        String substance = formatConcept(reaction.path("substance"));
        String symptoms =
                join(", ", distinct(formatConcepts(reaction.path("manifestation")), text(reaction, "description")));
        return join(
                ": ",
                when(!substance.equals(allergen), substance),
                join(" ", symptoms, enclosed("(", formatCode(text(reaction, "severity")), ")")));
    }
}
