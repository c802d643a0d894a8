package health.countersign.member.audit;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.CallerRole;
import health.countersign.store.audit.AuditActor;
import health.countersign.store.audit.AuditLogTable.AccessEvent;
import health.countersign.store.ledger.PartialCardTable;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("campaign")
class AuditEntryReadPolicyTest extends InMemoryConsortiumTestBase {
    private static final OrganizationId OWN = new OrganizationId("hospital-a");
    private static final Set<String> PATIENT_SCOPES = Set.of("patient/*.read");
    private static final Caller STAFF = new Caller(OWN, Set.of("cards:read"), "nurse", Instant.EPOCH);
    private static final Caller PATIENT = new Caller(OWN, PATIENT_SCOPES, "anna", Optional.of("p"), Instant.EPOCH);
    private static final Caller GUARDIAN = new Caller(
            OWN,
            PATIENT_SCOPES,
            "father",
            Optional.empty(),
            Optional.of(Set.of("p")),
            CallerRole.GUARDIAN,
            Optional.empty(),
            Instant.EPOCH);

    private final CardId card = CardId.random();

    private AccessEvent entry(Caller caller, String what) {
        return AccessAuditor.entry(1, caller, card, what, Optional.of("TREAT: depression"));
    }

    private AccessEvent shownTo(Caller reader, String what) {
        return hospital.read(
                session -> new AuditEntryReadPolicy(session, reader, !reader.equals(STAFF)).redact(entry(STAFF, what)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "fhir DocumentReference/note-1; fhir",
                "fhir search Condition?code=F32; fhir search",
                "fhir search Patient by Condition, Encounter; fhir search",
                "no citation of Condition/c; no citation",
                "citation 0a for urn:uuid:0b; citation 0a",
                "trace note-1; trace",
                "write 0a; write 0a"
            })
    void guardianSeesNoResourceTypeIdOrFreeText(String stored, String shown) {
        AccessEvent visible = shownTo(GUARDIAN, stored);

        assertThat(visible.what()).isEqualTo(shown);
        assertThat(visible.reason()).contains("TREAT");
        assertThat(visible.action()).isEqualTo(entry(STAFF, stored).action());
    }

    @ParameterizedTest
    @CsvSource({
        "user/AuditEvent.rs, false, false",
        "user/AuditEvent.rs user/Patient.rs, false, false",
        "user/AuditEvent.rs user/*.rs?category=laboratory, false, false",
        "user/AuditEvent.rs patient/*.rs, false, false",
        "patient/AuditEvent.rs patient/Observation.rs, true, false",
        "user/AuditEvent.rs user/*.rs, false, true",
        "audit:read, false, true",
        "patient/*.rs, true, true"
    })
    void onlyAuditorsAndReadersOfAllTypesSeeResourceNames(String scopes, boolean forPatient, boolean seesNames) {
        Caller reader = new Caller(OWN, Set.of(scopes.split(" ", -1)), "user", Optional.of("p"), Instant.now());
        AccessEvent stored = entry(STAFF, "fhir DocumentReference/note-1");

        AccessEvent visible =
                hospital.read(session -> new AuditEntryReadPolicy(session, reader, forPatient).redact(stored));

        assertThat(visible.what()).isEqualTo(seesNames ? stored.what() : "fhir");
        assertThat(visible.reason()).contains(seesNames ? "TREAT: depression" : "TREAT");
    }

    @Test
    void formerHolderSeesNoResourceOnceTheCardHasRestrictedEntries() {
        String what = "fhir Condition/c";
        hospital.run(session -> new PartialCardTable(session).add(card, PartialCardTable.Cause.NO_LONGER_PARTY));
        assertThat(shownTo(STAFF, what).what()).isEqualTo(what);

        hospital.run(session -> session.update(
                "INSERT INTO restricted_entries (card, touch, change_id) VALUES (?, ?, ?)",
                card.value(),
                "00",
                "ab".repeat(32)));

        assertThat(shownTo(STAFF, what).what()).isEqualTo("fhir");
        assertThat(shownTo(PATIENT, what).what()).isEqualTo(what);
    }

    @Test
    void marksPatientsAndGuardiansButNotCliniciansWithAPatientContext() {
        Caller clinician =
                new Caller(OWN, Set.of("patient/*.read", "user/Patient.rs"), "doctor", Optional.of("p"), Instant.now());

        assertThat(entry(PATIENT, "card").actor()).contains(AuditActor.PATIENT);
        assertThat(entry(GUARDIAN, "card").actor()).contains(AuditActor.GUARDIAN);
        assertThat(entry(clinician, "card").actor()).contains(AuditActor.STAFF);
    }
}
