package health.countersign.gateway.cda;

import static health.countersign.gateway.cda.ExampleDocuments.NEGATED;
import static health.countersign.gateway.cda.ExampleDocuments.act;
import static health.countersign.gateway.cda.ExampleDocuments.allergy;
import static health.countersign.gateway.cda.ExampleDocuments.document;
import static health.countersign.gateway.cda.ExampleDocuments.entry;
import static health.countersign.gateway.cda.ExampleDocuments.measurement;
import static health.countersign.gateway.cda.ExampleDocuments.problem;
import static health.countersign.gateway.cda.ExampleDocuments.related;
import static health.countersign.gateway.cda.ExampleDocuments.snomed;
import static health.countersign.gateway.cda.ExampleDocuments.substance;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.StructureValidator;
import health.countersign.fhir.value.ConfidentialityCodes;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CdaTranslationTest {
    private static final String PLAIN = document("", "");

    private static CdaTranslation translate(byte[] bytes) {
        return CdaTranslation.of(bytes, Optional.of(ZoneId.of("Europe/Berlin")), "hospital-a");
    }

    private static CdaTranslation translate(String xml) {
        return translate(xml.getBytes(UTF_8));
    }

    /** Returns the resources of a section's entries, after checking that they are valid. */
    private static List<ObjectNode> resources(String section) {
        List<ObjectNode> resources = translate(document("", section)).groups().stream()
                .flatMap(List::stream)
                .map(ExampleDocuments::created)
                .toList();
        resources.forEach(
                resource -> assertThat(StructureValidator.r4().check(resource)).isEmpty());
        return resources;
    }

    private static String value(String section, String pointer) {
        List<ObjectNode> resources = resources(section);
        assertThat(resources).hasSize(1);
        return resources.get(0).at(pointer).asText();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UTF-8",
                "UTF-16",
                "UTF-16LE",
                "UTF-16BE",
                "x-UTF-16LE-BOM",
                "UTF-32",
                "X-UTF-32LE-BOM",
                "ISO-8859-1",
                "windows-1252",
                "IBM037"
            })
    void readsEncodingAndKeepsBytes(String encoding) {
        byte[] bytes =
                ("<?xml version='1.0' encoding='" + encoding + "'?>" + PLAIN).getBytes(Charset.forName(encoding));
        ObjectNode stored = translate(bytes).document().create();
        assertThat(stored.path("description").asText()).isEqualTo("Résumé");
        assertThat(Base64.getDecoder()
                        .decode(stored.at("/content/0/attachment/data").asText()))
                .isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\uFEFF",
                "\n <?xml version='1.0'?>",
                "<?xml version='1.0' encoding='utf-16'?>",
                "<?xml-stylesheet href='cda.xsl'?>"
            })
    void toleratesCommonPrologs(String prolog) {
        assertThat(translate(prolog + PLAIN)
                        .document()
                        .create()
                        .path("description")
                        .asText())
                .isEqualTo("Résumé");
    }

    @Test
    void acceptsManyEscapedCharacters() {
        String xml = document("", "<text>" + "&lt;".repeat(150_000) + "</text>");
        assertThat(CdaParser.parse(xml.getBytes(UTF_8)).root().exists()).isTrue();
    }

    @Test
    void namesTheReasonForRejection() {
        Map.of(
                        "<!DOCTYPE a [<!ENTITY b 'c'>]>" + PLAIN,
                        "has a DOCTYPE",
                        PLAIN.substring(0, 400),
                        "not well-formed XML at line",
                        "<Bundle/>",
                        "found 'Bundle'",
                        "<?xml version='1.0' encoding='none'?>" + PLAIN,
                        "'none' is not supported",
                        document("", "<a>".repeat(100)),
                        "100 levels",
                        document("", "<a/>".repeat(CdaParser.MAX_ELEMENTS)),
                        "500,000 elements",
                        document("", "<entry/>".repeat(BodyMapper.MAX_ENTRIES + 1)),
                        "20,000 entries",
                        document("<recordTarget><patientRole/></recordTarget>", ""),
                        "but it has 2")
                .forEach((xml, reason) -> assertThatThrownBy(() -> translate(xml))
                        .isInstanceOf(InvalidDocumentException.class)
                        .hasMessageContaining(reason));
        assertThatThrownBy(() -> translate(PLAIN.getBytes(ISO_8859_1))).hasMessageContaining("not valid UTF-8");
    }

    @Test
    void registryWithoutANumberIsNoPatientIdentifier() {
        String xml = PLAIN.replace("root=\"2.999.1\" extension=\"P1\"", "root='2.16.840.1.113883.4.1'");
        assertThat(translate(xml).patient().identifiers()).isEmpty();
    }

    @Test
    void negatedEntriesKeepTheirMeaning() {
        String verification = "/verificationStatus/coding/0/code";
        assertThat(value(allergy(NEGATED, snomed("code", "762952008", "Peanut")), verification))
                .isEqualTo("refuted");
        assertThat(value(allergy(NEGATED, "<name>Latex</name>"), verification)).isEqualTo("refuted");
        assertThat(value(allergy(NEGATED, "<code nullFlavor='NA'/>"), "/code/text"))
                .isEqualTo("No known allergy");
        assertThat(value(allergy(NEGATED, "<name>NKDA</name>"), "/code/text")).isEqualTo("No known drug allergy");
        assertThat(resources(allergy(NEGATED, "<name>No information</name>"))).isEmpty();
        assertThat(value(problem(NEGATED, "73211009", "Diabetes"), verification))
                .isEqualTo("refuted");
        assertThat(value(problem(NEGATED, "55607006", "No known problems"), "/code/text"))
                .isEqualTo("Problem");
        assertThat(value(substance(16, NEGATED, ""), "/status")).isEqualTo("not-taken");
        assertThat(value(substance(16, NEGATED + " moodCode='INT'", ""), "/status"))
                .isEqualTo("not-taken");
        assertThat(value(substance(52, NEGATED, "<statusCode code='completed'/>"), "/status"))
                .isEqualTo("not-done");
        assertThat(value(entry("procedure", 14, "negationInd='1'", "<statusCode code='completed'/>"), "/status"))
                .isEqualTo("not-done");
        assertThat(resources(measurement(2, "2823-3", "<value value='7.9'/>")
                        .replace("<observation", "<observation " + NEGATED)))
                .isEmpty();
    }

    @Test
    void enclosingElementsChangeTheMeaning() {
        String diabetes = related(act("observation", 4, "", snomed("value", "73211009", "Diabetes")));
        String verification = "/verificationStatus/coding/0/code";
        assertThat(value(entry("act", 3, NEGATED, diabetes), verification)).isEqualTo("refuted");
        assertThat(value(entry("act", 3, "", "<statusCode code='nullified'/>" + diabetes), verification))
                .isEqualTo("entered-in-error");
        assertThat(resources(entry("act", 136, "", diabetes))).isEmpty();
        assertThat(resources(entry("observation", 121, "moodCode='GOL'", diabetes)))
                .isEmpty();
        assertThat(resources(entry("act", 3, "", "<subject><relatedSubject/></subject>" + diabetes)))
                .isEmpty();
    }

    @Test
    void intendedEntriesAreNotShownAsDone() {
        String intended = "moodCode='INT'";
        String completed = "<statusCode code='completed'/>" + snomed("code", "80146002", "Appendectomy");
        assertThat(value(substance(16, intended, ""), "/resourceType")).isEqualTo("MedicationRequest");
        assertThat(value(entry("encounter", 49, intended, completed), "/status"))
                .isEqualTo("planned");
        CdaTranslation translation = translate(document(
                "",
                substance(52, intended, "") + entry("procedure", 14, intended, completed) + entry("act", 60, "", "")));
        assertThat(translation.groups()).isEmpty();
        assertThat(translation.leftOut())
                .extracting(BodyMapper.LeftOutEntry::kind)
                .containsExactly("immunization", "procedure", "other");
        assertThat(translation.leftOut().get(2).location()).endsWith("/section/entry[3]");
    }

    @Test
    void fillerOfEmptySectionIsNotShownAsDone() {
        assertThat(resources(entry("procedure", 14, "", "<text>No Procedure Information</text>")))
                .isEmpty();
        assertThat(resources(entry("substanceAdministration", 16, "", "<text>No known medications</text>")))
                .isEmpty();
    }

    @Test
    void takesMissingCodeFromNarrative() {
        String narrative =
                "<text><content ID='a'>Trial <content revised='delete'>pill</content>\n drug</content></text>";
        String code = "<code nullFlavor='OTH'><originalText><reference value='#a'/></originalText></code>";
        assertThat(value(narrative + allergy("", code), "/code/text")).isEqualTo("Trial drug");
    }

    @Test
    void mapsDosageAndUsesTheDocumentsOffset() {
        String medication = substance(16, "", """
                <statusCode code='completed'/>
                <effectiveTime><low value='202602280800'/><high value='20260310'/></effectiveTime>
                <effectiveTime><period><low value='4' unit='h'/><high value='6' unit='h'/></period></effectiveTime>
                <doseQuantity value='2.50' unit='mg'/>""");
        assertThat(value(medication, "/status")).isEqualTo("active");
        assertThat(value(medication, "/effectivePeriod/start")).isEqualTo("2026-02-28T08:00:00-05:00");
        assertThat(value(medication, "/dosage/0/timing/repeat/periodMax")).isEqualTo("6");
        assertThat(value(medication, "/dosage/0/doseAndRate/0/doseQuantity/value"))
                .isEqualTo("2.50");
        assertThat(translate(PLAIN.replace("-0500", ""))
                        .document()
                        .create()
                        .path("date")
                        .asText())
                .isEqualTo("2026-03-01T12:00:00+01:00");
    }

    @Test
    void mapsResultValuesOfEachType() {
        assertThat(value(measurement(2, "1", "<value xsi:type='PQ' value='4,1' unit='g'/>"), "/valueString"))
                .isEqualTo("4,1 g");
        assertThat(value(measurement(2, "1", "<value xsi:type='ST'>clear</value>"), "/valueString"))
                .isEqualTo("clear");
        assertThat(value(
                        measurement(2, "1", snomed("value", "260385009", "Negative")),
                        "/valueCodeableConcept/coding/0/code"))
                .isEqualTo("260385009");
        assertThat(value(
                        measurement(2, "1", "<value><high value='5' inclusive='false'/></value>"),
                        "/valueQuantity/comparator"))
                .isEqualTo("<");
        assertThat(value(measurement(2, "1", "<value nullFlavor='NI'/>"), "/dataAbsentReason/coding/0/code"))
                .isEqualTo("unknown");
    }

    @Test
    void joinsBloodPressure() {
        String vitals = entry(
                "organizer",
                26,
                "",
                measurement(27, "8480-6", "<value value='120' unit='mm[Hg]'/>")
                        + measurement(27, "8462-4", "<value value='80' unit='mm[Hg]'/>"));
        assertThat(value(vitals, "/component/1/valueQuantity/value")).isEqualTo("80");
        assertThat(translate(document("", vitals)).mapped()).containsEntry("vital", 2);
    }

    @Test
    void labelOfSectionAppliesToItsEntriesAndTheOriginal() {
        String xml = document(
                "",
                "<confidentialityCode code='V'/>" + problem("", "86406008", "HIV")
                        + "</section></component><component><section>" + problem("", "195967001", "Asthma"));
        CdaTranslation translation = translate(xml);
        assertThat(ConfidentialityCodes.ofResource(translation.document().create()))
                .contains("V");
        assertThat(translation.groups())
                .extracting(group ->
                        ConfidentialityCodes.ofResource(group.get(0).create()).orElse(""))
                .containsExactly("V", "");
    }

    @Test
    void recognizesNegationWithoutNegationInd() {
        String verification = "/verificationStatus/coding/0/code";
        String declined = related(act("observation", 53, "", "<code nullFlavor='NI' displayName='DECLINED SERVICE'/>"));
        assertThat(value(substance(52, "negationInd='false'", declined), "/status"))
                .isEqualTo("not-done");
        assertThat(value(substance(52, "", declined.replace("DECLINED SERVICE", "")), "/status"))
                .isEqualTo("completed");
        assertThat(value(substance(52, "", "").replace("code='1'", "code='998'"), "/status"))
                .isEqualTo("not-done");
        assertThat(value(allergy("", "<name>NKDA</name>"), "/code/coding/0/code"))
                .isEqualTo("409137002");
        assertThat(value(problem("", "", "No known problems"), verification)).isEqualTo("refuted");
        String absent = "<value code='73211009'><qualifier><value code='410516002'/></qualifier></value>";
        assertThat(value(entry("observation", 4, "", absent), verification)).isEqualTo("refuted");
        assertThat(resources("<code code='10157-6'/>" + problem("", "73211009", "Diabetes")))
                .isEmpty();
    }

    @Test
    void denialOfOneAllergyNeverBecomesNoKnownAllergy() {
        assertThat(value(allergy(NEGATED, "<name>Na valproate</name>"), "/code/text"))
                .isEqualTo("Na valproate");
        assertThat(value(allergy(NEGATED, "<name>No-Doz</name>"), "/code/text")).isEqualTo("No-Doz");
        assertThat(resources(entry("observation", 7, NEGATED, "<text>No allergy to penicillin</text>")))
                .isEmpty();
    }

    @Test
    void readsMedicationInTheFormsOfRealExports() {
        String medication = substance(
                16, "", """
        <text>Twice a day</text><statusCode code='completed'/>
        <effectiveTime nullFlavor='UNK'/>
        <effectiveTime><low value='20260228080-500'/><high value='99991231'/></effectiveTime>
        <doseQuantity value='2'/><administrationUnitCode code='C48542' displayName='Tablet'/>
        """ + related("<observation><code code='33999-4'/><value code='55561003'/></observation>"));
        assertThat(value(medication, "/status")).isEqualTo("active");
        assertThat(value(medication, "/effectivePeriod/start")).isEqualTo("2026-02-28");
        assertThat(value(medication, "/effectivePeriod/end")).isEmpty();
        assertThat(value(medication, "/dosage/0/doseAndRate/0/doseQuantity/unit"))
                .isEqualTo("Tablet");
        assertThat(value(medication, "/note/0/text")).isEqualTo("Twice a day");
    }

    @Test
    void everyOversizedResourceNeedsAttention() {
        String code = "<code code='1' codeSystem='2.16.840.1.113883.6.1' displayName='" + "x".repeat(200_000) + "'/>";
        String visit = "<componentOf><encompassingEncounter>" + code + "</encompassingEncounter></componentOf>";
        String panel =
                entry("organizer", 1, "", code + measurement(2, "2", "<value xsi:type='PQ' value='1' unit='g'/>"));

        CdaTranslation translation = translate(document(visit, problem("", "1", "x".repeat(200_000)) + panel));

        assertThat(translation.attention())
                .filteredOn(warning -> warning.text().contains("too large"))
                .map(warning -> warning.missingType())
                .containsExactlyInAnyOrder("Condition", "DiagnosticReport", "Encounter");
        assertThat(translation.entries()).map(update -> update.type()).containsExactly("Observation");
    }

    @Test
    void oddValueCostsOnlyItselfOrItsEntry() {
        assertThat(value(problem("", "1", "x".repeat(200_000)) + problem("", "2", "Gout"), "/code/coding/0/code"))
                .isEqualTo("2");
        for (String high : List.of("1", "9,5")) {
            assertThat(value(
                            measurement(2, "1", "<value><low value='5'/><high value='" + high + "'/></value>"),
                            "/dataAbsentReason/coding/0/code"))
                    .isEqualTo("unknown");
        }
    }

    @Test
    void joinsRecordTargetsOnlyOfOnePerson() {
        String target = PLAIN.substring(PLAIN.indexOf("<recordTarget>"), PLAIN.indexOf("<component>"));
        String elsewhere = target.replace("2.999.1", "2.999.2");
        assertThat(translate(document(elsewhere, "")).patient().identifiers()).hasSize(2);
        for (String other : List.of(elsewhere.replace("Anna", "Berta"), target.replace("P1", "P2"))) {
            assertThatThrownBy(() -> translate(document(other, ""))).hasMessageContaining("but it has 2");
        }
    }

    @Test
    void groupsAndBoundsWarningsAboutUnmappedElements() {
        assertThat(translate(document("", substance(16, "", ""))).warnings()).isEmpty();
        String supplied = substance(16, "", related(act("supply", 17, "", "<quantity value='1'/>")));
        assertThat(translate(document("", supplied.repeat(3))).warnings())
                .singleElement()
                .asString()
                .endsWith("medication entries: entryRelationship/supply[template 17] (3)");
        String many =
                IntStream.range(0, 150).mapToObj(i -> "<e" + i + " value='1'/>").collect(Collectors.joining());
        assertThat(translate(document(many, "")).warnings())
                .singleElement()
                .asString()
                .endsWith("and 50 more");
    }
}
