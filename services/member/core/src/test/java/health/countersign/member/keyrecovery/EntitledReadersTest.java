package health.countersign.member.keyrecovery;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.consortium.keys.KeyWrapper;
import health.countersign.consortium.keys.NewSectionKeys;
import health.countersign.consortium.keys.OnlinePrivateKeys;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.ContentReference;
import health.countersign.domain.Epoch;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.HeaderExtensions;
import health.countersign.domain.KeyId;
import health.countersign.domain.KeyRequest;
import health.countersign.domain.Nonce;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.Rejection;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Section;
import health.countersign.domain.Signature;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.card.MandatoryRefusalReason;
import health.countersign.member.report.CardDocumentParser;
import health.countersign.member.report.CardJsonRenderer;
import health.countersign.member.report.EntryFieldSource;
import health.countersign.member.report.FindingCatalog;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.log.DecodedKafkaRecord;
import health.countersign.platform.log.Position;
import health.countersign.platform.log.Topic;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.SectionKeyTable;
import health.countersign.store.proposal.ReviewResponseTable;
import health.countersign.store.proposal.TouchVersionTable;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests which parts of a card each member can read as members join and leave, keys are rotated, and the card's parties
 * change.
 */
@Tag("campaign")
class EntitledReadersTest extends InMemoryConsortiumTestBase {
    private static final String LAB = "lab";
    private static final String AUTHOR = "hospital-a";

    private final CardId card = CardId.random();

    @BeforeEach
    void openCardAndAddLaboratory() throws Exception {
        Organization lab = consortium.newcomer(LAB);
        consortium.write(AUTHOR, InMemoryConsortium.opening(card));
        write(AUTHOR, "old");
        consortium.amend(members -> Stream.concat(members, Stream.of(lab)));
    }

    @Test
    void newMemberReadsNewCardsButNotOldOnes() {
        Map<String, ReviewResponse> responses = write(AUTHOR, "later");
        CardId fresh = consortium.openCard();

        assertThat(responses).doesNotContainKey(LAB).containsKey("clinic");
        assertThat(sees(LAB, card)).isFalse();
        assertThat(respondTo(request(Section.MEDICAL))).isEmpty();
        assertThat(names(LAB, card)).isEmpty();
        assertThat(names(LAB, fresh)).containsExactly("Patient/p1");
    }

    @Test
    void handoverWithHistorySharesAllEarlierKeys() throws IOException {
        Organization clinic = consortium.rotateKeys("clinic");
        consortium.amend(members -> Stream.concat(members, Stream.of(clinic)));
        write(AUTHOR, "under-the-second-key");

        handOver(true, AUTHOR, "clinic", LAB);
        recoverKeys();

        assertThat(names(LAB, card)).contains("Patient/p1", "Observation/old", "Observation/under-the-second-key");
        assertThat(consortium
                        .member(LAB)
                        .<List<MissingContentTable.MissingContent>>write(
                                session -> new MissingContentTable(session).of(card)))
                .isEmpty();
    }

    @Test
    void handoverWithoutHistorySharesOnlyPatientAndAllowsWrites() {
        handOver(false, AUTHOR, "clinic", LAB);
        recoverKeys();

        assertThat(write(LAB, "own").values()).hasSize(2).allMatch(ReviewResponse.Approval.class::isInstance);
        write(AUTHOR, "later");

        assertThat(names(LAB, card))
                .contains("Patient/p1", "Observation/own", "Observation/later")
                .doesNotContain("Observation/old");
        assertThat(names("clinic", card)).contains("Observation/old", "Observation/own", "Observation/later");
        assertThat(respondTo(request(Section.MEDICAL)))
                .as("only the key that it has made itself")
                .hasValueSatisfying(
                        recoveryPayload -> assertThat(recoveryPayload.keys()).hasSize(1));
    }

    @Test
    void newPartyDefersReviewUntilHistoryArrives() {
        handOver(true, AUTHOR, LAB);
        ProposalSubmitted early = sign(AUTHOR, "early");

        assertThat(consortium.deliver(early)).isEmpty();
        recoverKeys();

        assertThat(consortium
                        .member(LAB)
                        .<Optional<ReviewResponse>>write(session -> new ReviewResponseTable(session)
                                .own(early.proposal().id())))
                .hasValueSatisfying(response -> assertThat(((ReviewResponse.Approval) response).remarks())
                        .isEmpty());
    }

