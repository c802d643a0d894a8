package health.countersign.member.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.erasure.LinkedCardErasureService.ErasureProposals;
import health.countersign.member.link.SamePatientDecisionPlanner;
import health.countersign.member.report.FindingCatalog;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.store.entry.SamePatientDecision;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LinkedCardErasureServiceTest extends InMemoryConsortiumTestBase {
    private static final String WOMAN =
            "\"gender\":\"female\",\"birthDate\":\"1972-08-30\",\"name\":[{\"family\":\"Okafor\"}]";
    private static final String MAN =
            "\"gender\":\"male\",\"birthDate\":\"2001-01-12\",\"name\":[{\"family\":\"Dahl\"}]";

    private CardId first;

    @BeforeEach
    void openFirstCard() {
        first = open(WOMAN, "hospital-a", "hospital-b");
    }

    @Test
    void proposesAnErasureForEachLinkedCardAndTracksItAfterTheLinkIsGone() {
        CardId second = link(open(WOMAN, "hospital-a", "hospital-b"));

        ErasureProposals erasureProposals = propose(first, Section.IDENTITY);

        assertThat(erasureProposals.erasures()).extracting(OutboxRecord::card).containsExactly(first, second);
        OutboxRecord own = erasureProposals.erasures().get(0);
        OutboxRecord linked = erasureProposals.erasures().get(1);
        assertThat(erasureProposals.report().at("/linked/0/change").asText())
                .isEqualTo(linked.change().hex());
        consortium.deliver(MemberNode.decode(linked));
        commit(own);
        assertThat(status(own).at("/linked/0/state").asText()).isEqualTo("proposed");
        consortium.commit(MemberNode.decode(linked));
        assertThat(status(own).at("/linked/0/state").asText()).isEqualTo("erased");
        assertThat(status(linked).at("/linked/0/state").asText()).isEqualTo("erased");
        assertThat(status(linked).has("flags")).isFalse();
        assertThat(hospital.names(second)).isEmpty();
    }

    @Test
    void clientThatErasesLinkedCardsOneByOneGetsTheOpenProposal() {
        CardId second = link(open(WOMAN, "hospital-a", "hospital-b"));
        ErasureProposals erasureProposals = propose(first, Section.IDENTITY);
        consortium.deliver(MemberNode.decode(erasureProposals.erasures().get(1)));
        commit(erasureProposals.erasures().get(0));

        assertThat(propose(second, Section.IDENTITY).erasures())
                .extracting(OutboxRecord::change)
                .containsExactly(erasureProposals.erasures().get(1).change());
    }

    @Test
    void erasesASectionThatOnlyTheLinkedCardHas() {
        CardId second = link(open(WOMAN, "hospital-a", "hospital-b"));
        assertThatThrownBy(() -> propose(first, Section.MEDICAL)).hasMessageContaining("nothing-to-erase");
        consortium.write(
                "hospital-a", InMemoryConsortium.change(second, InMemoryConsortium.observation("o1", "final")));

        ErasureProposals erasureProposals = propose(first, Section.MEDICAL);

        assertThat(erasureProposals.erasures()).extracting(OutboxRecord::card).containsExactly(second);
        assertThat(erasureProposals.report().at("/linked/0/state").asText()).isEqualTo("nothing-to-erase");
    }

    @Test
    void reportsALinkedCardThatIsNotAvailableHere() {
        link(open(WOMAN, "hospital-b", "clinic"));

        ErasureProposals erasureProposals = propose(first, Section.IDENTITY);
        commit(erasureProposals.erasures().get(0));

        assertThat(erasureProposals.erasures()).hasSize(1);
        assertThat(erasureProposals.report().path("flags").toString()).contains("linked-card-unavailable");
        assertThat(status(erasureProposals.erasures().get(0))
                        .at("/linked/0/state")
                        .asText())
                .isEqualTo("not-erased");
    }

    @Test
    void neverErasesAcrossAnUnconfirmedLink() {
        link(open(MAN, "hospital-a", "hospital-b"));

        ErasureProposals erasureProposals = propose(first, Section.IDENTITY);

        assertThat(erasureProposals.erasures()).extracting(OutboxRecord::card).containsExactly(first);
        assertThat(erasureProposals.report().path("flags").toString()).contains("link-unconfirmed");
    }

    private CardId open(String demographics, String... parties) {
        CardId card = CardId.random();
        Parties named = Parties.of(Stream.of(parties).map(OrganizationId::new).toList());
        consortium.write(
                parties[0],
                InMemoryConsortium.opening(card, named, InMemoryConsortium.entry("Patient", "p1", demographics)));
        return card;
    }

    private CardId link(CardId other) {
        MemberNode linker = consortium.member("hospital-b");
        linker.read(session -> new SamePatientDecisionPlanner(linker.self(), session)
                        .decide(first, other, SamePatientDecision.SAME))
                .forEach(change -> consortium.write("hospital-b", change));
        return other;
    }

    private ErasureProposals propose(CardId card, Section section) {
        return hospital.write(session ->
                new LinkedCardErasureService(hospital.self(), session).propose(card, section, InMemoryConsortium.NOW));
    }

    private void commit(OutboxRecord erasure) {
        consortium.deliver(MemberNode.decode(erasure));
        consortium.commit(MemberNode.decode(erasure));
    }

    /** Returns the status of an erasure as reported by hospital-b, which also holds the data. */
    private JsonNode status(OutboxRecord erasure) {
        MemberNode holder = consortium.member("hospital-b");
        ProposalStatusRenderer reports = new ProposalStatusRenderer(holder.self(), new FindingCatalog(Map.of()));
        return holder.read(session -> reports.withTimeline(session, erasure.change()))
                .orElseThrow()
                .body()
                .path("erasure");
    }
}
