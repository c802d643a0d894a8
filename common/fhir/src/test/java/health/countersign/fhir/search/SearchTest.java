package health.countersign.fhir.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that searches follow FHIR's semantics and that unsupported searches are rejected. */
class SearchTest {
    private static final String PATIENT = """
            {"resourceType": "Patient", "id": "p1", "gender": "female", "birthDate": "1980-05-17", "active": true,
             "identifier": [{"system": "urn:hospital", "value": "00|12"}, {"value": "77"}],
             "name": [{"use": "official", "family": "Grüne-Sample", "given": ["Ana", "María"]}],
             "telecom": [{"system": "phone", "value": "555-1"}, {"system": "email", "value": "ana@example.org"}]}""";
    private static final String OBSERVATION = """
            {"resourceType": "Observation", "id": "o1", "status": "final", "subject": {"reference": "Patient/p1"},
             "encounter": {"reference": "urn:uuid:5f1d"},
             "performer": [{"reference": "https://other.example/fhir/Practitioner/7/_history/2"}],
             "category": [{"coding": [{"system": "http://cat", "code": "vital-signs"}]}],
             "code": {"coding": [{"system": "http://loinc.org", "code": "8302-2"}, {"code": "height"}]},
             "effectivePeriod": {"start": "2026-05-01T23:30:00+02:00", "end": "2026-05-02"}}""";

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "gender female true",
                "gender FEMALE false",
                "gender:not female false",
                "gender http://hl7.org/fhir/administrative-gender|female true",
                "active true true",
                "identifier urn:hospital|00\\|12 true",
                "identifier 00 false",
                "identifier 77 true",
                "identifier |77 true",
                "identifier |00\\|12 false",
                "identifier urn:hospital| true",
                "identifier urn:other| false",
                "name maria true",
                "name grune true",
                "name sample false",
                "name:contains sample true",
                "name:text SAM true",
                "name:text grune-sam true",
                "name:text ample false",
                "family:text ana false",
                "name:exact ana false",
                "name:exact Ana true",
                "family Ana false",
                "given bob,ana true",
                "phone 555-1 true",
                "email 555-1 false",
                "birthdate 1980 true",
                "birthdate 1980-05-17 true",
                "birthdate lt1980-05-17 false",
                "birthdate le1980-05-17 true",
                "address:missing true true",
                "birthdate:missing true false",
            })
    void findsPatients(String key, String value, boolean found) throws IOException {
        assertThat(matches(PATIENT, key, value)).isEqualTo(found);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "code 3141-9,8302-2 true",
                "code http://loinc.org|8302-2 true",
                "code http://loinc.org|height false",
                "code |height true",
                "code 8302 false",
                "category vital-signs true",
                "patient Patient/p1 true",
                "patient Patient/p2 false",
                "encounter urn:uuid:5f1d true",
                "performer https://other.example/fhir/Practitioner/7 true",
                "date 2026-05 true",
                "date 2026-05-01 false",
                "date ge2026-05-02 true",
                "date ge2026-05-03 false",
                "date le2026-05-01 true",
                "date le2026-04 false",
                "date gt2026-05-02 false",
                "date sa2026-05-01 false",
                "date sa2026-04-30 true",
                "date eb2026-05-03 true",
                "date lt2026-05-01T21:30:00Z false",
                "date lt2026-05-01T21:30:01Z true",
                "date ne2026-05 false",
            })
    void findsObservations(String key, String value, boolean found) throws IOException {
        assertThat(matches(OBSERVATION, key, value)).isEqualTo(found);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "date=yesterday",
                "date=ap2026",
                "date=2026-02-30",
                "code=",
                "code=a,",
                "code:in=x",
                "performer:Nobody=1",
                "date:missing=maybe"
            })
    void rejectsInvalidOrUnsupportedSearch(String search) {
        String[] parts = search.split("=", 2);

        assertThatThrownBy(() -> Criterion.of("Observation", parts[0], parts[1]))
                .isInstanceOf(SearchException.class)
                .hasMessageEndingWith(".");
    }

    @Test
    void returnsEmptyForUnknownParameter() {
        assertThat(Criterion.of("Observation", "subjekt", "1")).isEmpty();
    }

    @Test
    void searchValuesSurviveRoundTripThroughText() throws IOException {
        IndexedSearchValues values = IndexedSearchValues.of(new ObjectMapper().readTree(OBSERVATION));

        assertThat(new IndexedSearchValues(values.text()).of("date"))
                .isEqualTo(values.of("date"))
                .hasSize(1);
    }

    @Test
    void craftedValueCannotMatchAsAnotherValue() throws IOException {
        String gender = "a".repeat(5_000);
        String hostile = """
                {"resourceType": "Patient", "identifier": [{"value": "1\\ngender=male\\tx"}], "gender": "GENDER"}
                """;
        hostile = hostile.replace("GENDER", gender);

        assertThat(matches(hostile, "gender", "male")).isFalse();
        assertThat(matches(hostile, "gender", "a".repeat(5_000))).isTrue();
        assertThat(matches(hostile, "gender", "a".repeat(4_999))).isFalse();
    }

    private static boolean matches(String resource, String key, String value) throws IOException {
        IndexedSearchValues values = IndexedSearchValues.of(new ObjectMapper().readTree(resource));
        return Criterion.of(resource.contains("\"Patient\"") ? "Patient" : "Observation", key, value)
                .orElseThrow()
                .matches(values);
    }
}
