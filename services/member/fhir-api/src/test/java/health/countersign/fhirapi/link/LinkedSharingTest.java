package health.countersign.fhirapi.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.card.ConsentAccessEvaluator;
import health.countersign.member.emergency.EmergencyAccessGrant;
import health.countersign.member.link.ConsentCopyPlanner;
import health.countersign.member.link.LinkedCardPartyChangePropagator;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.Content;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.SamePatientDecision;
import health.countersign.store.ledger.LockedCardFinder;
import health.countersign.store.ledger.PartialCardTable;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that consents, emergency access and changes of parties apply to all linked cards of a patient. */
@Tag("campaign")
class LinkedSharingTest extends LinkedCardsFixture {
    private static final OrganizationId READER = new OrganizationId(CLINIC);

    private CardId first;
    private CardId second;

    @BeforeEach
    void linkTwoCards() {
        first = open(parties(A, B), ILSE);
        second = open(parties(A, B, "insurer"), ILSE);
        link(A, first, second);
    }

    /**
     * Makes both hospitals and the clinic copy Consents between the linked cards, in three rounds.
     * Returns the number of changes that they wrote.
     */
    private int copyConsents(CardId... cards) {
        int changes = 0;
        for (int round = 0; round < 3; round++) {
            for (String organization : List.of(A, B, CLINIC)) {
                changes += Stream.of(cards)
                        .mapToInt(card -> copyConsents(organization, card))
                        .sum();
            }
        }
        return changes;
    }

    private int copyConsents(String organization, CardId card) {
        List<Submission> missing = read(
                organization,
                session -> new ConsentCopyPlanner(self(organization), session)
                        .requiredChanges(card, InMemoryConsortium.NOW));
        missing.forEach(change -> writeApproved(organization, change));
        return missing.size();
    }

    private Set<OrganizationId> readers(CardId card) {
        return read(
                B,
                session -> new ConsentAccessEvaluator(self(B), session, card)
                        .permitted(InMemoryConsortium.NOW)
                        .keySet());
    }

    private ObjectNode consentOn(CardId card) {
        return read(A, session -> (ObjectNode) FhirJsonCodec.read(
                new EntryTable(session).current(card, "Consent").get(0).body()));
    }

    private void consentAndCopy() {
        writeApproved(A, InMemoryConsortium.change(first, InMemoryConsortium.consent("active", CLINIC)));
        assertThat(copyConsents(first, second)).isEqualTo(1);
        assertThat(readers(second)).containsExactly(READER);
    }

    @Test
    void anEmergencyOpensEveryLinkedCardForTheSameTime() {
        writeApproved(
                B, new EmergencyAccessGrant(READER, "unresponsive", InMemoryConsortium.NOW).submission(first, "p1"));

        assertThat(copyConsents(first)).isEqualTo(1);

        assertThat(readers(second)).containsExactly(READER);
        assertThat(consentOn(second).get("provision"))
                .isEqualTo(consentOn(first).get("provision"));
    }

    @Test
    void endingTheCopyOfAnEmergencyLocksEveryLinkedCard() {
        writeApproved(
                B, new EmergencyAccessGrant(READER, "unresponsive", InMemoryConsortium.NOW).submission(first, "p1"));
        copyConsents(first);
        assertThat(lockedAtReader()).isEmpty();

        ObjectNode ended = consentOn(second).put("status", "inactive");
        update(A, second, new Content.Entry("Consent", ended.get("id").asText(), Bytes.of(FhirJsonCodec.bytes(ended))));
        copyConsents(first, second);

        assertThat(lockedAtReader()).containsExactlyInAnyOrder(first, second);
    }

    private Set<CardId> lockedAtReader() {
        return read(CLINIC, session -> new LockedCardFinder(session, READER, InMemoryConsortium.NOW).all());
    }

