package health.countersign.member.submit;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalExpired;
import health.countersign.domain.Event.ProposalRejected;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Proposal;
import health.countersign.domain.Rejection;
import health.countersign.domain.SiteId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.reviewer.ProposalDelivery;
import health.countersign.platform.tracing.LoopbackCollector;
import health.countersign.platform.tracing.SpanIds;
import health.countersign.platform.tracing.Tracer;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.Site;
import health.countersign.rules.resource.SiteAdmission;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.Database;
import health.countersign.store.TestStoreFactory;
import health.countersign.store.content.Content;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.AutoResubmissionTable.FailedProposal;
import health.countersign.store.proposal.ProposalOutbox.OutboxRecord;
import health.countersign.store.proposal.ProposalTable;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how an organization resubmits its proposals that ended without being approved or refused. */
@Tag("campaign")
class ResubmitterTest extends InMemoryConsortiumTestBase {
    private static final Duration REVIEW_TIME = Duration.ofDays(1);

    private CardId card;
    private Resubmitter resubmitter;

    @BeforeEach
    void openCard() throws Exception {

        card = consortium.openCard();
        resubmitter = new Resubmitter(
                hospital.self(), hospital.signer(), InstantSource.fixed(InMemoryConsortium.NOW), Tracer.OFF);
    }

