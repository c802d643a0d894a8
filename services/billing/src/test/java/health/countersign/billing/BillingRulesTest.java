package health.countersign.billing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.Section;
import health.countersign.rules.CardEntry;
import health.countersign.rules.InMemoryCardView;
import health.countersign.rules.ReviewVerdict;
import health.countersign.rules.RuleSettings;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the billing office's review rules on a pharmacy claim and the insurer's response to it. Both come from one of
 * the built-in sample patients.
 */
class BillingRulesTest {
    private static final JsonNode BUNDLE = InMemoryCardView.bundle(BillingRulesTest.class, "pharmacy.json");

    @Test
    void approvesRealClaimResponse() {
        assertThat(review(claimResponse())).isEqualTo(new ReviewVerdict(List.of(), List.of()));
    }

    @Test
    void remarksOnResponseWithDifferentClaimedAmount() {
        ObjectNode response = claimResponse();
        ((ObjectNode) response.at("/total/0/amount")).put("value", 1);

        assertThat(review(response).remarks()).containsExactly(new ReviewFinding("answer-differs", "/entries/0/total"));
    }

    @Test
    void remarksOnResponseToUnknownClaim() {
        ObjectNode response = claimResponse();
        ((ObjectNode) response.path("claim")).put("reference", "Claim/never-made");

        assertThat(review(response).remarks())
                .extracting(ReviewFinding::code)
                .containsExactlyInAnyOrder("reference-unresolved", "answer-names-no-claim");
    }

    @Test
    void ignoresUnreadableClinicalReferences() {
        assertThat(claimResponse().at("/item/0/encounter/0/reference").asText()).startsWith("urn:uuid:");
        assertThat(review(claimResponse()).approves()).isTrue();
    }

    private static ReviewVerdict review(ObjectNode response) {
        InMemoryCardView card = new InMemoryCardView(EnumSet.of(Section.IDENTITY, Section.BILLING, Section.INSURANCE))
                .with(BUNDLE, resource -> InMemoryCardView.entry(resource).section() != Section.INSURANCE);
        CardEntry entry = CardEntry.proposed(response, Section.INSURANCE);
        String claim = response.at("/claim/reference").asText().replace("urn:uuid:", "Claim/");
        return BillingRules.ruleSet(RuleSettings.defaults())
                .review(
                        InMemoryCardView.change(
                                entry,
                                Map.of(entry.name(), Optional.empty(), "answer|" + claim, Optional.empty()),
                                List.of()),
                        card);
    }

    private static ObjectNode claimResponse() {
        return BUNDLE.at("/entry/2/resource").deepCopy();
    }
}
