package health.countersign.member.restriction;

import static health.countersign.member.InMemoryConsortium.NOW;
import static health.countersign.member.InMemoryConsortium.observation;
import static health.countersign.member.restriction.RestrictionFixtures.labeled;
import static health.countersign.member.restriction.RestrictionFixtures.naming;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Citation;
import health.countersign.domain.Digest;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.card.ChangeContentDecryptor;
import health.countersign.member.card.ChangeRedactor;
import health.countersign.member.card.ContentDecryptionResult;
import health.countersign.member.card.LateReaderMigration;
import health.countersign.member.card.PeerAttachmentAccessPolicy;
import health.countersign.member.citation.CitationProofIssuer;
import health.countersign.member.citation.CitedContentCache;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.keyrecovery.KeyExchangeFixture;
import health.countersign.member.report.CardProofBuilder;
import health.countersign.store.content.Content;
import health.countersign.store.content.RedactedContent;
import health.countersign.store.content.SectionKeyContentCipher;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what an organization gets of an entry that was shared, and labeled before the organization got the card. */
@Tag("campaign")
class LateReaderTest extends RestrictionTestBase {
    private static final Content.Entry SECRET = observation("secret", "final");
    private static final Content.Entry OTHER = observation("other", "final");

    @Test
    void readerByConsentStoresNoVersionAndStillGetsTheSectionKeys() {
        open(A, B);
        ProposalSubmitted first = write(A, SECRET);
        ProposalSubmitted second = write(A, observation("secret", "amended"));
        write(A, labeled("V", SECRET));
        write(A, OTHER);

        write(A, InMemoryConsortium.consent("active", CLINIC));
        exchangeKeys();

        assertThat(storedIds(CLINIC)).contains("other").doesNotContain("secret");
        assertThat(decryptable(CLINIC, first)).isEmpty();
        assertThat(decryptable(CLINIC, second)).isEmpty();
        assertThat(missing(CLINIC)).isEmpty();
        assertThat(storedIds(B)).contains("secret");
    }

    @Test
    void newPartyGetsProvesAndCitesTheOtherEntriesOfTheChange() {
        ProposalSubmitted mixed = shareAndLabel();

        write(A, handover(A, true, A, B, CLINIC));
        exchangeKeys();

        assertThat(member(CLINIC).names(card)).contains(OTHER.name());
        assertThat(decryptable(CLINIC, mixed)).containsExactly("other");
        assertThat(storedIds(CLINIC)).doesNotContain("secret");
        JsonNode proof = proof(CLINIC, mixed);
        assertThat(proof.path("leaves")).isEmpty();
        assertThat(proof.path("maskedLeaves").valueStream().limit(7)).allMatch(leaf -> leaf.size() == 1);
        assertThat(proof.at("/maskedLeaves/7")).isEqualTo(proof(A, mixed).at("/leaves/7"));
        LocalMember clinic = member(CLINIC).self();
        Citation citation = member(CLINIC)
                .read(session -> new CitationProofIssuer(clinic, session, new CitedContentCache(), NOW)
                        .cite(card, clinic.id(), FhirReference.of(OTHER.name()), Set.of(DisclosableField.CODE)));
        assertThat(citation.matches(mixed.proposal().header().commitment())).isTrue();
    }

    @Test
    void lateReaderPassesTheOtherEntriesOnWhenNobodyElseIsAvailable() throws Exception {
        Organization lab = consortium.newcomer("lab");
        ProposalSubmitted mixed = shareAndLabel();
        consortium.amend(members -> Stream.concat(members, Stream.of(lab)));
        write(A, handover(A, true, A, B, CLINIC));
        exchangeKeys();

        write(A, handover(A, true, A, CLINIC, "lab"));
        KeyExchangeFixture.exchange(List.of(member(CLINIC), member("lab")));

        assertThat(member("lab").names(card)).contains(OTHER.name());
        assertThat(decryptable("lab", mixed)).containsExactly("other");
        assertThat(missing("lab")).isEmpty();
    }

