package health.countersign.member.party;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.identity.LocalMember;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.PartialCardTable;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PlanPartyTest extends CareNetworkTestBase {
    private static final String ENDED = "'period':{'start':'2020-01-01','end':'2024-12-31'}";

    private CardId card;

    @BeforeEach
    void registerPatient() {
        card = register(NORTH, patient("Ines", "1968-04-23"));
    }

    @Test
    void newCardHasItsProviderWithOfficeAndMedicalPartner() {
        assertThat(parties(card)).containsExactly(HOSPITAL, NORTH, NORTH_OFFICE);
    }

    @Test
    void presentedPlanGetsTheCoverageButNoChart() {
        write(NORTH, card, InMemoryConsortium.observation("o1", "final"));

        present(NORTH_OFFICE, "d1", PLAN, "M1001");

        assertThat(parties(card)).containsExactly(HOSPITAL, NORTH, NORTH_OFFICE, PLAN);
        assertThat(member(PLAN).names(card))
                .contains("Patient/p1", "Coverage/d1")
                .doesNotContain("Observation/o1");
        assertThat(member(PLAN).<List<PartialCardTable.Cause>>read(session -> new PartialCardTable(session).of(card)))
                .isEmpty();
        assertThat(member(OTHER_PLAN).names(card)).isEmpty();
    }

    @Test
    void planLeavesWhenItsCoverageHasEndedAndPresentingItAgainAddsNobody() {
        present(NORTH, "d1", PLAN, "M1001");
        write(PLAN, card, coverage("own", "active", PLAN, "M1001", ENDED));
        settle(card);

        present(NORTH, "d2", PLAN, "m-1001");
        present(NORTH, "d3", OTHER_PLAN, "B2002");

        assertThat(parties(card)).containsExactly(HOSPITAL, NORTH, NORTH_OFFICE, OTHER_PLAN);
        assertThat(readers(card, "Coverage/d3")).doesNotContain(PLAN);
    }

    @Test
    void newEnrollmentBringsFormerPlanBack() {
        present(NORTH, "d1", PLAN, "M1001");
        write(PLAN, card, coverage("own", "active", PLAN, "M1001", ENDED));
        settle(card);

        write(NORTH, card, coverage("d2", "draft", PLAN, "M1001", "'period':{'start':'2026-01-01'}"));
        settle(card);

        assertThat(parties(card)).contains(PLAN);
    }

    @Test
    void planLeavesAtTheEndDate() {
        present(NORTH, "d1", PLAN, "M1001");
        write(PLAN, card, coverage("own", "cancelled", PLAN, "M1001", "'period':{'end':'2026-03-31'}"));
        settle(card);
        assertThat(parties(card)).contains(PLAN);

        now = member(NORTH).read(session -> planner(NORTH, session).nextEnd()).orElseThrow();
        settle(card);

        assertThat(now).isEqualTo("2026-04-01T14:00:00Z");
        assertThat(parties(card)).doesNotContain(PLAN);
    }

    @Test
    void wrongPlanLeavesAndRepeatedAdtMessagesDoNotBringItBack() {
        write(NORTH, card, patient("Ines", "1968-04-23", in1(PLAN, "M1001")));
        settle(card);
        write(PLAN, card, coverage("own", "entered-in-error", PLAN, "X9009"));
        settle(card);

        write(NORTH, card, patient("Ines", "1968-04-23", in1(PLAN, "M1001"), "'gender':'female'"));
        settle(card);

        assertThat(parties(card)).doesNotContain(PLAN);
    }

    @Test
    void correctedInsuranceReplacesThePlan() {
        write(NORTH, card, patient("Ines", "1968-04-23", in1(PLAN, "M1001")));
        settle(card);

        write(NORTH, card, patient("Ines", "1968-04-23", in1(OTHER_PLAN, "B2002")));
        settle(card);

        assertThat(parties(card)).containsExactly(HOSPITAL, NORTH, NORTH_OFFICE, OTHER_PLAN);
    }

    @Test
    void manualHandoverStands() {
        present(NORTH, "d1", PLAN, "M1001");

        handOver(NORTH, card, HOSPITAL, NORTH, NORTH_OFFICE, OTHER_PLAN);
        settle(card);

        assertThat(parties(card)).containsExactly(HOSPITAL, NORTH, NORTH_OFFICE, OTHER_PLAN);
    }

    @Test
    void neitherExcludedPlanNorAnotherPlansDraftAddsAPlan() {
        present(NORTH, "d1", PLAN, "M1001");
        present(PLAN, "d2", OTHER_PLAN, "B2002");
        assertThat(parties(card)).doesNotContain(OTHER_PLAN);

        write(NORTH, card, denial(OTHER_PLAN));
        present(NORTH, "d3", OTHER_PLAN, "B2002");

        assertThat(parties(card)).doesNotContain(OTHER_PLAN);
    }

    @Test
    void historyGoesOnlyToTheAddedParty() {
        write(NORTH, card, InMemoryConsortium.observation("o1", "final"));
        handOverWithoutHistory(NORTH, card, HOSPITAL, NORTH, SOUTH);

        handOver(NORTH, card, EAST, HOSPITAL, NORTH, SOUTH);

        assertThat(readers(card, "Observation/o1")).containsExactly(EAST, HOSPITAL, NORTH);
    }

    @Test
    void endOfAnExclusionRestoresOnlyTheHistoryThatAPartyHad() {
        write(NORTH, card, InMemoryConsortium.observation("o1", "final"));
        handOverWithoutHistory(NORTH, card, HOSPITAL, NORTH, SOUTH);
        handOver(NORTH, card, EAST, HOSPITAL, NORTH, SOUTH);
        List<Content.Entry> denials = List.of(denial(SOUTH), denial(EAST));
        denials.forEach(denial -> write(NORTH, card, denial));
        settle(card);
        write(NORTH, card, InMemoryConsortium.observation("o2", "final"));

        for (Content.Entry denial : denials) {
            JsonNode ended = ((ObjectNode) denial.resource()).put("status", "inactive");
            write(NORTH, card, new Content.Entry(denial.type(), denial.id(), Bytes.of(FhirJsonCodec.bytes(ended))));
        }
        settle(card);

        assertThat(readers(card, "Observation/o2")).containsExactly(EAST, HOSPITAL, NORTH);
        assertThat(parties(card)).containsExactly(EAST, HOSPITAL, NORTH, SOUTH);
        assertThat(readers(card, "Observation/o1")).doesNotContain(SOUTH);
    }

    @Test
    void listsOnlyPlansAndOfficesWithoutAPartInHerCare() {
        handOver(NORTH, card, MEMBERS.toArray(String[]::new));
        present(NORTH, "d1", PLAN, "M1001");

        List<OrganizationId> unrelated = member(NORTH)
                .read(session -> planner(NORTH, session)
                        .unrelated(new CardTable(session).parties(card).orElseThrow()));

        assertThat(unrelated).containsExactly(id(SOUTH_OFFICE), id(OTHER_PLAN));
    }

    private CarePartyPlanner planner(String provider, SqlSession session) {
        LocalMember self = member(provider).self();
        return new CarePartyPlanner(self, self.epoch(), session, card, now);
    }

    private void present(String author, String id, String plan, String memberId) {
        write(author, card, coverage(id, "draft", plan, memberId));
        settle(card);
    }
}
