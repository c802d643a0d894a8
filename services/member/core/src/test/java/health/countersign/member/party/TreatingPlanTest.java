package health.countersign.member.party;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Role;
import health.countersign.member.InMemoryConsortium;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TreatingPlanTest extends CareNetworkTestBase {
    @Override
    protected Set<Role> rolesOf(String member) {
        return member.equals(PLAN) ? Set.of(Role.INSURANCE, Role.MEDICAL) : super.rolesOf(member);
    }

    @Test
    void presentedCoverageDoesNotGiveTheChartToAPlanThatAlsoTreats() {
        CardId card = register(NORTH, patient("Ines", "1968-04-23"));
        handOver(NORTH, card, HOSPITAL, NORTH);
        write(NORTH, card, InMemoryConsortium.observation("o1", "final"));

        write(NORTH, card, coverage("d1", "draft", PLAN, "M1001"));
        write(NORTH, card, coverage("d2", "draft", OTHER_PLAN, "M2002"));
        settle(card);

        assertThat(parties(card)).containsExactly(HOSPITAL, NORTH, OTHER_PLAN);
    }
}
