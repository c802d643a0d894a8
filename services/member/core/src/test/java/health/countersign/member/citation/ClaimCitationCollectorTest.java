package health.countersign.member.citation;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.entry;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Citation;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.Cancellation;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how a service attaches proof of the billed care to an insurance claim. Calls to other members are not
 * configured in these tests, so the service can use only its own data.
 */
class ClaimCitationCollectorTest extends InMemoryConsortiumTestBase {
    private static final String PROCEDURE = "{\"sequence\":%d,\"procedureReference\":{\"reference\":\"%s\"}}";

    private final Vertx vertx = Vertx.vertx();

    private CardId card;

    @BeforeEach
    void open() throws Exception {

        card = consortium.openCard();
    }

    @AfterEach
    void close() throws Exception {
        vertx.close().await(1, TimeUnit.MINUTES);
    }

    @Test
    void medicalReaderCitesOnlyCommittedEntries() throws Exception {
        ProposalSubmitted confirmed =
                consortium.proposeAndCommit("hospital-a", change(card, observation("o1", "final")));
        consortium.deliver(hospital.sign(change(card, observation("o2", "final"))));

        List<Citation> citations = complete("hospital-a", claim("Observation/o1", "Observation/o2"));

        assertThat(citations)
                .singleElement()
                .extracting(Citation::change)
                .isEqualTo(confirmed.proposal().id());
    }

    @Test
    void nonReaderWithoutEndpointsLeavesClaimUnchanged() throws Exception {
        assertThat(complete("billing-office", claim("Observation/o1"))).isEmpty();
    }

    private List<Citation> complete(String organization, Submission claim) throws Exception {
        MemberNode node = consortium.member(organization);
        StoreExecutor executor = new StoreExecutor(vertx, organization, node.database());
        return ClaimCitationCollector.of(vertx, node.self(), executor, Optional.empty(), "")
                .forRequest(Optional.empty(), Cancellation.NEVER, Cancellation.NEVER, Instant.now())
                .complete(claim)
                .await(1, TimeUnit.MINUTES)
                .citations();
    }

    private Submission claim(String... procedures) {
        StringBuilder named = new StringBuilder();
        for (String procedure : procedures) {
            named.append(named.isEmpty() ? "" : ",").append(PROCEDURE.formatted(named.length() + 1, procedure));
        }
        return change(card, entry("Claim", "c1", "\"status\":\"active\",\"procedure\":[" + named + "]"));
    }
}
