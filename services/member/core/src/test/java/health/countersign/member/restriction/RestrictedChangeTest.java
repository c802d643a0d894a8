package health.countersign.member.restriction;

import static health.countersign.member.InMemoryConsortium.NOW;
import static health.countersign.member.InMemoryConsortium.observation;
import static health.countersign.member.restriction.RestrictionFixtures.exclusion;
import static health.countersign.member.restriction.RestrictionFixtures.labeled;
import static health.countersign.member.restriction.RestrictionFixtures.naming;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.ReviewScope;
import health.countersign.domain.TouchKey;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.reviewer.ProposalIntegrityProbe;
import health.countersign.member.reviewer.RestrictionCheck;
import health.countersign.store.content.Content;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.proposal.AutoResubmissionTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests who can read, approve and replace the entries that are labeled restricted. */
@Tag("campaign")
class RestrictedChangeTest extends RestrictionTestBase {

    private static final Content.Entry NOTE = labeled("R", observation("note", "final"));

    @Test
    void onlyAuthorReadsAndOthersApproveHeader() {
        open(A, B, INSURER);
        ProposalSubmitted change = member(A).sign(update(A, NOTE));

        assertThat(consortium.deliver(change).values())
                .hasSize(2)
                .allMatch(response ->
                        response.fold(approval -> approval.basis() == ReviewScope.HEADER, refusal -> false));
        consortium.commit(change);
        exchangeKeys();

        assertThat(member(A).names(card)).contains(NOTE.name());
        assertThat(canDecrypt(A, change)).isTrue();
        assertThat(canDecrypt(B, change)).isFalse();
        assertThat(isWithheld(A)).isFalse();
        assertThat(isWithheld(B)).isTrue();
        assertThat(missing(B)).isEmpty();
    }

    @Test
    void sectionThatRestrictedChangeStartedIsWritableByOthers() {
        open(A, B);
        ProposalSubmitted restricted = write(A, NOTE);
        ProposalSubmitted ordinary = write(B, observation("o1", "final"));

        assertThat(restricted.proposal().header().startsSection()).isTrue();
        assertThat(ordinary.proposal().header().createsKeys()).isFalse();
        assertThat(member(A).names(card)).contains("Observation/o1");
    }

    @Test
    void newPartyRecoversSectionKeysOfRestrictedChangeButNotItsContent() {
        open(A, B);
        ProposalSubmitted restricted = write(A, NOTE);
        write(A, observation("o1", "final"));

        write(A, handover(A, true, A, B, CLINIC));
        exchangeKeys();

        assertThat(member(CLINIC).names(card)).contains("Observation/o1").doesNotContain(NOTE.name());
        assertThat(canDecrypt(CLINIC, restricted)).isFalse();
        assertThat(missing(CLINIC)).isEmpty();
    }

    @Test
    void namedOrganizationReadsEarlierAndLaterEntriesUpToItsLevel() {
        open(A, B);
        write(A, NOTE);
        ProposalSubmitted secret = write(A, labeled("V", observation("secret", "final")));

        write(A, naming("active", B, "R"));
        exchangeKeys();
        ProposalSubmitted later = write(A, labeled("R", observation("later", "final")));

        assertThat(member(B).names(card)).contains(NOTE.name(), "Observation/later");
        assertThat(later.proposal().header().isWithheldFrom(new OrganizationId(B)))
                .isFalse();
        assertThat(canDecrypt(B, secret)).isFalse();
        assertThat(missing(B)).isEmpty();

        write(A, naming("inactive", B, "R"));
        ProposalSubmitted last = write(A, labeled("R", observation("last", "final")));
        exchangeKeys();
        assertThat(canDecrypt(B, last)).isFalse();
    }

    @Test
    void namedOrganizationThatIsNoPartyReadsRestrictedEntries() {
        open(A, B);
        write(A, NOTE);

        write(B, naming("active", CLINIC, "V"));
        exchangeKeys();

        assertThat(member(CLINIC).names(card)).contains(NOTE.name());
        assertThat(member(B).names(card)).doesNotContain(NOTE.name());
        assertThat(missing(CLINIC)).isEmpty();
    }

    @Test
    void readerByConsentAndExcludedOrganizationGetNoRestrictedEntry() {
        open(A, B);
        ProposalSubmitted earlier = write(A, NOTE);
        write(A, InMemoryConsortium.consent("active", CLINIC));
        exchangeKeys();
        assertThat(canDecrypt(CLINIC, earlier)).isFalse();

        write(A, naming("active", CLINIC, "V"));
        write(A, exclusion("active", CLINIC));
        ProposalSubmitted later = write(A, labeled("R", observation("later", "final")));
        exchangeKeys();

        assertThat(canDecrypt(CLINIC, earlier)).isFalse();
        assertThat(canDecrypt(CLINIC, later)).isFalse();
    }