    @Test
    void partialCardIsFlagged() {
        handOver(false, AUTHOR, "clinic", LAB);
        recoverKeys();
        assertThat(flags(LAB)).containsExactly("history-not-shared");
        assertThat(flags("hospital-b")).containsExactly("no-longer-party");
        assertThat(flags("clinic")).isEmpty();

        consortium.write(AUTHOR, handover(true, AUTHOR, "clinic", "hospital-b", LAB));
        recoverKeys();
        consortium.amend(
                members -> members.filter(member -> !member.id().value().equals("clinic")));

        assertThat(flags(LAB)).isEmpty();
        assertThat(flags("hospital-b"))
                .as("it has not asked for what it missed")
                .containsOnly("content-unavailable");
        assertThat(flags("clinic")).containsExactly("no-longer-party");
    }

    @Test
    void formerPartyKeepsOldDataAndGetsNoNewData() {
        handOver(true, AUTHOR, "clinic", LAB);

        ProposalSubmitted later = sign(AUTHOR, "later");
        consortium.deliver(later);
        consortium.commit(later);

        assertThat(later.wraps()).extracting(wrap -> wrap.reader().value()).containsOnly(AUTHOR, "clinic", LAB);
        assertThat(sees("hospital-b", card)).isTrue();
        assertThat(names("hospital-b", card)).contains("Observation/old").doesNotContain("Observation/later");
        assertThatThrownBy(() -> sign("hospital-b", "more")).hasCauseInstanceOf(ProblemException.class);
    }

    @Test
    void keySharedWithHistoryIsRotatedWhenPartyLeaves() {
        String[] founders = {"billing-office", "clinic", AUTHOR, "hospital-b", "insurer"};
        handOver(true, Stream.concat(Stream.of(founders), Stream.of(LAB)).toArray(String[]::new));
        recoverKeys();
        consortium.write(AUTHOR, handover(false, founders));

        assertThat(sign(AUTHOR, "later").wraps())
                .extracting(wrap -> wrap.reader().value())
                .containsOnly(AUTHOR, "clinic", "hospital-b");
    }

    @Test
    void keyIsNotRotatedWhenNonReaderLeaves() {
        handOver(false, "billing-office", "clinic", AUTHOR, "hospital-b");

        ProposalSubmitted later = sign(AUTHOR, "later");

        assertThat(later.wraps()).isEmpty();
        assertThat(consortium.deliver(later).values()).hasSize(3).allMatch(ReviewResponse.Approval.class::isInstance);
    }

    @Test
    void readerStopsRequestingContentAfterConsentEnds() {
        consent("active");
        consent("inactive");

        assertThat(flags(LAB)).containsOnly("reader-only", "no-longer-reader");
    }

    @Test
    void consentSharesHistoryAndItsEndHidesLaterChanges() {
        assertThat(consent("active").values()).hasSize(4).allMatch(ReviewResponse.Approval.class::isInstance);
        recoverKeys();
        assertThat(write(AUTHOR, "meanwhile")).doesNotContainKey(LAB).containsKey("clinic");
        assertThat(names(LAB, card)).contains("Patient/p1", "Observation/old", "Observation/meanwhile");
        assertThat(flags(LAB)).containsExactly("reader-only");
        assertThatThrownBy(() -> sign(LAB, "own")).hasCauseInstanceOf(ProblemException.class);

        assertThat(consent("inactive").values()).hasSize(4).allMatch(ReviewResponse.Approval.class::isInstance);
        ProposalSubmitted later = sign(AUTHOR, "later");
        assertThat(consortium.deliver(later).values()).allMatch(ReviewResponse.Approval.class::isInstance);
        consortium.commit(later);

        assertThat(later.wraps())
                .extracting(wrap -> wrap.reader().value())
                .containsOnly(AUTHOR, "clinic", "hospital-b");
        assertThat(names(LAB, card)).contains("Observation/meanwhile").doesNotContain("Observation/later");
        assertThat(flags(LAB)).containsOnly("reader-only", "no-longer-reader");
        assertThat(respondTo(request(Section.MEDICAL))).isEmpty();
    }

    @Test
    void keyIsRotatedAfterConsentEndsEvenWithoutWritesInBetween() {
        consent("active");
        consent("inactive");

        assertThat(sign(AUTHOR, "later").wraps())
                .isNotEmpty()
                .noneMatch(wrap -> wrap.reader().value().equals(LAB));
    }

