package health.countersign.member.party;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.SharingTerm;
import health.countersign.member.InMemoryAmendments;
import health.countersign.member.InMemoryConsortium;
import health.countersign.store.ledger.MissingContentTable;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests a consortium that has cards and claims from before it chose a sharing term. */
class OlderCardSharingTest extends CareNetworkTestBase {
    @Override
    protected Optional<SharingTerm> sharing() {
        return Optional.empty();
    }

    @Test
    void partiesStayWithoutTheTerm() {
        CardId card = register(NORTH, patient("Ines", "1968-04-23"));

        write(PLAN, card, coverage("own", "cancelled", PLAN, "M1001"));
        settle(card);

        assertThat(parties(card)).containsExactly(HOSPITAL, NORTH, PLAN, OTHER_PLAN);
    }

    @Test
    void addedProviderGetsTheChartAndNewerCoveragesButNoOlderInsuranceEntry() {
        CardId card = register(NORTH, patient("Ines", "1968-04-23"));
        consortium.useRelationships(false);
        write(NORTH, card, InMemoryConsortium.observation("o1", "final"));
        write(PLAN, card, coverage("older", "active", PLAN, "M1001"));
        consortium.useRelationships(true);
        write(PLAN, card, coverage("newer", "active", PLAN, "M1002"));
        InMemoryAmendments.setSharing(consortium, SharingTerm.TREATMENT);

        handOver(NORTH, card, HOSPITAL, NORTH, PLAN, OTHER_PLAN, SOUTH);

        assertThat(member(SOUTH).names(card))
                .contains("Observation/o1", "Coverage/newer")
                .doesNotContain("Coverage/older");
        assertThat(member(SOUTH).<Boolean>read(session -> new MissingContentTable(session).isAwaited(card)))
                .isFalse();
    }
}
