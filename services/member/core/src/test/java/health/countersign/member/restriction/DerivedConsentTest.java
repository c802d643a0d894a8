package health.countersign.member.restriction;

import static health.countersign.member.InMemoryConsortium.NOW;
import static health.countersign.member.InMemoryConsortium.observation;
import static health.countersign.member.restriction.RestrictionFixtures.actor;
import static health.countersign.member.restriction.RestrictionFixtures.consent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.member.access.ConsentEffect;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.platform.PeriodicTaskScheduler;
import health.countersign.rules.resource.DerivedConsent;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.Content;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.ledger.LockedCardFinder;
import health.countersign.store.ledger.RestrictionCheckQueue;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests how a refusal that is not in the standard form is published, updated and ended. */
@Tag("campaign")
class DerivedConsentTest extends RestrictionTestBase {

    @Test
    void refusalTakesEffectAndEndsInTheChangeThatWritesIt() {
        open(A, B);
        String period = "\"period\":{\"start\":\"2026-01-01\"}";

        write(A, consent("refusal", "active", "OPTOUT", period));
        assertThat(isLocked(B)).isTrue();
        assertThat(effect().excluded()).contains(List.of());
        assertRejected(B, update(B, observation("o1", "final")), "sharing-paused");

        ProposalSubmitted repeated = write(B, consent("refusal", "active", "OPTOUT", period));
        assertThat(repeated.proposal().header().restrictions()).isEmpty();
        assertThat(isLocked(B)).isTrue();

        write(B, consent("refusal", "inactive", "OPTOUT", period));
        assertThat(isLocked(B)).isFalse();
        assertThat(effect().enforced()).isFalse();
        assertThat(plan(A)).isEmpty();
    }

    @Test
    void updateReplacesTheRestriction() {
        open(A, B, INSURER);
        write(A, nestedDenial("active", B));

        write(A, nestedDenial("active", INSURER));

        assertThat(Stream.of(B, INSURER).map(this::isLocked)).containsExactly(false, true);
        assertThat(effect().excluded()).contains(List.of(new OrganizationId(INSURER)));
    }

    @Test
    void reportsAFutureRestrictionAndWritesNoneForThePast() {
        open(A, B);
        write(A, consent("refusal", "active", "OPTOUT", "\"period\":{\"end\":\"2020\"}"));
        assertThat(member(A).names(card)).noneMatch(name -> name.contains("derived"));

        write(A, consent("refusal", "active", "OPTOUT", "\"period\":{\"start\":\"2030\"},\"data\":[{}]"));

        assertThat(isLocked(B)).isFalse();
        assertThat(effect().refusal().describe()).contains("opt-out from 2030-01-01", "stricter");
    }

    @Test
    void onlyTheSourceChangesARestrictionAndNotAtTheExcludedOrganization() {
        open(A, B);
        write(A, nestedDenial("active", B));

        assertRejected(A, update(A, endedDerivedConsent()), "consent-derived");
        assertRejected(B, update(B, nestedDenial("inactive", B)), "restriction-violated");
    }

    @Test
    void storedRefusalIsPublishedOnceAndEndsWithItsSource() {
        open(A, B, CLINIC);
        writeWithoutDerivedConsent(A, nestedDenial("active", B));
        assertThat(effect().enforced()).isFalse();
        Submission atClinic = plan(CLINIC).orElseThrow();
        assertThat(atClinic).isEqualTo(plan(A).orElseThrow());

        write(CLINIC, atClinic);
        assertThat(isLocked(B)).isTrue();
        assertThat(effect().enforced()).isTrue();
        write(A, plan(A).filter(next -> next.handover().isPresent()).orElseThrow());
        assertThat(plan(A)).isEmpty();

        writeWithoutDerivedConsent(A, nestedDenial("inactive", B));
        write(A, plan(A).orElseThrow());
        assertThat(isLocked(B)).isFalse();
    }

