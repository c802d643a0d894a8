package health.countersign.member.citation;

import health.countersign.domain.Confidentiality;
import health.countersign.domain.MalformedException;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.StrictObjectReader;
import health.countersign.member.billing.ConfidentialCare;
import health.countersign.platform.http.Problems;
import health.countersign.store.content.Content;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A billing office's question whether claims state restricted facts.
 *
 * @param committed whether the claims are already on the card. Such a claim cannot be about a fact that was recorded
 *     later, unless its codes or its visit say so.
 */
public record ClaimCheck(List<ClaimedFacts> claims, boolean committed) {
    public ClaimCheck {
        claims = List.copyOf(claims);
        if (claims.isEmpty() || claims.size() > Content.MAX_ENTRIES) {
            throw Problems.malformed("'claims' must list 1 to %d claims.".formatted(Content.MAX_ENTRIES));
        }
    }

    /**
     * Parses a request body strictly.
     *
     * @throws MalformedException if the body does not have the expected structure
     */
    public static ClaimCheck of(Object tree) {
        return StrictObjectReader.read(
                tree,
                fields -> new ClaimCheck(
                        fields.list("claims", ClaimedFacts::of), fields.has("committed") && fields.bool("committed")));
    }

    Object tree() {
        return Map.of("claims", claims.stream().map(ClaimedFacts::tree).toList(), "committed", committed);
    }

    /** Returns the response body for one result per claim. It does not name the restricted entries. */
    public static Object response(List<Optional<ConfidentialCare>> results) {
        return Map.of(
                "results",
                results.stream()
                        .map(result -> result.<Object>map(
                                        care -> Map.of("level", care.level().code(), "certain", care.certain()))
                                .orElse(Map.of()))
                        .toList());
    }

    /** Parses an organization's response to this question, or throws {@link MalformedException}. */
    List<Optional<ConfidentialCare>> readResponse(OrganizationId by, Object tree) {
        List<StrictObjectReader> results = StrictObjectReader.of(tree).list("results", StrictObjectReader::of);
        if (results.size() != claims.size()) {
            throw new MalformedException("/results", "the number of results does not match the request");
        }
        return results.stream()
                .map(result -> Optional.of(result)
                        .filter(fields -> fields.has("level"))
                        .map(fields -> new ConfidentialCare(
                                fields.string("level").equals(Confidentiality.RESTRICTED.code())
                                        ? Confidentiality.RESTRICTED
                                        : Confidentiality.VERY_RESTRICTED,
                                Set.of(by),
                                fields.bool("certain"))))
                .toList();
    }
}
