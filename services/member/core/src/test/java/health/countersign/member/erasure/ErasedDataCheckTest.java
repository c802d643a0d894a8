package health.countersign.member.erasure;

import static health.countersign.member.InMemoryConsortium.change;
import static health.countersign.member.InMemoryConsortium.entry;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.submit.ErasedDataCheck;
import health.countersign.member.submit.ErasedDataCheckMode;
import health.countersign.member.submit.Submission;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.content.Content;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("campaign")
class ErasedDataCheckTest extends InMemoryConsortiumTestBase {
    private static final String PATIENT_ID = "5b0c7c5e-3d0e-4a57-9a55-0d6f3f1c2a01";
    private static final String CONDITION_ID = "5b0c7c5e-3d0e-4a57-9a55-0d6f3f1c2a02";
    private static final String ACCEPTED = "accepted";
    private static final Content.Entry PATIENT = patient(PATIENT_ID, "MRN-4711", "Örtel", "Wilma", "1961-04-09");
    private static final Content.Entry ASTHMA = condition(CONDITION_ID, "asthma", "2026-01-05", "");
    private static final Content.Entry GOUT = condition("1", "gout", "2026-01-06", "");
    private static final Content.Entry ECZEMA = condition(uuid(), "eczema", "2026-01-07", identifier("DX-9") + ",");
    private static final Content.Entry DRUG = entry("Medication", uuid(), "\"code\":{\"text\":\"salbutamol\"}");

    private CardId card;

    @BeforeEach
    void writeRecord() {
        card = consortium.openCard("hospital-a", PATIENT);
        consortium.write("hospital-a", change(card, ASTHMA, GOUT, ECZEMA, DRUG));
    }

    @Test
    void everyHolderRefusesAnErasedPatientByIdOrIdentifier() {
        ErasureFixture.erase(consortium, card, Section.IDENTITY);

        List<Content.Entry> samePerson = List.of(
                PATIENT,
                entry("Patient", PATIENT_ID, "\"active\":true"),
                patient(uuid(), "mrn 4711", "ORTEL", "Wilma", "1961-09-04"),
                patient("7", "MRN-4711", "Married", "Wilma", "1961-04-09"),
                entry("Patient", uuid(), identifier("MRN-4711")),
                entry("Patient", uuid(), demographics("Örtel", "Wilma", "1961-04-09")));
        for (String holder : List.of("hospital-a", "clinic")) {
            assertThat(samePerson)
                    .extracting(patient -> check(holder, opening(patient), ErasedDataCheckMode.EXISTING))
                    .containsOnly("patient-erased");
        }
    }

    @Test
    void acceptsOtherPeopleWhoShareAnIdentifierOrAName() {
        ErasureFixture.erase(consortium, card, Section.IDENTITY);

        assertThat(List.of(
                        patient(uuid(), "MRN-4711", "Placeholder", "Hugo", "1990-02-02"),
                        patient(uuid(), "MRN-5000", "Örtel", "Wilma", "1961-04-09")))
                .extracting(patient -> check(opening(patient)))
                .containsOnly(ACCEPTED);
    }

    @Test
    void newRegistrationAllowsUpdatesAndNewCareButNotTheErasedEntries() {
        ErasureFixture.erase(consortium, card, Section.IDENTITY);
        assertThat(check("hospital-a", opening(PATIENT), ErasedDataCheckMode.NEW))
                .isEqualTo(ACCEPTED);
        Submission opening = opening(PATIENT);
        hospital.sign(opening);
        CardId second = opening.card();

        assertThat(check(change(second, ASTHMA))).isEqualTo("entry-erased");
        assertThat(check(change(second, PATIENT))).isEqualTo(ACCEPTED);
        assertThat(check(change(second, patient("b7", "MRN-4711", "Örtel", "Wilma", "1961-04-09"))))
                .isEqualTo(ACCEPTED);
        assertThat(check(change(second, condition(uuid(), "asthma", "2026-02-20", ""))))
                .isEqualTo(ACCEPTED);
    }