    @Test
    void expiredProposalIsResubmittedOnceWithSameContent() {
        Proposal old = proposeRepeating("final");
        end(expired(old));

        Proposal again = resubmit(old).orElseThrow();

        assertThat(entries(again)).isEqualTo(entries(old));
        assertThat(again.header().deadline()).isEqualTo(InMemoryConsortium.NOW.plus(REVIEW_TIME));
        assertThat(replacement(old)).contains(again.id());
        assertThat(resubmit(old)).as("another replica").isEmpty();
        end(expired(again));
        assertThat(resubmit(again)).as("at once").isEmpty();
        Proposal third = resubmitLater(again).orElseThrow();
        end(expired(third));
        assertThat(backoffs())
                .as("as long as it takes")
                .singleElement()
                .satisfies(backoff -> assertThat(backoff)
                        .isGreaterThan(
                                FailedProposalRetryScheduler.backoff(new FailedProposal(again.id(), 1, REVIEW_TIME))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void proposalOfASiteIsResubmittedOnlyWhileTheSiteHasTheCard(boolean isAdmitted) {
        Site site = new Site(new SiteId(hospital.self().id(), "south"), "South");
        Bytes admission =
                Bytes.of(FhirJsonCodec.bytes(new SiteAdmission(site, CardId.random(), isAdmitted).resource()));
        Proposal old = proposeRepeating("final");
        hospital.run(
                session -> new SiteCardTable(session).onProposed(old, SiteTag.replace(admission, Optional.of(site))));
        consortium.commit(hospital.sign(InMemoryConsortium.change(
                card, new Content.Entry(Site.TYPE, SiteAdmission.entryId(site.id()), admission))));
        end(expired(old));

        assertThat(resubmit(old).isPresent()).isEqualTo(isAdmitted);
    }

    @Test
    void tracesOfAFailedProposalAndItsReplacementLinkToEachOther() {
        Proposal old = proposeRepeating("final");
        end(expired(old));
        Vertx vertx = Vertx.vertx();
        try {
            LoopbackCollector collector = new LoopbackCollector(vertx);
            Tracer tracer =
                    Tracer.open(collector.settings(100), "hospital", resubmitter.clock(), new SimpleMeterRegistry());
            resubmitter = new Resubmitter(hospital.self(), hospital.signer(), resubmitter.clock(), tracer);

            Proposal again = resubmit(old).orElseThrow();
            await(tracer.close(vertx.getOrCreateContext()));

            Map.of(old.id(), again.id(), again.id(), old.id()).forEach((from, to) -> {
                SpanIds target = SpanIds.rootOf(to);
                assertThat(collector
                                .awaitSpan("resubmit", span -> from.hex().startsWith(span.traceId()))
                                .links())
                        .containsExactly(target.traceId() + "/" + target.spanId());
            });
        } finally {
            await(vertx.close());
        }
    }

    @Test
    void backoffGrowsUpToOneHour() {
        ChangeId change = new ChangeId("0".repeat(64));
        List<Duration> backoffs = IntStream.range(0, 1_000)
                .mapToObj(times -> FailedProposalRetryScheduler.backoff(new FailedProposal(change, times, REVIEW_TIME)))
                .toList();

        assertThat(backoffs).isSorted().startsWith(Duration.ZERO).endsWith(Duration.ofHours(1));
        assertThat(backoffs.subList(0, 9)).doesNotHaveDuplicates();
        assertThat(FailedProposalRetryScheduler.backoff(new FailedProposal(change, 9, Duration.ofMinutes(1))))
                .as("answers to it count for a minute")
                .isEqualTo(Duration.ofMinutes(1));
    }

    @Test
    void proposalWithExplicitDeadlineIsNotResubmitted() {
        Proposal once = propose("final");
        end(expired(once));

        assertThat(resubmit(once)).isEmpty();
        assertThat(resubmitLater(once)).isEmpty();
    }

    @Test
    void refusedProposalIsNotResubmitted() {
        Proposal refused = proposeRepeating("final");
        end(new ProposalRejected(
                ChangeRef.of(refused),
                new Rejection.Refused(List.of(consortium.member("clinic").self().id()))));

        assertThat(resubmit(refused)).isEmpty();
        assertThat(resubmitLater(refused)).isEmpty();
        assertThat(backoffs()).isEmpty();
    }

    @Test
    void withdrawnProposalIsNotResubmitted() {
        Proposal withdrawn = proposeRepeating("final");
        hospital.write(session -> hospital.signer().withdraw(session, withdrawn.id()));
        end(expired(withdrawn));

        assertThat(resubmit(withdrawn)).isEmpty();
        assertThat(resubmitLater(withdrawn)).isEmpty();
    }

    @Test
    void aNewerVersionIsNotOverwrittenWithAnOldOne() {
        Proposal old = proposeRepeating("preliminary");
        end(expired(old));
        consortium.proposeAndCommit("hospital-a", change(card, observation("o1", "final")));

        assertThat(resubmit(old)).isEmpty();
        assertThat(resubmitLater(old)).isEmpty();
    }

    @Test
    void dependentProposalIsResubmittedAfterItsRequirement() {
        Proposal first = proposeRepeating("preliminary");
        Proposal correction = proposeRepeating("final");
        assertThat(correction.header().dependencies()).contains(first.id());
        end(expired(first));
        end(new ProposalRejected(ChangeRef.of(correction), new Rejection.RequirementRejected(first.id())));
        Proposal firstAgain = resubmit(first).orElseThrow();

        Proposal correctionAgain = resubmitLater(correction).orElseThrow();

        assertThat(correctionAgain.header().dependencies())
                .contains(firstAgain.id())
                .doesNotContain(first.id());
        assertThat(entries(correctionAgain)).isEqualTo(entries(correction));
    }

    @Test
    void correctionOfAnotherOrganizationsEntryKeepsItsBase() {
        ProposalSubmitted theirs = proposeAsOther("preliminary");
        consortium.commit(theirs);
        Proposal correction = proposeRepeating(basedOn(theirs.proposal().id(), "final"));
        end(expired(correction));

        Proposal again = resubmit(correction).orElseThrow();

        assertThat(again.header().dependencies()).contains(theirs.proposal().id());
        assertThat(entries(again)).isEqualTo(entries(correction));
    }

    @Test
    void rebasesOnlyOntoIdenticalResubmissionOfBase() {
        ProposalSubmitted theirs = proposeAsOther("preliminary");
        Proposal correction = proposeRepeating(basedOn(theirs.proposal().id(), "final"));
        end(expired(theirs.proposal()));
        end(new ProposalRejected(
                ChangeRef.of(correction),
                new Rejection.RequirementRejected(theirs.proposal().id())));
        consortium
                .member("hospital-b")
                .write(session -> new ProposalTable(session).recordOutcome(expired(theirs.proposal())));
        ProposalSubmitted same = proposeAsOther("preliminary");

        Proposal again = resubmitLater(correction).orElseThrow();

        assertThat(again.header().dependencies()).contains(same.proposal().id());
        end(expired(same.proposal()));
        end(new ProposalRejected(
                ChangeRef.of(again),
                new Rejection.RequirementRejected(same.proposal().id())));
        consortium
                .member("hospital-b")
                .write(session -> new ProposalTable(session).recordOutcome(expired(same.proposal())));
        proposeAsOther("entered-in-error");
        assertThat(resubmitLater(again))
                .as("a version that nobody here has seen")
                .isEmpty();
    }

    @Test
    void loserOfRaceForSectionKeysDoesNotOverwriteWinner() {
        ProposalSubmitted first = consortium.member("hospital-b").sign(change(card, observation("o1", "final")));
        ProposalSubmitted second = hospital.sign(change(card, observation("o1", "preliminary")));
        hospital.receive(first);
        consortium.commit(first);
        end(new ProposalRejected(
                ChangeRef.of(second.proposal()),
                new Rejection.Stale(first.proposal().id())));

        assertThat(resubmit(second.proposal())).isEmpty();
    }

    /**
     * A service that rebuilds a lost database reads old rejections from Kafka again. The service already resubmitted
     * the rejected proposals before it lost the database, so it must not resubmit them again.
     */
    @Test
    void rebuiltReadModelResubmitsNothing() throws Exception {
        ProposalSubmitted opening = consortium.propose("hospital-a", InMemoryConsortium.opening(CardId.random()));
        CardId opened = opening.proposal().header().card();
        ProposalSubmitted first = consortium.member("hospital-b").sign(change(opened, observation("o1", "final")));
        ProposalSubmitted second = hospital.sign(change(opened, observation("o2", "final")));
        hospital.receive(first);
        Event lostItsKeys = new ProposalRejected(
                ChangeRef.of(second.proposal()),
                new Rejection.Stale(first.proposal().id()));

        try (Database rebuilt = Database.open(TestStoreFactory.in(directory.resolve("anew")))) {
            Optional<OutboxRecord> again = rebuilt.write(session -> {
                        List.of(opening, first, second)
                                .forEach(known -> ProposalDelivery.deliver(
                                        hospital.reviewer(), session, known, InMemoryConsortium.NOW));
                        new ProposalTable(session).recordOutcome(lostItsKeys);
                        return resubmitter.resubmit(session, second.proposal().id()).stream()
                                .findFirst();
                    })
                    .join();

            assertThat(again).isEmpty();
        }
        end(lostItsKeys);
        assertThat(resubmit(second.proposal())).isPresent();
    }

    private ProposalSubmitted proposeAsOther(String status) {
        return consortium.propose("hospital-b", change(card, observation("o1", status)));
    }

    private Submission basedOn(ChangeId base, String status) {
        return change(card, Map.of("Observation/o1", Optional.of(base)), observation("o1", status));
    }

    private Proposal proposeRepeating(String status) {
        return proposeRepeating(change(card, observation("o1", status)));
    }

    private Proposal proposeRepeating(Submission submission) {
        Proposal proposal = propose(submission);
        hospital.run(session -> new AutoResubmissionTable(session).add(proposal.id(), REVIEW_TIME));
        return proposal;
    }

    private Proposal propose(String status) {
        return propose(change(card, observation("o1", status)));
    }

    private Proposal propose(Submission submission) {
        return consortium.propose("hospital-a", submission).proposal();
    }

    private static Event expired(Proposal proposal) {
        return new ProposalExpired(ChangeRef.of(proposal), proposal.header().deadline());
    }

    private void end(Event event) {
        hospital.write(session -> new ProposalTable(session).recordOutcome(event));
    }

    /** Returns the backoff of each proposal that awaits resubmission. */
    private List<Duration> backoffs() {
        return hospital.<List<FailedProposal>>write(session -> new AutoResubmissionTable(session).ended()).stream()
                .map(FailedProposalRetryScheduler::backoff)
                .toList();
    }

    private Optional<Proposal> resubmit(Proposal proposal) {
        return hospital.write(session -> resubmitter.resubmit(session, proposal.id())).stream()
                .findFirst()
                .map(outboxRecord -> MemberNode.decode(outboxRecord).proposal());
    }

    private Optional<Proposal> resubmitLater(Proposal proposal) {
        return hospital.write(session -> resubmitter.resubmitLater(session, proposal.id())).stream()
                .findFirst()
                .map(outboxRecord -> MemberNode.decode(outboxRecord).proposal());
    }

    private List<Object> entries(Proposal proposal) {
        List<EntryVersion> entries = hospital.write(session -> new EntryTable(session).of(proposal.id()));
        return entries.stream()
                .<Object>map(entry -> List.of(entry.name(), entry.body()))
                .toList();
    }

    private Optional<ChangeId> replacement(Proposal proposal) {
        return hospital.write(session ->
                new ProposalTable(session).find(proposal.id()).orElseThrow().replacedBy());
    }
}
