package health.countersign.claims.pas;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Builds one PAS Response Bundle around a ClaimResponse. The patient and the organizations keep the addresses that
 * they had in the request. They have only elements that conform to PAS 2.2.1, whichever version the request followed.
 */
final class ResponseBundleBuilder {
    private static final Pattern ABSOLUTE_URI = Pattern.compile("(https?|urn):\\S+");
    /** The formats that US Core requires of NPIs, CLIA numbers and NAIC codes. */
    private static final Map<String, Predicate<String>> IDENTIFIER_FORMATS = Map.of(
            SourceResource.NPI,
            ResponseBundleBuilder::isNpi,
            "urn:oid:2.16.840.1.113883.4.7",
            Pattern.compile("\\d{2}D\\d{7}").asMatchPredicate(),
            "urn:oid:2.16.840.1.113883.6.300",
            Pattern.compile("\\d{5}").asMatchPredicate());

    private final String baseUrl;
    private final RequestSource source;
    private final ObjectNode response;
    private final Map<String, ObjectNode> entries = new LinkedHashMap<>();

    /** Creates a builder that modifies the given ClaimResponse. A response without an id is one that is not stored. */
    ResponseBundleBuilder(String baseUrl, RequestSource source, ObjectNode response) {
        this.baseUrl = baseUrl;
        this.source = source;
        this.response = response;
    }

    /**
     * Returns the Bundle.
     *
     * @param patient the demographics to include, or a missing node if the caller may not read them
     */
    ObjectNode build(String profile, JsonNode patient, Instant now) {
        String responseUrl =
                add(baseUrl + "/ClaimResponse/" + response.path("id").asText(), response);
        Map<String, String> addresses = new HashMap<>(Map.of("#", responseUrl));
        if (!patient.isMissingNode()) {
            String stored = response.at("/patient/reference").asText();
            addresses.put(stored, add(source.patient().fullUrl(), patient(patient, baseUrl + "/" + stored)));
        }
        addOrganization("insurer", source.insurer());
        if (source.provider().type().equals("Organization")) {
            addOrganization("requestor", source.provider());
        }
        // PAS expects a CommunicationRequest or a Task as an entry, but a stored decision contains it.
        response.path("contained")
                .valueStream()
                .filter(JsonNode::isObject)
                .forEach(resource -> addresses.put("#" + resource.path("id").asText(), add("", (ObjectNode) resource)));
        response.remove("contained");

        ObjectNode bundle = JsonNodeFactory.instance.objectNode().put("resourceType", "Bundle");
        bundle.putObject("meta").putArray("profile").add(Extensions.PAS_BASE + profile);
        bundle.set(
                "identifier",
                conforming(source.bundle().identifiers()).findFirst().orElseGet(() -> uriIdentifier(responseUrl)));
        bundle.put("type", "collection")
                .put("timestamp", now.truncatedTo(ChronoUnit.MILLIS).toString());
        entries.forEach((fullUrl, resource) -> bundle.withArrayProperty("entry")
                .addObject()
                .put("fullUrl", fullUrl)
                .set("resource", withAbsoluteReferences(resource, addresses)));
        return bundle;
    }

    /** Adds an entry and returns its address. That is the wanted address, unless it is invalid or already in use. */
    private String add(String wanted, ObjectNode resource) {
        FhirReference parsed = FhirReference.of(wanted);
        boolean isUrl = parsed.kind() == FhirReference.Kind.EXTERNAL
                && !wanted.contains("/_history/")
                && parsed.type()
                        .equals(Optional.of(resource.path("resourceType").asText()));
        boolean isUuid = FhirReference.isUuid(parsed.id())
                && wanted.equals("urn:uuid:" + parsed.id().toLowerCase(Locale.ROOT));
        String fullUrl = (isUrl || isUuid) && !entries.containsKey(wanted) ? wanted : "urn:uuid:" + UUID.randomUUID();
        if (isUrl || !FhirReference.isId(resource.path("id").asText())) {
            resource.put("id", fullUrl.substring(Math.max(fullUrl.lastIndexOf('/'), fullUrl.lastIndexOf(':')) + 1));
        }
        entries.put(fullUrl, resource);
        return fullUrl;
    }

