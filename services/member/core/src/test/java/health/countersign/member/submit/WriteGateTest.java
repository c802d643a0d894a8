package health.countersign.member.submit;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Amendment;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryAmendments;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.tracing.Tracer;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests what a member does while its consortium lacks a required protocol feature. */
class WriteGateTest extends InMemoryConsortiumTestBase {
    @AutoClose
    private final Vertx vertx = Vertx.vertx();

    @Test
    void eachMissingFeatureRefusesWritesUntilTheAmendment() {
        Submission change = change(consortium.openCard(), observation("o1", "final"));

        EnumSet<ProtocolFeature> optional = EnumSet.of(ProtocolFeature.RELATIONSHIPS, ProtocolFeature.ADMISSION);
        for (ProtocolFeature missing : EnumSet.complementOf(optional)) {
            consortium.disableFeatures(missing);
            assertThatThrownBy(() -> hospital.sign(change))
                    .as(missing.wire())
                    .cause()
                    .isInstanceOfSatisfying(ProblemException.class, refused -> {
                        assertThat(refused.problem().code()).isEqualTo("amendment-missing");
                        assertThat(refused.problem().detail()).contains("countersign consortium amend");
                    });
        }
        consortium.amend(members -> members);

        assertThat(consortium.write("hospital-a", change)).isNotEmpty();
    }

    @Test
    void changesOfOtherMembersAreStillApprovedAndApplied() {
        consortium.disableFeatures(ProtocolFeature.values());
        consortium.signRegardless();
        CardId card = consortium.openCard();

        assertThat(consortium
                        .write("hospital-a", change(card, observation("o1", "final")))
                        .values())
                .isNotEmpty()
                .hasOnlyElementsOfType(ReviewResponse.Approval.class);
        assertThat(consortium.member("clinic").names(card)).contains("Observation/o1");
    }

    @Test
    void expiredChangeIsResubmittedAfterTheAmendment() {
        ProposalSubmitted first = hospital.sign(change(consortium.openCard(), observation("o1", "final")));
        ChangeId id = first.proposal().id();
        hospital.run(session -> new AutoResubmissionTable(session).add(id, Duration.ofHours(1)));
        consortium.disableFeatures(ProtocolFeature.RELOCATION);

        assertThat(hospital.resubmit(new Event.ProposalExpired(ChangeRef.of(first.proposal()), InMemoryConsortium.NOW)))
                .isEmpty();
        consortium.amend(members -> members);

        Resubmitter resubmitter = new Resubmitter(
                hospital.self(), hospital.signer(), InstantSource.fixed(InMemoryConsortium.NOW), Tracer.OFF);
        assertThat(hospital.<List<OutboxRecord>>write(session -> resubmitter.resubmitLater(session, id)))
                .hasSize(1);
    }

    @Test
    void requestWaitsWhileTheAmendmentReachesTheOtherLanes() {
        consortium.disableFeatures(ProtocolFeature.RELOCATION);
        ConsortiumDocument before = hospital.self().document();
        Amendment amendment = InMemoryAmendments.of(
                InMemoryAmendments.next(before, before.organizations().stream(), before.sections()),
                ProtocolFeature.supportedNames());
        InMemoryAmendments.enter(hospital, amendment, 0);
        StoreExecutor store = new StoreExecutor(vertx, "hospital-a", hospital.database());

        Future<Void> admitted = new WriteGate(vertx, hospital.self(), store).admit();

        assertThatThrownBy(() -> WriteGate.require(
                        hospital.self(), hospital.self().epochs().at(2).epoch()))
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        refused -> assertThat(refused.problem().retryable()).isTrue());
        for (int lane = 1; lane < before.lanes(); lane++) {
            assertThat(admitted.isComplete()).isFalse();
            InMemoryAmendments.enter(hospital, amendment, lane);
        }
        admitted.await();
    }
}
