package health.countersign.member.restriction;

import static health.countersign.member.InMemoryConsortium.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.BatchValidator;
import health.countersign.domain.BatchValidityCondition;
import health.countersign.domain.CardId;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Handover;
import health.countersign.domain.Header;
import health.countersign.domain.Parties;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.DefaultRuleFixture;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.member.keyrecovery.KeyExchangeFixture;
import health.countersign.member.party.CareNetworkTestBase;
import health.countersign.member.profile.ProfileResource;
import health.countersign.member.reviewer.Reviewer;
import health.countersign.member.reviewer.StaleProposalExpiryPolicy;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.member.submit.Submission;
import health.countersign.store.content.Content;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.ReviewResponseTable;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RescueTest extends CareNetworkTestBase {
    private static final List<String> RUNNING = List.of(EAST, NORTH, NORTH_OFFICE, SOUTH);

    private CardId card;

    @BeforeEach
    void registerPatient() {
        card = register(NORTH, patient("Ines", "1968-04-23"));
        write(NORTH, card, InMemoryConsortium.observation("o0", "final"));
        write(NORTH, card, InMemoryConsortium.observation("o1", "final"));
    }

    @Test
    void needsAWriteThatHasWaitedForASilentPartner() {
        now = NOW.plus(Duration.ofHours(1));
        assertThat(plan(NORTH, card)).isEmpty();

        ProposalSubmitted waiting = leaveWaiting(card, InMemoryConsortium.observation("o2", "final"));
        now = NOW.plusSeconds(20);
        assertThat(blockedCards()).isEmpty();
        now = NOW.plusSeconds(40);
        assertThat(blockedCards()).containsExactly(new RescueScheduler.BlockedCard(card, Optional.empty()));

        record(NORTH, member(HOSPITAL).receive(waiting).orElseThrow());
        assertThat(blockedCards()).isEmpty();
    }

    @Test
    void substituteApprovesAfterTheGraceAndThenCountersigns() {
        ProposalSubmitted rescue = proposeRescue();
        assertThat(deliver(rescue, List.of(SOUTH))).isEmpty();
        ReviewResponse approval = reviewLater(rescue).orElseThrow();

        assertThat(violation(rescue, approval)).isEmpty();
        consortium.commit(rescue);
        KeyExchangeFixture.exchange(RUNNING.stream().map(this::member).toList());
        assertThat(parties(card)).containsExactly(HOSPITAL, NORTH, NORTH_OFFICE, SOUTH);
        assertThat(member(SOUTH).names(card)).contains("Patient/p1").doesNotContain("Observation/o1");
        assertCountersigns(InMemoryConsortium.observation("o1", "amended"));
        assertCountersigns(entry(
                "DiagnosticReport",
                "r1",
                "'status':'final','code':{'text':'Panel'},'subject':{'reference':'Patient/p1'}",
                "'result':[{'reference':'Observation/o0'}]"));
    }

    @Test
    void namedSubstituteGetsTheHistory() {
        write(
                NORTH,
                CardId.directoryOf(id(NORTH)),
                entry(
                        "Organization",
                        ProfileResource.idOf(id(NORTH)),
                        "'name':'Clinic','extension':[{'url':'https://countersign.health/profile-sharing',"
                                + "'extension':[{'url':'substitute','valueString':'east'}]}]"));

        completeRescue(proposeRescue());

        assertThat(member(EAST).names(card)).contains("Observation/o1");
    }

    @Test
    void substituteLeavesOnceThePartnerRespondsAgain() {
        ProposalSubmitted rescue = proposeRescue();
        deliver(rescue, RUNNING);
        record(NORTH, reviewLater(rescue).orElseThrow());
        completeRescue(rescue);
        assertThat(plan(NORTH, card)).isEmpty();
        assertThat(plan(SOUTH, card)).isEmpty();
        assertThat(nextCheck()).isPresent();

        ProposalSubmitted other = member(NORTH)
                .sign(InMemoryConsortium.opening(CardId.random(), Parties.ALL, patient("Ada", "1990-01-02")));
        deliver(other, RUNNING);
        record(NORTH, member(HOSPITAL).receive(other).orElseThrow());

        assertThat(plan(NORTH, card).flatMap(Submission::handover).orElseThrow().parties())
                .containsExactly(id(HOSPITAL), id(NORTH), id(NORTH_OFFICE));
    }

    private Optional<Instant> nextCheck() {
        return member(NORTH)
                .read(session -> new RestrictionPlanner(member(NORTH).self(), session, card).nextBoundary(now));
    }

    private void completeRescue(ProposalSubmitted rescue) {
        deliver(rescue, RUNNING);
        consortium.commit(rescue);
        KeyExchangeFixture.exchange(RUNNING.stream().map(this::member).toList());
    }

    private void assertCountersigns(Content.Entry entry) {
        ProposalSubmitted change = sign(NORTH, card, entry);
        assertThat(deliver(change, List.of(SOUTH))).singleElement().isInstanceOf(ReviewResponse.Approval.class);
        consortium.commit(change);
    }

    @Test
    void retransmissionsRestartNeitherTheSilenceNorTheGrace() {
        ProposalSubmitted waiting = leaveWaiting(card, InMemoryConsortium.observation("o2", "final"));
        now = NOW.plusSeconds(40);
        member(NORTH).run(session -> new ProposalTable(session).markLogged(waiting.proposal(), now));

        ProposalSubmitted rescue = member(NORTH).sign(plan(NORTH, card).orElseThrow());
        deliver(rescue, List.of(SOUTH));
        member(SOUTH).run(session -> new ProposalTable(session).markLogged(rescue.proposal(), now));

        assertThat(reviewLater(rescue)).get().isInstanceOf(ReviewResponse.Approval.class);
    }

    @Test
    void partnerThatRespondsPreventsTheRescue() {
        ProposalSubmitted rescue = proposeRescue();
        deliver(rescue, List.of(SOUTH));

        ReviewResponse refusal = member(HOSPITAL).receive(rescue).orElseThrow();
        record(SOUTH, refusal);

        assertThat(List.of(refusal, reviewLater(rescue).orElseThrow()))
                .allSatisfy(response -> assertThat(((ReviewResponse.Refusal) response).reasons())
                        .containsExactly(MandatoryRefusalReason.RESCUE_UNNEEDED.finding()));
    }

    @Test
    void rescueDoesNotDependOnAWaitingHandover() {
        handOver(NORTH, card, HOSPITAL, NORTH);
        Handover waiting = new Handover(List.of(id(HOSPITAL), id(NORTH), id(PLAN)), true);
        ProposalSubmitted first = member(NORTH)
                .sign(CardHandoverRequestParser.submission(member(NORTH).self(), card, "", waiting));
        deliver(first, RUNNING);
        now = NOW.plusSeconds(40);

        Header rescue =
                member(NORTH).sign(plan(NORTH, card).orElseThrow()).proposal().header();

        assertThat(rescue.dependencies()).doesNotContain(first.proposal().id());
    }

    @Test
    void excludedMemberIsNoSubstitute() {
        write(NORTH, card, denial(SOUTH));

        assertThat(proposeRescue().proposal().header().substitute()).contains(id(EAST));
    }

    @Test
    void pendingExclusionOfAnotherPartyDoesNotPreventTheRescue() {
        leaveWaiting(card, denial(NORTH_OFFICE));
        now = NOW.plusSeconds(40);

        ProposalSubmitted rescue = member(NORTH).sign(plan(NORTH, card).orElseThrow());
        deliver(rescue, List.of(SOUTH));

        assertThat(reviewLater(rescue)).get().isInstanceOf(ReviewResponse.Approval.class);
    }

    @Test
    void providerWithoutDiscoveryGetsNoSubstituteThatItHasNotNamed() {
        turnOffDiscovery(NORTH);
        leaveWaiting(card, InMemoryConsortium.observation("o2", "final"));
        now = NOW.plusSeconds(40);

        assertThat(plan(NORTH, card)).isEmpty();
    }

    @Test
    void substituteRefusesARescueThatUpdatesThePatient() {
        Handover handover = new Handover(
                List.of(id(HOSPITAL), id(NORTH), id(NORTH_OFFICE), id(SOUTH)), true, Optional.of(id(SOUTH)));
        ProposalSubmitted forged = member(NORTH)
                .sign(Submission.of(
                        card, "", patient("Inez", "1968-04-23"), Duration.ofHours(1), Optional.of(handover)));

        assertThat(deliver(forged, List.of(SOUTH))).singleElement().isInstanceOf(ReviewResponse.Refusal.class);
    }

    @Test
    void expelledPartnerIsReplacedAtOnce() {
        consortium.amend(members -> members.filter(member -> !member.id().equals(id(HOSPITAL))));

        assertThatThrownBy(() -> sign(NORTH, card, InMemoryConsortium.observation("o2", "final")))
                .hasMessageContaining("a substitute is being added");
        ProposalSubmitted rescue = member(NORTH).sign(plan(NORTH, card).orElseThrow());

        assertThat(violation(rescue, member(SOUTH).receive(rescue).orElseThrow()))
                .isEmpty();
    }

    @Test
    void cardThatCannotBeOpenedIsBlockedAtItsOpening() {
        CardId second = CardId.random();
        ProposalSubmitted opening =
                member(NORTH).sign(InMemoryConsortium.opening(second, Parties.ALL, patient("Ada", "1990-01-02")));
        deliver(opening, RUNNING);
        now = NOW.plusSeconds(40);

        assertThat(blockedCards())
                .containsExactly(new RescueScheduler.BlockedCard(
                        second, Optional.of(opening.proposal().id())));
    }

    private ProposalSubmitted leaveWaiting(CardId on, Content.Entry entry) {
        ProposalSubmitted change = sign(NORTH, on, entry);
        deliver(change, RUNNING);
        return change;
    }

    private ProposalSubmitted proposeRescue() {
        leaveWaiting(card, InMemoryConsortium.observation("o2", "final"));
        now = NOW.plusSeconds(40);
        return member(NORTH).sign(plan(NORTH, card).orElseThrow());
    }

    private List<RescueScheduler.BlockedCard> blockedCards() {
        return member(NORTH)
                .read(session -> RescueScheduler.blockedCards(member(NORTH).self(), session, now));
    }

    private void record(String receiver, ReviewResponse response) {
        member(receiver)
                .run(session -> new ReviewResponseTable(session)
                        .addAll(List.of(new ReviewResponseTable.ReceivedResponse(response, now))));
    }

    private Optional<ReviewResponse> reviewLater(ProposalSubmitted rescue) {
        Reviewer later = new Reviewer(
                member(SOUTH).self(),
                DefaultRuleFixture.rules(),
                new ParsedEntryCache(),
                new StaleProposalExpiryPolicy(Duration.ZERO),
                InstantSource.fixed(now));
        return member(SOUTH)
                .write(session ->
                        later.currentResponse(session, rescue.proposal().id()));
    }

    private Optional<BatchValidityCondition> violation(ProposalSubmitted rescue, ReviewResponse approval) {
        BatchValidator validator = member(NORTH).self().epochs().latest().validator();
        assertThat(validator.mayHandOver(rescue.proposal().header())).isTrue();
        return validator.signatureViolation(
                new EndorsedChange(rescue.proposal(), List.of((ReviewResponse.Approval) approval), List.of()));
    }
}
