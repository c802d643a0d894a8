package health.countersign.fhir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StructureValidatorTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String OBSERVATION = "{'resourceType':'Observation','status':'final','code':{'text':'x'},%s}";
    private static final String PATIENT = "{'resourceType':'Patient',%s}";

    @Test
    void requiresKnownResourceType() throws JsonProcessingException {
        assertThat(check("{'active': true}")).extracting(ValidationIssue::code).containsExactly("required");
        assertThat(check("{'resourceType': 'Pacient'}"))
                .extracting(ValidationIssue::code)
                .containsExactly("value");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[]", "null", "'Patient'", "1"})
    void rejectsNonObjectAsResource(String json) throws JsonProcessingException {
        assertThat(check(json)).extracting(ValidationIssue::code).containsExactly("structure");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "'foo':1                                       | Patient.foo                 | structure",
                "'name':{'family':'A'}                         | Patient.name                | structure",
                "'gender':['male']                             | Patient.gender              | structure",
                "'name':[]                                     | Patient.name                | structure",
                "'name':[{}]                                   | Patient.name[0]             | invariant",
                "'name':[{'family':'A'},{'given':['B',null]}]  | Patient.name[1].given[1]    | structure",
                "'active':null                                 | Patient.active              | structure",
                "'active':'true'                               | Patient.active              | value",
                "'gender':'m'                                  | Patient.gender              | code-invalid",
                "'birthDate':'2023-02-29'                      | Patient.birthDate           | value",
                "'birthDate':'31.5.2024'                       | Patient.birthDate           | value",
                "'deceasedDateTime':'2024-05-31T08:30'         | Patient.deceased            | value",
                "'deceasedBoolean':true,'deceasedDateTime':'2024' | Patient.deceased         | structure",
                "'multipleBirthInteger':1.5                    | Patient.multipleBirth       | value",
                "'photo':[{'data':'abc'}]                      | Patient.photo[0].data       | value",
                "'photo':[{'url':'a b'}]                       | Patient.photo[0].url        | value",
                "'link':[{'type':'refer'}]                     | Patient.link[0].other       | required",
                "'extension':[{'valueString':'a'}]             | Patient.extension[0].url    | required",
                "'extension':[{'url':'a'}]                     | Patient.extension[0]        | invariant",
                "'contained':[{'resourceType':'Patient','a':1}] | Patient.contained[0].a     | structure"
            })
    void reportsIssueWithItsLocation(String fields, String expression, String code) throws JsonProcessingException {
        assertThat(check(PATIENT.formatted(fields)))
                .extracting(ValidationIssue::expression, ValidationIssue::code)
                .containsExactly(tuple(expression, code));
    }

    @Test
    void aFieldInsideAListHasItsPositionInThePath() throws JsonProcessingException {
        String components = "'component':[{'code':{'text':'a'}},{'code':{'text':'b'},'valueQuantity':{'value':'7'}}]";

        assertThat(check(OBSERVATION.formatted(components)))
                .containsExactly(new ValidationIssue(
                        "Observation.component[1].value.value", "value", "value must be a number, without quotes."));
    }

    @Test
    void acceptsPrimitiveExtensionsWithOrWithoutValue() throws JsonProcessingException {
        String absent = "{'extension':[{'url':'http://hl7.org/fhir/StructureDefinition/data-absent-reason',"
                + "'valueCode':'masked'}]}";

        assertThat(check(PATIENT.formatted("'_birthDate':" + absent))).isEmpty();
        assertThat(check(PATIENT.formatted("'birthDate':'2024','_birthDate':{'id':'a'}")))
                .isEmpty();
        assertThat(check(PATIENT.formatted("'name':[{'given':['A',null],'_given':[null," + absent + "]}]")))
                .isEmpty();
        assertThat(check("{'resourceType':'Observation','code':{'text':'x'},'_status':" + absent + "}"))
                .isEmpty();
    }

    @Test
    void conceptNeedsCodeFromRequiredValueSet() throws JsonProcessingException {
        String condition = "{'resourceType':'Condition','subject':{'display':'A'},'clinicalStatus':{'coding':["
                + "{'system':'http://example.org','code':'x'},"
                + "{'system':'http://terminology.hl7.org/CodeSystem/condition-clinical','code':'%s'}]}}";

        assertThat(check(condition.formatted("active"))).isEmpty();
        assertThat(check(condition.formatted("ongoing")))
                .extracting(ValidationIssue::expression, ValidationIssue::code)
                .containsExactly(tuple("Condition.clinicalStatus", "code-invalid"));
    }

    @Test
    void doesNotEchoInvalidFieldNames() throws JsonProcessingException {
        assertThat(check(PATIENT.formatted("'<script> Jane Doe':1")))
                .containsExactly(new ValidationIssue(
                        "Patient", "structure", "Remove the unknown field: FHIR does not define it for Patient."));
    }

    @Test
    void limitsIssueCountAndNestingDepth() throws JsonProcessingException {
        String many = "'name':[" + "{'a':1},".repeat(1_000) + "{'a':1}]";
        JsonNode deep = JSON.createObjectNode().put("url", "a").put("valueString", "a");
        for (int i = 0; i < 10_000; i++) {
            JsonNode list = JSON.createArrayNode().add(deep);
            deep = JSON.createObjectNode().put("url", "a").set("extension", list);
        }
        JsonNode patient = JSON.createObjectNode()
                .put("resourceType", "Patient")
                .set("extension", JSON.createArrayNode().add(deep));

        assertThat(check(PATIENT.formatted(many))).hasSize(100);
        assertThat(StructureValidator.r4().check(patient))
                .extracting(ValidationIssue::code)
                .containsExactly("structure");
    }

    private static List<ValidationIssue> check(String json) throws JsonProcessingException {
        return StructureValidator.r4().check(JSON.readTree(json.replace('\'', '"')));
    }
}
