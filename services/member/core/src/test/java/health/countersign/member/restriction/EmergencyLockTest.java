package health.countersign.member.restriction;

import static health.countersign.member.InMemoryConsortium.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.PolicyParser;
import health.countersign.domain.ReviewResponse;
import health.countersign.domain.Section;
import health.countersign.domain.SectionAccessRules;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.emergency.CardEmergencyFinder;
import health.countersign.member.emergency.EmergencyAccessGrant;
import health.countersign.member.emergency.EmergencyRateLimit;
import health.countersign.member.emergency.EmergencyReason;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.audit.EmergencyRequestLog;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.LockedCardFinder;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the lock on a copy that was received in an emergency, and the protection of the emergency's Consent. */
@Tag("campaign")
class EmergencyLockTest extends RestrictionTestBase {
    private static final OrganizationId READER = new OrganizationId(CLINIC);
    private static final Instant NEXT_DAY = NOW.plus(EmergencyAccessGrant.VALIDITY);

    @Test
    void copyIsLockedWhenTheTimeIsUpUntilANewEmergencyBegins() {
        open(A, B);
        grant(NOW);

        assertThat(isLocked(NOW.minusSeconds(5))).isFalse();
        assertThat(isLocked(NEXT_DAY.minusSeconds(1))).isFalse();
        assertThat(isLocked(NEXT_DAY)).isTrue();

        grant(NOW.plusSeconds(300));
        assertThat(isLocked(NEXT_DAY)).isFalse();
    }

    @Test
    void copyIsLockedWhenThePatientEndsTheEmergencyUntilSheConsents() {
        open(A, B);
        write(A, edited(grant(NOW), consent -> consent.put("status", "inactive")));
        assertThat(isLocked(NOW)).isTrue();

        write(A, InMemoryConsortium.consent("active", CLINIC));
        assertThat(isLocked(NEXT_DAY)).isFalse();

        write(A, InMemoryConsortium.consent("inactive", CLINIC));
        assertThat(isLocked(NEXT_DAY))
                .as("the copy is locked again when the Consent ends")
                .isTrue();
    }

    @Test
    void formerPartyIsLockedOnlyAfterAnEmergencySinceItLeft() {
        open(A, B, CLINIC);
        grant(NOW);
        assertThat(isLocked(NEXT_DAY)).isFalse();

        write(A, handover(A, true, A, B));
        assertThat(isLocked(NEXT_DAY)).isFalse();

        grant(NOW);
        assertThat(isLocked(NOW)).isFalse();
        assertThat(isLocked(NEXT_DAY)).isTrue();
    }

    @Test
    void formerReaderByConsentIsLockedOnlyAfterAnEmergency() {
        open(A, B);
        write(A, InMemoryConsortium.consent("active", CLINIC));
        write(A, InMemoryConsortium.consent("inactive", CLINIC));
        assertThat(isLocked(NEXT_DAY)).isFalse();

        grant(NOW);
        assertThat(isLocked(NEXT_DAY)).isTrue();
    }

    @Test
    void copyStaysLockedWithoutItsConsents() {
        open(A, B);
        grant(NOW);
        member(CLINIC).run(session -> {
            logRequest(session, card, NOW);
            session.update("DELETE FROM current_entries WHERE type = 'Consent'");
        });

        assertThat(isLocked(NOW)).isTrue();
    }

    @Test
    void authorAndReviewersRefuseToRewriteOrReviveTheConsent() {
        open(A, B, INSURER);
        Content.Entry consent = grant(NOW);
        Content.Entry longer =
                edited(consent, next -> next.withObject("/provision/period").put("end", "2030-01-01"));

        assertRejected(A, update(A, longer), "emergency-rewritten");
        assertRejected(A, update(A, edited(consent, next -> next.remove("policyRule"))), "emergency-rewritten");
        write(A, edited(consent, next -> next.put("status", "inactive")));
        assertRejected(A, update(A, consent), "emergency-rewritten");

        // An author on an earlier release has no such check.
        Submission rewrite = update(A, longer);
        member(A).run(session -> session.update("DELETE FROM current_entries WHERE type = 'Consent'"));
        assertThat(refusal(INSURER, member(A).sign(rewrite))).contains("emergency-rewritten");
    }

    @Test
    void pausedCardIsOpenedWithoutRecordingTheReason() {
        open(A, B, INSURER);
        write(A, RestrictionFixtures.exclusion("active", B));

        assertThat(submissions(NOW)).extracting(Submission::section).containsExactly(Section.CONSENT);
    }