    @Test
    void lateReadersGetOnlyTheCurrentVersionOfALocationOnACardWithRestrictedEntries() throws Exception {
        Organization lab = consortium.newcomer("lab");
        consortium.amend(members -> Stream.concat(members, Stream.of(lab)));
        card = CardId.random();
        Content.Entry home = InMemoryConsortium.entry("Location", "home", "\"name\":\"Shelter\"");
        ProposalSubmitted opening =
                write(A, InMemoryConsortium.opening(card, parties(A, B), InMemoryConsortium.patient(), home));
        write(A, labeled("R", SECRET));
        write(A, InMemoryConsortium.entry("Location", "home", "\"status\":\"inactive\""));

        write(A, handover(A, false, A, B, CLINIC));
        exchangeKeys();
        write(A, handover(A, false, A, CLINIC, "lab"));
        KeyExchangeFixture.exchange(List.of(member(CLINIC), member("lab")));

        for (String reader : List.of(CLINIC, "lab")) {
            assertThat(decryptable(reader, opening)).containsExactly("p1");
            assertThat(member(reader).names(card)).contains("Patient/p1", home.name());
        }
    }

    @Test
    void redactedContentMustNotHideOrAlterAnotherEntry() {
        ProposalSubmitted mixed = shareAndLabel();
        write(A, handover(A, true, A, B, CLINIC));
        exchangeKeys();
        RedactedContent honest = redact(mixed, SECRET::equals);
        RedactedContent.Part altered = new RedactedContent.Part(
                Optional.of(observation("other", "cancelled")),
                honest.parts().get(1).leaves());

        assertThat(accepts(mixed, honest.bytes())).isTrue();
        assertThat(accepts(mixed, redact(mixed, OTHER::equals).bytes())).isFalse();
        assertThat(accepts(mixed, redact(mixed, any -> true).bytes())).isFalse();
        assertThat(accepts(mixed, new RedactedContent(List.of(honest.parts().get(0), altered)).bytes()))
                .isFalse();
        assertThat(accepts(mixed, Arrays.copyOf(honest.bytes(), 40))).isFalse();
    }

    @Test
    void fullyMaskedChangeIsNotRequestedAgainAtTheNextHandover() {
        open(A, B);
        write(A, SECRET);
        write(A, labeled("R", SECRET));
        write(A, handover(A, true, A, B, CLINIC));
        exchangeKeys();

        write(A, handover(A, true, A, B, CLINIC, INSURER));

        assertThat(missing(CLINIC)).isEmpty();
    }

    @Test
    void readerOfTheLowerLevelGetsNoVersionOfAnEntryThatWasRaised() {
        open(A, B);
        write(A, labeled("R", SECRET));
        write(A, labeled("V", SECRET));
        write(A, labeled("R", OTHER));

        write(A, naming("active", CLINIC, "R"));
        exchangeKeys();
        exchangeKeys();

        assertThat(storedIds(CLINIC)).contains("other").doesNotContain("secret");
        assertThat(missing(CLINIC)).isEmpty();
    }

    @Test
    void lateReaderGetsAllVersionsAfterTheLabelIsRemoved() {
        ProposalSubmitted mixed = shareAndLabel();
        write(A, observation("secret", "amended"));

        write(A, handover(A, true, A, B, CLINIC));
        exchangeKeys();

        assertThat(decryptable(CLINIC, mixed)).containsExactly("secret", "other");
    }

