package health.countersign.fhir;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests JSON Patch and FHIRPath Patch. In the JSON literals, a single quote stands for a double quote, and a caret
 * stands for the single quote of FHIRPath.
 */
class ResourcePatcherTest {
    private static final String HEAD = "{'resourceType':'Patient','id':'p',";
    private static final String NAMES =
            "'name':[{'use':'official','given':['A','B'],'_given':[null,{'id':'b'}]},{'use':'old','family':'F'}]";
    private static final String WEIGHT = "'extension':[{'url':'urn:w','valueDecimal':0.00000010}]";
    private static final String PATIENT = HEAD + WEIGHT + "," + NAMES + ",'deceasedBoolean':false}";

    private static byte[] bytes(String json) {
        return json.replace('\'', '"').replace('^', '\'').getBytes(UTF_8);
    }

    private static String patched(String patch) {
        return new String(ResourcePatcher.apply(bytes(patch), bytes(PATIENT)), UTF_8).replace('"', '\'');
    }

    private static String byPath(String type, String path, String... parts) {
        return patched(("{'resourceType':'Parameters','parameter':[{'name':'operation','part':["
                        + "{'name':'type','valueCode':'%s'},{'name':'path','valueString':'%s'}%s]}]}")
                .formatted(
                        type,
                        path,
                        Stream.of(parts).map(part -> ",{'name':" + part + "}").collect(Collectors.joining())));
    }

    @Test
    void preservesTheTextOfNumbers() {
        assertThat(patched("[]")).isEqualTo(PATIENT);
        assertThat(patched("[{'op':'test','path':'/extension/0/valueDecimal','value':1e-7},"
                        + "{'op':'replace','path':'/extension/0/valueDecimal','value':1.50E+2}]"))
                .isEqualTo(PATIENT.replace("0.00000010", "1.50E+2"));
        assertThat(byPath("replace", "Patient.extension(^urn:w^).value", "'value','valueDecimal':70.100"))
                .isEqualTo(PATIENT.replace("0.00000010", "70.100"));
    }

    @Test
    void appliesJsonPatchOperationsInOrder() {
        assertThat(patched("""
            [{'op':'add','path':'/name/-','value':{'text':'T'}},{'op':'remove','path':'/name/0'},
            {'op':'copy','from':'/name/0/family','path':'/name/1/family'},
            {'op':'move','from':'/name/1','path':'/name/0'},
            {'op':'add','path':'/a~1b~0','value':null}]"""))
                .isEqualTo(HEAD + WEIGHT
                        + ",'name':[{'text':'T','family':'F'},{'use':'old','family':'F'}],"
                        + "'deceasedBoolean':false,'a/b~':null}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'op':'test','path':'/id','value':'q'}",
                "{'op':'replace','path':'/gender','value':'male'}",
                "{'op':'remove','path':'/name/2'}",
                "{'op':'add','path':'/name/01','value':1}",
                "{'op':'add','path':'/id/a','value':1}",
                "{'op':'replace','path':'/id','value':'q'}",
                "{'op':'remove','path':''}"
            })
    void rejectsOperationThatDoesNotApplyToTheResource(String operation) {
        assertThatThrownBy(() -> patched("[" + operation + "]"))
                .isInstanceOfSatisfying(
                        PatchException.class,
                        failed -> assertThat(failed.isMalformed()).isFalse());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[",
                "{'gender':'male'}",
                "[1]",
                "[{'op':'add','path':'/a'}]",
                "[{'op':'swap','path':'/id'}]",
                "[{'op':'remove','path':'id'}]",
                "[{'op':'move','from':'/name','path':'/name/0'}]",
                "{'resourceType':'Binary','data':'A'}"
            })
    void rejectsMalformedPatch(String patch) {
        assertThatThrownBy(() -> patched(patch))
                .isInstanceOfSatisfying(
                        PatchException.class,
                        failed -> assertThat(failed.isMalformed()).isTrue());
    }

