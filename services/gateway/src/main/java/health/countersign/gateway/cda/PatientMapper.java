package health.countersign.gateway.cda;

import static health.countersign.gateway.write.FhirJsonBuilder.concept;
import static health.countersign.gateway.write.FhirJsonBuilder.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.identity.PlaceholderDetector;
import health.countersign.gateway.write.ResourceUpdate;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Maps the {@code recordTarget} of a CDA document to a Patient. */
record PatientMapper(CdaTypeMapper types, String organization) {
    private static final String US_CORE = "http://hl7.org/fhir/us/core/StructureDefinition/us-core-";
    private static final Set<String> OMB_CATEGORIES =
            Set.of("1002-5", "2028-9", "2054-5", "2076-8", "2106-3", "2135-2", "2186-5");
    private static final Map<String, String> GENDERS =
            Map.of("F", "female", "M", "male", "UN", "other", "Female", "female", "Male", "male");
    private static final Map<String, String> USES =
            Map.of("H", "home", "HP", "home", "WP", "work", "TMP", "temp", "BAD", "old");

    /**
     * Returns the update that creates the Patient.
     *
     * @throws InvalidDocumentException unless the document is about exactly one patient
     */
    ResourceUpdate map(CdaElement document) {
        requireOnePerson(document);
        CdaElement role = document.first("recordTarget/patientRole");
        CdaElement person = role.first("patient");
        List<ObjectNode> identifiers = identifiers(document);
        String death = types.time(person.first("deceasedTime"));
        ObjectNode patient = object(
                "extension",
                        List.of(origin(person, "race", "raceCode"), origin(person, "ethnicity", "ethnicGroupCode")),
                "identifier", identifiers,
                "name", person.all("name").map(PatientMapper::name).toList(),
                "telecom", role.all("telecom").map(PatientMapper::telecom).toList(),
                "gender", person.first("administrativeGenderCode").lookUp(GENDERS, ""),
                "birthDate", types.time(person.first("birthTime")).replaceFirst("T.*", ""),
                "deceasedDateTime", death,
                "deceasedBoolean", flag(person.first("deceasedInd")).filter(deceased -> death.isEmpty()),
                "address", role.all("addr").map(PatientMapper::address).toList(),
                "maritalStatus", types.codeable(person.first("maritalStatusCode")),
                "communication",
                        person.all("languageCommunication")
                                .map(PatientMapper::communication)
                                .toList());
        String birthOrder = person.first("multipleBirthOrderNumber").attribute("value");
        if (birthOrder.matches("\\d{1,2}")) {
            patient.put("multipleBirthInteger", Integer.parseInt(birthOrder));
        }
        return new ResourceUpdate("Patient", "", identifiers).edit(resource -> resource.setAll(patient.deepCopy()));
    }

    /** Some systems repeat the {@code recordTarget} for each record number of one person. */
    private static void requireOnePerson(CdaElement document) {
        List<List<String>> people = document.all("recordTarget/patientRole")
                .map(role -> role.first("patient"))
                .map(person -> List.of(
                        person.first("name").text(),
                        person.first("birthTime").attribute("value"),
                        person.code("administrativeGenderCode"),
                        person.first("multipleBirthOrderNumber").attribute("value")))
                .toList();
        if (people.size() != 1
                && (Set.copyOf(people).size() != 1
                        || people.get(0).subList(0, 2).contains("")
                        || hasRivalIdentifiers(document))) {
            throw new InvalidDocumentException("The document must have one recordTarget/patientRole, but it has "
                    + people.size() + ". Several are accepted only if they clearly describe one person.");
        }
    }

    /** Returns whether one issuer has several numbers in the document, as it has for twins without names. */
    private static boolean hasRivalIdentifiers(CdaElement document) {
        List<JsonNode> systems = document.all("recordTarget/patientRole/id")
                .map(CdaTypeMapper::identifier)
                .distinct()
                .map(id -> id.path("system"))
                .toList();
        return Set.copyOf(systems).size() < systems.size();
    }

    /** Returns the identifiers, each with a system. Record numbers come first, and placeholders last. */
    private List<ObjectNode> identifiers(CdaElement document) {
        return document.all("recordTarget/patientRole/id")
                .map(this::identifier)
                .filter(id -> !id.isEmpty())
                .distinct()
                .sorted(Comparator.comparing((ObjectNode id) -> PlaceholderDetector.isPlaceholderIdentifier(
                                id.path("system").asText(), id.path("value").asText()))
                        .thenComparing(id -> id.has("type")))
                .toList();
    }

