package health.countersign.platform.log;

import health.countersign.domain.Amendment;
import health.countersign.domain.BatchDraftId;
import health.countersign.domain.BatchSealRefusal;
import health.countersign.domain.BatchValidityCondition;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Consortium;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.ConsortiumVersion;
import health.countersign.domain.ContentReference;
import health.countersign.domain.Digest;
import health.countersign.domain.EpochStartAttestation;
import health.countersign.domain.ErasureReceipt;
import health.countersign.domain.Event;
import health.countersign.domain.Header;
import health.countersign.domain.HeaderExtensions;
import health.countersign.domain.KeyId;
import health.countersign.domain.KeyRequest;
import health.countersign.domain.LedgerTransactionPosition;
import health.countersign.domain.Nonce;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.PolicyParser;
import health.countersign.domain.Proposal;
import health.countersign.domain.PublicKey;
import health.countersign.domain.Rejection;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewResponse.Refusal;
import health.countersign.domain.ReviewScope;
import health.countersign.domain.Role;
import health.countersign.domain.Seal;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.domain.Signature;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.domain.Wrap;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Sample events for tests. This class provides one event of each type. It also creates numbered events for a card, so
 * that a test can recognize each event when it arrives.
 */
public final class SampleEvents {
    private static final ChangeId CHANGE = new ChangeId("ab".repeat(32));
    private static final OrganizationId AUTHOR = new OrganizationId("hospital-a");
    private static final OrganizationId CLINIC = new OrganizationId("clinic");
    private static final OrganizationId INSURER = new OrganizationId("insurer");
    private static final ConsortiumVersion CONSORTIUM = new ConsortiumVersion("laptop", 1);
    private static final KeyId KEY = new KeyId("33".repeat(32));

    private SampleEvents() {}

    static CardId card(int number) {
        return new CardId("00000000-0000-4000-8000-%012d".formatted(number));
    }

    public static List<Event> event(int card, long number) {
        ChangeRef changeRef = new ChangeRef(CHANGE, card(card), Section.MEDICAL, AUTHOR);
        return List.of(new Event.ProposalExpired(changeRef, Instant.ofEpochMilli(number)));
    }

    /** Returns a large event: a reviewer's refusal of a change, with the maximum number of reasons. */
    static Event longRefusal(int number) {
        ReviewFinding finding =
                new ReviewFinding("outside-encounter", "/entries/0/" + "element-with-a-name/".repeat(8) + "x");
        return new Event.ApprovalRefused(new Refusal(
                new ChangeId("%064x".formatted(number)),
                INSURER,
                Collections.nCopies(ReviewResponse.MAX_FINDINGS, finding),
                signature(3)));
    }

    public static long number(DecodedKafkaRecord loggedEvents) {
        return expired(loggedEvents).deadline().toEpochMilli();
    }

    /** Adds the sequence number of each sample event in the batch to the collection. Use it as a record handler. */
    static Future<Void> collect(Collection<Long> numbers, RecordBatch batch) {
        batch.records().forEach(loggedEvents -> numbers.add(number(loggedEvents)));
        return Future.succeededFuture();
    }

    static BatchDraftId batch() {
        return new BatchDraftId(2, 7, 1, new Digest("55".repeat(32)));
    }