    @Test
    void consentDoesNotWaitForAReasonThatNeedsOtherApprovals() {
        open(A, B, INSURER);
        Map<Section, SectionAccessRules> sections =
                new HashMap<>(member(A).self().document().sections());
        sections.compute(
                Section.MEDICAL,
                (section, rules) -> new SectionAccessRules(
                        rules.writers(), rules.readers(), PolicyParser.parse("all(role:medical)")));
        consortium.amend(members -> members, sections);

        List<List<Submission>> groups = groups(NOW);

        assertThat(groups)
                .map(group -> group.stream().map(Submission::section).toList())
                .containsExactly(List.of(Section.MEDICAL), List.of(Section.CONSENT));
        groups.forEach(group -> write(A, group.get(0)));
        assertThat(reasons(B)).containsExactly(Optional.of("fall"));
    }

    @Test
    void listsTheReasonThatAnEarlierReleaseWroteIntoTheConsent() {
        open(A, B, INSURER);
        Content.Entry consent = submissions(NOW).get(1).entries().get(0);
        write(
                A,
                edited(
                        consent,
                        next -> next.withObject("/provision/actor/0/reference").put("display", "stroke")));

        assertThat(reasons(B)).containsExactly(Optional.of("stroke"));
        assertThat(reasons(INSURER)).containsExactly(Optional.empty());
        assertThat(isLocked(NEXT_DAY)).isTrue();
    }

    @Test
    void rateLimitCountsDifferentCardsWithinOneHour() {
        List<CardId> cards = Stream.generate(CardId::random)
                .limit(EmergencyRateLimit.MAX_CARDS + 1)
                .toList();
        member(CLINIC).run(session -> cards.forEach(each -> logRequest(session, each, NOW)));
        CardId last = cards.get(EmergencyRateLimit.MAX_CARDS);

        assertThat(delay(cards.get(0), NOW)).isEmpty();
        assertThat(delay(last, NOW.plusSeconds(600))).contains(Duration.ofMinutes(50));
        assertThat(delay(last, NOW.plusSeconds(3600))).isEmpty();
    }

    @Test
    void aReasonNeedsWords() {
        assertThat(List.of("fall", "unconscious", "CPR", "昏迷")).allMatch(EmergencyReason::hasWords);
        assertThat(List.of(".", "x", "xxXx", "12345", "n/a")).noneMatch(EmergencyReason::hasWords);
    }

    private static void logRequest(SqlSession session, CardId card, Instant at) {
        new AuditLogTable(session)
                .add(new AccessEvent(at.toEpochMilli(), READER, "dr-a", card, EmergencyRequestLog.REQUEST));
    }

    private Optional<Duration> delay(CardId wanted, Instant now) {
        return member(CLINIC)
                .read(session ->
                        new EmergencyRateLimit(new EmergencyRequestLog(session, READER), now).delay("dr-a", wanted));
    }

    private List<Optional<String>> reasons(String organization) {
        return member(organization)
                .read(session -> new CardEmergencyFinder(member(organization).self(), session).of(card, NOW))
                .stream()
                .map(CardEmergencyFinder.Emergency::reason)
                .toList();
    }

    private List<Submission> submissions(Instant since) {
        List<List<Submission>> groups = groups(since);
        assertThat(groups).hasSize(1);
        return groups.get(0);
    }

    private List<List<Submission>> groups(Instant since) {
        return member(A)
                .read(session -> new EmergencyAccessGrant(READER, "fall", since)
                        .submissions(member(A).self(), session, card, "p1"));
    }

    /** Commits an emergency access for the clinic, and returns its Consent. */
    private Content.Entry grant(Instant since) {
        List<Submission> group = submissions(since);
        List<ProposalSubmitted> changes = member(A).signGroup(group.toArray(Submission[]::new));
        changes.forEach(change -> assertThat(consortium.deliver(change).values())
                .isNotEmpty()
                .hasOnlyElementsOfType(ReviewResponse.Approval.class));
        changes.forEach(consortium::commit);
        return group.get(1).entries().get(0);
    }

    private static Content.Entry edited(Content.Entry entry, Consumer<ObjectNode> edit) {
        ObjectNode resource = (ObjectNode) FhirJsonCodec.read(entry.body());
        edit.accept(resource);
        return new Content.Entry(entry.type(), entry.id(), Bytes.of(FhirJsonCodec.bytes(resource)));
    }

    private boolean isLocked(Instant now) {
        return member(CLINIC).read(session -> {
            LockedCardFinder locks = new LockedCardFinder(session, READER, now);
            boolean locked = locks.of(card).equals(Optional.of(LockedCardFinder.Cause.EMERGENCY_ENDED));
            assertThat(locks.all().contains(card)).isEqualTo(locked);
            return locked;
        });
    }
}
