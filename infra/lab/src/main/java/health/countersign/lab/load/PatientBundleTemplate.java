package health.countersign.lab.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.OrganizationId;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.MemberReferenceResolver;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/**
 * One patient's Synthea Bundle, which can be imported any number of times as a new patient.
 *
 * @param json the Bundle, with a placeholder instead of the Patient
 * @param patient the Patient, which is kept apart so that a copy does not have to parse the whole Bundle
 * @param resources the number of its entries
 * @param claims the number of its Claims
 */
record PatientBundleTemplate(String json, ObjectNode patient, int resources, int claims) {
    /** A hospital does not write billing data, and Synthea's Provenance refers to it. */
    private static final Set<String> OMITTED_TYPES =
            Set.of("Claim", "ClaimResponse", "ExplanationOfBenefit", "Coverage", "Provenance");

    private static final String PLACEHOLDER = "the Patient of this copy";
    /** Marks the first eight digits of each UUID. JSON text cannot contain this character. */
    private static final String PREFIX_MARK = "\0";

    private static final Pattern UUIDS = Pattern.compile("[0-9a-f]{8}((?:-[0-9a-f]{4}){3}-[0-9a-f]{12})");

    /**
     * Creates a template from the clinical part of a Bundle.
     *
     * @throws IllegalArgumentException unless the Bundle is a transaction or a batch that starts with a Patient
     */
    static PatientBundleTemplate withoutClaims(byte[] file) {
        ObjectNode bundle = parse(file);
        bundle.withArrayProperty("entry")
                .removeIf(entry -> OMITTED_TYPES.contains(
                        entry.at("/resource/resourceType").asText()));
        return of(bundle);
    }

    /**
     * Creates a template from a whole Bundle, and adds a Coverage for each insurance that its Claims only name.
     *
     * @throws IllegalArgumentException unless the Bundle is a transaction or a batch that starts with a Patient
     */
    static PatientBundleTemplate withClaims(byte[] file) {
        ObjectNode bundle = parse(file);
        ArrayNode entries = bundle.withArrayProperty("entry");
        Map<String, String> coverageUrls = new HashMap<>();
        for (JsonNode claim : claimsIn(entries)) {
            for (JsonNode coverage : claim.path("insurance").findValues("coverage")) {
                if (coverage.has("display") && !coverage.has("reference")) {
                    String url = coverageUrls.computeIfAbsent(
                            coverage.path("display").asText(), payer -> addCoverage(entries, payer));
                    ((ObjectNode) coverage).put("reference", url);
                }
            }
        }
        return of(bundle);
    }

    private static List<JsonNode> claimsIn(ArrayNode entries) {
        return entries.valueStream()
                .map(entry -> entry.path("resource"))
                .filter(resource -> resource.path("resourceType").asText().equals("Claim"))
                .toList();
    }

    /** Adds a Coverage and returns its full URL. Synthea writes a Coverage only inside each claim response. */
    private static String addCoverage(ArrayNode entries, String payer) {
        String id = UUID.randomUUID().toString();
        ObjectNode entry = entries.addObject().put("fullUrl", "urn:uuid:" + id);
        ObjectNode coverage = entry.putObject("resource")
                .put("resourceType", "Coverage")
                .put("id", id)
                .put("status", "active");
        coverage.putObject("beneficiary")
                .put("reference", entries.at("/0/fullUrl").asText());
        coverage.putArray("payor").addObject().put("display", payer);
        entry.putObject("request").put("method", "POST").put("url", "Coverage");
        return "urn:uuid:" + id;
    }

    private static ObjectNode parse(byte[] file) {
        JsonNode json =
                FhirJsonCodec.tryRead(file).orElseThrow(() -> new IllegalArgumentException("it is not valid JSON"));
        return (ObjectNode) Optional.of(json)
                .filter(tree -> Set.of("transaction", "batch")
                        .contains(tree.path("type").asText()))
                .filter(tree ->
                        tree.at("/entry/0/resource/resourceType").asText().equals("Patient"))
                .orElseThrow(() -> new IllegalArgumentException(
                        "it is not a transaction or batch Bundle that starts with a Patient"));
    }

    private static PatientBundleTemplate of(ObjectNode bundle) {
        // A batch has no limit on its number of changes.
        bundle.put("type", "batch");
        ArrayNode entries = bundle.withArrayProperty("entry");
        // Any other identifier, such as a social security number, would be the same in all copies.
        entries.get(0)
                .path("resource")
                .withArrayProperty("identifier")
                .removeIf(identifier ->
                        !UUIDS.matcher(identifier.path("value").asText()).find());
        removeConditionalReferences(entries.findParents("reference"));
        ObjectNode first = (ObjectNode) entries.get(0);
        ObjectNode patient = first.withObjectProperty("resource");
        first.put("resource", PLACEHOLDER);
        return new PatientBundleTemplate(
                markPrefixes(bundle), patient, entries.size(), claimsIn(entries).size());
    }

    /** Synthea refers in this way to providers that are in other files. */
    private static void removeConditionalReferences(List<JsonNode> references) {
        for (JsonNode reference : references) {
            if (reference.path("reference").asText().contains("?")) {
                ((ObjectNode) reference)
                        .put("display", reference.path("display").asText("unnamed"))
                        .remove("reference");
            }
        }
    }

    /** Returns a template whose Patient references a member, which thereby becomes a party of the new card. */
    PatientBundleTemplate sharedWith(OrganizationId member) {
        ObjectNode referencing = patient.deepCopy();
        referencing
                .putObject("managingOrganization")
                .putObject("identifier")
                .put("system", MemberReferenceResolver.SYSTEM)
                .put("value", member.value());
        return new PatientBundleTemplate(json, referencing, resources, claims);
    }

    /** Returns the Bundle of another person, with new ids and identifiers. References within it still resolve. */
    Buffer newCopy() {
        String prefix = UUID.randomUUID().toString().split("-", 2)[0];
        ObjectNode person = patient.deepCopy();
        new PatientDemographicsGenerator(ThreadLocalRandom.current()).replaceIn(person);
        String bundle = json.replace('"' + PLACEHOLDER + '"', markPrefixes(person));
        return Buffer.buffer(bundle.replace(PREFIX_MARK, prefix));
    }

    private static String markPrefixes(JsonNode tree) {
        return UUIDS.matcher(new String(FhirJsonCodec.bytes(tree), UTF_8)).replaceAll(PREFIX_MARK + "$1");
    }
}
