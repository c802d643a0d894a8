package health.countersign.member.restriction;

import static health.countersign.member.InMemoryConsortium.NOW;
import static health.countersign.member.InMemoryConsortium.observation;
import static health.countersign.member.restriction.RestrictionFixtures.actor;
import static health.countersign.member.restriction.RestrictionFixtures.consent;
import static health.countersign.member.restriction.RestrictionFixtures.exclusion;
import static health.countersign.member.restriction.RestrictionFixtures.optOut;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.Handover;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.ProtocolFeature;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.erasure.LinkedCardErasureService;
import health.countersign.member.submit.Submission;
import health.countersign.store.content.Content;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.ledger.LockedCardFinder;
import health.countersign.store.ledger.LockedCardFinder.Cause;
import health.countersign.store.proposal.AutoResubmissionTable;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests exclusions and opt-outs, from the Consent to the keys that each organization gets. */
@Tag("campaign")
class SharingRestrictionTest extends RestrictionTestBase {

    @Test
    void excludedPartyIsRemovedAndGetsNoLaterKeys() {
        open(A, B, CLINIC);
        ProposalSubmitted earlier = write(A, observation("o1", "final"));

        write(A, exclusion("active", B));
        assertThat(lock(B, NOW)).contains(Cause.EXCLUDED);
        assertThat(lock(A, NOW)).isEmpty();
        assertThatThrownBy(() -> member(A).sign(update(A, observation("o2", "final"))))
                .hasMessageContaining("is being removed");
        assertThat(enforce(NOW))
                .isEqualTo(new Handover(parties(A, CLINIC).listed().orElseThrow(), false));

        ProposalSubmitted later = write(A, observation("o2", "final"));
        exchangeKeys();
        assertThat(canDecrypt(B, earlier)).isTrue();
        assertThat(canDecrypt(B, later)).isFalse();
        assertThat(canDecrypt(CLINIC, later)).isTrue();
        assertThat(plan(A, NOW)).isEmpty();
    }

    @Test
    void endOfExclusionRestoresPartyWithHistory() {
        open(A, B, CLINIC);
        write(A, exclusion("active", B));
        enforce(NOW);
        write(A, observation("o1", "final"));

        write(CLINIC, exclusion("inactive", B));
        assertThat(lock(B, NOW)).isEmpty();
        assertThat(enforce(NOW).history()).isTrue();
        exchangeKeys();

        assertThat(member(B).names(card)).contains("Observation/o1");
        write(A, handover(A, false, A, CLINIC));
        assertThat(plan(A, NOW)).as("a later removal by staff stays in effect").isEmpty();
    }

    @Test
    void restoringPartyDoesNotShareHistoryThatAnotherPartyWasDenied() {
        open(A, B);
        write(A, observation("o1", "final"));
        write(A, handover(A, false, A, B, CLINIC));
        exchangeKeys();
        write(A, exclusion("active", B));
        enforce(NOW);
        write(A, exclusion("inactive", B));

        assertThat(enforce(NOW).history()).isFalse();
        exchangeKeys();
        assertThat(member(CLINIC).names(card)).doesNotContain("Observation/o1");
    }

    @Test
    void cardIsPausedUntilReplacementIsAdded() {
        open(A, B, INSURER);
        write(A, exclusion("active", B));

        assertThat(plan(A, NOW)).isEmpty();
        assertThat(lock(B, NOW)).contains(Cause.EXCLUDED);
        assertRejected(A, update(A, observation("o1", "final")), "sharing-paused");
        assertRejected(A, handover(A, true, A, B, CLINIC), "restriction-violated");

        write(A, handover(A, true, A, CLINIC, INSURER));
        exchangeKeys();
        assertThat(canDecrypt(B, write(A, observation("o1", "final")))).isFalse();
    }

    @Test
    void optOutPausesCardAndLocksEveryCopyUntilItEnds() {
        open(A, B);
        write(A, InMemoryConsortium.consent("active", CLINIC));
        ProposalSubmitted optOut = write(A, optOut("active"));

        assertThat(optOut.proposal().header().readers()).isEmpty();
        assertThat(canDecrypt(CLINIC, optOut)).isFalse();
        assertThat(Stream.of(A, B, CLINIC)).allMatch(member -> lock(member, NOW).equals(Optional.of(Cause.OPTED_OUT)));
        assertRejected(B, update(B, observation("o1", "final")), "sharing-paused");
        assertRejected(A, handover(A, true, A, B, CLINIC), "restriction-violated");

        write(B, optOut("inactive"));
        assertThat(Stream.of(A, B, CLINIC)).allMatch(member -> lock(member, NOW).isEmpty());
        write(B, observation("o1", "final"));
        exchangeKeys();
        assertThat(member(CLINIC).names(card)).contains("Observation/o1");
    }

