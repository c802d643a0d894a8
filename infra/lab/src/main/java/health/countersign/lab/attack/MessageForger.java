package health.countersign.lab.attack;

import health.countersign.consortium.keys.KeyDirectory;
import health.countersign.consortium.keys.OnlinePrivateKeys;
import health.countersign.domain.Batch;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.CardSequenceNumber;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.ContentReference;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.HeaderExtensions;
import health.countersign.domain.Nonce;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Relationship;
import health.countersign.domain.RestrictedAudience;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewScope;
import health.countersign.domain.Section;
import health.countersign.domain.Signature;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.domain.Wrap;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.LaneTransactionBuilder;
import health.countersign.ledger.Operation;
import health.countersign.ledger.SigningKey;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.UnsignedTransaction;
import io.vertx.core.Future;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Builds the messages that dishonest members could create with their own keys. */
public final class MessageForger {
    private static final int HASH = 32;
    private static final int HALF_HASH = 16;
    private static final Duration REVIEW_PERIOD = Duration.ofMinutes(10);

    private final ConsortiumClients clients;
    private final Epoch epoch;
    private final ConsortiumDocument document;
    private final LaneTransactionBuilder transactions;
    private final InstantSource clock;
    private final Map<OrganizationId, OnlinePrivateKeys> keys = new HashMap<>();

    /** Loads the keys of all members, because any of them may act dishonestly. */
    public MessageForger(ConsortiumClients clients, Epoch epoch, InstantSource clock) throws IOException {
        this.clients = clients;
        this.epoch = epoch;
        this.document = epoch.document();
        this.transactions = new LaneTransactionBuilder(document);
        this.clock = clock;
        for (var organization : document.organizations()) {
            KeyDirectory directory = new KeyDirectory(clients.files().keys(organization.id()), Ed25519.preferred());
            keys.put(organization.id(), directory.read());
        }
    }

    LaneTransactionBuilder transactions() {
        return transactions;
    }

    SigningKey approvalKey(OrganizationId organization) {
        return keys.get(organization).approval();
    }

    SigningKey sealKey(OrganizationId organization) {
        return keys.get(organization).seal();
    }

    /**
     * Builds a well-formed change to the medical section of an existing card. The change's header claims to modify one
     * made-up item, and no member knows the change's content.
     */
    Proposal proposal(CardId card, OrganizationId author, ChangeId requires, Bytes ciphertext, Header template) {
        Header header = new Header(
                document.version(),
                card,
                Section.MEDICAL,
                author,
                template.parties(),
                List.of(new Touch(
                        new TouchKey(Bytes.random(HASH).digest().hex().substring(0, HASH)), Optional.empty())),
                List.of(requires),
                Bytes.random(HASH).digest(),
                new ContentReference(ciphertext.digest(), template.content().key()),
                document.terms(Section.MEDICAL).orElseThrow().policy().text(),
                clock.instant().plus(REVIEW_PERIOD),
                Nonce.of(Bytes.random(HALF_HASH).array()),
                HeaderExtensions.NONE);
        return sign(header);
    }

    /**
     * Builds a change that replaces the entries of a committed claim, and names its author as their provider. It has no
     * payer and no other reader, so it needs only one approval of its header.
     */
    Proposal takeover(Proposal claim, OrganizationId author, Bytes ciphertext) {
        Header original = claim.header();
        Relationship own = new Relationship(author, Optional.empty());
        Stream<Touch> entries = original.touches().stream()
                .filter(touch -> !touch.equals(original.relationshipTouch().orElseThrow()))
                .map(touch -> new Touch(touch.key(), Optional.of(claim.id())));
        RestrictedAudience readers = original.audience().orElseThrow();
        RestrictedAudience alone =
                new RestrictedAudience(readers.level(), List.of(author), readers.key(), readers.index());
        return sign(new Header(
                document.version(),
                original.card(),
                original.section(),
                author,
                original.parties(),
                Stream.concat(entries, Stream.of(new Touch(own.touchKey(original.card()), Optional.empty())))
                        .sorted(Comparator.comparing(Touch::key))
                        .toList(),
                List.of(),
                Bytes.random(HASH).digest(),
                new ContentReference(ciphertext.digest(), original.content().key()),
                original.policy(),
                clock.instant().plus(REVIEW_PERIOD),
                Nonce.of(Bytes.random(HALF_HASH).array()),
                new HeaderExtensions(
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        Optional.empty(),
                        Optional.of(alone),
                        List.of(),
                        Optional.of(own))));
    }

