package health.countersign.store.erased;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.authorization.AuthorizationResources;
import health.countersign.domain.CardId;
import health.countersign.domain.SiteId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.Identifier;
import health.countersign.rules.resource.CitableFieldPaths;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.content.AttachmentReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The fingerprint strings by which an erased resource is recognized when a client resends it. Never change the format
 * of these strings. Their hashes are stored forever, and strings in a new format would not match the stored hashes.
 *
 * @param stored the fingerprints to store when the resource is erased
 * @param probes the fingerprints to look up when a resource arrives
 */
record ErasedResourceFingerprints(List<String> stored, List<String> probes) {
    /**
     * The FHIR elements that are left out when a resource is hashed to recognize erased data. These elements differ
     * from one import to the next.
     */
    private static final Set<String> VOLATILE = Set.of("id", "meta", "reference");

    private static final int NAME_BASED_UUID = 3;
    private static final int DAY_LENGTH = "2026-03-01".length();

    private ErasedResourceFingerprints() {
        this(new ArrayList<>(), new ArrayList<>());
    }

    /** Returns the fingerprint that records the erasure of a whole card. */
    static String wholeCard(CardId card) {
        return join("whole card", card.value());
    }

    /** Returns the fingerprint that records that a site had a card when data was erased from it. */
    static String heldBy(SiteId site, CardId card) {
        return join("site", site.value(), card.value());
    }

    /**
     * Returns the fingerprints that identify an erased Patient by its resource id. An id such as {@code 1} is not
     * globally unique, so its fingerprints also include the patient's name and birth date.
     */
    static ErasedResourceFingerprints ofPatientId(NormalizedPatientDemographics patient) {
        ErasedResourceFingerprints result = new ErasedResourceFingerprints();
        if (patient.hasUniqueId()) {
            result.add(join("patient", patient.id().toLowerCase(Locale.ROOT)));
        } else if (!patient.birthDate().isEmpty()) {
            patient.names().forEach(name -> result.add(join("patient", patient.id(), name, patient.birthDate())));
        }
        return result;
    }

    /**
     * Returns the fingerprints that are used to recognize an erased patient if the patient is sent again. An incoming
     * Patient can match the erased one in two ways:
     *
     * <ul>
     *   <li>By a shared identifier. This match is ignored if the names and the birth dates both differ, because an
     *       identifier can be a placeholder or belong to a whole family.
     *   <li>By the same name and birth date. This match applies only if at least one of the Patients has no identifier,
     *       and both have a UUID as their resource id. The UUIDs may differ, because a sender can generate new ones for
     *       each import.
     * </ul>
     */
    static ErasedResourceFingerprints ofPerson(NormalizedPatientDemographics patient) {
        ErasedResourceFingerprints result = new ErasedResourceFingerprints();
        String birthDate = patient.birthDate();
        List<String> names = patient.names();
        List<Identifier> identifiers = patient.identifiers();
        for (Identifier identifier : identifiers) {
            String value = identifier.value();
            result.addIfEither(join("identifier", identifier.system(), value), birthDate.isEmpty() || names.isEmpty());
            names.forEach(name -> result.add(join("identifier and name", value, name)));
            if (!birthDate.isEmpty()) {
                result.add(join("identifier and birth date", value, birthDate));
            }
        }
        if (!birthDate.isEmpty() && patient.hasUniqueId()) {
            names.forEach(
                    name -> result.addIfEither(join("name and birth date", name, birthDate), identifiers.isEmpty()));
        }
        return result;
    }