    private ObjectNode identifier(CdaElement id) {
        ObjectNode identifier = CdaTypeMapper.identifier(id);
        String root = id.attribute("root");
        if (identifier.isEmpty()) {
            return identifier;
        }
        if (!identifier.has("system")) {
            identifier.put(
                    "system", EntryUpdates.namespace(organization) + "/patient/" + URLEncoder.encode(root, UTF_8));
        }
        boolean license = root.startsWith("2.16.840.1.113883.4.3.");
        if (license || identifier.path("system").asText().equals(CodeSystems.SSN)) {
            identifier.set("type", concept(CodeSystems.HL7 + "v2-0203", license ? "DL" : "SS"));
        }
        return identifier;
    }

    private static ObjectNode name(CdaElement name) {
        // A birth name can stand beside the current name in the same element, and must not be joined to it.
        boolean hasCurrent =
                name.all("family").anyMatch(part -> !part.attribute("qualifier").contains("BR"));
        List<String> family = texts(name.all("family")
                .filter(part -> !hasCurrent || !part.attribute("qualifier").contains("BR")));
        ObjectNode result = object(
                "family", String.join(" ", family),
                "given", texts(name.all("given")),
                "prefix", texts(name.all("prefix")),
                "suffix", texts(name.all("suffix")));
        if (result.isEmpty()) {
            return object("text", name.text());
        }
        return name.attribute("use").equals("L") ? result.put("use", "official") : result;
    }

    private static ObjectNode address(CdaElement address) {
        ObjectNode result = object(
                "line", texts(address.all("streetAddressLine")),
                "city", address.first("city").text(),
                "district", address.first("county").text(),
                "state", address.first("state").text(),
                "postalCode", address.first("postalCode").text(),
                "country", address.first("country").text());
        return result.isEmpty()
                ? object("text", address.text())
                : result.setAll(object("use", USES.getOrDefault(address.attribute("use"), "")));
    }

    private static ObjectNode telecom(CdaElement telecom) {
        String url = telecom.markMapped().attribute("value");
        String value = url.replaceFirst("(?i)^(tel|fax|mailto):", "").strip();
        String scheme = url.toLowerCase(Locale.ROOT).replaceFirst(":.*", "");
        String system = Map.of("fax", "fax", "http", "url", "https", "url")
                .getOrDefault(scheme, value.contains("@") ? "email" : "phone");
        String use = telecom.attribute("use");
        return value.isEmpty()
                ? object()
                : object(
                        "system",
                        system,
                        "value",
                        value,
                        "use",
                        use.equals("MC") ? "mobile" : USES.getOrDefault(use, ""));
    }

    private static ObjectNode communication(CdaElement language) {
        String code = language.code("languageCode");
        ObjectNode name =
                code.matches("[a-z]{2}(-[A-Z]{2})?") ? concept("urn:ietf:bcp:47", code) : object("text", code);

        return name.isEmpty() ? name : object("language", name, "preferred", flag(language.first("preferenceInd")));
    }

    private static Optional<BooleanNode> flag(CdaElement indicator) {
        return Optional.of(indicator.attribute("value"))
                .filter(value -> value.matches("true|false"))
                .map(value -> BooleanNode.valueOf(value.equals("true")));
    }

    /** Returns the US Core extension for race or ethnicity. */
    private ObjectNode origin(CdaElement person, String extension, String element) {
        List<JsonNode> codings = types.codeables(person.all(element)).stream()
                .flatMap(codeable -> codeable.path("coding").valueStream())
                .distinct()
                .toList();
        if (codings.isEmpty()) {
            return object();
        }
        List<ObjectNode> parts = new ArrayList<>();
        codings.forEach(coding -> parts.add(object(
                "url",
                OMB_CATEGORIES.contains(coding.path("code").asText()) ? "ombCategory" : "detailed",
                "valueCoding",
                coding)));
        parts.add(object(
                "url",
                "text",
                "valueString",
                codings.stream()
                        .map(coding -> coding.path("display")
                                .asText(coding.path("code").asText()))
                        .collect(Collectors.joining(", "))));
        return object("url", US_CORE + extension, "extension", parts);
    }

    private static List<String> texts(Stream<CdaElement> parts) {
        return parts.map(CdaElement::text).filter(text -> !text.isEmpty()).toList();
    }
}
