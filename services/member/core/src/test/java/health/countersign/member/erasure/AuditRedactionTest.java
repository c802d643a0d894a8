package health.countersign.member.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.HashChainVerifier;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.fhir.identity.MessageSubject;
import health.countersign.fhir.value.Identifier;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.store.Database;
import health.countersign.store.audit.AuditLogTable;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.audit.AuditLogVerifier;
import health.countersign.store.engine.Durability;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.erased.ErasedDataRegistry;
import health.countersign.store.erased.ErasedMessageMatcher;
import health.countersign.store.erased.ErasedPatientQueryRedactor;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("campaign")
class AuditRedactionTest extends InMemoryConsortiumTestBase {
    private static final OrganizationId HOSPITAL = new OrganizationId("hospital-a");
    private static final CardId OTHER_CARD = CardId.random();
    private static final String PATIENT = """
            "identifier":[{"system":"urn:example:mrn","value":"ZQ-880417"}],"birthDate":"1958-11-23",
            "name":[{"family":"Quastenflößer","given":["Final"]}],"telecom":[{"value":"+1 555 0142"}]\
            """;

    private CardId card;

    @Override
    protected InMemoryConsortium newConsortium() throws Exception {
        return new InMemoryConsortium(directory, this::settings);
    }

    private ReadModelDatabaseSettings settings(OrganizationId organization) {
        return ReadModelDatabaseSettings.sqlite(directory.resolve(organization + "/view/view.db"), Durability.PROCESS);
    }

    @BeforeEach
    void openCard() {
        card = consortium.openCard("hospital-a", InMemoryConsortium.entry("Patient", "source-3391", PATIENT));
    }

    @Test
    void redactsQueriesThatNameThePersonWhateverCardTheyWereRecordedFor() throws Exception {
        record(card, "fhir search Patient?address-city=Ulm", "ETREAT: Mrs Quastenflößer fell");
        record(OTHER_CARD, "fhir search Condition?patient.name=quastenfl%C3%B6%C3%9Fer&code=J45", "about ZQ-880417");
        Stream.of(
                        "fhir search Patient?family%3Acontains=astenflo",
                        "fhir search Patient?identifier=urn%3Aexample%3Amrn%7CZQ-880417%2Cother",
                        "fhir search Patient?birthdate=eq1958-11-23&phone=%2",
                        "fhir search Patient?phone=%2B1-555-0142",
                        "search identifier=zq880417",
                        "trace ZQ-880417",
                        "fhir Patient/source-3391/$everything")
                .forEach(query -> record(AuditLogTable.NO_PATIENT, query, "TREAT"));
        String noted = audit(Optional.empty()).end().head();

        ErasureFixture.erase(consortium, card, Section.IDENTITY);
        hospital.database().scrub().join();

        assertThat(entries(card)).containsExactly("fhir search Patient?address-city=[erased] / ETREAT: [erased]");
        assertThat(entries(OTHER_CARD))
                .containsExactly("fhir search Condition?patient.name=[erased]&code=[erased] / [erased]");
        assertThat(entries(AuditLogTable.NO_PATIENT))
                .allMatch(entry -> entry.contains("[erased]") && entry.endsWith("TREAT"));
        assertThat(storedBytes()).doesNotContain("uastenfl", "880417", "1958-11-23", "555-0142", "source-3391");
        HashChainVerifier.AuditVerdict verdict = audit(Optional.of(noted));
        assertThat(verdict.isIntact() && verdict.hasCheckpoint()).isTrue();
        assertThat(verdict.redacted()).isEqualTo(9);
    }

    @Test
    void redactsMemberIdsAlsoInLaterSearchesThatFindNobody() {
        CardId insured = consortium.openCard("hospital-a", InMemoryConsortium.entry("Patient", "insured", """
                        "contained":[{"resourceType":"Coverage","id":"c","subscriberId":"W,77/01",
                        "payor":[{"identifier":{"value":"70001"}}]}]"""));
        String query = "fhir search Coverage?subscriberid=other%2CW%5C%2C77%2F01";
        String ofPayer = "fhir search Organization?identifier=70001";
        record(AuditLogTable.NO_PATIENT, query, "TREAT");
        record(AuditLogTable.NO_PATIENT, ofPayer, "TREAT");

        ErasureFixture.erase(consortium, insured, Section.IDENTITY);

        String redacted = "fhir search Coverage?subscriberid=[erased]";
        assertThat(entries(AuditLogTable.NO_PATIENT)).containsExactly(redacted + " / TREAT", ofPayer + " / TREAT");
        List<AccessEvent> later = hospital.read(session -> ErasedPatientQueryRedactor.redactNew(
                session,
                Stream.of(AuditLogTable.NO_PATIENT, OTHER_CARD)
                        .map(about -> new AccessEvent(1, HOSPITAL, "gateway", about, query))
                        .toList()));
        assertThat(later).extracting(AccessEvent::what).containsExactly(redacted, query);
    }

