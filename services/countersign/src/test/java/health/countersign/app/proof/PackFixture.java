package health.countersign.app.proof;

import static health.countersign.ledger.LedgerConsortiumFixture.BILLING;
import static health.countersign.ledger.LedgerConsortiumFixture.CLINIC;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_A;
import static health.countersign.ledger.LedgerConsortiumFixture.HOSPITAL_B;
import static health.countersign.ledger.LedgerConsortiumFixture.INSURER;

import health.countersign.domain.Batch;
import health.countersign.domain.Bytes;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ContentReference;
import health.countersign.domain.Digest;
import health.countersign.domain.EndorsedChange;
import health.countersign.domain.Header;
import health.countersign.domain.HeaderExtensions;
import health.countersign.domain.KeyId;
import health.countersign.domain.Nonce;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse.Approval;
import health.countersign.domain.ReviewResponse.Refusal;
import health.countersign.domain.ReviewScope;
import health.countersign.domain.Section;
import health.countersign.domain.Touch;
import health.countersign.domain.TouchKey;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.ledger.Transaction;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A test consortium with one card and three changes to that card, generated from one random seed. The fixture exposes
 * the keys of all members, so that tests can forge data.
 */
public final class PackFixture {
    public static final int LANE = 1;
    private static final int ENTRY_LEAVES = 7;

    public final LedgerConsortiumFixture members;
    private final Parties parties;
    final CardId card;
    final DisclosedContent openingContent;
    final DisclosedContent firstContent;
    final DisclosedContent secondContent;
    public final EndorsedChange opening;
    public final EndorsedChange first;
    public final EndorsedChange second;
    private final Random random;
    private final Map<ChangeId, DisclosedContent> contents = new HashMap<>();

    public PackFixture(String name, long seed) {
        this(new LedgerConsortiumFixture(name), Parties.ALL, seed);
    }

    /** Creates a fixture whose card has the given parties. */
    PackFixture(LedgerConsortiumFixture members, Parties parties, long seed) {
        this.random = new Random(seed);
        this.members = members;
        this.parties = parties;
        card = card(LANE);
        opening = endorsed(opening(card));
        first = endorsed(correction("Patient/1", null));
        second = endorsed(correction("Patient/1", first.id()));
        openingContent = contents.get(opening.id());
        firstContent = contents.get(first.id());
        secondContent = contents.get(second.id());
    }

    CardId card(int lane) {
        CardId id = new CardId(new UUID(random.nextLong(), random.nextLong()).toString());
        return id.lane(LedgerConsortiumFixture.LANES) == lane ? id : card(lane);
    }

    // ---- valid and flawed changes ----

    Header opening(CardId cardId) {
        List<Touch> touches = new ArrayList<>(List.of(
                new Touch(TouchKey.structural(cardId, TouchKey.CARD), Optional.empty()),
                new Touch(TouchKey.structural(cardId, TouchKey.keys(Section.IDENTITY)), Optional.empty())));
        touches.sort((a, b) -> a.key().compareTo(b.key()));
        return header(cardId, touches, List.of());
    }

    Header correction(String entry, ChangeId base) {
        Touch touch = new Touch(TouchKey.of(new byte[32], entry), Optional.ofNullable(base));
        return header(card, List.of(touch), List.of(opening.id()));
    }

    /** Returns the header of the first change of the medical section. */
    Header medicalStart() {
        Touch keys = new Touch(TouchKey.structural(card, TouchKey.keys(Section.MEDICAL)), Optional.empty());
        return header(Section.MEDICAL, card, List.of(keys), List.of(opening.id()));
    }

    Header header(CardId cardId, List<Touch> touches, List<ChangeId> requires) {
        return header(Section.IDENTITY, cardId, touches, requires);
    }

    private Header header(Section section, CardId cardId, List<Touch> touches, List<ChangeId> requires) {
        return header(section, cardId, touches, requires, leaves(1 + random.nextInt(3)));
    }

    /** Returns an approved change that writes FHIR resources. Each is given as its "Type/id" and its JSON. */
    EndorsedChange write(CardId cardId, String... namesAndResources) {
        List<DisclosedContent.Leaf> leaves = new ArrayList<>();
        for (int i = 0; i < namesAndResources.length; i += 2) {
            String[] name = namesAndResources[i].split("/", -1);
            Stream.of(namesAndResources[i + 1], name[0], name[1], "", "", "", "")
                    .map(value -> Bytes.of(value.getBytes(StandardCharsets.UTF_8)))
                    .forEach(value -> leaves.add(new DisclosedContent.Leaf(Bytes.of(bytes(32)), value)));
        }
        Touch touch = new Touch(TouchKey.of(bytes(32), namesAndResources[0]), Optional.empty());
        return endorsed(header(Section.IDENTITY, cardId, List.of(touch), List.of(), leaves));
    }

    DisclosedContent contentOf(EndorsedChange change) {
        return contents.get(change.id());
    }

