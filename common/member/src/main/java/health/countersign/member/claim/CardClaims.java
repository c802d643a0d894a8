package health.countersign.member.claim;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.claim.ClaimIndex;
import health.countersign.fhir.claim.ClaimState;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.rule.ClaimReplacementFinder;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The claims of one card, with their responses and payments.
 *
 * @param entries the claims that the caller may read, by their id on the card
 * @param replacements the id of each replaced claim, mapped to the id of its replacement
 * @param isComplete whether the caller may read all related entries that this organization has
 */
public record CardClaims(
        Map<String, CurrentResourceVersion> entries,
        ClaimIndex index,
        Map<String, String> replacements,
        boolean isComplete) {
    /** Loads the committed entries that the caller may read. */
    public static CardClaims of(ResourceAccessPolicy access, CardId card) {
        ResourceRepository resources = new ResourceRepository(access.session());
        List<CurrentResourceVersion> stored = ClaimIndex.TYPES.stream()
                .flatMap(type -> resources.ofCard(card, type).stream())
                .sorted(Comparator.comparing(CurrentResourceVersion::version))
                .toList();
        Map<String, CurrentResourceVersion> claims = new HashMap<>();
        List<JsonNode> trees = new ArrayList<>();
        stored.stream().filter(access::allows).forEach(entry -> {
            byte[] body = resources.content(entry).body().array();
            FhirJsonCodec.tryRead(body).ifPresent(trees::add);
            if (entry.type().equals("Claim")) {
                claims.put(entry.id(), entry);
            }
        });
        Map<String, String> replacements = ClaimReplacementFinder.findAmong(trees);
        return new CardClaims(
                claims, new ClaimIndex(trees, replacements.keySet()), replacements, trees.size() == stored.size());
    }

    /** Returns the state of each claim by its id. Returns no states if hidden entries could make them wrong. */
    public Map<String, ClaimState> states() {
        Map<String, ClaimState> states = new HashMap<>();
        index.claims()
                .forEach(claim -> index.account(claim)
                        .ifPresent(account -> states.put(claim.path("id").asText(), account.state())));
        return isComplete ? states : Map.of();
    }
}