    @Test
    void changeForReaderWithEndedConsentIsRefusedAndResubmitted() {
        consent("active");
        ProposalSubmitted late = sign("clinic", "late");
        consent("inactive");

        assertThat(consortium.deliver(late).get("hospital-b"))
                .isInstanceOfSatisfying(
                        ReviewResponse.Refusal.class,
                        refusal -> assertThat(refusal.reasons())
                                .containsExactly(MandatoryRefusalReason.CONSENT_MISSING.finding()));

        Event refused = new Event.ProposalRejected(
                ChangeRef.of(late.proposal()), new Rejection.Refused(List.of(new OrganizationId(AUTHOR))));
        ProposalSubmitted resubmitted =
                consortium.member("clinic").resubmit(refused).get(0);
        assertThat(resubmitted.proposal().header().readers()).isEmpty();
        assertThat(consortium.deliver(resubmitted).values()).allMatch(ReviewResponse.Approval.class::isInstance);
    }

    private Map<String, ReviewResponse> consent(String status) {
        return consortium.write(AUTHOR, change(card, InMemoryConsortium.consent(status, LAB)));
    }

    @Test
    void nobodyEncryptsToAPartyBeforeTheHandoverIsCommitted() {
        consortium.deliver(consortium.member(AUTHOR).sign(handover(true, AUTHOR, "clinic", LAB)));

        ProposalSubmitted meanwhile = sign("clinic", "meanwhile");

        assertThat(meanwhile.wraps()).isEmpty();
        assertThat(meanwhile.proposal().header().parties()).isEqualTo(Parties.ALL);
    }

    @Test
    void keyProposedByFormerPartyIsNotUsed() {
        handOver(true, AUTHOR, "clinic", LAB);
        MemberNode former = consortium.member("hospital-b");
        Parties parties = Parties.of(
                Stream.of(AUTHOR, "clinic", LAB).map(OrganizationId::new).toList());
        ProposalSubmitted planted = former.write(session -> plantKeys(former, session, parties));
        consortium.deliver(planted);

        Header next = sign(AUTHOR, "secret").proposal().header();

        assertThat(next.content().key())
                .isNotEqualTo(planted.proposal().header().content().key());
        assertThat(next.dependencies()).doesNotContain(planted.proposal().id());
    }

    /**
     * Builds a malicious proposal from an attacker who used to share the card. The proposal replaces a section's
     * encryption key with one that the attacker knows. To look legitimate, it wraps the new key for the correct
     * readers. It also reuses the section's real secret for hashing entry names (the index key), which the attacker
     * still has.
     */
    private ProposalSubmitted plantKeys(MemberNode former, SqlSession session, Parties parties) {
        Epoch epoch = former.self().epoch();
        KeyWrapper wrapper = new KeyWrapper(
                epoch.document().version(), former.self().id(), former.keys().approval());
        NewSectionKeys newKeys = NewSectionKeys.generate(
                epoch,
                card,
                Section.MEDICAL,
                parties,
                wrapper,
                new SectionKeyTable(session).index(card, Section.MEDICAL));
        TouchKey keys = TouchKey.structural(card, TouchKey.keys(Section.MEDICAL));
        Bytes nothing = Bytes.of(new byte[1]);
        Header header = new Header(
                epoch.document().version(),
                card,
                Section.MEDICAL,
                former.self().id(),
                parties,
                List.of(new Touch(keys, new TouchVersionTable(session).current(card, keys))),
                List.of(),
                nothing.digest(),
                new ContentReference(nothing.digest(), newKeys.keys().sectionKeyId()),
                "any(role:medical)",
                InMemoryConsortium.NOW.plusSeconds(60),
                Nonce.of(new byte[16]),
                HeaderExtensions.NONE);
        return new ProposalSubmitted(
                new Proposal(header, former.keys().approval().sign(Proposal.signedBytes(header))),
                nothing,
                wrapper.sign(newKeys.unsignedWraps()));
    }