    @Test
    void exclusionOverridesPermitAndReachesFormerParty() {
        open(A, B, CLINIC);
        write(A, handover(A, false, A, CLINIC));
        write(A, InMemoryConsortium.consent("active", B));
        write(A, observation("o1", "final"));

        write(A, exclusion("active", B));
        ProposalSubmitted later = write(A, observation("o2", "final"));
        exchangeKeys();

        assertThat(lock(B, NOW)).contains(Cause.EXCLUDED);
        assertThat(canDecrypt(B, later)).isFalse();
        assertRejected(A, update(A, InMemoryConsortium.consent("active", B)), "restriction-violated");
        write(A, InMemoryConsortium.consent("inactive", B));
    }

    @Test
    void reviewersRefuseWhatAnAuthorSignedWithoutRegardToRestriction() {
        open(A, B, INSURER);
        ProposalSubmitted handover = member(B).sign(handover(B, true, A, B, CLINIC));
        ProposalSubmitted permit = member(B).sign(update(B, InMemoryConsortium.consent("active", CLINIC)));
        ProposalSubmitted result = member(B).sign(update(B, observation("o1", "final")));
        ProposalSubmitted restriction = member(A).sign(update(A, optOut("active")));
        member(INSURER).receive(restriction);
        member(A).receive(restriction);
        consortium.commit(restriction, Set.of(A, INSURER));

        assertThat(Stream.of(handover, permit, result))
                .allSatisfy(change -> assertThat(refusal(A, change)).contains("restriction-violated"))
                .allSatisfy(change -> assertThat(refusal(INSURER, change)).contains("restriction-violated"));
    }

    @Test
    void changeThatRacesWithExclusionWaitsForHandover() {
        open(A, B, CLINIC);
        ProposalSubmitted racing = member(CLINIC).sign(update(CLINIC, observation("o1", "final")));
        write(A, exclusion("active", B));

        assertThat(member(A).receive(racing)).isEmpty();
    }

    @Test
    void excludedPartyCannotEndItsOwnExclusion() {
        open(A, B);
        write(A, exclusion("active", B));

        assertRejected(B, update(B, exclusion("inactive", B)), "restriction-violated");
    }

    @Test
    void reviewersRefuseHeaderThatHidesRestriction() {
        open(A, B);
        ProposalSubmitted honest = member(A).sign(update(A, exclusion("active", CLINIC)));
        Map<String, Object> tree = honest.proposal().header().tree();
        tree.remove("restrictions");
        tree.put("v", 1L);

        assertThat(refusal(B, forge(A, honest, Header.of(tree), Optional.empty())))
                .containsExactly("restrictions-differ");
    }

    @Test
    void linkToCardOfExcludedOrganizationIsRefused() {
        open(A, B);
        CardId other = CardId.random();
        String id = "0b0e7f3c-1111-4222-8333-444455556666";
        write(
                A,
                InMemoryConsortium.opening(
                        other,
                        parties(A, B, CLINIC),
                        InMemoryConsortium.entry("Patient", id, "\"birthDate\":\"1980-01-01\"")));
        Content.Entry link = InMemoryConsortium.entry(
                "Patient",
                "p1",
                "\"birthDate\":\"1980-01-01\",\"link\":[{\"type\":\"seealso\",\"other\":{\"reference\":\"Patient/"
                        + FhirIdAndSearchIndex.globalId(other, "Patient", id) + "\"}}]");
        ProposalSubmitted signedEarlier = member(B).sign(update(B, link));

        write(A, exclusion("active", CLINIC));

        assertRejected(A, update(A, link), "restriction-violated");
        assertThat(refusal(A, signedEarlier)).containsExactly("restriction-violated");
    }

    @Test
    void secondCardOfThePatientMustNotIncludeAnExcludedOrganization() {
        Content.Entry patient = InMemoryConsortium.entry("Patient", "p1", """
"identifier":[{"system":"urn:oid:2.999.1","value":"4711"}],"birthDate":"1980-01-01",
"name":[{"family":"Rivera","given":["Ana"]}]
""");
        card = CardId.random();
        write(A, InMemoryConsortium.opening(card, parties(A, B, CLINIC), patient));
        ProposalSubmitted signedEarlier =
                member(B).sign(InMemoryConsortium.opening(CardId.random(), Parties.ALL, patient));
        write(A, exclusion("active", B));
        enforce(NOW);

        assertRejected(B, InMemoryConsortium.opening(CardId.random(), Parties.ALL, patient), "restriction-violated");
        assertThat(refusal(A, signedEarlier)).containsExactly("restriction-violated");
        write(A, InMemoryConsortium.opening(CardId.random(), parties(A, CLINIC), patient));
    }