    /** Returns a signed wrap for the author of a restricted change. Members skip such a change if it has no wrap. */
    Wrap authorWrap(Proposal proposal) {
        Header header = proposal.header();
        Bytes sealed = garbage();
        Function<Signature, Wrap> wrap = signature -> new Wrap(
                header.consortium(),
                header.card(),
                header.section(),
                Wrap.Purpose.RESTRICTED,
                header.audience().orElseThrow().key(),
                header.author(),
                sealed,
                header.author(),
                signature);
        // The signed bytes omit the signature, so any signature can serve as a placeholder.
        byte[] signed = wrap.apply(proposal.signature()).signedBytes();
        return wrap.apply(approvalKey(header.author()).sign(signed));
    }

    private Proposal sign(Header header) {
        return new Proposal(header, approvalKey(header.author()).sign(Proposal.signedBytes(header)));
    }

    /** Returns an approval that claims to come from {@code name} but is signed with the key of {@code signer}. */
    Approval approval(Proposal proposal, OrganizationId name, OrganizationId signer) {
        Header header = proposal.header();
        boolean reads = document.reads(name, header.section()) && !header.isWithheldFrom(name);
        ReviewScope basis = reads ? ReviewScope.CONTENT : ReviewScope.HEADER;
        byte[] bytes = Approval.signedBytes(document.version(), proposal.id(), name, basis, List.of());
        return new Approval(
                proposal.id(), name, basis, List.of(), approvalKey(signer).sign(bytes));
    }

    /** Returns the change with genuine approvals from the given organizations. */
    EndorsedChange approved(Proposal proposal, OrganizationId... approvers) {
        return new EndorsedChange(
                proposal,
                Stream.of(approvers).map(id -> approval(proposal, id, id)).toList(),
                List.of());
    }

    /** Returns random bytes that no member can decrypt. */
    Bytes garbage() {
        return Bytes.random(512);
    }

    /** Builds the next transaction of a lane from the given changes, without signing it. */
    Future<UnsignedTransaction> draft(int lane, List<EndorsedChange> changes) {
        String laneId = clients.consortium().lanes().get(lane);
        return clients.ledger().head(laneId).map(head -> {
            Transaction last = head.orElseThrow();
            // The numbers must be present. Their values are checked last, after the flaw that each attack tests.
            List<CardSequenceNumber> numbers = Collections.nCopies(
                    epoch.allows(ProtocolFeature.NUMBERS) ? changes.size() : 0, CardSequenceNumber.FIRST);
            Batch batch = new Batch(
                    document.version(),
                    lane,
                    seq(last) + 1,
                    last.id(),
                    1,
                    changes,
                    List.of(),
                    numbers,
                    Optional.empty());
            return transactions.draft(laneId, batch);
        });
    }

    private static long seq(Transaction last) {
        return last.operation() == Operation.CREATE
                ? 0
                : Batch.of(last.metadata()).seq();
    }

    /** Reads a committed change from the ledger, with all of its approvals and refusals. */
    Future<EndorsedChange> committed(String transaction, ChangeId change) {
        return clients.ledger()
                .find(transaction)
                .map(found -> Batch.of(found.orElseThrow().metadata()).changes().stream()
                        .filter(each -> each.id().equals(change))
                        .findFirst()
                        .orElseThrow());
    }
}
