package health.countersign.fhir.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatientSimilarityScorerTest {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build();
    private static final String NAME_AND_BIRTH_DATE =
            "name: [{family: 'Valcourt', given: ['Margaret']}], gender: 'female', birthDate: '1974-03-09'";
    private static final String HOUSEHOLD = """
            address: [{line: ['418 Heron Street', 'Apt 2'], city: 'Tilden', postalCode: '04917'}],
            telecom: [{system: 'phone', value: '207-555-0142'}]""";
    private static final String SSN = "identifier: [{system: 'http://hl7.org/fhir/sid/us-ssn', value: '%s'}]";

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            identical data        | PROBABLE      | active: true
            typo in family name   | PROBABLE      | name: [{family: 'Valcuort', given: ['Margaret']}]
            typo in given name    | PROBABLE      | name: [{family: 'Valcourt', given: ['Margret']}]
            wrong first letter    | POSSIBLE      | name: [{family: 'Valcourt', given: ['Nargaret']}]
            married name          | PROBABLE      | name: [{family: 'Ibsen', given: ['Margaret']}]
            married, same phone   | POSSIBLE      | name: [{family: 'Ibsen', given: ['Margaret']}], address: []
            double name           | PROBABLE      | name: [{family: 'Ibsen-Valcourt', given: ['Margaret']}]
            nickname              | PROBABLE      | name: [{family: 'Valcourt', given: ['Peggy']}]
            unlisted nickname     | POSSIBLE      | name: [{family: 'Valcourt', given: ['Daisy']}]
            swapped names         | PROBABLE      | name: [{family: 'MARGARET', given: ['VALCOURT']}]
            name as text          | PROBABLE      | name: [{text: 'Valcourt, Margaret'}]
            day and month swapped | PROBABLE      | birthDate: '1974-09-03'
            moved                 | POSSIBLE      | address: [{line: ['7 Quay Road'], city: 'Orr'}], telecom: []
            unidentified          | PROBABLE      | name: [{family: 'Doe', given: ['Jane']}]
            twin                  | POSSIBLE      | name: [{family: 'Valcourt', given: ['Odile']}]
            other sex             | POSSIBLE      | gender: 'male'
            sister | CERTAINLY_NOT | name: [{family: 'Valcourt', given: ['Odile']}], birthDate: '1977-11-20'
            her baby | CERTAINLY_NOT | name: [{family: 'Valcourt', given: ['Baby']}], birthDate: '2004-11-20'
            roommate, same day    | CERTAINLY_NOT | name: [{family: 'Ibsen', given: ['Odile']}]
            only the household    | CERTAINLY_NOT | name: [{family: 'Valcourt'}], birthDate: null
            namesake              | CERTAINLY_NOT | birthDate: '1951-12-24', address: [], telecom: []
            """)
    void gradesASecondRegistration(String description, MatchGrade grade, String changes) throws Exception {
        JsonNode first = patient(HOUSEHOLD);
        JsonNode second = patient(HOUSEHOLD + ", " + changes);

        PatientSimilarity match = PatientSimilarityScorer.compare(first, second);

        assertThat(match.grade()).as("%s: %s", description, match).isEqualTo(grade);
        assertThat(match.score() >= 0.5).isEqualTo(grade != MatchGrade.CERTAINLY_NOT);
        assertThat(match.score()).isLessThan(1);
        assertThat(PatientSimilarityScorer.compare(second, first)).isEqualTo(match);
        assertThat(PatientSimilarityScorer.match(NormalizedPatientProfile.of(first), second))
                .isEqualTo(Optional.of(match).filter(any -> grade != MatchGrade.CERTAINLY_NOT));
        assertThat(PatientBlockingKeyBuilder.of(NormalizedPatientProfile.of(first)))
                .containsAnyElementsOf(PatientBlockingKeyBuilder.of(NormalizedPatientProfile.of(second)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            PROBABLE      | active: true
            POSSIBLE      | name: [{family: 'Valcuort', given: ['Margaret']}]
            POSSIBLE      | name: [{family: 'Valcourt', given: ['Peggy']}]
            POSSIBLE      | birthDate: '1974-09-03'
            PROBABLE      | name: [{family: 'Ibsen', given: ['Margaret']}, {family: 'Valcourt', use: 'maiden'}]
            CERTAINLY_NOT | name: [{family: 'Ibsen', given: ['Margaret']}]
            """)
    void gradesByNameAndBirthDateAlone(MatchGrade grade, String changes) throws Exception {
        assertThat(PatientSimilarityScorer.compare(patient("active: true"), patient(changes))
                        .grade())
                .isEqualTo(grade);
    }

    @Test
    void isCertainOnlyForAnIdenticalIdentifier() throws Exception {
        JsonNode hyphens = patient(SSN.formatted("512-44-0731"));

        PatientSimilarity reformatted = PatientSimilarityScorer.compare(hyphens, patient(SSN.formatted("512440731")));

        assertThat(PatientSimilarityScorer.compare(hyphens, hyphens).grade()).isEqualTo(MatchGrade.CERTAIN);
        assertThat(reformatted.grade()).isEqualTo(MatchGrade.PROBABLE);
        assertThat(reformatted.evidence())
                .contains(MatchScoreFactor.SAME_IDENTIFIER)
                .doesNotContain(MatchScoreFactor.DIFFERENT_IDENTIFIER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            multipleBirthInteger: %s                                       | 1   | 2
            name: [{family: 'Valcourt', given: ['Luc'], suffix: ['%s']}]   | Jr. | Sr
            identifier: [{system: 'urn:oid:2.999.7', value: '%s'}]         | 481 | 482
            identifier: [{system: 'urn:oid:2.999.7', value: '70051203%s'}] | 1   | 2
            """)
    void aSignOfTwoPeopleLimitsTheGradeToPossible(String field, String one, String other) throws Exception {
        PatientSimilarity match = PatientSimilarityScorer.compare(
                patient(HOUSEHOLD + ", " + field.formatted(one)), patient(HOUSEHOLD + ", " + field.formatted(other)));

        assertThat(match.grade()).isEqualTo(MatchGrade.POSSIBLE);
    }

    /** The first row has the most points that the shortcut in {@code match} skips, so it fails if they ever suffice. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            false | active: true                         | active: true
            true  | telecom: [{value: '555-0142'}]       | telecom: [{value: '(617) 555 0142'}]
            true  | address: [{line: ['12 Elmwood St'], city: 'Lynn'}] | address: [{line: ['12 Elmwod'], city: 'Lynn'}]
            true  | identifier: [{value: '512-44-7810'}] | identifier: [{value: '512447810'}]
            """)
    void theShortcutForDifferentBirthDatesLosesNoMatch(boolean matches, String own, String other) throws Exception {
        String town = ", address: [{postalCode: '01901', city: 'Lynn'}], ";
        JsonNode first = patient(SSN.formatted("512-44-7810") + town + own);
        JsonNode second = patient(SSN.formatted("512-44-7811") + town + other + ", birthDate: '1951-12-24'");

        PatientSimilarity full = PatientSimilarityScorer.compare(first, second);

        assertThat(full.grade() != MatchGrade.CERTAINLY_NOT).isEqualTo(matches);
        assertThat(PatientSimilarityScorer.match(NormalizedPatientProfile.of(first), second))
                .isEqualTo(Optional.of(full).filter(any -> matches));
    }

    @Test
    void placeholdersHaveNoKeysAndMatchNobody() throws Exception {
        NormalizedPatientProfile unknown = NormalizedPatientProfile.of(patient(SSN.formatted("999-99-9999") + """
                , name: [{family: 'Unknown', given: ['Unknown']}], birthDate: '1900-01-01',
                telecom: [{value: '000-000-0000'}], address: [{line: ['Homeless'], postalCode: '99999'}]"""));

        assertThat(PatientBlockingKeyBuilder.of(unknown)).isEmpty();
        assertThat(unknown.isSufficient()).isFalse();
    }

    @Test
    void aLinkToAnIdThatAnotherCardAlsoUsesIsNotEvidence() throws Exception {
        JsonNode linking = patient("link: [{other: {reference: 'Patient/1'}}]");

        assertThat(PatientSimilarityScorer.compare(linking, patient("id: '1'")).grade())
                .isEqualTo(MatchGrade.PROBABLE);
    }

    @Test
    void ignoresMalformedElements() throws Exception {
        JsonNode malformed = patient("address: 7, telecom: [[], null, {value: {}}], identifier: {value: []}");

        assertThat(PatientSimilarityScorer.compare(malformed, patient(HOUSEHOLD))
                        .grade())
                .isEqualTo(MatchGrade.PROBABLE);
    }

    /** Builds a Patient with a default name and birth date. Later fields override earlier ones. */
    private static JsonNode patient(String fields) throws JsonProcessingException {
        return JSON.readValue("{" + NAME_AND_BIRTH_DATE + ", " + fields + "}", ObjectNode.class);
    }
}
