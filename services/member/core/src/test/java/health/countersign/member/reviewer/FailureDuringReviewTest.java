package health.countersign.member.reviewer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Parties;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.rules.ReviewRule;
import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSet.RatedRule;
import health.countersign.rules.RuleSettings;
import health.countersign.store.engine.StoreException;
import health.countersign.store.proposal.ReviewResponseTable;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class FailureDuringReviewTest extends InMemoryConsortiumTestBase {
    @Test
    void databaseFailureInsideARuleSignsNothingAndTheRetryApproves() {
        MemberNode node = consortium.member("hospital-b");
        ProposalSubmitted opening = opening();
        Reviewer reviewer = failingReviewer(node, new StoreException("the store failed: SQLITE_IOERR", null));

        assertThatThrownBy(() -> node.write(
                        session -> ProposalDelivery.deliver(reviewer, session, opening, InMemoryConsortium.NOW)))
                .hasCauseInstanceOf(StoreException.class);

        Optional<ReviewResponse> signed = node.read(session ->
                new ReviewResponseTable(session).own(opening.proposal().id()));
        assertThat(signed).isEmpty();
        assertThat(node.receive(opening)).containsInstanceOf(ReviewResponse.Approval.class);
    }

    @Test
    void crashingRuleIsLoggedWithItsCodeAndFramesButNotItsMessage() {
        MemberNode node = consortium.member("hospital-b");
        ProposalSubmitted opening = opening();
        Reviewer reviewer = failingReviewer(node, new IllegalStateException("Jane Example"));
        Logger logger = (Logger) LoggerFactory.getLogger(Reviewer.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            Optional<ReviewResponse> response =
                    node.write(session -> ProposalDelivery.deliver(reviewer, session, opening, InMemoryConsortium.NOW));

            assertThat(response).containsInstanceOf(ReviewResponse.Refusal.class);
        } finally {
            logger.detachAppender(log);
        }
        assertThat(log.list).singleElement().satisfies(event -> {
            assertThat(event.getThrowableProxy()).isNull();
            assertThat(event.getFormattedMessage() + event.getKeyValuePairs())
                    .contains(
                            "reads-the-card",
                            "IllegalStateException",
                            getClass().getSimpleName() + ".java")
                    .doesNotContain("Jane");
        });
    }

    private ProposalSubmitted opening() {
        return hospital.sign(InMemoryConsortium.opening(
                CardId.random(), Parties.ALL, InMemoryConsortium.entry("Patient", "p1", "\"gender\":\"other\"")));
    }

    private static Reviewer failingReviewer(MemberNode node, RuntimeException failure) {
        ReviewRule failing = new ReviewRule.FunctionRule("reads-the-card", "Reads the card.", (change, card) -> {
            throw failure;
        });
        return new Reviewer(
                node.self(),
                RuleSet.of(RuleSettings.defaults(), List.of(RatedRule.refuse(failing))),
                new ParsedEntryCache(),
                new StaleProposalExpiryPolicy(Duration.ZERO),
                InstantSource.fixed(InMemoryConsortium.NOW));
    }
}
