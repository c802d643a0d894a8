package health.countersign.member.keyrecovery;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.KeyRequest;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.card.ParsedEntryCache;
import health.countersign.member.reviewer.ProposalDelivery;
import health.countersign.member.reviewer.Reviewer;
import health.countersign.member.reviewer.StaleProposalExpiryPolicy;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.member.submit.Submission;
import health.countersign.platform.log.DecodedKafkaRecord;
import health.countersign.platform.log.Position;
import health.countersign.platform.log.Topic;
import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import health.countersign.rules.rule.SharedRuleCatalog;
import health.countersign.store.content.Content;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that a review is postponed while the reviewer is missing a card's earlier content. The reviewer needs that
 * content to validate a new proposal.
 */
class DeferredReviewTest extends InMemoryConsortiumTestBase {
    private static final String AUTHOR = "hospital-a";
    private static final String REVIEWER = "hospital-b";
    private static final String ANOTHER_PERSON = """
            "status":"final","code":{"text":"x"},"subject":{"reference":"#p"},"contained":[{"resourceType":"Patient",
            "id":"p","name":[{"family":"Quist","given":["Arvid"]}],"gender":"male","birthDate":"1941-06-17"}]""";

    private final CardId card = CardId.random();
    private final Content.Entry patient = InMemoryConsortium.entry("Patient", "p1", """
            "name":[{"family":"Marlow","given":["Ida"]}],"gender":"female","birthDate":"1983-09-04\"""");
    private Instant now = InMemoryConsortium.NOW;
    private MemberNode node;
    private Reviewer reviewer;

