package health.countersign.member.restriction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.BatchValidator;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ContentReference;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Handover;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.RestrictedAudience;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortium.MemberNode;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.card.ChangeContentDecryptor;
import health.countersign.member.card.ChangeKeyFinder;
import health.countersign.member.card.ContentDecryptionResult;
import health.countersign.member.keyrecovery.KeyExchangeFixture;
import health.countersign.member.reviewer.ProposalIntegrityProbe;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.content.Content;
import health.countersign.store.content.SectionKeyContentCipher;
import health.countersign.store.entry.EntryTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;

/** The steps that the tests of restrictions and of restricted entries share. */
public abstract class RestrictionTestBase extends InMemoryConsortiumTestBase {

    public static final String A = "hospital-a";
    public static final String B = "hospital-b";
    protected static final String CLINIC = "clinic";
    public static final String INSURER = "insurer";

    protected CardId card;

    /** Creates the card. */
    protected void open(String... parties) {
        card = CardId.random();
        write(A, InMemoryConsortium.opening(card, parties(parties), InMemoryConsortium.patient()));
    }

    public static Parties parties(String... members) {
        return Parties.of(Stream.of(members).map(OrganizationId::new).toList());
    }

    public MemberNode member(String organization) {
        return consortium.member(organization);
    }

    /** Returns a submission that writes an entry on top of the version that the author has. */
    public Submission update(String author, Content.Entry entry) {
        Optional<ChangeId> base = member(author)
                .read(session -> new EntryTable(session).current(card, Optional.of(entry.type()), entry.id()))
                .map(EntryTable.EntryVersion::change);
        return InMemoryConsortium.change(card, Map.of(entry.name(), base), entry);
    }

    protected ProposalSubmitted write(String author, Content.Entry entry) {
        return write(author, update(author, entry));
    }

    /** Commits a change after checking that it is intact, that someone approves it, and that nobody refuses it. */
    protected ProposalSubmitted write(String author, Submission submission) {
        ProposalSubmitted change = member(author).sign(submission);
        assertThat(ProposalIntegrityProbe.violation(member(author).self(), change))
                .isEmpty();
        BatchValidator validator =
                new BatchValidator(member(A).self().epoch(), member(A).self().signatures());
        assertThat(consortium.deliver(change).values())
                .isNotEmpty()
                .allMatch(ReviewResponse.Approval.class::isInstance)
                .allMatch(response ->
                        validator.isValidResponse(response, change.proposal().header()));
        consortium.commit(change);
        return change;
    }

    protected Submission handover(String author, boolean history, String... parties) {
        return CardHandoverRequestParser.submission(
                member(author).self(),
                card,
                "",
                new Handover(parties(parties).listed().orElseThrow(), history));
    }

    protected void exchangeKeys() {
        KeyExchangeFixture.exchange(
                Stream.of(A, B, CLINIC, INSURER).map(this::member).toList());
    }

    protected void assertRejected(String author, Submission submission, String code) {
        assertThatExceptionOfType(CompletionException.class)
                .isThrownBy(() -> member(author).sign(submission))
                .havingCause()
                .isInstanceOfSatisfying(
                        ProblemException.class,
                        problem -> assertThat(problem.problem().code()).isEqualTo(code));
    }

    /** Returns the codes with which a reviewer refuses a change. */
    protected List<String> refusal(String reviewer, ProposalSubmitted change) {
        return member(reviewer)
                .receive(change)
                .orElseThrow()
                .fold(approval -> List.<ReviewFinding>of(), ReviewResponse.Refusal::reasons)
                .stream()
                .map(ReviewFinding::code)
                .toList();
    }

    /** Returns whether an organization can decrypt a change from Kafka with any of the keys that it has stored. */
    protected boolean canDecrypt(String organization, ProposalSubmitted change) {
        return member(organization).read(session -> {
            List<Optional<Bytes>> restricted = new ArrayList<>(
                    session.list("SELECT secret FROM restricted_keys", row -> Optional.of(Bytes.of(row.getBytes(1)))));
            restricted.add(Optional.empty());
            List<SectionKeySet> stored = session.list(
                    "SELECT index_key, section_key FROM section_keys",
                    row -> new SectionKeySet(Bytes.of(row.getBytes(1)), Bytes.of(row.getBytes(2))));
            return Stream.concat(
                            stored.stream(),
                            new ChangeKeyFinder(member(organization).self(), session)
                                    .keysOf(change.proposal().header()).stream())
                    .flatMap(keys -> restricted.stream().map(keys::contentKey))
                    .anyMatch(key -> SectionKeyContentCipher.decrypt(
                                    key, change.proposal().header(), change.ciphertext())
                            .isPresent());
        });
    }

    /** Signs a restricted change again with other members in its audience, as a dishonest author could. */
    ProposalSubmitted withAudience(String author, ProposalSubmitted honest, String... members) {
        RestrictedAudience audience = honest.proposal().header().audience().orElseThrow();
        Map<String, Object> forged = Map.of(
                "level", audience.level().code(),
                "members", List.of(members),
                "key", audience.key().hex(),
                "index", audience.index().hex());
        return member(author).resign(honest, Map.of("audience", forged));
    }

    /** Encrypts and signs the content of a change under another header, as a dishonest author could. */
    protected ProposalSubmitted forge(
            String author, ProposalSubmitted honest, Header draft, Optional<Bytes> restrictedKey) {
        ContentDecryptionResult.Opened opened = member(author)
                .read(session -> new ChangeContentDecryptor(member(author).self(), session)
                        .read(honest.proposal().header(), Optional.of(honest.ciphertext())))
                .opened()
                .orElseThrow();
        Bytes ciphertext = SectionKeyContentCipher.encrypt(
                opened.keys().contentKey(restrictedKey), draft, opened.content().bytes());
        Header header = draft.withContent(
                new ContentReference(ciphertext.digest(), draft.content().key()));
        return new ProposalSubmitted(
                new Proposal(header, member(author).keys().approval().sign(Proposal.signedBytes(header))),
                ciphertext,
                honest.wraps());
    }
}