    @Test
    void scanAtStartupQueuesTheCardOfAStoredRefusal() {
        open(A, B);
        writeWithoutDerivedConsent(A, nestedDenial("active", B));
        member(A).run(session -> new RestrictionCheckQueue(session).remove(card));
        Vertx vertx = Vertx.vertx();
        try {
            StoreExecutor store = new StoreExecutor(vertx, "scan", member(A).database());
            new StoredRefusalScanner(member(A).self(), store, InstantSource.fixed(NOW))
                    .start(new PeriodicTaskScheduler(vertx), () -> true);

            await().atMost(Duration.ofMinutes(1))
                    .until(() -> member(A).read(session -> new RestrictionCheckQueue(session).due(NOW, 10)).stream()
                            .anyMatch(check -> check.card().equals(card)));
        } finally {
            vertx.close().await();
        }
    }

    @Test
    void exclusionOutlastsASourceThatTheExcludedOrganizationHasEnded() {
        open(A, B);
        write(A, nestedDenial("active", B));

        writeWithoutDerivedConsent(B, nestedDenial("inactive", B));
        assertThat(plan(A)).isEmpty();
        assertThat(isLocked(B)).isTrue();

        write(A, endedDerivedConsent());
        assertThat(isLocked(B)).isFalse();
    }

    @Test
    void denialWithExceptionsAlsoExcludesALaterMember() throws Exception {
        open(A, B);
        String exceptions = "\"type\":\"deny\",\"provision\":[{\"type\":\"permit\",\"actor\":[%s,%s]}]";
        write(A, consent("refusal", "active", "OPTOUT", exceptions.formatted(actor(A), actor(B))));
        write(B, observation("o1", "final"));
        var newcomer = consortium.newcomer("hospital-c");
        consortium.amend(members -> Stream.concat(members, Stream.of(newcomer)));

        write(A, plan(A).orElseThrow());

        assertThat(effect().excluded().orElseThrow()).contains(newcomer.id(), new OrganizationId(CLINIC));
    }

    private static Content.Entry nestedDenial(String status, String member) {
        String denial = "\"type\":\"permit\",\"provision\":[{\"type\":\"deny\",\"actor\":[%s]}]";
        return consent("refusal", status, "OPTIN", denial.formatted(actor(member)));
    }

    /** Commits a Consent as release 0.5.0 does. A full change has no room for a derived Consent. */
    private void writeWithoutDerivedConsent(String author, Content.Entry consent) {
        int first = member(author).names(card).size();
        Stream<Content.Entry> drafts = IntStream.range(first, first + Content.MAX_ENTRIES - 1)
                .mapToObj(index -> consent("draft-" + index, "draft", "OPTIN", "\"type\":\"permit\""));
        write(
                author,
                update(author, consent)
                        .withEntries(Stream.concat(Stream.of(consent), drafts).toList()));
    }

    private Content.Entry endedDerivedConsent() {
        EntryVersion derived = member(A).read(session -> new EntryTable(session).current(card, "Consent")).stream()
                .filter(entry -> DerivedConsent.isDerived(entry.id()))
                .findFirst()
                .orElseThrow();
        ObjectNode ended = ((ObjectNode) FhirJsonCodec.read(derived.body())).put("status", "inactive");
        return new Content.Entry("Consent", derived.id(), Bytes.of(FhirJsonCodec.bytes(ended)));
    }

    private ConsentEffect effect() {
        return member(A).read(session -> {
            EntryVersion source = new EntryTable(session)
                    .current(card, Optional.of("Consent"), "refusal")
                    .orElseThrow();
            return ConsentEffect.of(
                    session,
                    card,
                    source.change(),
                    FhirJsonCodec.read(source.body()),
                    member(A).self().epoch(),
                    NOW);
        });
    }

    private boolean isLocked(String organization) {
        return member(organization)
                .read(session -> new LockedCardFinder(session, new OrganizationId(organization), NOW).of(card))
                .isPresent();
    }

    private Optional<Submission> plan(String organization) {
        return member(organization)
                .read(session -> new RestrictionPlanner(member(organization).self(), session, card).next(NOW))
                .map(RestrictionPlanner.PlannedChange::submission);
    }
}
