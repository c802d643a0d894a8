package health.countersign.clinical.term;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.processes.Eventually;
import health.countersign.store.content.Content;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests which terms are suggested for a text, and in which order. */
class TermSuggestionTest extends TermsFixture {
    private static final String RXNORM = "http://www.nlm.nih.gov/research/umls/rxnorm";

    @Test
    void matchesWordPrefixesAndCodesWithoutCaseOrAccents() {
        String icd = concept("urn:oid:2.16.840.1.113883.6.90", "H81.09", "Ménière disease, Gefäße");
        patients(2, condition("icd", "'code':" + icd), problem("44054006", "Type 2 diabetes mellitus"));

        assertThat(List.of("MENI", "dis mén", "gefasse", "h81.0", "H810"))
                .allSatisfy(text -> assertThat(problems(text)).containsExactly("H81.09 Ménière disease, Gefäße"));
        assertThat(problems("diab 2")).containsExactly("44054006 Type 2 diabetes mellitus");
        assertThat(List.of("betes", "diab 1", "4054", "", "%", "."))
                .allSatisfy(text -> assertThat(problems(text)).isEmpty());
        assertThat(suggest(A, "allergen", "diab")).isEmpty();
        assertThat(post(A, STAFF, "{'kind':'problem','text':'h81'}").body()).isEqualTo("""
                {"terms":[{"system":"http://hl7.org/fhir/sid/icd-10-cm","code":"H81.09",\
                "display":"Ménière disease, Gefäße"}]}""");
    }

    @Test
    void ranksByPatientsAndReadsBeyondTheFirstPage() {
        patients(3, problem("999", "Pain in the back"));
        patients(
                2,
                IntStream.range(100, 240)
                        .mapToObj(code -> problem("" + code, "Pain " + code))
                        .toArray(Content.Entry[]::new));

        assertThat(problems("pain"))
                .hasSize(TermIndex.MAX_SUGGESTIONS)
                .startsWith("999 Pain in the back", "100 Pain 100");
    }

    @Test
    void pairsADisplayOnlyWithItsOwnCode() {
        String codings = """
                'code':{'text':'Gout of the left toe','coding':[{'system':'%s','code':'90560007'},
                {'system':'urn:local','code':'7','display':'Gout, local'},
                {'system':'http://hl7.org/fhir/sid/icd-10-cm','code':'M10.9','display':'Gout, unspecified'}]}""";
        patients(3, condition("gout", codings.formatted(SNOMED)), problem("195967001", "Asthma"));
        patients(2, problem("195967001", "Gout"), problem("38341003", "asthma"));

        assertThat(problems("gout")).containsExactly("M10.9 Gout, unspecified");
        assertThat(problems("asthma")).containsExactly("195967001 Asthma");
    }

    @Test
    void suggestsAUnitOnlyIfNearlyAllPatientsHaveIt() {
        patients(
                2,
                result("2823-3", "Serum potassium", "laboratory", "mmol/L"),
                result("2345-7", "Serum glucose", "laboratory", "mg/dL"),
                result("8867-4", "Serial heart rate", "vital-signs", "/min"),
                entry("Observation", "panel", observation("24321-2", "Serum panel", "laboratory")));
        patient(result("2345-7", "Serum glucose", "laboratory", "mmol/L"));

        assertThat(suggest(A, "test", "ser")).containsExactly("2345-7 Serum glucose", "2823-3 Serum potassium mmol/L");
    }

    @Test
    void findsAllergensAndMedicationsInEachForm() {
        String order = "'status':'active','intent':'order','subject':{'reference':'Patient/p1'},";
        String contained = "'contained':[{'resourceType':'Medication','id':'m','code':%s}],"
                .formatted(concept(RXNORM, "703", "Amiodarone"));
        patients(
                2,
                entry("AllergyIntolerance", "a", "'code':" + concept(RXNORM, "733", "Ampicillin")),
                entry("MedicationStatement", "s", "'medicationCodeableConcept':" + concept(RXNORM, "641", "Amikacin")),
                entry("Medication", "m", "'code':" + concept(RXNORM, "723", "Amoxicillin")),
                entry("MedicationRequest", "r1", order + "'medicationReference':{'reference':'Medication/m'}"),
                entry("MedicationRequest", "r2", order + contained + "'medicationReference':{'reference':'#m'}"));

        assertThat(suggest(A, "allergen", "am")).containsExactly("733 Ampicillin");
        assertThat(suggest(A, "medication", "am")).containsExactly("641 Amikacin", "703 Amiodarone", "723 Amoxicillin");
    }

    @Test
    void newTermAppearsOnceTheIndexHasExpired() {
        assertThat(problems("gout")).isEmpty();
        patients(2, problem("90560007", "Gout"));
        assertThat(problems("gout")).isEmpty();

        Eventually.until(() -> {
            expireIndexes();
            return problems("gout").equals(List.of("90560007 Gout"));
        });
    }

    @Test
    void rejectsMalformedRequestWithoutQuotingIt() {
        List<String> bodies = List.of(
                "{'kind':'Varnholt','text':'x'}",
                "{'text':'Varnholt'}",
                "{'kind':'test','text':['Varnholt']}",
                "{'kind':'test','text':'Varnholt','limit':1}",
                "{'kind':'test','text':'%s'}".formatted("Varnholt".repeat(13)));

        assertThat(bodies).map(body -> post(A, STAFF, body)).allSatisfy(response -> {
            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.body()).doesNotContain("Varnholt");
        });
    }

    private static Content.Entry result(String code, String display, String category, String unit) {
        String value = ",'valueQuantity':{'value':5,'system':'http://unitsofmeasure.org','code':'%s'}".formatted(unit);
        return entry("Observation", code, observation(code, display, category) + value);
    }

    private static String observation(String code, String display, String category) {
        return "'status':'final','subject':{'reference':'Patient/p1'},'category':[{'coding':[{'code':'%s'}]}],'code':%s"
                .formatted(category, concept("http://loinc.org", code, display));
    }
}