    static List<Event> oneOfEach() {
        Proposal proposal = new Proposal(header(), signature(1));
        ChangeRef changeRef = ChangeRef.of(proposal);
        LedgerTransactionPosition position = new LedgerTransactionPosition(2, 7, "66".repeat(32), 9);
        List<ReviewFinding> findings = List.of(new ReviewFinding("outside-encounter", "/entries/0/effectiveDateTime"));
        return List.of(
                new Event.ProposalSubmitted(proposal, bytes(1, 2, 255), List.of(wrap())),
                new Event.ApprovalGiven(new Approval(CHANGE, CLINIC, ReviewScope.CONTENT, findings, signature(2))),
                new Event.ApprovalRefused(new Refusal(CHANGE, INSURER, findings, signature(3))),
                new Event.TimeAsked(3),
                new Event.Ticked(3),
                new Event.ProposalEndorsed(changeRef, List.of(CLINIC, INSURER)),
                new Event.BatchDrafted(batch(), "{\"id\":null}"),
                new Event.BatchSealed(new Seal(batch(), CLINIC, signature(4))),
                new Event.BatchObjected(objection()),
                new Event.TransactionAssembled(batch(), "66".repeat(32), "{}"),
                new Event.TransactionRefused(batch(), "66".repeat(32), "InvalidSignature"),
                new Event.BatchCommitted(position, new Digest("55".repeat(32)), List.of(CHANGE)),
                new Event.ChangeCommitted(changeRef, position),
                new Event.ProposalRejected(changeRef, new Rejection.Stale(CHANGE)),
                new Event.ProposalExpired(changeRef, Instant.ofEpochMilli(1_767_225_600_000L)),
                new Event.KeysAsked(
                        new KeyRequest(CONSORTIUM, card(7), Section.MEDICAL, CLINIC, List.of(CHANGE), 1, signature(7))),
                new Event.KeysGiven(wrap(), wrap()),
                new Event.RestrictedKeyGiven(CHANGE, wrap()),
                new Event.ContentGiven(CHANGE, bytes(1, 2, 255)),
                new Event.AmendmentSigned(amendment()),
                new Event.EpochAsked(amendment()),
                new Event.EpochEntered(new EpochStartAttestation(2, new Digest("77".repeat(32)), CLINIC, signature(8))),
                new Event.ErasureConfirmed(new ErasureReceipt(new ChangeId("77".repeat(32)), CLINIC, signature(8))));
    }

    private static Amendment amendment() {
        List<PublicKey> keys = Stream.of("A", "B", "C", "D")
                .map(first -> new PublicKey(first + "A".repeat(42)))
                .toList();
        Organization clinic = new Organization(
                CLINIC,
                "Clinic",
                Set.of(new Role("medical")),
                new Organization.Keys(keys.get(0), keys.get(1), keys.get(2), keys.get(3)));
        ConsortiumDocument next = new ConsortiumDocument(
                new ConsortiumVersion("laptop", 2),
                Optional.of(new Digest("88".repeat(32))),
                4,
                List.of(clinic),
                Map.of(Section.BILLING, new SectionAccessRules(Set.of(), Set.of(), PolicyParser.parse("clinic"))),
                PolicyParser.parse("clinic"),
                "embedded",
                Map.of());
        return new Amendment(
                next,
                Optional.empty(),
                List.of("handover", "numbers"),
                List.of(),
                List.of(new Consortium.MemberSignature(CLINIC, signature(9))));
    }

    private static Header header() {
        return new Header(
                CONSORTIUM,
                card(7),
                Section.MEDICAL,
                AUTHOR,
                Parties.ALL,
                List.of(
                        new Touch(new TouchKey("00".repeat(16)), Optional.empty()),
                        new Touch(new TouchKey("0f".repeat(16)), Optional.of(CHANGE))),
                List.of(new ChangeId("cd".repeat(32))),
                new Digest("11".repeat(32)),
                new ContentReference(new Digest("22".repeat(32)), KEY),
                "all(any(role:medical), any(role:billing, role:insurance))",
                Instant.ofEpochMilli(1_767_225_600_000L),
                new Nonce("44".repeat(16)),
                HeaderExtensions.NONE);
    }

    private static Wrap wrap() {
        return new Wrap(
                CONSORTIUM, card(7), Section.MEDICAL, Wrap.Purpose.INDEX, KEY, CLINIC, bytes(9), AUTHOR, signature(5));
    }

    private static BatchSealRefusal objection() {
        BatchSealRefusal.Violation violation =
                new BatchSealRefusal.Violation(Optional.of(CHANGE), BatchValidityCondition.QUORUM);
        return new BatchSealRefusal(batch(), CLINIC, List.of(violation), signature(6));
    }

    private static Signature signature(int value) {
        byte[] bytes = new byte[64];
        Arrays.fill(bytes, (byte) value);
        return Signature.of(bytes);
    }

    private static Bytes bytes(int... values) {
        byte[] bytes = new byte[values.length];
        for (int i = 0; i < values.length; i++) {
            bytes[i] = (byte) values[i];
        }
        return Bytes.of(bytes);
    }

    private static Event.ProposalExpired expired(DecodedKafkaRecord loggedEvents) {
        return (Event.ProposalExpired) loggedEvents.events().get(0);
    }
}
