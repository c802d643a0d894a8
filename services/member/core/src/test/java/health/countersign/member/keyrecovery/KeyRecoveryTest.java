package health.countersign.member.keyrecovery;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static health.countersign.member.InMemoryConsortium.opening;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.consortium.keys.KeyWrapper;
import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ContentGiven;
import health.countersign.domain.Event.KeysGiven;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.KeyRequest;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Section;
import health.countersign.domain.Signature;
import health.countersign.domain.Wrap;
import health.countersign.domain.Wrap.Purpose;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.keyrecovery.KeyRecoveryReceiver.ImportResult;
import health.countersign.member.keyrecovery.MissingKeyAndContentProvider.RecoveryPayload;
import health.countersign.member.reviewer.ProposalDelivery;
import health.countersign.platform.log.DecodedKafkaRecord;
import health.countersign.platform.log.Position;
import health.countersign.platform.log.Topic;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.proposal.ProposalTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeyRecoveryTest extends InMemoryConsortiumTestBase {
    private static final List<String> OTHERS = List.of("hospital-a", "clinic", "billing-office", "insurer");

    private final CardId card = CardId.random();

    private MemberNode requester;

    @BeforeEach
    void selectRequester() throws Exception {

        requester = consortium.member("hospital-b");
    }

    @Test
    void readerWithBrokenWrapRecoversReadAndWriteAccess() {
        ProposalSubmitted opening = withBrokenWraps(hospital.sign(opening(card)));
        ReviewResponse refusal = consortium.deliver(opening).get("hospital-b");
        consortium.commit(opening);
        assertThat(refusal).isInstanceOf(ReviewResponse.Refusal.class);
        assertThat(requester.names(card)).isEmpty();

        KeyRequest request = dueRequests().get(0);
        ImportResult importResult =
                receive(requester, firstResponse(request).keys().get(0));

        assertThat(request.contents()).as("the ciphertext is here").isEmpty();
        assertThat(importResult.sections()).containsExactly(KeyRequestRecordKey.of(request));
        assertThat(requester.names(card)).containsExactly("Patient/p1");
        assertThat(missing()).isEmpty();
        ProposalSubmitted own = requester.sign(change(
                card, InMemoryConsortium.entry("RelatedPerson", "r1", "\"patient\":{\"reference\":\"Patient/p1\"}")));
        assertThat(consortium.deliver(own)).containsKeys("hospital-a", "clinic");
    }

    @Test
    void proposalWaitingForKeysIsReviewedAfterRecovery() {
        ProposalSubmitted opening = withBrokenWraps(hospital.sign(opening(card)));
        consortium.deliver(opening);
        consortium.commit(opening);
        ProposalSubmitted next = hospital.sign(change(
                card, InMemoryConsortium.entry("Patient", "p1", "\"birthDate\":\"1980-01-01\",\"active\":true")));
        assertThat(consortium.deliver(next)).doesNotContainKey("hospital-b");

        ImportResult importResult =
                receive(requester, firstResponse(dueRequests().get(0)).keys().get(0));

        assertThat(importResult.responses()).singleElement().satisfies(response -> {
            assertThat(response).isInstanceOf(ReviewResponse.Approval.class);
            assertThat(response.change()).isEqualTo(next.proposal().id());
        });
    }

    @Test
    void recoversReadModelThatWasLostWithEventLog() {
        List<ProposalSubmitted> changes = new ArrayList<>();
        changes.add(hospital.sign(opening(card)));
        deliverToOthersAndCommit(changes.get(0));
        for (int i = 0; i < 3; i++) {
            changes.add(hospital.sign(change(card, observation("o" + i, "final"))));
            deliverToOthersAndCommit(changes.get(i + 1));
        }
        assertThat(missing()).hasSize(4);

        for (KeyRequest request : dueRequests()) {
            RecoveryPayload recoveryPayload = firstResponse(request);
            receive(requester, recoveryPayload.keys().get(0));
            receive(requester, recoveryPayload.contents());
        }

        assertThat(missing()).isEmpty();
        assertThat(requester.names(card))
                .containsExactlyInAnyOrder("Patient/p1", "Observation/o0", "Observation/o1", "Observation/o2");
        assertThat(dueRequests()).isEmpty();
    }

    @Test
    void recoveredChangeHasTheTimeOfItsFirstPublication() {
        ProposalSubmitted opening = hospital.sign(opening(card));
        Instant first = InMemoryConsortium.NOW.minusSeconds(5);
        hospital.write(session -> ProposalDelivery.deliver(hospital.reviewer(), session, opening, first));
        deliverToOthersAndCommit(opening); // The hospital reads this as a retransmission.
        KeyRequest request = dueRequests().get(0);

        RecoveryPayload response = hospital.read(
                        session -> new MissingKeyAndContentProvider(hospital.self(), session, InMemoryConsortium.NOW)
                                .respond(request))
                .orElseThrow();
        receive(requester, response.keys().get(0));

        assertThat(timeOf(opening, hospital)).contains(first);
        assertThat(timeOf(opening, requester)).contains(first);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"2020-01-01T00:00:00Z", "2030-01-01T00:00:00Z"})
    void recoveredChangeHasNoTimeIfTheSenderStatesNoneOrAnImpossibleOne(Instant stated) {
        ProposalSubmitted opening = hospital.sign(opening(card));
        deliverToOthersAndCommit(opening);
        ChangeId change = opening.proposal().id();
        Event keys = firstResponse(dueRequests().get(0)).keys().get(0).get(0);

        receive(requester, List.of(keys, new ContentGiven(change, opening.ciphertext(), Optional.ofNullable(stated))));

        assertThat(requester.names(card)).containsExactly("Patient/p1");
        assertThat(timeOf(opening, requester)).isEmpty();
        boolean isSignedLocally = requester.read(session -> new ProposalTable(session).isSignedLocally(change));
        assertThat(isSignedLocally).isFalse();
    }

    private static Optional<Instant> timeOf(ProposalSubmitted change, MemberNode node) {
        return node.read(session ->
                        new ProposalTable(session).summary(change.proposal().id()))
                .orElseThrow()
                .appended();
    }

    @Test
    void ignoresRequestsFromNonReadersAndForgedRequests() {
        consortium.openCard();
        consortium.proposeAndCommit("hospital-a", opening(card));
        consortium.proposeAndCommit("hospital-a", change(card, observation("o", "final")));

        KeyRequest entitled = request("clinic", "clinic", Section.MEDICAL);
        KeyRequest stranger = request("insurer", "insurer", Section.MEDICAL);
        KeyRequest forged = request("clinic", "insurer", Section.MEDICAL);

        assertThat(ranks(entitled)).containsExactlyInAnyOrder(0, 1);
        assertThat(ranks(stranger)).isEmpty();
        assertThat(ranks(forged)).isEmpty();
    }

    @Test
    void firstResponderRotatesWithEachAttempt() {
        ProposalSubmitted opening = hospital.sign(opening(card));
        deliverToOthersAndCommit(opening);
        List<String> first = new ArrayList<>();

        for (int attempt = 0; attempt < 4; attempt++) {
            KeyRequest request = request("hospital-b", "hospital-b", Section.IDENTITY, attempt);
            first.addAll(OTHERS.stream()
                    .filter(other -> rank(other, request).equals(OptionalInt.of(0)))
                    .toList());
        }

        assertThat(first).containsExactlyInAnyOrderElementsOf(OTHERS);
    }

    @Test
    void rejectsKeysThatDoNotBelongToSection() {
        ProposalSubmitted opening = hospital.sign(opening(card));
        deliverToOthersAndCommit(opening);
        List<Event> right = firstResponse(dueRequests().get(0)).keys().get(0);
        KeysGiven keys = (KeysGiven) right.get(0);
        KeysGiven exchanged = new KeysGiven(wrapped(Purpose.INDEX), keys.section());
        KeysGiven unsigned = new KeysGiven(
                keys.index(),
                with(
                        keys.section(),
                        new OrganizationId("insurer"),
                        keys.section().sealed(),
                        keys.section().signature()));
        ContentGiven other = new ContentGiven(opening.proposal().id(), Bytes.of(new byte[100]));

        assertThat(receive(requester, List.of(keys, other)).sections())
                .as("another content")
                .isEmpty();
        assertThat(receive(requester, List.of(unsigned)).sections())
                .as("not signed")
                .isEmpty();
        receive(requester, List.of(exchanged, right.get(1)));

        assertThat(requester.names(card)).as("another index key").isEmpty();
        receive(requester, right);
        assertThat(requester.names(card)).containsExactly("Patient/p1");
    }

    private Wrap wrapped(Purpose purpose) {
        MemberNode insurer = consortium.member("insurer");
        Bytes random = Bytes.of(new byte[32]);
        KeyWrapper wrapper = new KeyWrapper(
                insurer.self().document().version(),
                insurer.self().id(),
                insurer.keys().approval());
        return wrapper.wrap(
                card,
                Section.IDENTITY,
                new SectionKeySet(random, random),
                purpose,
                insurer.self().document().organization(requester.self().id()).orElseThrow());
    }

    private static Wrap with(Wrap wrap, OrganizationId wrapper, Bytes sealed, Signature signature) {
        return new Wrap(
                wrap.consortium(),
                wrap.card(),
                wrap.section(),
                wrap.purpose(),
                wrap.key(),
                wrap.reader(),
                sealed,
                wrapper,
                signature);
    }

    /**
     * Simulates an author that encrypts the section's keys for one reader with the wrong public key. All signatures are
     * valid, but that reader cannot decrypt its copy of the keys.
     */
    private ProposalSubmitted withBrokenWraps(ProposalSubmitted submitted) {
        MemberNode author = hospital;
        List<Wrap> wraps = submitted.wraps().stream()
                .map(wrap -> wrap.reader().equals(requester.self().id()) ? broken(wrap, author) : wrap)
                .toList();
        return new ProposalSubmitted(submitted.proposal(), submitted.ciphertext(), wraps);
    }

    private static Wrap broken(Wrap wrap, MemberNode author) {
        Wrap garbage = with(wrap, wrap.wrapper(), Bytes.of(new byte[80]), wrap.signature());
        return with(
                wrap, wrap.wrapper(), garbage.sealed(), author.keys().approval().sign(garbage.signedBytes()));
    }

    /**
     * Delivers a proposal to all organizations but one. Then commits it at every organization, including the one that
     * did not receive it.
     */
    private void deliverToOthersAndCommit(ProposalSubmitted submitted) {
        OTHERS.forEach(other -> consortium.member(other).receive(submitted));
        consortium.commit(submitted);
    }

    /**
     * Returns the scheduler's requests for missing keys. The scheduler requests a key only after finding it missing
     * twice, so this method polls twice.
     */
    private List<KeyRequest> dueRequests() {
        MissingContentRequestScheduler keyRequests = new MissingContentRequestScheduler(requester.self());
        assertThat(requester.write(keyRequests::dueRequests)).isEmpty();
        return requester.write(keyRequests::dueRequests);
    }

    private KeyRequest request(String reader, String signer, Section section) {
        return request(reader, signer, section, 0);
    }

    private KeyRequest request(String reader, String signer, Section section, int attempt) {
        MemberNode node = consortium.member(signer);
        Function<Signature, KeyRequest> request = signature -> new KeyRequest(
                node.self().document().version(),
                card,
                section,
                new OrganizationId(reader),
                List.of(),
                attempt,
                signature);
        return request.apply(node.keys()
                .approval()
                .sign(request.apply(Signature.of(new byte[64])).signedBytes()));
    }

    /** Returns the response to a key request from the organization that is first in line to respond. */
    private RecoveryPayload firstResponse(KeyRequest request) {
        return OTHERS.stream()
                .filter(other -> rank(other, request).equals(OptionalInt.of(0)))
                .map(consortium::member)
                .map(node -> node.write(
                        session -> new MissingKeyAndContentProvider(node.self(), session, InMemoryConsortium.NOW)
                                .respond(request)))
                .flatMap(Optional::stream)
                .findFirst()
                .orElseThrow();
    }

    private Stream<Integer> ranks(KeyRequest request) {
        return Stream.concat(OTHERS.stream(), Stream.of("hospital-b"))
                .map(node -> rank(node, request))
                .filter(OptionalInt::isPresent)
                .map(OptionalInt::getAsInt);
    }

    private OptionalInt rank(String organization, KeyRequest request) {
        MemberNode node = consortium.member(organization);
        return node.write(session ->
                new MissingKeyAndContentProvider(node.self(), session, InMemoryConsortium.NOW).responderRank(request));
    }

    private static ImportResult receive(MemberNode node, List<Event> events) {
        DecodedKafkaRecord record =
                new DecodedKafkaRecord(new Position(Topic.KEYS, 0, 0), InMemoryConsortium.NOW, events);
        return node.write(session ->
                new KeyRecoveryReceiver(node.self(), session, Instant.now()).importData(record, node.reviewer()));
    }

    private List<MissingContentTable.MissingContent> missing() {
        return requester.write(session -> new MissingContentTable(session).of(card));
    }
}