    @Test
    void holderRefusesTheFileOfAWithheldEntryOnlyToLateReaders() {
        open(A, B);
        Digest file = Digest.of("scan".getBytes(UTF_8));
        Content.Entry scan = InMemoryConsortium.entry("Media", "scan", """
                "status":"completed","subject":{"reference":"Patient/p1"},"content":{"_data":{"extension":[
                {"url":"https://countersign.health/attachment","valueString":"4 %s %s %s"}]}}
                """.formatted(file, file, file));
        consortium.proposeAndCommit(A, update(A, scan));
        consortium.proposeAndCommit(A, update(A, labeled("R", scan)));
        write(A, handover(A, true, A, B, CLINIC));

        List<String> readers = member(A)
                .read(session -> Stream.of(B, CLINIC)
                        .filter(reader -> new PeerAttachmentAccessPolicy(
                                        member(A).self(), session)
                                .mayFetch(new OrganizationId(reader), file, NOW))
                        .toList());

        assertThat(readers).containsExactly(B);
    }

    @Test
    void upgradeRemovesOnlyVersionsThatWereLabeledBeforeTheyWereGranted() {
        ProposalSubmitted mixed = shareAndLabel();
        write(A, handover(A, true, A, B, CLINIC));
        // Release 0.4.0 did not consider restricted changes when it stored a recovered change.
        member(CLINIC).run(session -> session.update("UPDATE restricted_entries SET touch = 'x' || touch"));
        exchangeKeys();
        member(CLINIC).run(session -> session.update("UPDATE restricted_entries SET touch = substr(touch, 2)"));
        write(A, labeled("R", OTHER));
        assertThat(storedIds(CLINIC)).contains("secret", "other");

        boolean deleted = member(CLINIC)
                .write(session -> new LateReaderMigration(member(CLINIC).self(), session, NOW).deleteOnce());

        assertThat(deleted).isTrue();
        assertThat(storedIds(CLINIC)).contains("other").doesNotContain("secret");
        assertThat(decryptable(CLINIC, mixed)).containsExactly("other");
    }

    /** Shares two entries in the change that starts the medical section, and then labels the first one. */
    private ProposalSubmitted shareAndLabel() {
        open(A, B);
        ProposalSubmitted mixed = write(A, InMemoryConsortium.change(card, SECRET, OTHER));
        write(A, labeled("V", SECRET));
        return mixed;
    }

    private List<String> storedIds(String organization) {
        return member(organization).read(session -> session.list("SELECT id FROM entries", row -> row.getString(1)));
    }

    private ContentDecryptionResult decrypt(String organization, ProposalSubmitted change) {
        return member(organization)
                .read(session -> new ChangeContentDecryptor(member(organization).self(), session)
                        .read(
                                change.proposal().header(),
                                new ProposalTable(session)
                                        .find(change.proposal().id())
                                        .flatMap(StoredProposal::ciphertext)));
    }

    /** Returns the ids of the entries that an organization can decrypt from the ciphertext that it stores. */
    private List<String> decryptable(String organization, ProposalSubmitted change) {
        return decrypt(organization, change).merkleTree().orElseThrow().entries().stream()
                .flatMap(Optional::stream)
                .map(Content.Entry::id)
                .toList();
    }

    private RedactedContent redact(ProposalSubmitted change, Predicate<Content.Entry> masks) {
        return decrypt(A, change).merkleTree().orElseThrow().redact(masks);
    }

    private boolean accepts(ProposalSubmitted change, byte[] plain) {
        Header header = change.proposal().header();
        byte[] key = decrypt(A, change).opened().orElseThrow().keys().contentKey(Optional.empty());
        return member(CLINIC)
                .read(session -> new ChangeRedactor(member(CLINIC).self(), session, NOW)
                        .accepts(header, SectionKeyContentCipher.encrypt(key, header, plain)));
    }

    private JsonNode proof(String organization, ProposalSubmitted change) {
        InMemoryConsortium.MemberNode node = member(organization);
        return node.read(session -> new CardProofBuilder(node.self(), session, node.staffAccess(session))
                .single(card, change.proposal().id())
                .changes()
                .get(0)
                .tree());
    }

    private List<MissingContentTable.MissingContent> missing(String organization) {
        return member(organization).read(session -> new MissingContentTable(session).of(card));
    }
}
