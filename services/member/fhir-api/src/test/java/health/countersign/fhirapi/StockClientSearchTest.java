package health.countersign.fhirapi;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.InMemoryConsortium;
import health.countersign.platform.auth.Caller;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests forms of searches that common FHIR clients send. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class StockClientSearchTest {
    private static final String A = "hospital-a";

    @TempDir
    static Path directory;

    @AutoClose
    private InMemoryConsortium consortium;

    /** Creates a Patient whose id equals the id of its Organization, which is not stored on this server. */
    @BeforeAll
    void createRecords() throws Exception {
        consortium = new InMemoryConsortium(directory);
        CardId card = consortium.openCard(A, InMemoryConsortium.entry("Patient", "123", """
                "managingOrganization":{"reference":"Organization/123"},
                "generalPractitioner":[{"reference":"Practitioner/7"},{"reference":"https://elsewhere.example/Practitioner/8"},
                {"reference":"https://records.example.org/fhir/Practitioner/9"}]"""));
        consortium.write(A, InMemoryConsortium.change(card, InMemoryConsortium.entry("Observation", "o1", """
                "status":"final","code":{"text":"x"},"subject":{"reference":"Patient/123"},
                "performer":[{"reference":"Practitioner/d5/_history/2"}]""")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "Patient?organization=123;1",
                "Patient?organization=23;0",
                "Patient?organization=5,123;1",
                "Patient?organization=Organization/123;1",
                "Patient?organization=https://records.example.org/fhir/Organization/123;1",
                "Patient?general-practitioner=7;1",
                "Patient?general-practitioner:Practitioner=7;1",
                "Patient?general-practitioner:Organization=7;0",
                "Patient?general-practitioner=8;0",
                "Patient?general-practitioner=9;1",
                "Patient?general-practitioner=Practitioner/9;1",
                "Observation?performer=d5;1",
                "Observation?patient=123;1",
                "Observation?patient.organization=123;1",
                "Patient?_has:Observation:patient:performer=d5;1",
                "Observation?_count=0&_totalMethod=count;1"
            })
    void countsMatches(String url, int total) {
        Caller caller = new Caller(new OrganizationId(A), Set.of("cards:read"), "tester", Instant.now());

        assertThat(BundleTestDriver.get(consortium.member(A), caller, url)
                        .bundle()
                        .path("total")
                        .asInt(-1))
                .isEqualTo(total);
    }
}
