package health.countersign.member.citation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.CardId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.billing.ConfidentialCare;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.Cancellation;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.content.Content;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests the claims of a billing office that gets no answer from the author of a restricted entry. */
class ClaimConfidentialityAssessorTest extends InMemoryConsortiumTestBase {
    private static final String OFFICE = "billing-office";

    @AutoClose
    private final Vertx vertx = Vertx.vertx();

    private CardId card;

    @Test
    void unansweredQuestionMakesANewClaimConfidential() throws Exception {
        writeRestrictedEntry();

        assertThat(isSignedAsConfidential(assess(Future.failedFuture("unavailable"), false)))
                .isTrue();
        assertThat(isSignedAsConfidential(assess(Future.succeededFuture(Optional.empty()), false)))
                .isTrue();
    }

    @Test
    void checkOfACommittedClaimFailsSoThatItIsRepeated() {
        writeRestrictedEntry();

        assertThatThrownBy(() -> assess(Future.failedFuture("unavailable"), true))
                .hasMessage("unavailable");
    }

    private void writeRestrictedEntry() {
        card = consortium.openCard();
        String fields = """
                "meta":{"security":[{"system":"%s","code":"R"}]},"subject":{"reference":"Patient/p1"}
                """.formatted(SecurityLabels.SYSTEM);
        consortium.write(
                "hospital-a", InMemoryConsortium.change(card, InMemoryConsortium.entry("Condition", "d1", fields)));
    }

    private Submission assess(Future<Optional<List<Optional<ConfidentialCare>>>> answer, boolean committed)
            throws TimeoutException {
        InMemoryConsortium.MemberNode office = consortium.member(OFFICE);
        Content.Entry claim = InMemoryConsortium.entry("Claim", "c1", """
                "patient":{"reference":"Patient/p1"},"item":[{"sequence":1,"productOrService":{"text":"visit"}}]
                """);
        return new ClaimConfidentialityAssessor(
                        office.self(),
                        new StoreExecutor(vertx, OFFICE, office.database()),
                        (author, asked, check) -> answer,
                        Cancellation.NEVER,
                        InMemoryConsortium.NOW)
                .assess(InMemoryConsortium.change(card, claim), Set.of(), committed)
                .await(1, TimeUnit.MINUTES);
    }

    private boolean isSignedAsConfidential(Submission claim) {
        return consortium.member(OFFICE).sign(claim).proposal().header().isConfidentialClaim();
    }
}
