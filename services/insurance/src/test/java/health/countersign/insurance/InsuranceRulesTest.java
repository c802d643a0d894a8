package health.countersign.insurance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.Section;
import health.countersign.rules.CardEntry;
import health.countersign.rules.InMemoryCardView;
import health.countersign.rules.ReviewVerdict;
import health.countersign.rules.RuleSettings;
import health.countersign.rules.billing.UniquenessKeyBuilder;
import health.countersign.rules.resource.CitableEntryFields;
import health.countersign.rules.resource.DisclosedEntryFields;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests the insurer's review rules with a real pharmacy claim of a sample patient. The insurer sees only those fields
 * of the prescription that the hospital discloses.
 */
class InsuranceRulesTest {
    private static final ChangeId CARE = new ChangeId("ab".repeat(32));
    private static final JsonNode BUNDLE = InMemoryCardView.bundle(InsuranceRulesTest.class, "pharmacy.json");

    @Test
    void approvesClaimFromCitationsAlone() {
        assertThat(review(claim(), citations())).isEqualTo(new ReviewVerdict(List.of(), List.of()));
    }

    @Test
    void aClaimForCareThatNeverHappenedIsRefused() {
        assertThat(codes(review(claim(), List.of()))).containsOnly("care-uncited");
    }

    @Test
    void aClaimForAnotherDrugThanWasPrescribedIsARemark() {
        ObjectNode claim = claim();
        ((ObjectNode) claim.at("/item/0/productOrService/coding/0")).put("code", "1049504");

        assertThat(review(claim, citations()).remarks())
                .containsExactly(new ReviewFinding("care-code-differs", "/entries/0/item/0/productOrService"));
    }

    @Test
    void citationsOfAnotherPatientsCareAreRefused() {
        List<DisclosedEntryFields> foreign = citations().stream()
                .map(cited -> new DisclosedEntryFields(
                        cited.change(),
                        cited.type(),
                        cited.id(),
                        cited.code(),
                        cited.period(),
                        cited.encounter(),
                        Optional.of("Patient/another")))
                .toList();

        assertThat(codes(review(claim(), foreign))).containsOnly("patient-foreign");
    }

    private static ReviewVerdict review(ObjectNode claim, List<DisclosedEntryFields> citations) {
        InMemoryCardView card = new InMemoryCardView(EnumSet.of(Section.IDENTITY, Section.BILLING, Section.INSURANCE));
        card.apply(CARE, List.of(CardEntry.proposed(BUNDLE.at("/entry/0/resource"), Section.IDENTITY)));
        CardEntry entry = CardEntry.proposed(claim, Section.BILLING);
        Map<String, Optional<ChangeId>> touches = new HashMap<>();
        touches.put(entry.name(), Optional.empty());
        UniquenessKeyBuilder.of(claim, reference -> Optional.empty())
                .forEach(fact -> touches.put(fact, Optional.empty()));
        return InsuranceRules.ruleSet(RuleSettings.defaults())
                .review(InMemoryCardView.change(entry, touches, citations), card);
    }

    /** Returns the citations (fields disclosed to the insurer) of the visit and the prescription. */
    private static List<DisclosedEntryFields> citations() {
        return List.of(
                CitableEntryFields.of(BUNDLE.at("/entry/1/resource")).cite(CARE),
                CitableEntryFields.of(BUNDLE.at("/entry/2/resource")).cite(CARE));
    }

    private static ObjectNode claim() {
        return BUNDLE.at("/entry/3/resource").deepCopy();
    }

    private static List<String> codes(ReviewVerdict verdict) {
        return verdict.refusals().stream().map(ReviewFinding::code).toList();
    }
}
