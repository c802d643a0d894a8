package health.countersign.member.report;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.ReviewResponseTable.ReceivedResponse;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConsortiumStatusRendererTest extends InMemoryConsortiumTestBase {
    @Test
    void awaitedMemberIsSilentAfterThirtySeconds() throws Exception {
        MemberNode own = consortium.member("hospital-a");
        ProposalSubmitted opening = own.sign(InMemoryConsortium.opening(CardId.random()));
        ReviewResponse response = consortium.deliver(opening).get("clinic");
        own.run(session -> new ReviewResponseTable(session)
                .addAll(List.of(new ReceivedResponse(response, InMemoryConsortium.NOW.plusSeconds(1)))));

        assertThat(members(own, 10, "silentSince")).isEmpty();
        assertThat(members(own, 31, "silentSince")).containsOnly(Map.entry("hospital-b", InMemoryConsortium.NOW));
        assertThat(members(own, 31, "lastHeard"))
                .containsOnly(
                        Map.entry("hospital-a", InMemoryConsortium.NOW),
                        Map.entry("clinic", InMemoryConsortium.NOW.plusSeconds(1)));
    }

    /**
     * Returns the value of one timestamp field for each member in the consortium's status report. The map is keyed by
     * member id, and omits members that lack the field.
     *
     * @param seconds the number of seconds between the test's proposal and the time of the report
     */
    private static Map<String, Instant> members(MemberNode node, int seconds, String field) {
        ProposalStatusRenderer proposals = new ProposalStatusRenderer(node.self(), new FindingCatalog(Map.of()));
        Map<String, Instant> times = new HashMap<>();
        node.write(session -> new ConsortiumStatusRenderer(
                                node.self(), proposals, session, node.self().epoch())
                        .at(InMemoryConsortium.NOW.plusSeconds(seconds)))
                .get("members")
                .forEach(member -> Optional.ofNullable(member.get(field))
                        .ifPresent(at -> times.put(member.get("id").asText(), Instant.ofEpochMilli(at.asLong()))));
        return times;
    }
}
