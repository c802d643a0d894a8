package health.countersign.fhirapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.ChangeRef;
import health.countersign.domain.Event.ProposalExpired;
import health.countersign.domain.Event.ProposalSubmitted;
import health.countersign.fhirapi.plan.BundleRequest;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.plan.FeedTest;
import health.countersign.fhirapi.plan.RequestedResourceWrite;
import health.countersign.store.proposal.AutoResubmissionTable;
import health.countersign.store.proposal.ProposalTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests how a resource from another system is matched to an existing entry and patient. An equal id alone is not
 * enough.
 */
@Tag("campaign")
class SourceMatchingTest extends NightlyExportFixture {
    @Test
    void fileOfOtherPatientWithSameIdsOverwritesNothing() {
        List<String> other = MONDAY.stream()
                .map(resource -> resource.replace("88001", "88002")
                        .replace("1981", "1944")
                        .replace("Ida", "Otto"))
                .toList();

        send(A, posts(IdScheme.FILE, MONDAY));

        assertThat(send(A, posts(IdScheme.FILE, other))).containsOnly("written");
        assertThat(stored(A)).hasSize(8).allMatch(entry -> entry.endsWith("v1"));
        assertThat(send(A, posts(IdScheme.FILE, other))).containsOnly("200");
        assertThat(send(A, posts(IdScheme.FILE, MONDAY))).containsOnly("200");
    }

