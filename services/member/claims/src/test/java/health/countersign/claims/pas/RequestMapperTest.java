package health.countersign.claims.pas;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.platform.http.ProblemException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a request Bundle is parsed, and which parts of it reach the stored Claim. */
class RequestMapperTest {
    private static final String REQUEST = """
            {'resourceType': 'Bundle', 'type': 'collection', 'entry': [
             {'fullUrl': 'https://ehr.example/Claim/1', 'resource': {'resourceType': 'Claim', 'status': 'active',
              'text': {'div': 'SECRET'}, 'extension': [{'url': 'https://ehr.example/note', 'valueString': 'SECRET'}],
              'contained': [{'resourceType': 'Condition', 'id': 'c',
                'code': {'coding': [{'code': 'M54.5'}], 'text': 'SECRET'}}],
              'type': {'text': 'professional'}, 'use': 'preauthorization', 'patient': {'reference': 'Patient/p'},
              'created': '2027-01-01', 'provider': {'reference': 'PractitionerRole/r'}, 'priority': {'text': 'normal'},
              'supportingInfo': [{'sequence': 1, 'category': {'text': 'note'}, 'valueString': 'SECRET'}],
              'diagnosis': [{'sequence': 1, 'diagnosisReference': {'reference': '#c'}}],
              'insurance': [{'sequence': 1, 'focal': true, 'coverage': {'display': 'Gold'}}], 'item': [ITEMS]}},
             {'fullUrl': 'https://ehr.example/PractitionerRole/r', 'resource': {'resourceType': 'PractitionerRole',
              'id': 'r', 'identifier': [{'value': 'role'}], 'practitioner': {'reference': 'urn:uuid:1'}}},
             {'fullUrl': 'urn:uuid:1', 'resource': {'resourceType': 'Practitioner', 'name': [{'family': 'Ito'}],
              'identifier': [{'system': 'http://hl7.org/fhir/sid/us-npi', 'value': '1234567893'}]}},
             {'resource': {'resourceType': 'ServiceRequest', 'id': 's', 'code': {'coding': [{'code': '97110'}]},
              'quantityQuantity': {'value': 12.0}, 'note': [{'text': 'SECRET'}]}}]}
            """;
    private static final String ITEM = """
            {'sequence': NUMBER, 'productOrService': {'coding': [{'code': 'not-applicable'}]},
             'encounter': [{'display': 'SECRET'}], 'extension': [{'valueReference': {'reference': 'ServiceRequest/s'},
              'url': 'http://hl7.org/fhir/us/davinci-pas/StructureDefinition/extension-requestedService'}]}
            """;

    @Test
    void storesCodesButNoEvidence() {
        JsonNode claim = map(request(1));

        assertThat(claim.toString()).doesNotContain("SECRET", "\"reference\"");
        assertThat(claim.at("/diagnosis/0/diagnosisCodeableConcept/coding/0/code")
                        .asText())
                .isEqualTo("M54.5");
        assertThat(claim.at("/item/0/productOrService/coding/0/code").asText()).isEqualTo("97110");
        assertThat(claim.at("/item/0/quantity/value")).hasToString("12.0");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PractitionerRole/r", "https://ehr.example/PractitionerRole/r/_history/2", "urn:uuid:1"})
    void findsTheProvidersNpi(String reference) {
        JsonNode provider = map(request(1).replace("'PractitionerRole/r'", "'" + reference + "'"))
                .path("provider");

        assertThat(provider.at("/identifier/value").asText()).isEqualTo("1234567893");
        assertThat(provider.path("display").asText()).isEqualTo("Ito");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'collection'|'batch'|type 'collection'",
                "'collection'|collection|not valid JSON",
                "'Bundle'|'Parameters'|one parameter",
                "'Claim'|'Basic'|no Claim",
                "'ServiceRequest'|'Claim'|several Claims",
                "'ServiceRequest'|7|Bundle.entry[3]",
                "'preauthorization'|'claim'|Claim.use",
                "'sequence': 2|'sequence': 1|different sequence",
                "12.0|-1|negative quantity",
                "'sequence': 2|'sequence': 2, 'servicedPeriod': {'start': '2027-01-02', 'end': '2027-01-01'}|ends",
                "'extension'|'modifierExtension'|modifier extension",
                "{'resource':|{'fullUrl': 'urn:uuid:1', 'resource':|several different entries"
            })
    void namesTheCauseOfAMalformedRequest(String valid, String invalid, String cause) {
        assertRefused(() -> map(request(2).replace(valid, invalid)), 400, cause);
    }

    @Test
    void earlyRequestGetsItsItemFromThePrescription() {
        JsonNode claim = map(request(0)
                .replace("'item': []", "'prescription': {'reference': 'ServiceRequest/s'}")
                .replace("'active'", "'draft'"));

        assertThat(claim.at("/item/0/productOrService/coding/0/code").asText()).isEqualTo("97110");
        assertThat(claim.path("status").asText()).isEqualTo("active");
    }

    @Test
    void rejectsUtf16() {
        assertRefused(() -> PasBundle.parse(request(1).getBytes(UTF_16)), 400, "UTF-8");
    }

    @Test
    void limitsItemsAndCopiesOfOneLargeOrder() {
        assertRefused(() -> map(request(1_000)), 413, "at most 999");
        assertRefused(() -> map(request(999).replace("97110", "9".repeat(5_000_000))), 413, "256 KiB");
    }

    private static void assertRefused(Runnable action, int status, String cause) {
        assertThatThrownBy(action::run).isInstanceOfSatisfying(ProblemException.class, failure -> {
            assertThat(failure.problem().detail()).contains(cause);
            assertThat(failure.problem().status()).isEqualTo(status);
        });
    }

    private static String request(int items) {
        return REQUEST.replace(
                "ITEMS",
                IntStream.rangeClosed(1, items)
                        .mapToObj(sequence -> ITEM.replace("NUMBER", String.valueOf(sequence)))
                        .collect(Collectors.joining(",")));
    }

    private static JsonNode map(String request) {
        PasBundle bundle = PasBundle.parse(request.replace('\'', '"').getBytes(UTF_8));
        return RequestMapper.map(bundle, RequestSource.of(bundle));
    }
}
