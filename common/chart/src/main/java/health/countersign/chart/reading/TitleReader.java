package health.countersign.chart.reading;

import static health.countersign.chart.reading.Codings.HL7;
import static health.countersign.chart.reading.Codings.codesIn;
import static health.countersign.chart.reading.DataTypeFormatter.formatConcept;
import static health.countersign.chart.reading.DataTypeFormatter.formatConcepts;
import static health.countersign.chart.reading.Texts.distinct;
import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.texts;
import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.BidiText.isolateRest;
import static health.countersign.fhir.value.FhirJson.displayText;
import static health.countersign.fhir.value.FhirJson.first;
import static health.countersign.fhir.value.FhirJson.firstPresent;
import static health.countersign.fhir.value.FhirJson.flatten;
import static health.countersign.fhir.value.FhirJson.has;
import static health.countersign.fhir.value.FhirJson.many;
import static health.countersign.fhir.value.FhirJson.text;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Names a resource, and the resources that it refers to. */
final class TitleReader {
    private static final Pattern DIGIT = Pattern.compile("\\d");
    private static final Pattern INNER_CAPITAL = Pattern.compile("(?<=.)[A-Z]");

    /** The long common name of LOINC 85354-9, which describes the structure of the code and not the measurement. */
    private static final String LOINC_BLOOD_PRESSURE = "Blood pressure panel with all children optional";

    private TitleReader() {}

    static String typeName(JsonNode resource) {
        String type = text(resource, "resourceType");
        return firstOf(
                PostingReader.name(resource),
                Terms.TYPES.find(type),
                INNER_CAPITAL
                        .matcher(type)
                        .replaceAll(letter -> " " + letter.group().toLowerCase(Locale.ROOT)));
    }

    /** Returns the concept that names a resource. */
    static JsonNode namingConcept(JsonNode resource) {
        return firstPresent(
                resource,
                "medicationCodeableConcept",
                "vaccineCode",
                "code/0",
                "code",
                "codeCodeableConcept",
                "suppliedItem/itemCodeableConcept",
                "item/0/productOrService",
                "item/productOrService");
    }

    /** Returns the name of a resource, or the name of its type if it has none. */
    static String title(JsonNode resource, ReadingContext context) {
        JsonNode concept = namingConcept(resource);
        String coded = firstOf(
                StatusReader.absenceStatement(concept),
                text(resource, "resourceType").equals("Medication")
                        ? MedicationTitleReader.title(resource, resource, context)
                        : conceptTitle(concept, resource));
        return coded.isEmpty() ? uncodedTitle(resource, context) : coded;
    }

    private static String uncodedTitle(JsonNode resource, ReadingContext context) {
        return firstOf(
                MedicationTitleReader.referencedTitle(resource, context),
                fallbackTitle(resource, context),
                text(resource, "title"),
                text(resource, "name"),
                readableConcepts(resource.path("type")),
                readableConcepts(resource.path("category")),
                typeName(resource));
    }

    /**
     * Names the target of a reference. An unresolved address says nothing to a clinician, and gives an empty string.
     */
    static String referenceTitle(JsonNode reference, JsonNode resource, ReadingContext context) {
        String display = displayText(reference, "display");
        return display.isEmpty()
                ? resolve(reference, resource, context)
                        .map(target -> isolateRest(title(target, context)))
                        .orElse("")
                : display;
    }

    /** Returns the resource that a reference points to, either inside the referring resource or on its card. */
    static Optional<JsonNode> resolve(JsonNode reference, JsonNode resource, ReadingContext context) {
        String target = text(reference, "reference");
        if (target.startsWith("#")) {
            return many(resource, "contained").stream()
                    .filter(each -> target.equals("#" + text(each, "id")))
                    .findFirst();
        }
        return target.isEmpty() ? Optional.empty() : context.resolver().apply(reference);
    }

    /** Formats a concept for a title. A bare code such as 8867-4 gets the name of the resource type. */
    static String conceptTitle(JsonNode concept, JsonNode resource) {
        if (!DataTypeFormatter.isStated(concept)) {
            return "";
        }
        String name = formatConcept(concept);
        if (name.equalsIgnoreCase(LOINC_BLOOD_PRESSURE)) {
            return Phrase.BLOOD_PRESSURE.text();
        }
        return isBareCode(concept) ? typeName(resource) + " " + name : name;
    }

    static boolean isBareCode(JsonNode concept) {
        if (has(concept, "text")) {
            return false;
        }
        String name = formatConcept(concept);
        return DIGIT.matcher(name).find()
                && many(concept, "coding").stream()
                        .anyMatch(coding -> text(coding, "code").equals(name) && !has(coding, "display"));
    }

    private static String fallbackTitle(JsonNode resource, ReadingContext context) {
        return switch (text(resource, "resourceType")) {
            case "AllergyIntolerance" -> AllergyReader.allergenWithoutCode(resource);
            case "Appointment" ->
                firstOf(text(resource, "description"), readableConcepts(resource.path("serviceType")));
            case "Consent" -> firstOf(readableConcepts(resource.path("category")), directiveTitle(resource));
            case "Coverage" ->
                join(", ", distinct(texts(many(resource, "payor"), payor -> displayText(payor, "display"))));
            case "Device" -> text(first(many(resource, "deviceName").stream()), "name");
            case "DeviceUseStatement" -> DeviceReader.statementTitle(resource, context);
            case "Encounter" ->
                firstOf(
                        readableConcepts(resource.path("type")),
                        Terms.ENCOUNTER_CLASSES.find(text(resource, "class", "code")),
                        text(resource, "class", "display"));
            case "FamilyMemberHistory" ->
                join(
                        ": ",
                        formatConcept(resource.path("relationship")),
                        formatConcepts(flatten(many(resource, "condition"), "code")));
            case "Goal" -> formatConcept(resource.path("description"));
            case "MedicationAdministration", "MedicationDispense", "MedicationRequest", "MedicationStatement" ->
                Phrase.UNNAMED_MEDICATION.text();
            case "Patient", "Practitioner", "RelatedPerson" -> PreferredName.format(resource, context);
            default -> "";
        };
    }

    private static String directiveTitle(JsonNode consent) {
        List<String> kinds =
                texts(codesIn(consent.path("category"), HL7 + "consentcategorycodes"), Terms.DIRECTIVES::find);
        return firstOf(
                join(", ", distinct(kinds)),
                when(
                        codesIn(consent.path("scope"), HL7 + "consentscope").contains("adr"),
                        Terms.DIRECTIVES.find("acd")));
    }

    static String readableConcepts(JsonNode concepts) {
        return formatConcepts(
                many(concepts).stream().filter(TitleReader::isReadable).toList());
    }

    private static boolean isReadable(JsonNode concept) {
        return !text(concept, "text").isEmpty()
                || !texts(many(concept, "coding"), coding -> text(coding, "display"))
                        .isEmpty();
    }
}