    @Test
    void erasureOfAnEarlierReleaseReachesTheGatewaysAfterTheUpgrade() throws Exception {
        ErasureFixture.erase(consortium, card, Section.IDENTITY);
        hospital.run(session -> session.update("DELETE FROM erasure_history"));
        hospital.database().close();
        MessageSubject subject =
                new MessageSubject(List.of(Identifier.ofSearch("|ZQ-880417")), "Quastenflößer", "Final", "1958-11-23");

        try (Database database = Database.open(settings(HOSPITAL))) {
            ErasedMessageMatcher.Verdict verdict = database.read(session -> new ErasedMessageMatcher(session)
                    .check(new ErasedMessageMatcher.Message(0, Set.of(), List.of(), subject)));
            assertThat(verdict).isEqualTo(ErasedMessageMatcher.Verdict.ERASE);
        }
    }

    @Test
    void keepsQueriesAboutOtherPeople() {
        record(AuditLogTable.NO_PATIENT, "fhir search Patient?family=Lindqvist&birthdate=1958-11-24", "TREAT");
        record(OTHER_CARD, "fhir search Observation?status=final", "TREAT: final check");

        ErasureFixture.erase(consortium, card, Section.IDENTITY);

        assertThat(audit(Optional.empty()).redacted()).isZero();
    }

    @Test
    void tombstonesOutliveTheReadModel() throws Exception {
        ErasureFixture.erase(consortium, card, Section.IDENTITY);
        hospital.database().close();
        PathUtils.cleanDirectory(directory.resolve("hospital-a/view"));

        try (Database rebuilt = Database.open(settings(HOSPITAL))) {
            boolean remembered = rebuilt.read(session -> ErasedDataRegistry.open(session)
                    .orElseThrow()
                    .cardsOfPerson(InMemoryConsortium.entry("Patient", "other", PATIENT)
                            .resource())
                    .contains(card));
            assertThat(remembered).isTrue();
        }
    }

    @Test
    void startRedactsTheQueriesOfACardThatAnEarlierVersionErased() throws Exception {
        record(card, "fhir search Condition?patient.name=Quasten", "TREAT");
        hospital.run(session -> session.update(
                "INSERT INTO erased_sections (card, section, change_id, whole) VALUES (?, 'identity', ?, 1)",
                card.value(),
                "ab".repeat(32)));
        hospital.database().close();

        try (Database upgraded = Database.open(settings(HOSPITAL))) {
            List<AccessEvent> stored = upgraded.read(session -> new AuditLogTable(session).of(card));
            assertThat(stored)
                    .extracting(AccessEvent::what)
                    .containsExactly("fhir search Condition?patient.name=[erased]");
        }
        assertThat(audit(Optional.empty()).isIntact()).isTrue();
    }

    private void record(CardId about, String query, String purpose) {
        hospital.run(session -> new AuditLogTable(session)
                .add(new AccessEvent(1, HOSPITAL, "nurse", about, query, Optional.of(purpose))));
    }

    private List<String> entries(CardId about) {
        return hospital.read(session -> new AuditLogTable(session).of(about)).stream()
                .map(entry -> entry.what() + " / " + entry.reason().orElseThrow())
                .toList();
    }

    private HashChainVerifier.AuditVerdict audit(Optional<String> noted) {
        return AuditLogVerifier.of(settings(HOSPITAL), noted);
    }

    /**
     * Returns the bytes of all database files except SQLite's shared memory files. Those are skipped because opening
     * and closing one would release the locks that SQLite holds on it.
     */
    private String storedBytes() throws Exception {
        StringBuilder bytes = new StringBuilder();
        try (Stream<Path> files = Files.walk(directory.resolve("hospital-a"))) {
            for (Path file : files.filter(Files::isRegularFile)
                    .filter(each -> !each.toString().endsWith("-shm"))
                    .toList()) {
                bytes.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return bytes.toString();
    }
}
