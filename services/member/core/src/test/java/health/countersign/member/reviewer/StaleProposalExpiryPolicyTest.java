package health.countersign.member.reviewer;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.ReviewScope;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import health.countersign.rules.rule.SharedRuleCatalog;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.TouchVersionTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests proposals that are so old that Kafka has already deleted the validator's decision on them. */
class StaleProposalExpiryPolicyTest extends InMemoryConsortiumTestBase {
    private static final Duration RETENTION = Duration.ofDays(30);

    private final StaleProposalExpiryPolicy policy = new StaleProposalExpiryPolicy(RETENTION);

    private MemberNode clinic;
    private ProposalSubmitted old;

    @BeforeEach
    void propose() throws Exception {

        clinic = consortium.member("clinic");
        CardId card = consortium.openCard();
        old = hospital.sign(change(card, observation("o1", "final")));
    }

    @Test
    void proposalPastRetentionExpiresAndIsNotUsedAsBase() {
        ledgerRead(deadline().plus(RETENTION).plusMillis(1));

        assertThat(replay()).isEqualTo(ProposalState.EXPIRED);
        assertThat(latest()).isEmpty();
    }

    @Test
    void proposalWithinRetentionStaysPending() {
        ledgerRead(deadline().plus(RETENTION));

        assertThat(replay()).isEqualTo(ProposalState.PENDING);
        assertThat(latest()).contains(old.proposal().id());
    }

    @Test
    void nothingExpiresWhileLedgerIsUnavailable() {
        assertThat(replay()).isEqualTo(ProposalState.PENDING);
    }

    @Test
    void lateCommitOverridesExpiry() {
        ledgerRead(deadline().plus(RETENTION).plusMillis(1));
        replay();

        consortium.commit(old);

        assertThat(state()).isEqualTo(ProposalState.COMMITTED);
        assertThat(latest()).contains(old.proposal().id());
    }

    @Test
    void nonReaderRespondsToRecentlyCommittedChange() {
        consortium.commit(old);
        MemberNode insurer = consortium.member("insurer");

        ledgerRead(deadline());

        assertThat(insurer.<Optional<ReviewResponse>>write(
                        session -> ProposalDelivery.deliver(reviewer(insurer), session, old, InMemoryConsortium.NOW)))
                .get()
                .isInstanceOfSatisfying(
                        ReviewResponse.Approval.class,
                        approval -> assertThat(approval.basis()).isEqualTo(ReviewScope.HEADER));
    }

    @Test
    void oldCommittedChangeGetsNoResponseDuringRebuild() {
        consortium.commit(old);
        MemberNode insurer = consortium.member("insurer");

        ledgerRead(deadline().plusMillis(1));

        assertThat(insurer.<Optional<ReviewResponse>>write(
                        session -> ProposalDelivery.deliver(reviewer(insurer), session, old, InMemoryConsortium.NOW)))
                .isEmpty();
    }

    private Instant deadline() {
        return old.proposal().header().deadline();
    }

    private void ledgerRead(Instant time) {
        policy.recordLedgerRead(clinic.self().lane(old.proposal().header().card()), time);
    }

    /** Returns the proposal's state at a service that replays the event log from the beginning. */
    private ProposalState replay() {
        clinic.write(session -> ProposalDelivery.deliver(reviewer(clinic), session, old, InMemoryConsortium.NOW));
        return state();
    }

    private Reviewer reviewer(MemberNode node) {
        RuleSettings settings = RuleSettings.defaults();
        RuleSet rules = RuleSet.of(settings, SharedRuleCatalog.all(settings));
        return new Reviewer(
                node.self(), rules, new ParsedEntryCache(), policy, InstantSource.fixed(InMemoryConsortium.NOW));
    }

    private ProposalState state() {
        return clinic.write(
                session -> new ProposalTable(session).state(old.proposal().id()).orElseThrow());
    }

    /**
     * Returns the base for the next update of the entry that the proposal {@code old} writes. The base is the latest
     * change to that entry in the clinic's database.
     */
    private Optional<ChangeId> latest() {
        TouchKey key = old.proposal().header().touches().stream()
                .map(Touch::key)
                .findFirst()
                .orElseThrow();
        return clinic.write(session ->
                new TouchVersionTable(session).latest(old.proposal().header().card(), key));
    }
}