    /** Returns a copy, because a resource can contain unmodifiable parts of the loaded request. */
    private ObjectNode withAbsoluteReferences(ObjectNode original, Map<String, String> addresses) {
        ObjectNode resource = original.deepCopy();
        FoundReference.in(resource).forEach(found -> {
            ObjectNode holder = (ObjectNode) resource.at(found.pointer());
            String text = holder.path("reference").asText();
            boolean relative =
                    found.reference().isLocal() && found.reference().type().isPresent();
            holder.put("reference", addresses.getOrDefault(text, relative ? baseUrl + "/" + text : text));
        });
        return resource;
    }

    private ObjectNode patient(JsonNode known, String storedUrl) {
        ObjectNode patient = resource("Patient", source.patient());
        if (!patient.has("identifier")) {
            patient.putArray("identifier").add(uriIdentifier(storedUrl));
        }
        ObjectNode name = patient.putArray("name").addObject();
        Optional.ofNullable(known.at("/name/0/family").textValue())
                .filter(text -> !text.isBlank())
                .ifPresent(family -> name.put("family", family));
        known.at("/name/0/given")
                .valueStream()
                .map(given -> given.asText(""))
                .filter(text -> !text.isBlank())
                .forEach(given -> name.withArrayProperty("given").add(given));
        if (name.isEmpty()) {
            Extensions.add(name, "http://hl7.org/fhir/StructureDefinition/data-absent-reason")
                    .put("valueCode", "unknown");
        }
        String gender = known.path("gender").asText();
        patient.put("gender", Set.of("male", "female", "other").contains(gender) ? gender : "unknown");
        if (known.path("birthDate").asText().matches("\\d{4}-\\d{2}-\\d{2}")) {
            patient.set("birthDate", known.get("birthDate"));
        }
        return patient;
    }

    private void addOrganization(String field, SourceResource sent) {
        ObjectNode reference = response.withObjectProperty(field);
        String name = sent.name().isEmpty()
                ? reference
                        .path("display")
                        .asText(reference.at("/identifier/value").asText("Unknown"))
                : sent.name();
        reference.put(
                "reference",
                add(
                        sent.fullUrl(),
                        resource("Organization", sent).put("active", true).put("name", name)));
    }

    private static ObjectNode resource(String type, SourceResource sent) {
        ObjectNode resource =
                JsonNodeFactory.instance.objectNode().put("resourceType", type).put("id", sent.id());
        conforming(sent.identifiers())
                .forEach(identifier -> resource.withArrayProperty("identifier").add(identifier));
        return resource;
    }

    /** Returns the identifiers that the PAS profiles accept. */
    static Stream<JsonNode> conforming(List<JsonNode> identifiers) {
        return identifiers.stream().filter(identifier -> {
            String system = identifier.path("system").asText();
            return ABSOLUTE_URI.matcher(system).matches()
                    && IDENTIFIER_FORMATS
                            .getOrDefault(system, value -> !value.isEmpty())
                            .test(identifier.path("value").asText());
        });
    }

    /** Checks the Luhn digit of an NPI. The implied prefix 80840 contributes 24 to the sum. */
    private static boolean isNpi(String value) {
        return value.matches("\\d{10}")
                && IntStream.range(0, 10)
                                        .map(index -> (value.charAt(index) - '0') * (2 - index % 2))
                                        .reduce(24, (sum, product) -> sum + product / 10 + product % 10)
                                % 10
                        == 0;
    }

    private static JsonNode uriIdentifier(String uri) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("system", "urn:ietf:rfc:3986")
                .put("value", uri);
    }
}