    @Test
    void reportsWhichLimitAnExcessivePatchHits() {
        String doubling = "{'op':'copy','from':'/name','path':'/name/-'},";
        String deeper = "{'op':'add','path':'/b','value':{}},{'op':'move','from':'/name','path':'/b/a'},"
                + "{'op':'move','from':'/b','path':'/name'},";
        String end = "{'op':'test','path':'/id','value':'p'}]";

        assertThatThrownBy(() -> patched("[" + doubling.repeat(40) + end)).hasMessageContaining("10000000 bytes");
        assertThatThrownBy(() -> patched("[" + deeper.repeat(70) + end)).hasMessageContaining("64 nesting levels");
        assertThatThrownBy(() -> patched("[" + doubling.repeat(1_000) + end)).hasMessageContaining("1000 operations");
    }

    @Test
    void addSupportsListsChoicesAndNestedParts() {
        assertThat(byPath("add", "Patient", "'name','valueString':'birthDate'", "'value','valueDate':'1980'"))
                .endsWith("'birthDate':'1980'}");
        assertThat(byPath("add", "Patient", "'name','valueString':'multipleBirth'", "'value','valueInteger':2"))
                .endsWith("'multipleBirthInteger':2}");
        assertThat(byPath(
                        "add",
                        "Patient",
                        "'name','valueString':'contact'",
                        "'value','part':[{'name':'telecom','valueContactPoint':{'value':'1'}}]"))
                .endsWith("'contact':[{'telecom':[{'value':'1'}]}]}");
        assertThat(byPath(
                        "add",
                        "Patient.deceased",
                        "'name','valueString':'extension'",
                        "'value','part':[{'name':'url','valueUri':'urn:e'},{'name':'value','valueCode':'c'}]"))
                .endsWith(
                        "'deceasedBoolean':false,'_deceasedBoolean':{'extension':[{'url':'urn:e','valueCode':'c'}]}}");
    }

    @Test
    void primitiveExtensionsMoveWithTheirListItems() {
        assertThat(byPath("insert", "Patient.name[0].given", "'index','valueInteger':0", "'value','valueString':'Z'"))
                .contains("'given':['Z','A','B'],'_given':[null,null,{'id':'b'}]");
        assertThat(byPath("move", "name.first().given", "'source','valueInteger':1", "'destination','valueInteger':0"))
                .contains("'given':['B','A'],'_given':[{'id':'b'},null]");
        assertThat(byPath("delete", "Patient.name.given.where($this = ^B^)"))
                .contains("{'use':'official','given':['A']}");
    }

    @Test
    void replaceMayChangeTheTypeOfAChoice() {
        assertThat(byPath("replace", "Patient.deceased.ofType(boolean)", "'value','valueDateTime':'2020'"))
                .isEqualTo(HEAD + WEIGHT + "," + NAMES + ",'deceasedDateTime':'2020'}");
    }

    @Test
    void deleteSupportsConditionsAndRemovesEmptyElements() {
        assertThat(byPath("delete", "Patient.name.where(use != ^official^ and family.exists() or use = ^temp^)"))
                .doesNotContain("old")
                .contains("official");
        assertThat(byPath("delete", "Patient.name.given.last().id")).contains("{'use':'official','given':['A','B']}");
        assertThat(byPath("delete", "Patient.extension.where(value = 0.0000001)"))
                .doesNotContain("extension");
        assertThat(byPath("delete", "Patient.gender")).isEqualTo(PATIENT);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Patient.name|matches 2",
                "Patient.gendre|does not define an element 'gendre'",
                "Observation.status|expects the type 'Observation'",
                "Patient|not the resource itself",
                "Patient.link.other.resolve()|invalid or unsupported",
                "Patient.name[|invalid or unsupported"
            })
    void explainsWhyPathDoesNotSelectOneElement(String path, String reason) {
        assertThatThrownBy(() -> byPath("delete", path))
                .hasMessageStartingWith("Patch operation at index 0")
                .hasMessageContaining(reason);
    }

    @Test
    void rejectsAddOfExistingElementAndInsertBeyondEnd() {
        assertThatThrownBy(() ->
                        byPath("add", "Patient", "'name','valueString':'deceased'", "'value','valueDateTime':'2020'"))
                .hasMessageContaining("already");
        assertThatThrownBy(() -> byPath(
                        "insert", "Patient.name", "'index','valueInteger':3", "'value','valueHumanName':{'text':'T'}"))
                .hasMessageContaining("beyond the end");
    }
}