    @ParameterizedTest
    @CsvSource({
        "a number, 88001, 88009, Patient v2",
        "a birth date, 1981-05-06, 1981-06-05, Patient v2",
        "a sex, 'male', 'female', Patient v2",
        "a name after a marriage, Wieder, Muster, Patient v2",
        "the name of a newborn, Ida, Baby, Patient v2",
        "and not a twin with the number of both, Ida, Eva, Patient v1 Patient v1"
    })
    void correctedDemographicsDoNotCreateSecondPatient(
            String description, String before, String after, String expected) {
        String first = IDA.formatted("Bern").replace("\"birthDate\"", "\"gender\":\"male\",\"birthDate\"");

        send(A, posts(IdScheme.FILE, List.of(first)));
        send(A, posts(IdScheme.FILE, List.of(first.replace(before, after))));

        assertThat(String.join(" ", stored(A))).as(description).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "a visit that began later, 1, 2026-03-01, 2026-03-01T09:12:00+01:00, 1",
        "the next visit, 1, 2026-03-01, 2026-03-08, 2",
        "a diagnosis, 3, Pneumonia, Bronchitis, 1",
        "a diagnosis that has a time, 3, Pneumonia 2026-03-01, Bronchitis 2026-03-01T08:00:00Z, 1",
        "another diagnosis, 3, Pneumonia 2026-03-01, Asthma 2026-03-02, 2"
    })
    void sameFileIdMatchesEntryOnlyIfKeyFieldsAgree(
            String description, int index, String before, String after, int entries) {
        String changed = MONDAY.get(index);
        for (int word = 0; word < before.split(" ", -1).length; word++) {
            changed = changed.replace(before.split(" ", -1)[word], after.split(" ", -1)[word]);
        }
        send(A, posts(IdScheme.FILE, List.of(MONDAY.get(0), MONDAY.get(index))));

        assertThat(send(A, posts(IdScheme.FILE, List.of(MONDAY.get(0), changed))))
                .as(description)
                .containsExactly("200", "written");
        assertThat(stored(A)).hasSize(entries + 1);
    }

    @Test
    void withoutADateAnotherDiagnosisIsNotACorrection() {
        String undated = MONDAY.get(3).replace("\"recordedDate\":\"2026-03-01\",", "");
        send(A, posts(IdScheme.FILE, List.of(MONDAY.get(0), undated)));
        send(A, posts(IdScheme.FILE, List.of(MONDAY.get(0), undated.replace("Pneumonia", "Asthma"))));

        assertThat(stored(A, "/code/text")).contains("Condition Pneumonia v1", "Condition Asthma v1");
    }

    /**
     * Checks which {@code fullUrl} values identify the same entry. Version ids and the letter case of a UUID are
     * ignored. A {@code fullUrl} that is not globally unique identifies an entry only within its own Bundle.
     */
    @ParameterizedTest
    @CsvSource({
        "urn:uuid:ABCDEF0%s-1111-4222-8333-AABBCCDDEEFF, urn:uuid:abcdef0%s-1111-4222-8333-aabbccddeeff",
        "https://ehr.example.org/r4/%s/7/_history/1, https://ehr.example.org/r4/%s/7/_history/2",
        "urn:oid:1.2.%s, urn:oid:1.2.%s",
        "urn:uuid:the-%s, urn:uuid:the-%s"
    })
    void equivalentFullUrlsMatchSameEntry(String monday, String friday) {
        String expected = "written";
        for (String form : List.of(monday, friday)) {
            boolean numbered = !form.contains("http");
            String ida = form.formatted(numbered ? 1 : "Patient");
            String diagnosis = form.formatted(numbered ? 2 : "Condition");

            assertThat(send(
                            A,
                            List.of(
                                    entry(ida, "POST", "Patient", "", MONDAY.get(0)),
                                    entry(
                                            diagnosis,
                                            "POST",
                                            "Condition",
                                            "",
                                            MONDAY.get(3).replace("Patient/w1", ida)))))
                    .containsOnly(expected);
            expected = "200";
        }
        assertThat(stored(A)).containsExactly("Condition v1", "Patient v1");
    }

    @Test
    void sourceReferenceDoesNotResolveToLocalEntryWithSameId() {
        send(A, MONDAY.stream().map(FeedTest::put).toList());
        String otto = IDA.formatted("Bern")
                .replace("w1", "w2")
                .replace("88001", "88002")
                .replace("1981", "1944")
                .replace("Ida", "Otto");
        String his = MONDAY.get(2).replace("w1", "w2");

        List<String> results = driver.send(A, posts(IdScheme.SERVER, List.of(otto, his, MONDAY.get(3))));

        assertThat(results.subList(0, 2)).containsOnly("written");
        assertThat(results.get(2)).startsWith("422 patient-unknown").contains(EHR + "Patient/w1");
        assertThat(stored(A, "/encounter/reference"))
                .contains("Observation Encounter/e1 v1", "Observation " + EHR + "Encounter/e1 v1");
        assertThat(send(A, posts(IdScheme.SERVER, List.of(MONDAY.get(3).replace("w1", "w2/_history/3")))))
                .as("a later export without its Patient")
                .containsExactly("written");
    }

    @Test
    void sameIdInAnotherFileDoesNotReplaceUndecidedEntry() {
        String sodium = MONDAY.get(2).replace("Potassium", "Sodium");
        send(A, posts(IdScheme.FILE, MONDAY.subList(0, 2)));
        Sender sender = driver.sender(A);
        RequestedResourceWrite first = driver.plan(sender, posts(IdScheme.FILE, List.of(MONDAY.get(2))))
                .writes()
                .get(0);
        ProposalSubmitted waiting =
                driver.consortium().member(A).sign(RequestedResourceWrite.submission(List.of(first), ""));

        assertThat(send(A, posts(IdScheme.FILE, List.of(sodium)))).containsExactly("written");
        assertThat(send(A, posts(IdScheme.FILE, List.of(sodium)))).containsExactly("200");
        driver.consortium().deliver(waiting);
        driver.consortium().commit(waiting);
        assertThat(send(A, posts(IdScheme.FILE, List.of(sodium)))).containsExactly("200");
        assertThat(stored(A, "/code/text")).contains("Observation Potassium v1", "Observation Sodium v1");
    }

    @Test
    void practitionerIsStoredOnCardOfEachPatient() {
        String anna = "{\"resourceType\":\"Practitioner\",\"id\":\"p\",\"name\":[{\"family\":\"Arzt\"}]}";
        String by = "\"participant\":[{\"individual\":{\"reference\":\"Practitioner/p\"}}],\"subject\"";
        List<String> both = new ArrayList<>(List.of(anna));
        for (String id : List.of("w1", "w2")) {
            both.add(MONDAY.get(0)
                    .replace("w1", id)
                    .replace("88001", id)
                    .replace("Ida", id)
                    .replace("1981", "19" + id.charAt(1) + "1"));
            both.add(MONDAY.get(1).replace("w1", id).replace("e1", "e" + id).replace("\"subject\"", by));
        }

        for (IdScheme idScheme : List.of(IdScheme.FILE, IdScheme.SERVER)) {
            assertThat(send(A, posts(idScheme, both))).doesNotContain("422");
            assertThat(send(A, posts(idScheme, both))).containsOnly("200");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVER", "UUIDS"})
    void aResultThatMovesToSomebodyElseIsRefusedAndNotDoubled(IdScheme idScheme) {
        String otto = MONDAY.get(0)
                .replace("w1", "w2")
                .replace("88001", "88002")
                .replace("1981", "1944")
                .replace("Ida", "Otto");
        send(A, posts(idScheme, List.of(MONDAY.get(0), otto, MONDAY.get(3))));

        List<String> results = driver.send(
                A, posts(idScheme, List.of(MONDAY.get(0), otto, MONDAY.get(3).replace("w1", "w2"))));

        assertThat(results.get(2)).startsWith("refused").contains("patient-foreign");
        assertThat(stored(A)).containsExactly("Condition v1", "Patient v1", "Patient v1");
    }

    @ParameterizedTest
    @EnumSource
    void patientWithPendingRegistrationGetsOneCard(IdScheme idScheme) {
        Sender sender = driver.sender(A);
        RequestedResourceWrite first =
                driver.plan(sender, posts(idScheme, MONDAY)).writes().get(0);
        driver.consortium().member(A).sign(RequestedResourceWrite.submission(List.of(first), ""));

        Map<Integer, RequestedResourceWrite> next =
                driver.plan(sender, posts(idScheme, FRIDAY)).writes();

        assertThat(next).hasSize(4).allSatisfy((index, write) -> {
            assertThat(write.card()).isEqualTo(first.card());
            assertThat(write.opens()).isFalse();
        });
    }

    @ParameterizedTest
    @EnumSource
    void expiredRegistrationDoesNotCreateSecondCard(IdScheme idScheme) {
        Sender sender = driver.sender(A);
        List<String> monday = withoutIdentifiers(MONDAY);
        RequestedResourceWrite first =
                driver.plan(sender, posts(idScheme, monday)).writes().get(0);
        ProposalSubmitted late =
                driver.consortium().member(A).sign(RequestedResourceWrite.submission(List.of(first), ""));
        driver.consortium()
                .member(A)
                .database()
                .write(session -> {
                    new AutoResubmissionTable(session).add(late.proposal().id(), Duration.ofDays(1));
                    return new ProposalTable(session)
                            .recordOutcome(new ProposalExpired(
                                    ChangeRef.of(late.proposal()),
                                    late.proposal().header().deadline()));
                })
                .join();

        assertThat(driver.send(A, posts(idScheme, withoutIdentifiers(FRIDAY))))
                .allMatch(result -> result.startsWith("503 patient-undecided"));
    }

    @Test
    void updateDuringPendingRegistrationUsesSameCard() {
        Map<Integer, RequestedResourceWrite> first =
                driver.plan(single(withoutIdentifiers(MONDAY).get(0))).writes();
        driver.consortium().member(A).sign(RequestedResourceWrite.submission(List.copyOf(first.values()), ""));

        assertThat(driver.plan(single(withoutIdentifiers(FRIDAY).get(0)))
                        .writes()
                        .get(0)
                        .card())
                .isEqualTo(first.get(0).card());
    }

    private BundleRequest single(String patient) {
        byte[] body = patient.getBytes(UTF_8);
        return BundleRequest.single(driver.sender(A), "PUT", "Patient/w1", Optional.empty(), Optional.empty(), body);
    }
}
