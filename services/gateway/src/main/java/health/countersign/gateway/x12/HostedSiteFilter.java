package health.countersign.gateway.x12;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Participant;

/**
 * Keeps the payments of a host's sites out of the host's own 835 files, from which its billing system would post them.
 * The service returns them to the host, but never to another site.
 */
record HostedSiteFilter(Participant self) {
    /** The systems of the tags for a claim's author and for its provider both start with this text. */
    private static final String SITE_TAGS = "https://countersign.health/sites";

    PayerDecisions apply(PayerDecisions all) {
        return new PayerDecisions(
                all.payments().stream()
                        .filter(payment -> allowsClaim(payment.claim()))
                        .toList(),
                all.notices().stream()
                        .filter(notice -> allowsClaim(notice.claim()))
                        .toList());
    }

    boolean allowsCheck(JsonNode check) {
        return !isHostedSite(check.at("/payee/site").asText());
    }

    private boolean allowsClaim(JsonNode claim) {
        return claim.at("/meta/tag")
                .valueStream()
                .filter(tag -> tag.path("system").asText().startsWith(SITE_TAGS))
                .noneMatch(tag -> isHostedSite(tag.path("code").asText()));
    }

    private boolean isHostedSite(String id) {
        return self.site().isEmpty() && id.startsWith(self.member() + "/");
    }
}
