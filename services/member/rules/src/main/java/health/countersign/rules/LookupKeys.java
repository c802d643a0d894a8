package health.countersign.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.accounts.authorization.AuthorizationResources;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.Identifier;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the keys by which a review rule finds the entries that may be related to another entry. A rule that instead
 * compared each new claim with all claims of the card would take quadratic time. A shared key does not prove a
 * relation, so the rule must still check each entry that it finds.
 *
 * <p>The read model stores the keys of billing entries. A release that changes a key needs a migration that has these
 * entries indexed again.
 */
public final class LookupKeys {
    /** The key of all requests for prior authorization. */
    public static final String AUTHORIZATION_REQUEST = "authorization request";

    /** The key of all resources that name a related claim. */
    public static final String HAS_RELATED_CLAIM = "has related claim";

    private static final FieldPath RELATED_CLAIM = FieldPath.of("related.claim");
    private static final FieldPath SERVICE = concept("productOrService");
    private static final FieldPath MODIFIER = concept("modifier");
    private static final FieldPath REVENUE = concept("revenue");
    private static final FieldPath BODY_SITE = concept("bodySite");
    private static final FieldPath SUB_SITE = concept("subSite");
    private static final FieldPath SERVICE_DATE = FieldPath.of("servicedDate|servicedPeriod.start");
    private static final FieldPath BILLED_DATE = FieldPath.of("billablePeriod.start");

    /** The CPT and HCPCS modifiers for a repeated procedure (76, 77), a repeated test (91) and a distinct service. */
    private static final Set<String> REPEAT_MODIFIERS = Set.of("76", "77", "91", "59", "XE", "XP", "XS", "XU");

    /** The CPT and HCPCS codes for collecting or handling a specimen, and for the travel to collect it. */
    private static final Set<String> COLLECTION_CODES =
            Set.of("36415", "36416", "99000", "99001", "G0471", "P9603", "P9604");

    private LookupKeys() {}

    /**
     * Returns all keys of a resource: its id, {@link #ofType}, the target id of each reference, the value of each
     * identifier at any depth, {@link #ofContent}, {@link #ofServices} and {@link #ofClaimsRelatedTo}.
     */
    public static Set<String> of(JsonNode resource) {
        Set<String> keys = new HashSet<>(List.of(resource.path("id").asText(""), ofContent(resource)));
        keys.add(ofType(resource.path("resourceType").asText()));
        if (AuthorizationResources.isRequest(resource)) {
            keys.add(AUTHORIZATION_REQUEST);
        }
        collect(resource, keys);
        keys.addAll(ofServices(resource));
        RELATED_CLAIM.all(resource).forEach(related -> {
            keys.add(HAS_RELATED_CLAIM);
            keys.addAll(related(ofTarget(related), related));
        });
        return keys;
    }

    /** Returns the keys of the claims that name the given claim in {@code Claim.related}, by id or by identifier. */
    public static Set<String> ofClaimsRelatedTo(JsonNode claim) {
        return related(claim.path("id").asText(), claim);
    }

    private static Set<String> related(String id, JsonNode holder) {
        return Stream.concat(Stream.of(id), ofIdentifiers(holder).stream())
                .map(name -> "related to " + name)
                .collect(Collectors.toSet());
    }

    private static void collect(JsonNode node, Set<String> keys) {
        if (node.has("reference")) {
            keys.add(ofTarget(node));
        }
        if (node.has("identifier")) {
            keys.addAll(ofIdentifiers(node));
        }
        node.forEach(child -> collect(child, keys));
    }

    /** Returns the key of all resources of a type. A lookup by this key includes the patient's linked cards. */
    public static String ofType(String type) {
        return "type " + type;
    }

    /** Returns the key of the target of a literal reference. An absolute URL of a Claim yields the Claim's id. */
    public static String ofTarget(JsonNode reference) {
        String text = reference.path("reference").asText("");
        return FhirReference.of(text.substring(text.lastIndexOf("/Claim/") + 1)).id();
    }

    /**
     * Returns a key for each service that a Claim bills on a known day. Items share a key if they have the same code,
     * modifiers, revenue code, body sites and day. An item whose modifier marks it as a repeat has no key. The
     * collection of a specimen has a key only if the claim bills nothing else, because each order can include one.
     */
    public static Set<String> ofServices(JsonNode resource) {
        Set<String> keys = new HashSet<>();
        if (resource.path("resourceType").asText().equals("Claim")) {
            List<JsonNode> items = resource.path("item").valueStream().toList();
            List<JsonNode> main = items.stream()
                    .filter(item -> Collections.disjoint(codes(item, SERVICE), COLLECTION_CODES))
                    .toList();
            (main.isEmpty() ? items : main).forEach(item -> addServices(resource, item, keys));
        }
        return keys;
    }

    private static void addServices(JsonNode claim, JsonNode item, Set<String> keys) {
        Set<String> modifiers = codes(item, MODIFIER);
        SERVICE_DATE
                .first(item)
                .or(() -> BILLED_DATE.first(claim))
                .filter(date -> Collections.disjoint(modifiers, REPEAT_MODIFIERS))
                .map(date -> date.asText().split("T", -1)[0]
                        + modifiers
                        + codes(item, REVENUE)
                        + codes(item, BODY_SITE)
                        + codes(item, SUB_SITE))
                .ifPresent(rest -> codes(item, SERVICE).forEach(code -> keys.add("service " + code + " " + rest)));
    }

    private static Set<String> codes(JsonNode item, FieldPath path) {
        return path.all(item)
                .map(code -> code.asText().strip().toUpperCase(Locale.ROOT))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static FieldPath concept(String field) {
        return FieldPath.of(field + ".coding.code|" + field + ".text");
    }

    /** Returns the keys of the {@code identifier} element of a resource or a reference. */
    public static Set<String> ofIdentifiers(JsonNode holder) {
        return Identifier.at(holder, "identifier").stream()
                .map(Identifier::value)
                .collect(Collectors.toSet());
    }

    /** Returns the key that two resources share if their {@link #content} is equal. */
    public static String ofContent(JsonNode resource) {
        return "content " + hash(content(resource));
    }

    /** The result is stored, so it must not depend on the hash codes of a JSON library, or on a number's notation. */
    private static int hash(JsonNode node) {
        if (node.isValueNode()) {
            return node.isNumber()
                    ? Double.hashCode(node.doubleValue())
                    : node.asText().hashCode();
        }
        int hash = 0;
        if (node.isArray()) {
            for (JsonNode element : node) {
                hash = 31 * hash + hash(element);
            }
            return hash;
        }
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            hash += field.getKey().hashCode() ^ hash(field.getValue());
        }
        return hash;
    }

    /** Returns a shallow copy of a resource without its id, meta and narrative. */
    public static JsonNode content(JsonNode resource) {
        ObjectNode copy = JsonNodeFactory.instance.objectNode();
        resource.forEachEntry(copy::set);
        return copy.without(List.of("id", "meta", "text"));
    }
}