    @Test
    void formerMemberHasNoKeyForLaterChanges() {
        KeyId before = sign("clinic", "before").proposal().header().content().key();
        consortium.amend(
                members -> members.filter(member -> !member.id().value().equals("clinic")));

        ProposalSubmitted first = sign(AUTHOR, "first");
        ProposalSubmitted second = sign(AUTHOR, "second");

        assertThat(first.proposal().header().content().key()).isNotEqualTo(before);
        assertThat(first.wraps()).extracting(wrap -> wrap.reader().value()).containsOnly(AUTHOR, "hospital-b");
        assertThat(second.wraps()).as("one new key is enough").isEmpty();
        assertThat(consortium.deliver(first)).doesNotContainKey("clinic");
        assertThat(names("clinic", card)).contains("Observation/old");
    }

    @Test
    void stolenKeyDecryptsNothingWrittenAfterRotation() throws IOException {
        OnlinePrivateKeys stolen = consortium.member("clinic").keys();
        Organization clinic = consortium.rotateKeys("clinic");
        consortium.amend(members -> Stream.concat(members, Stream.of(clinic)));

        ProposalSubmitted later = sign(AUTHOR, "later");

        assertThat(later.wraps())
                .isNotEmpty()
                .allMatch(wrap -> stolen.wrapping().unwrap(wrap).isEmpty());
        assertThat(consortium.deliver(later).get("clinic")).isInstanceOf(ReviewResponse.Approval.class);
    }

    private Submission handover(boolean history, String... parties) {
        String body = "{\"history\":%s,\"parties\":[\"%s\"]}".formatted(history, String.join("\",\"", parties));
        return CardHandoverRequestParser.read(consortium.member(AUTHOR).self(), card, body.getBytes(UTF_8));
    }

    private void handOver(boolean history, String... parties) {
        assertThat(consortium.write(AUTHOR, handover(history, parties)))
                .containsOnlyKeys("billing-office", "clinic", "hospital-b", "insurer")
                .allSatisfy((by, response) -> assertThat(response).isInstanceOf(ReviewResponse.Approval.class));
    }

    private ProposalSubmitted sign(String author, String id) {
        return consortium.member(author).sign(change(card, observation(id, "final")));
    }

    private Map<String, ReviewResponse> write(String author, String id) {
        return consortium.write(author, change(card, observation(id, "final")));
    }

    private void recoverKeys() {
        MemberNode lab = consortium.member(LAB);
        MissingContentRequestScheduler keyRequests = new MissingContentRequestScheduler(lab.self());
        lab.write(keyRequests::dueRequests);
        for (KeyRequest request : lab.write(keyRequests::dueRequests)) {
            MissingKeyAndContentProvider.RecoveryPayload recoveryPayload =
                    respondTo(request).orElseThrow();
            Stream.concat(recoveryPayload.keys().stream(), Stream.of(recoveryPayload.contents()))
                    .map(events ->
                            new DecodedKafkaRecord(new Position(Topic.KEYS, 0, 0), InMemoryConsortium.NOW, events))
                    .forEach(record -> lab.write(session -> new KeyRecoveryReceiver(lab.self(), session, Instant.now())
                            .importData(record, lab.reviewer())));
        }
        lab.write(lab.reviewer()::resumeDeferred);
    }

    private KeyRequest request(Section section) {
        MemberNode lab = consortium.member(LAB);
        Function<Signature, KeyRequest> request = signature -> new KeyRequest(
                lab.self().document().version(), card, section, lab.self().id(), List.of(), 0, signature);
        return request.apply(lab.keys()
                .approval()
                .sign(request.apply(Signature.of(new byte[64])).signedBytes()));
    }

    private Optional<MissingKeyAndContentProvider.RecoveryPayload> respondTo(KeyRequest request) {
        MemberNode responder = consortium.member(AUTHOR);
        return responder.write(session ->
                new MissingKeyAndContentProvider(responder.self(), session, InMemoryConsortium.NOW).respond(request));
    }

    private boolean sees(String organization, CardId cardId) {
        MemberNode node = consortium.member(organization);
        return node.write(session -> node.self().visibleParties(session, cardId).isPresent());
    }

    private List<String> flags(String organization) {
        MemberNode node = consortium.member(organization);
        CardJsonRenderer report = new CardJsonRenderer(
                node.self(),
                new ProposalStatusRenderer(node.self(), new FindingCatalog(Map.of())),
                EntryFieldSource.NONE);
        return node.write(session -> CardDocumentParser.read(report::card, node.staffAccess(session), card)
                .path("flags")
                .findValuesAsText("code"));
    }

    private List<String> names(String organization, CardId cardId) {
        return consortium.member(organization).names(cardId);
    }
}