    @Test
    void refusesEntriesOfAnErasedSectionByIdIdentifierOrContent() {
        ErasureFixture.erase(consortium, card, Section.MEDICAL);

        String note = "\"note\":[{\"text\":\"edited\"}],";
        assertThat(Map.of(
                        "same UUID", condition(CONDITION_ID, "corrected", "2026-01-09", ""),
                        "same local id", condition("1", "gout", "2026-01-06", note),
                        "same identifier", condition(uuid(), "eczema", "2026-01-07", note + identifier("DX-9") + ","),
                        "same content", condition(uuid(), "asthma", "2026-01-05", "")))
                .allSatisfy((how, entry) ->
                        assertThat(check(change(card, entry))).as(how).isEqualTo("entry-erased"));
    }

    @Test
    void acceptsNewCareAfterASectionWasErased() {
        CardId otherPerson = consortium.openCard("hospital-a", patient("p2", "MRN-1", "Ruiz", "Teo", "1999-01-01"));
        ErasureFixture.erase(consortium, card, Section.MEDICAL);

        assertThat(List.of(
                        change(card, PATIENT),
                        change(card, DRUG),
                        change(card, condition("1", "migraine", "2026-02-01", "")),
                        change(card, condition(uuid(), "asthma", "2026-02-01", "")),
                        change(otherPerson, ASTHMA)))
                .extracting(this::check)
                .containsOnly(ACCEPTED);
    }

    @Test
    void acceptsARepeatedTestWhoseDerivedIdIsThatOfAnErasedResult() {
        String id = UUID.nameUUIDFromBytes(new byte[] {1}).toString();
        String result =
                "\"status\":\"%s\",\"code\":{\"text\":\"potassium\"},\"effectiveDateTime\":\"2026-01-05T%s:00:00Z\"";
        consortium.write("hospital-a", change(card, entry("Observation", id, result.formatted("final", "08"))));
        ErasureFixture.erase(consortium, card, Section.MEDICAL);

        assertThat(check(change(card, entry("Observation", id, result.formatted("corrected", "08")))))
                .isEqualTo("entry-erased");
        assertThat(check(change(card, entry("Observation", id, result.formatted("final", "14")))))
                .isEqualTo(ACCEPTED);
    }

    @Test
    void entryThatWasDeclaredAsNewCanBeUpdatedWithoutADeclaration() {
        ErasureFixture.erase(consortium, card, Section.MEDICAL);
        consortium.write("hospital-a", change(card, ASTHMA));

        assertThat(check(change(card, ASTHMA))).isEqualTo(ACCEPTED);
    }

    private String check(Submission submission) {
        return check("hospital-a", submission, ErasedDataCheckMode.EXISTING);
    }

    private String check(String organization, Submission submission, ErasedDataCheckMode registration) {
        return consortium.member(organization).write(session -> {
            try {
                new ErasedDataCheck(session).check(submission, registration);
                return ACCEPTED;
            } catch (ProblemException refused) {
                return refused.problem().code();
            }
        });
    }

    private static Submission opening(Content.Entry patient) {
        return InMemoryConsortium.opening(CardId.random(), Parties.ALL, patient);
    }

    private static Content.Entry patient(String id, String mrn, String family, String given, String born) {
        return entry("Patient", id, identifier(mrn) + "," + demographics(family, given, born));
    }

    private static String demographics(String family, String given, String born) {
        return "\"name\":[{\"family\":\"%s\",\"given\":[\"%s\"]}],\"birthDate\":\"%s\"".formatted(family, given, born);
    }

    private static String identifier(String value) {
        return "\"identifier\":[{\"system\":\"urn:example:ids\",\"value\":\"%s\"}]".formatted(value);
    }

    private static Content.Entry condition(String id, String code, String day, String more) {
        return entry("Condition", id, """
                %s"code":{"text":"%s"},"recordedDate":"%s","subject":{"reference":"Patient/%s"}\
                """.formatted(more, code, day, PATIENT_ID));
    }

    private static String uuid() {
        return UUID.randomUUID().toString();
    }
}
