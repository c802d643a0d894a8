package health.countersign.hapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import health.countersign.accounts.claim.EligibilityResponseBuilder;
import health.countersign.fhir.ValidationIssue.Severity;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Validates each outcome of an eligibility request against the FHIR base profile. */
@Tag("campaign")
class EligibilityResponseValidationTest {
    private static final String REQUEST = """
            {'resourceType':'CoverageEligibilityRequest','status':'active','purpose':['%s'],'created':'2026-03-01',
             'patient':{'reference':'Patient/p1'},'insurer':{'display':'Acme'},%s}""";
    private static final String COVERAGE = """
            {'resourceType':'Coverage','id':'plan','status':'%s','beneficiary':{'reference':'Patient/p1'},
             'payor':[{'display':'Acme'}],'period':{'start':'2026-01-01','end':'2026-12-31'}}""";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            validation | active           | complete | 'servicedDate':'2026-03-02'
            validation | cancelled        | complete | 'servicedPeriod':{'start':'2026-03-02','end':'2026-03-04'}
            discovery  | active           | complete | 'identifier':[{'system':'urn:example:requests','value':'1'}]
            validation | draft            | partial  | 'servicedDate':'2026-03-02'
            benefits   | active           | partial  | 'insurance':[{'coverage':{'reference':'Coverage/plan'}}]
            validation | entered-in-error | error    | 'servicedDate':'2026-03-02'
            """)
    void responseIsValid(String purpose, String coverageStatus, String outcome, String fields) throws Exception {
        JsonNode response = new EligibilityResponseBuilder(
                        parse(REQUEST.formatted(purpose, fields)), Instant.parse("2026-03-01T12:00:00.123456789Z"))
                .build(List.of(parse(COVERAGE.formatted(coverageStatus))));

        assertThat(response.path("outcome").asText()).isEqualTo(outcome);
        assertThat(HapiValidator.r4().check(response))
                .allMatch(issue -> issue.severity().compareTo(Severity.ERROR) > 0);
    }

    private static JsonNode parse(String json) throws JsonProcessingException {
        return new ObjectMapper().readTree(json.replace('\'', '"'));
    }
}