    @Test
    void endingAConsentClosesLinkedCardsBeforeItsCopyIsUpdated() {
        consentAndCopy();

        update(B, first, InMemoryConsortium.consent("inactive", CLINIC));

        assertThat(readers(second)).isEmpty();
        assertThat(copyConsents(first)).isEqualTo(1);
        assertThat(consentOn(second).path("status").asText()).isEqualTo("inactive");
        assertThat(this.<List<PartialCardTable.Cause>>read(CLINIC, session -> new PartialCardTable(session).of(second)))
                .as("the reader learns that the copy has ended")
                .contains(PartialCardTable.Cause.NO_LONGER_READER);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void endingACopyEndsItsOriginalWhichCanBeGivenAgain(boolean keepsExtension) {
        consentAndCopy();
        ObjectNode ended = consentOn(second).put("status", "inactive").without(keepsExtension ? "" : "extension");

        update(
                B,
                second,
                new Content.Entry("Consent", ended.path("id").asText(), Bytes.of(FhirJsonCodec.bytes(ended))));
        copyConsents(second);
        assertThat(List.of(readers(first), readers(second))).containsOnly(Set.of());

        update(B, first, InMemoryConsortium.consent("active", CLINIC));
        copyConsents(first);
        assertThat(List.of(readers(first), readers(second))).containsOnly(Set.of(READER));
    }

    @Test
    void namingIsCopiedByAPartyThatItDoesNotNameAndEndsWhenNobodyCanUpdateIt() {
        CardId original = open(parties(A, B, CLINIC), TOBIAS);
        CardId linked = open(parties(A, B), TOBIAS);
        link(A, original, linked);

        writeApproved(CLINIC, InMemoryConsortium.change(original, RestrictionFixtures.naming("active", A, "V")));
        assertThat(copyConsents(original, linked)).isEqualTo(1);
        assertThat(named(linked, Confidentiality.VERY_RESTRICTED)).containsExactly(new OrganizationId(A));

        Handover withoutB = new Handover(parties(A, CLINIC).listed().orElseThrow(), true);
        writeApproved(CLINIC, CardHandoverRequestParser.submission(self(CLINIC), original, "", withoutB));
        update(CLINIC, original, RestrictionFixtures.naming("active", A, "R"));

        assertThat(copyConsents(original, linked)).isEqualTo(1);
        assertThat(named(linked, Confidentiality.VERY_RESTRICTED)).isEmpty();
        assertThat(named(original, Confidentiality.RESTRICTED)).containsExactly(new OrganizationId(A));
    }

    private Set<OrganizationId> named(CardId card, Confidentiality level) {
        return read(
                A,
                session -> new ConsentAccessEvaluator(self(A), session, card)
                        .named(level, InMemoryConsortium.NOW)
                        .keySet());
    }

    @Test
    void unlinkingEndsTheCopyButNotTheOriginalAndLinkingAgainRenewsIt() {
        consentAndCopy();

        decide(B, first, second, SamePatientDecision.DIFFERENT);
        assertThat(readers(second)).isEmpty();
        copyConsents(first, second);
        assertThat(consentOn(second).path("status").asText()).isEqualTo("inactive");

        decide(B, first, second, SamePatientDecision.SAME);
        copyConsents(first, second);
        assertThat(List.of(readers(first), readers(second))).containsOnly(Set.of(READER));
    }

    @Test
    void nothingIsSharedAcrossAnUnconfirmedLinkOrByAConsentThatIsNotEnforced() {
        CardId stranger = open(parties(A, B), TOBIAS);
        link(A, first, stranger);
        writeApproved(A, InMemoryConsortium.change(second, InMemoryConsortium.consent("draft", CLINIC)));
        assertThat(copyConsents(first, second, stranger)).isZero();

        update(A, second, InMemoryConsortium.consent("active", CLINIC));
        copyConsents(first, second, stranger);

        assertThat(readers(first)).containsExactly(READER);
        assertThat(readers(stranger)).isEmpty();
        assertThat(linkedHandovers("['clinic','hospital-a']"))
                .extracting(Submission::card)
                .containsExactly(second);
    }

    @Test
    void nothingIsSharedAcrossAContradictoryLinkFromBeforeTheUpgrade() {
        CardId stranger = open(parties(A, B), TOBIAS);
        link(A, first, stranger);
        migrateAgain(A, B);
        writeApproved(A, InMemoryConsortium.change(first, InMemoryConsortium.consent("active", CLINIC)));

        copyConsents(first, second, stranger);

        assertThat(readers(second)).containsExactly(READER);
        assertThat(readers(stranger)).isEmpty();
        assertThat(linkedHandovers("['clinic','hospital-a']"))
                .extracting(Submission::card)
                .containsExactly(second);
    }

    @Test
    void aHandoverAddsAndRemovesTheSamePartiesOnLinkedCardsAndKeepsTheirOtherParties() {
        List<Submission> linked = linkedHandovers("['clinic','hospital-a']");

        assertThat(linked)
                .singleElement()
                .satisfies(change -> assertThat(change.handover())
                        .contains(new Handover(
                                parties(CLINIC, A, "insurer").listed().orElseThrow(), true)));
        writeApproved(A, linked.get(0));
    }

    private List<Submission> linkedHandovers(String parties) {
        byte[] body = "{'parties':%s,'history':true}"
                .formatted(parties)
                .replace('\'', '"')
                .getBytes(UTF_8);
        return read(
                A,
                session -> new LinkedCardPartyChangePropagator(self(A), session)
                        .of(CardHandoverRequestParser.read(self(A), first, body)));
    }
}