    @Test
    void expiredChangeWithAnUnresolvedReferenceIsNotResubmittedToAPausedCard() {
        open(A, B);
        Content.Entry entry = InMemoryConsortium.entry("Observation", "o1", """
"status":"final","code":{"text":"note"},"subject":{"reference":"Patient/p1"},
"encounter":{"reference":"Encounter/unknown"}
""");
        ProposalSubmitted pending = member(A).signUnresolved(update(A, entry));
        member(A).receive(pending);
        member(A)
                .run(session -> new AutoResubmissionTable(session)
                        .add(pending.proposal().id(), Duration.ofDays(1)));
        write(B, optOut("active"));

        Event expired = new Event.ProposalExpired(
                ChangeRef.of(pending.proposal()), pending.proposal().header().deadline());

        assertThat(member(A).resubmit(expired)).isEmpty();
    }

    @Test
    void permitWithAnEmptyListOfLabelsIsNotEnforced() {
        open(A, B);

        write(
                A,
                consent(
                        "c1",
                        "active",
                        "OPTIN",
                        "\"type\":\"permit\",\"securityLabel\":[],\"actor\":[" + actor(CLINIC) + "]"));

        assertThat(canDecrypt(CLINIC, write(A, observation("o1", "final")))).isFalse();
    }

    @Test
    void restrictionAppliesOnlyDuringItsPeriod() {
        open(A, B, CLINIC);
        write(
                A,
                consent(
                        "later",
                        "active",
                        "OPTIN",
                        "\"type\":\"deny\",\"period\":{\"start\":\"2026-02-01\",\"end\":\"2026-03-31\"},\"actor\":["
                                + actor(B) + "]"));
        Instant april = Instant.parse("2026-04-01T00:00:00Z");

        assertThat(plan(A, Instant.parse("2026-01-31T23:59:59Z"))).isEmpty();
        assertThat(lock(B, april.minusSeconds(1))).contains(Cause.EXCLUDED);
        assertThat(lock(B, april)).isEmpty();
        Optional<Instant> next =
                member(A).read(session -> new RestrictionPlanner(member(A).self(), session, card).nextBoundary(NOW));
        assertThat(next).contains(april);
        enforce(NOW);
        assertThat(plan(A, april)
                        .orElseThrow()
                        .submission()
                        .handover()
                        .orElseThrow()
                        .parties())
                .contains(new OrganizationId(B));
    }

    @Test
    void denialOfSomethingOtherThanSharingRestrictsNothing() {
        open(A, B);
        Stream.of("\"purpose\":[{\"code\":\"HRESCH\"}]", "\"action\":[{\"coding\":[{\"code\":\"correct\"}]}]")
                .map(limit -> write(A, consent("partial", "active", "OPTOUT", "\"type\":\"deny\"," + limit)))
                .forEach(change ->
                        assertThat(change.proposal().header().restrictions()).isEmpty());
    }

    @Test
    void denialFromBeforeTheAmendmentIsPublishedAfterIt() {
        card = consortium.openCard();
        consortium.disableFeatures(ProtocolFeature.RESTRICTIONS);
        consortium.signRegardless();
        // Without the feature, the header listed no restriction, just as for a Consent that permits.
        Submission unpublished = update(A, exclusion("active", B));
        ((ObjectNode) unpublished.resources().get(0)).withObject("/provision").put("type", "permit");
        assertThat(write(A, unpublished).proposal().header().restrictions()).isEmpty();
        consortium.amend(members -> members);
        assertThat(lock(B, NOW)).isEmpty();

        write(A, plan(A, NOW).orElseThrow().submission());

        assertThat(lock(B, NOW)).contains(Cause.EXCLUDED);
        assertThat(enforce(NOW).parties()).doesNotContain(new OrganizationId(B));
    }

    @Test
    void excludedPartyTakesTheLastTurn() {
        open(A, B, CLINIC);
        write(A, exclusion("active", CLINIC));

        assertThat(Stream.of(A, B, CLINIC)
                        .map(member -> plan(member, NOW).orElseThrow().rank()))
                .containsExactly(0, 1, 2);
    }

    @Test
    void erasingConsentsEndsRestrictionsWithoutRestoringParties() {
        open(A, B, CLINIC);
        write(A, exclusion("active", B));
        enforce(NOW);

        member(A)
                .write(session ->
                        new LinkedCardErasureService(member(A).self(), session).propose(card, Section.CONSENT, NOW))
                .erasures()
                .stream()
                .map(InMemoryConsortium.MemberNode::decode)
                .forEach(erasure -> {
                    consortium.deliver(erasure);
                    consortium.commit(erasure);
                });

        assertThat(lock(B, NOW)).isEmpty();
        assertThat(plan(A, NOW)).isEmpty();
    }

    private Optional<Cause> lock(String organization, Instant now) {
        return member(organization)
                .read(session -> new LockedCardFinder(session, new OrganizationId(organization), now).of(card));
    }

    private Optional<RestrictionPlanner.PlannedChange> plan(String organization, Instant now) {
        return member(organization)
                .read(session -> new RestrictionPlanner(member(organization).self(), session, card).next(now));
    }

    /** Commits the handover that the restrictions call for. */
    private Handover enforce(Instant now) {
        return write(A, plan(A, now).orElseThrow().submission())
                .proposal()
                .header()
                .handover()
                .orElseThrow();
    }
}