    private Header header(
            Section section,
            CardId cardId,
            List<Touch> touches,
            List<ChangeId> requires,
            List<DisclosedContent.Leaf> leaves) {
        Digest commitment = new DisclosedContent(new ChangeId("0".repeat(64)), leaves).commitment();
        Header header = new Header(
                members.consortium().document().version(),
                cardId,
                section,
                HOSPITAL_A,
                parties,
                touches,
                requires,
                commitment,
                new ContentReference(Digest.of(bytes(8)), KeyId.of(bytes(32))),
                members.consortium()
                        .document()
                        .terms(section)
                        .orElseThrow()
                        .policy()
                        .text(),
                Instant.ofEpochMilli(1_767_225_600_000L),
                Nonce.of(bytes(16)),
                HeaderExtensions.NONE);
        contents.put(ChangeId.of(header), new DisclosedContent(ChangeId.of(header), leaves));
        return header;
    }

    private List<DisclosedContent.Leaf> leaves(int entries) {
        List<DisclosedContent.Leaf> leaves = new ArrayList<>();
        for (int i = 0; i < entries * ENTRY_LEAVES; i++) {
            leaves.add(new DisclosedContent.Leaf(Bytes.of(bytes(32)), Bytes.of(bytes(random.nextInt(40)))));
        }
        return leaves;
    }

    byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    EndorsedChange endorsed(Header header) {
        Proposal proposal = proposal(header, HOSPITAL_A);
        List<Approval> approvals = Stream.of(CLINIC, INSURER)
                .filter(parties::isListedOrHasNoList)
                .map(each -> approval(proposal, each, each))
                .toList();
        return new EndorsedChange(proposal, approvals, List.of());
    }

    Proposal proposal(Header header, OrganizationId signer) {
        return new Proposal(header, members.key(signer, "approval").sign(Proposal.signedBytes(header)));
    }

    /** Returns an approval that claims to come from {@code name} but is signed with the key of {@code signer}. */
    Approval approval(Proposal proposal, OrganizationId name, OrganizationId signer) {
        Header header = proposal.header();
        ReviewScope basis = members.consortium().document().reads(name, header.section())
                ? ReviewScope.CONTENT
                : ReviewScope.HEADER;
        byte[] bytes = Approval.signedBytes(header.consortium(), proposal.id(), name, basis, List.of());
        return new Approval(
                proposal.id(),
                name,
                basis,
                List.of(),
                members.key(signer, "approval").sign(bytes));
    }

    /** Returns an organization's refusal with a single reason. */
    Refusal refusal(ChangeId change, OrganizationId name) {
        List<ReviewFinding> reasons = List.of(ReviewFinding.of("amount-differs"));
        byte[] bytes = Refusal.signedBytes(members.consortium().document().version(), change, name, reasons);
        return new Refusal(change, name, reasons, members.key(name, "approval").sign(bytes));
    }

    // ---- lanes and packs ----

    /**
     * Returns the transactions of a lane that has one sealed batch for each given change. Even invalid changes are
     * sealed, as if the three members who sign batches were dishonest.
     */
    public List<Transaction> sealed(EndorsedChange... changes) {
        List<Transaction> chain = new ArrayList<>(List.of(members.genesis(LANE)));
        for (EndorsedChange change : changes) {
            chain.add(next(chain, change));
        }
        return chain;
    }

    /**
     * Returns a sealed transaction that adds the given change to the lane.
     *
     * @param late reviewers' refusals of changes in earlier batches, to be recorded in this transaction
     */
    Transaction next(List<Transaction> chain, EndorsedChange change, Refusal... late) {
        String head = chain.get(chain.size() - 1).id();
        Batch batch = new Batch(
                members.consortium().document().version(), LANE, chain.size(), head, 1, List.of(change), List.of(late));
        return members.seal(
                members.transactions().draft(members.consortium().lanes().get(LANE), batch),
                BILLING,
                HOSPITAL_B,
                INSURER);
    }

    /**
     * Returns the files of a pack that contains the given transactions and the given contents of changes. The
     * transactions are placed in the lane that the test card belongs to.
     */
    InMemoryPackEditor pack(List<Transaction> chain, DisclosedContent... disclosed) {
        InMemoryPackEditor files = new InMemoryPackEditor();
        files.put("consortium.json", CanonicalJson.bytes(members.consortium().tree()));
        for (int lane = 0; lane < LedgerConsortiumFixture.LANES; lane++) {
            List<Transaction> transactions = lane == LANE ? chain : List.of(members.genesis(lane));
            files.putLines(
                    "lanes/%d.jsonl".formatted(lane),
                    transactions.stream().map(Transaction::bytes).toList());
        }
        files.putLines(
                "cards/%s.jsonl".formatted(card),
                List.of(disclosed).stream()
                        .map(content -> CanonicalJson.bytes(content.tree()))
                        .toList());
        return files.describe();
    }

    InMemoryPackEditor validPack() {
        return pack(sealed(opening, first, second), openingContent, firstContent, secondContent);
    }
}