    @BeforeEach
    void startReviewer() {
        node = consortium.member(REVIEWER);
        RuleSettings settings = RuleSettings.defaults();
        reviewer = new Reviewer(
                node.self(),
                RuleSet.of(settings, SharedRuleCatalog.all(settings)),
                new ParsedEntryCache(),
                new StaleProposalExpiryPolicy(Duration.ZERO),
                () -> now);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newPartyAnswersOnlyWhenItHasThePatient(boolean history) {
        consortium.commit(proposeHandover(history));
        ProposalSubmitted right = hospital.sign(change(card, observation("right", "final")));
        ProposalSubmitted wrong = aboutAnotherPerson();

        assertThat(review(right)).isEmpty();
        assertThat(review(wrong)).isEmpty();
        assertThat(resume()).isEmpty();
        receiveMissingContent();

        assertThat(resume()).satisfiesExactly(DeferredReviewTest::assertApproved, DeferredReviewTest::assertForeign);
        assertThat(reviewer.hasDeferred()).isFalse();
    }

    @Test
    void newPartyWaitsWhileItsLedgerDoesNotShowTheHandover() {
        ProposalSubmitted handover = proposeHandover(false);
        consortium.commit(handover, Set.of(AUTHOR, "clinic"));

        assertThat(review(aboutAnotherPerson())).isEmpty();
        assertThat(resume()).isEmpty();
        consortium.commit(handover, Set.of(REVIEWER));
        assertThat(resume()).isEmpty();
        receiveMissingContent();

        assertThat(resume()).singleElement().satisfies(DeferredReviewTest::assertForeign);
    }

    @Test
    void reviewerWithoutThePatientNeverApprovesHoweverLongItWaits() {
        commitUnseen(InMemoryConsortium.opening(card, Parties.ALL, patient));
        assertThat(review(aboutAnotherPerson())).isEmpty();

        now = now.plus(Duration.ofMinutes(50));
        assertThat(resume()).isEmpty();
        receiveMissingContent();

        assertThat(resume()).singleElement().satisfies(DeferredReviewTest::assertForeign);
    }

    @Test
    void deferredReviewSurvivesARestart() {
        commitUnseen(InMemoryConsortium.opening(card, Parties.ALL, patient));
        assertThat(review(aboutAnotherPerson())).isEmpty();

        startReviewer();
        node.run(reviewer::deferUnanswered);
        receiveMissingContent();

        assertThat(resume()).singleElement().satisfies(DeferredReviewTest::assertForeign);
    }

    @Test
    void contentThatNeverArrivesDelaysTheCardOnceAndLeavesARemark() {
        consortium.write(AUTHOR, InMemoryConsortium.opening(card, Parties.ALL, patient));
        consortium.write(AUTHOR, change(card, observation("first", "final")));
        commitUnseen(change(card, observation("lost", "final")));
        assertThat(review(hospital.sign(change(card, observation("delayed", "final")))))
                .isEmpty();

        now = now.plus(Duration.ofMinutes(10));
        List<ReviewResponse> responses = new ArrayList<>(resume());
        review(hospital.sign(change(card, observation("prompt", "final")))).ifPresent(responses::add);

        assertThat(responses)
                .hasSize(2)
                .allSatisfy(response -> assertThat(((ReviewResponse.Approval) response).remarks())
                        .containsExactly(ReviewFinding.of(Reviewer.HISTORY_INCOMPLETE)));
        assertThat(review(hospital.sign(change(card, observation("lost", "amended")))))
                .as("a correction of the missing entry is not refused")
                .isEmpty();
    }

    @Test
    void waitsForTheKeysOfAnOpeningThatItCannotDecrypt() {
        ProposalSubmitted opening = hospital.sign(InMemoryConsortium.opening(card, Parties.ALL, patient));
        hospital.receive(opening);
        review(new ProposalSubmitted(opening.proposal(), opening.ciphertext(), List.of()));

        assertThat(review(aboutAnotherPerson())).isEmpty();
        consortium.commit(opening);
        assertThat(resume()).isEmpty();
        receiveMissingContent();

        assertThat(resume()).singleElement().satisfies(DeferredReviewTest::assertForeign);
    }

    private ProposalSubmitted proposeHandover(boolean history) {
        Parties before = Parties.of(List.of(new OrganizationId("clinic"), new OrganizationId(AUTHOR)));
        commitUnseen(InMemoryConsortium.opening(card, before, patient));
        commitUnseen(change(card, observation("old", "final")));
        String body = "{\"history\":%s,\"parties\":[\"clinic\",\"%s\",\"%s\"]}".formatted(history, AUTHOR, REVIEWER);
        return consortium.propose(AUTHOR, CardHandoverRequestParser.read(hospital.self(), card, body.getBytes(UTF_8)));
    }

    /** Commits a change whose proposal the reviewer has not received. */
    private void commitUnseen(Submission submission) {
        ProposalSubmitted change = hospital.sign(submission);
        hospital.receive(change);
        consortium.commit(change);
    }

    private ProposalSubmitted aboutAnotherPerson() {
        return hospital.sign(change(card, InMemoryConsortium.entry("Observation", "wrong", ANOTHER_PERSON)));
    }

    private Optional<ReviewResponse> review(ProposalSubmitted change) {
        return node.write(session -> ProposalDelivery.deliver(reviewer, session, change, InMemoryConsortium.NOW));
    }

    private List<ReviewResponse> resume() {
        return node.write(reviewer::resumeDeferred);
    }

    private void receiveMissingContent() {
        MissingContentRequestScheduler keyRequests = new MissingContentRequestScheduler(node.self());
        node.write(keyRequests::dueRequests);
        for (KeyRequest request : node.write(keyRequests::dueRequests)) {
            MissingKeyAndContentProvider.RecoveryPayload recoveryPayload = hospital.write(session ->
                            new MissingKeyAndContentProvider(hospital.self(), session, InMemoryConsortium.NOW)
                                    .respond(request))
                    .orElseThrow();
            Stream.concat(recoveryPayload.keys().stream(), Stream.of(recoveryPayload.contents()))
                    .map(events ->
                            new DecodedKafkaRecord(new Position(Topic.KEYS, 0, 0), InMemoryConsortium.NOW, events))
                    .forEach(given -> node.write(session ->
                            new KeyRecoveryReceiver(node.self(), session, Instant.now()).importData(given, reviewer)));
        }
    }

    private static void assertApproved(ReviewResponse response) {
        assertThat(response)
                .isInstanceOfSatisfying(
                        ReviewResponse.Approval.class,
                        approval -> assertThat(approval.remarks()).isEmpty());
    }

    private static void assertForeign(ReviewResponse response) {
        assertThat(response)
                .isInstanceOfSatisfying(
                        ReviewResponse.Refusal.class,
                        refusal -> assertThat(refusal.reasons())
                                .extracting(ReviewFinding::code)
                                .containsExactly("patient-foreign"));
    }
}
