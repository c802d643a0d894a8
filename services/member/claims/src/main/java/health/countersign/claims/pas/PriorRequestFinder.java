package health.countersign.claims.pas;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.authorization.AuthorizationResources;
import health.countersign.fhir.value.Identifier;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import java.util.List;
import java.util.function.Predicate;

/** Finds the request that an update or a cancellation refers to. */
record PriorRequestFinder(PasBundle bundle, List<OwnRequest> candidates) {
    /** Returns the earlier requests that the Claim refers to. Several requests can share an identifier. */
    List<OwnRequest> find() {
        List<JsonNode> references = bundle.claim()
                .path("related")
                .valueStream()
                .filter(PriorRequestFinder::isPrior)
                .map(related -> related.path("claim"))
                .toList();
        if (references.size() > 1) {
            throw Problems.malformed("Claim.related must name only one prior request.");
        }
        if (references.isEmpty() && !AuthorizationResources.isCanceled(bundle.claim())) {
            return List.of();
        }
        List<OwnRequest> found = references.isEmpty()
                ? find(
                        SourceResource.of(bundle.claimEntry(), List.of(bundle.claim())),
                        "Claim/" + bundle.claimEntry().id())
                : find(
                        SourceResource.of(bundle, references.get(0)),
                        references.get(0).path("reference").asText());
        if (found.isEmpty()) {
            throw unknown();
        }
        return found;
    }

    private List<OwnRequest> find(SourceResource sent, String address) {
        String id = address.substring(address.lastIndexOf('/') + 1);
        List<OwnRequest> byStoredId = select(request -> request.id().equals(id)
                || request.stored()
                        .filter(stored -> stored.globalId().equals(id))
                        .isPresent());
        if (!byStoredId.isEmpty()) {
            return byStoredId;
        }
        if (!sent.identifiers().isEmpty()) {
            return select(request -> Identifier.at(request.claim(), "identifier").stream()
                    .anyMatch(identifier -> sent.keys().stream().anyMatch(identifier::matches)));
        }
        return select(request -> {
            SourceResource original = RequestSource.ofStored(request.claim()).claim();
            return !id.isEmpty()
                    && List.of(original.fullUrl(), "Claim/" + original.id()).contains(address);
        });
    }

    private List<OwnRequest> select(Predicate<OwnRequest> condition) {
        return candidates.stream().filter(condition).toList();
    }

    /** Early versions of PAS use the relationship {@code replaces}, or none. */
    private static boolean isPrior(JsonNode related) {
        List<String> codes = related.path("relationship").findValuesAsText("code");
        return !related.has("relationship") || codes.contains("prior") || codes.contains("replaces");
    }

    static ProblemException unknown() {
        return new ProblemException(
                422,
                "prior-unknown",
                "Unknown prior request",
                "The update or cancellation does not identify exactly one authorization that this organization has"
                        + " requested for this patient. Name the earlier request's identifier in Claim.related.claim.");
    }
}
