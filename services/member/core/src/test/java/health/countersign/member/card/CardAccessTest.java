package health.countersign.member.card;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.observation;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.ReviewResponse;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.store.content.AttachmentReference;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which organizations get a card's files and keys as its parties and Consents change. */
class CardAccessTest extends InMemoryConsortiumTestBase {
    private static final String AUTHOR = "hospital-a";
    private static final String PARTY = "hospital-b";
    private static final String OUTSIDER = "clinic";

    private final CardId card = CardId.random();
    private final Digest file = Digest.of(new byte[] {1});

    @BeforeEach
    void openCardWithAFile() {
        Parties parties = Parties.of(
                Stream.of(AUTHOR, PARTY, "insurer").map(OrganizationId::new).toList());
        consortium.write(AUTHOR, InMemoryConsortium.opening(card, parties, InMemoryConsortium.patient()));
        AttachmentReference scan = new AttachmentReference(1, file, file, Bytes.of(new byte[32]));
        String fields = "\"status\":\"completed\",\"subject\":{\"reference\":\"Patient/p1\"},\"content\":{%s}";
        consortium.write(
                AUTHOR, change(card, InMemoryConsortium.entry("Media", "scan", fields.formatted(scan.field("data")))));
    }

    @Test
    void servesAFileOnlyToPartiesThatReadItsSection() {
        assertThat(fileReaders()).containsExactly(AUTHOR, PARTY);
    }

    @Test
    void servesAFileToAReaderByConsentUntilTheConsentEnds() {
        consortium.write(AUTHOR, change(card, InMemoryConsortium.consent("active", OUTSIDER)));
        assertThat(fileReaders()).contains(OUTSIDER);

        consortium.write(AUTHOR, change(card, InMemoryConsortium.consent("inactive", OUTSIDER)));
        assertThat(fileReaders()).containsExactly(AUTHOR, PARTY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void servesAnOldFileToANewPartyOnlyWithTheHistoryAndNeverToAFormerParty(boolean history) {
        String body = "{\"history\":%s,\"parties\":[\"%s\",\"%s\"]}".formatted(history, OUTSIDER, AUTHOR);
        consortium.write(AUTHOR, CardHandoverRequestParser.read(hospital.self(), card, body.getBytes(UTF_8)));

        assertThat(fileReaders()).isEqualTo(history ? List.of(OUTSIDER, AUTHOR) : List.of(AUTHOR));
    }

    @Test
    void cardStaysWritableAfterAnEarlierVersionSharedItByAResearchConsent() {
        consortium.write(AUTHOR, change(card, InMemoryConsortium.consent("active", OUTSIDER)));
        ProposalSubmitted ofEarlierVersion = hospital.sign(change(card, observation("shared", "final")));
        Stream.of(AUTHOR, PARTY).map(consortium::member).forEach(CardAccessTest::storeAsResearchConsent);

        assertThat(consortium.deliver(ofEarlierVersion).get(PARTY))
                .isInstanceOfSatisfying(
                        ReviewResponse.Refusal.class,
                        refusal -> assertThat(refusal.reasons())
                                .containsExactly(MandatoryRefusalReason.CONSENT_MISSING.finding()));
        ProposalSubmitted next = consortium.member(PARTY).sign(change(card, observation("later", "final")));

        assertThat(next.proposal().header().readers()).isEmpty();
        assertThat(next.wraps()).extracting(wrap -> wrap.reader().value()).containsOnly(AUTHOR, PARTY);
        assertThat(consortium.deliver(next).get(AUTHOR)).isInstanceOf(ReviewResponse.Approval.class);
        assertThat(fileReaders()).containsExactly(AUTHOR, PARTY);
    }

    /**
     * Simulates a research Consent that an earlier release stored, by editing {@code Consent.scope} in the database.
     * Earlier releases ignored the scope, so they granted read access to the card even if a Consent covered only
     * research.
     */
    private static void storeAsResearchConsent(InMemoryConsortium.MemberNode node) {
        String privacy =
                new String(InMemoryConsortium.consent("active", OUTSIDER).body().array(), UTF_8);
        byte[] research = privacy.replace("patient-privacy", "research").getBytes(UTF_8);
        node.run(session -> session.update("UPDATE entries SET body = ? WHERE type = ?", research, "Consent"));
    }

    private List<String> fileReaders() {
        return hospital.read(session -> hospital.self().epoch().members().stream()
                .filter(member -> new PeerAttachmentAccessPolicy(hospital.self(), session)
                        .mayFetch(member, file, InMemoryConsortium.NOW))
                .map(OrganizationId::value)
                .sorted()
                .toList());
    }
}