    @Test
    void partyCannotNameItselfAsReader() {
        open(A, B);
        ProposalSubmitted note = write(A, NOTE);
        assertRejected(B, update(B, naming("active", B, "V")), "restriction-violated");

        // A dishonest author skips its own check, so the reviewers must detect the violation too.
        ProposalSubmitted prepared = member(A).sign(update(A, naming("active", B, "V")));
        Map<String, Object> tree = prepared.proposal().header().tree();
        tree.put("author", B);
        List<JsonNode> resources = List.of(naming("active", B, "V").resource());
        Header forged = Header.of(tree);
        Optional<RestrictionCheck.Violation> violation = member(A)
                .read(session -> RestrictionCheck.forReviewer(
                                member(A).self().epoch(), session, forged, InMemoryConsortium.NOW)
                        .ofContent(forged, resources, InMemoryConsortium.NOW));
        assertThat(violation).contains(RestrictionCheck.Violation.NAMES_AUTHOR);

        exchangeKeys();
        assertThat(canDecrypt(B, note)).isFalse();
    }

    @Test
    void labelHidesEntryAtOthersUntilItIsRemoved() {
        open(A, B);
        write(A, observation("note", "final"));

        write(A, NOTE);
        assertThat(member(B).names(card)).doesNotContain(NOTE.name());
        Optional<CurrentResourceVersion> indexed =
                member(B).read(session -> new ResourceRepository(session).onCard(card, Optional.empty(), "note"));
        assertThat(indexed).isEmpty();

        write(A, observation("note", "amended"));
        assertThat(member(B).names(card)).contains(NOTE.name());
        assertThat(isWithheld(B)).isFalse();
    }

    @Test
    void onlyAuthorRestrictsOrUpdatesRestrictedEntry() {
        open(A, B);
        write(B, observation("theirs", "final"));
        write(A, naming("active", B, "R"));
        write(A, NOTE);

        assertRejected(A, update(A, labeled("R", observation("theirs", "final"))), "restricted-entry-foreign");
        assertRejected(B, update(B, observation("note", "amended")), "restricted-entry-foreign");
    }

    @Test
    void blindReviewerRefusesOverwriteOfAnotherOrganizationsEntry() {
        open(A, B);
        ProposalSubmitted theirs = write(B, observation("theirs", "final"));
        ProposalSubmitted honest = member(A).sign(update(A, NOTE));
        TouchKey key = theirs.proposal().header().contentTouches().get(0).key();

        ProposalSubmitted overwrite = member(A)
                .resign(
                        honest,
                        Map.of(
                                "touches",
                                List.of(List.of(
                                        key.hex(), theirs.proposal().id().hex()))));

        assertThat(refusal(B, overwrite)).containsExactly("restricted-entry-foreign");
    }

    @Test
    void blindReviewerRefusesAudienceAndReadersThatPatientDidNotName() {
        open(A, B, CLINIC);
        write(A, observation("o1", "final"));
        ProposalSubmitted honest = member(A).sign(update(A, NOTE));
        ProposalSubmitted widened = withAudience(A, honest, CLINIC, A);

        assertThat(refusal(B, widened)).containsExactly("consent-missing");
        assertThat(ProposalIntegrityProbe.violation(member(B).self(), widened)).contains("wraps-other");
        assertThat(refusal(B, member(A).resign(honest, Map.of("readers", List.of(INSURER)))))
                .containsExactly("consent-missing");
    }

    @Test
    void reviewerRefusesLabeledEntryThatIsNotRestricted() {
        open(A, B);
        write(A, observation("o1", "final"));
        ProposalSubmitted honest = member(A).sign(update(A, NOTE));
        Map<String, Object> tree = honest.proposal().header().tree();
        tree.remove("audience");
        tree.put("v", 1L);

        assertThat(refusal(B, forge(A, honest, Header.of(tree), Optional.empty())))
                .containsExactly("label-differs");
    }

    @Test
    void authorReviewsRestrictedChangeItself() {
        open(A, B);
        Content.Entry ofStranger = labeled(
                "R",
                InMemoryConsortium.entry(
                        "Observation",
                        "o1",
                        "\"status\":\"final\",\"code\":{\"text\":\"x\"},\"subject\":{\"reference\":\"Patient/stranger\""
                                + "}"));

        assertThatThrownBy(() -> member(A).signUnresolved(update(A, ofStranger)))
                .hasMessageContaining("restricted-change-refused");
    }

    @Test
    void rejectsLabelsThatItCannotEnforce() {
        card = consortium.openCard();

        assertRejected(A, update(A, labeled("R", InMemoryConsortium.patient())), "label-not-enforceable");
        assertRejected(A, InMemoryConsortium.change(card, NOTE, observation("o1", "final")), "labels-mixed");
    }

    @Test
    void expiredRestrictedChangeIsResubmittedAsRestricted() {
        open(A, B);
        ProposalSubmitted first = consortium.propose(A, update(A, NOTE));
        member(A)
                .run(session ->
                        new AutoResubmissionTable(session).add(first.proposal().id(), Duration.ofHours(1)));

        List<ProposalSubmitted> again =
                member(A).resubmit(new Event.ProposalExpired(ChangeRef.of(first.proposal()), NOW));

        assertThat(again)
                .singleElement()
                .matches(change -> change.proposal().header().isWithheldFrom(new OrganizationId(B)));
    }

    private boolean isWithheld(String organization) {
        return member(organization).read(session -> new RestrictedChangeTable(session).hasWithheldEntries(card));
    }

    private List<MissingContentTable.MissingContent> missing(String organization) {
        return member(organization).read(session -> new MissingContentTable(session).of(card));
    }
}