    /**
     * Returns the fingerprints by which an erased entry is recognized if it is sent again. An incoming entry can match
     * the erased one in three ways:
     *
     * <ul>
     *   <li>By id. Unrelated resources can share a simple id such as {@code 1}. If the id is not a UUID, the clinical
     *       code and date must therefore match too.
     *   <li>By business identifier, together with code and date.
     *   <li>By content, provided that at least one of the two entries has a UUID as its id.
     * </ul>
     */
    static ErasedResourceFingerprints ofEntry(JsonNode resource) {
        String type = resource.path("resourceType").asText();
        String id = resource.path("id").asText();
        CitableFieldPaths paths = ResourceSectionTable.r4().row(type).paths();
        String code = paths.code()
                .all(resource)
                .map(ErasedResourceFingerprints::canonical)
                .collect(Collectors.joining());
        String day = paths.when()
                .first(resource)
                .map(ErasedResourceFingerprints::day)
                .orElse("");
        boolean unique = FhirReference.isUuid(id);
        ErasedResourceFingerprints result = new ErasedResourceFingerprints();
        if (!unique) {
            result.add(join(type, "id", id, code, day));
        } else if (type.equals("Observation") && UUID.fromString(id).version() == NAME_BASED_UUID) {
            // Add the Observation's time to the fingerprint. The HL7 gateway derives the id from the lab order and
            // test, so a repeated lab test gets the same id. Without the time, its new result would be mistaken for the
            // erased one.
            result.add(join(
                    type,
                    "id",
                    id,
                    paths.when()
                            .first(resource)
                            .map(ErasedResourceFingerprints::canonical)
                            .orElse("")));
        } else {
            result.add(join(type, "id", id.toLowerCase(Locale.ROOT)));
        }
        result.addIdentifiers(resource, code, day);
        result.addIfEither(join(type, "content", canonical(resource)), unique);
        return result;
    }

    /**
     * Returns a copy of these fingerprints that matches only on the given card. Fingerprints block the import of erased
     * entries, and must not block an identical entry that belongs to another person.
     */
    ErasedResourceFingerprints scopedTo(CardId card) {
        return new ErasedResourceFingerprints(
                stored.stream().map(each -> card.value() + each).toList(),
                probes.stream().map(each -> card.value() + each).toList());
    }

    private void addIdentifiers(JsonNode resource, String code, String day) {
        String type = resource.path("resourceType").asText();
        for (Identifier each : Identifier.at(resource, "identifier")) {
            add(join(type, "identifier", each.system(), each.value(), code, day));
            if (AuthorizationResources.isRequest(resource)) {
                // The service dates a request when it arrives, so a resent request has another day.
                add(join(type, "request", each.system(), each.value()));
            }
        }
    }

    private void add(String fingerprint) {
        stored.add(fingerprint);
        probes.add(fingerprint);
    }

    /**
     * Adds a conditional fingerprint for recognizing an erased resource that is sent again. The fingerprint matches
     * only if the condition is true for the erased resource, for the incoming resource, or for both.
     *
     * @param condition whether the condition is true for the resource that is being fingerprinted
     */
    private void addIfEither(String fingerprint, boolean condition) {
        stored.add(fingerprint);
        probes.add(fingerprint + "!");
        if (condition) {
            stored.add(fingerprint + "!");
            probes.add(fingerprint);
        }
    }

    private static String day(JsonNode time) {
        String text = (time.isTextual() ? time : time.path("start")).asText("");
        return text.substring(0, Math.min(text.length(), DAY_LENGTH));
    }

    /**
     * Serializes JSON with sorted fields, and omits the elements that differ from one import to the next. An attachment
     * is represented by its hash.
     */
    private static String canonical(JsonNode node) {
        if (node.isArray()) {
            return node.valueStream()
                    .map(ErasedResourceFingerprints::canonical)
                    .collect(Collectors.joining(",", "[", "]"));
        }
        if (node.isObject()) {
            return node.propertyStream()
                    .filter(field -> !VOLATILE.contains(field.getKey()))
                    .sorted(Map.Entry.comparingByKey())
                    .map(field -> field.getKey() + ":" + canonical(field.getValue()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        return AttachmentReference.of(node.asText())
                .map(file -> file.plain().hex())
                .orElseGet(() -> join(node.asText()));
    }

    static String join(String... parts) {
        return Stream.of(parts).map(part -> part.length() + ":" + part).collect(Collectors.joining());
    }
}
