package health.countersign.rules.rule;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.fhir.value.Identifier;
import health.countersign.rules.CardEntry;
import health.countersign.rules.CardState;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.resource.FhirJson;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines which claims replace which. A corrected claim references its predecessor as {@code prior}. The earlier
 * claim stays as it was signed, but has no effect while the later one is active.
 */
public final class ClaimReplacement {
    private static final String CLAIM = "Claim";
    private static final String PRIOR = "prior";

    private ClaimReplacement() {}

    /** Returns the active claim that replaces the given one. */
    static Optional<CardEntry> of(CardEntry claim, ProposedChange change, CardState card) {
        return claim.type().equals(CLAIM)
                ? change.activeSiblings(claim, card)
                        .filter(other -> replaces(other.resource(), claim.resource()))
                        .findFirst()
                : Optional.empty();
    }

    /**
     * Finds all replacements among the claims of a card.
     *
     * @param bodies the current version of each claim, in UTF-8
     * @return a map from the id of each replaced claim to the id of its replacement
     */
    public static Map<String, String> findAll(Stream<byte[]> bodies) {
        List<JsonNode> claims =
                bodies.flatMap(body -> FhirJson.tryRead(body).stream()).toList();
        Map<String, String> replaced = new HashMap<>();
        claims.stream()
                .filter(claim -> priors(claim).findAny().isPresent()
                        && !CardEntry.proposed(claim, Section.BILLING).isWithdrawn())
                .forEach(later -> claims.stream()
                        .filter(earlier -> !earlier.equals(later) && replaces(later, earlier))
                        .forEach(earlier -> replaced.put(
                                earlier.path("id").asText(), later.path("id").asText())));
        return replaced;
    }

    /** Returns whether a claim references an earlier claim of the same provider as the one that it replaces. */
    static boolean replaces(JsonNode claim, JsonNode earlier) {
        return priors(claim).anyMatch(prior -> refersTo(prior.node(), earlier)) && sameProvider(claim, earlier);
    }

    /** Returns a claim's references to the claims that it replaces, with their locations. */
    static Stream<FieldPath.LocatedNode> priors(JsonNode claim) {
        return FieldPath.of("related")
                .locate(claim)
                .filter(related -> FieldPath.of("relationship.coding.code")
                        .all(related.node())
                        .anyMatch(code -> code.asText().equals(PRIOR)))
                .flatMap(related -> FieldPath.of("claim")
                        .locate(related.node())
                        .map(found -> new FieldPath.LocatedNode(related.pointer() + found.pointer(), found.node())));
    }

    /** Returns whether both claims name the same provider, or neither names one. */
    static boolean sameProvider(JsonNode claim, JsonNode other) {
        return DuplicateClaimDetector.agree(claim, other, "provider");
    }

    /** Returns whether a reference points to the claim, by id or by identifier. */
    private static boolean refersTo(JsonNode reference, JsonNode claim) {
        String text = reference.path("reference").asText("");

        return text.isEmpty()
                ? Identifier.anyMatch(claim, reference, Identifier::matches)
                : FhirReference.of(text).refersTo(CLAIM, claim.path("id").asText(""));
    }
}
