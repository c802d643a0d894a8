package health.countersign.ledger;

import static health.countersign.ledger.LedgerConsortiumFixture.BILLING;
import static health.countersign.ledger.LedgerConsortiumFixture.CLINIC;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_A;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_B;
import static health.countersign.ledger.LedgerConsortiumFixture.INSURER;
import static health.countersign.ledger.LedgerConsortiumFixture.PHARMACY;
import static health.countersign.ledger.TestEpoch.FIRST;
import static health.countersign.ledger.TestEpoch.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the domain's {@link Epoch}. The test lives in this module because the amendment fixtures are here. */
class EpochTest {
    private static final Header OPENING = SECOND.opening(LedgerConsortiumFixture.card(0), Parties.ALL, HOSPITAL_A);

    @Test
    void unlistedPartiesAlwaysMeanFounders() {
        Epoch third = after(SECOND.amend().joining(PHARMACY, "medical").without(HOSPITAL_B));

        assertThat(third.isParty(Parties.ALL, PHARMACY)).isFalse();
        assertThat(third.isParty(Parties.ALL, HOSPITAL_B)).isTrue();
        assertThat(third.readers(Section.MEDICAL, Parties.ALL)).containsExactly(CLINIC, HOSPITAL_A);
        assertThat(third.allMemberParties())
                .isEqualTo(Parties.of(List.of(BILLING, CLINIC, HOSPITAL_A, INSURER, PHARMACY)));
        assertThat(third.currentOrFormerMember(HOSPITAL_B)).isPresent();
        assertThat(SECOND.epoch().allMemberParties()).isEqualTo(Parties.ALL);
    }

    @Test
    void findsEarlierVersionsButNotLaterOnes() {
        assertThat(SECOND.epoch().at(new ConsortiumVersion("laptop", 1))).contains(FIRST.epoch());
        assertThat(SECOND.epoch().at(new ConsortiumVersion("laptop", 3))).isEmpty();
        assertThat(SECOND.epoch().at(new ConsortiumVersion("other", 1))).isEmpty();
        assertThat(SECOND.epoch().amendments()).containsExactly(SECOND.amendment());
    }

    @Test
    void unrelatedAmendmentDoesNotInvalidateHeader() {
        assertThat(List.of(
                        SECOND.amend(),
                        SECOND.amend().joining(PHARMACY, "medical"),
                        SECOND.amend().rotatingKeys(CLINIC, "approval"),
                        SECOND.amend().rotatingKeys(HOSPITAL_A, "seal"),
                        SECOND.amend().endorsing(Section.MEDICAL, "any(role:medical)")))
                .noneMatch(amendment -> after(amendment).invalidates(OPENING));
    }

    @Test
    void changedAuthorKeyPolicyOrReadersInvalidateHeader() {
        SectionAccessRules terms =
                SECOND.epoch().document().terms(Section.IDENTITY).orElseThrow();
        SectionAccessRules fewer = new SectionAccessRules(terms.writers(), terms.writers(), terms.policy());

        assertThat(List.of(
                        SECOND.amend().rotatingKeys(HOSPITAL_A, "approval"),
                        SECOND.amend().rotatingKeys(CLINIC, "wrapping"),
                        SECOND.amend().without(HOSPITAL_A),
                        SECOND.amend().without(HOSPITAL_B),
                        SECOND.amend().endorsing(Section.IDENTITY, "any(role:medical)"),
                        SECOND.amend().terms(Section.IDENTITY, fewer)))
                .allMatch(amendment -> after(amendment).invalidates(OPENING));
    }

    @Test
    void aCardWhoseOnlyOtherDoctorHasLeftCannotBeWritten() {
        Parties few = Parties.of(List.of(BILLING, HOSPITAL_A, HOSPITAL_B, INSURER));
        Epoch third = after(SECOND.amend().without(HOSPITAL_B));

        assertThat(SECOND.epoch().canBeWritten(Section.IDENTITY, few)).isTrue();
        assertThat(third.canBeWritten(Section.IDENTITY, few)).isFalse();
        assertThat(third.invalidates(SECOND.opening(OPENING.card(), few, HOSPITAL_A)))
                .isTrue();
    }

    private static Epoch after(TestAmendmentBuilder amendment) {
        return SECOND.epoch().next(amendment.unsigned());
    }
}
