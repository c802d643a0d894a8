package health.countersign.gateway.hl7v2.map;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.write.ResourceUpdate;
import health.countersign.processes.SampleDataLocator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.IOUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that no field, repetition, component or subcomponent is dropped silently. {@link LostValueDetector} decides
 * that by altering each value, so the check does not depend on how the mappers track their reads.
 */
@Tag("campaign")
class FieldAccountingTest {

    private static final String HEADER =
            "MSH|^~\\&|KIS|WARD|||20261222080000||%s|1|P|2.5.1\rPID|1||7^^^WARD^MR||Weber^Anna||19800101|F";

    @Test
    void namesUnmappedFieldsOfEachKindOfSegmentOnce() {
        String result = "OBX|1|NM|2823-3^Potassium^LN||4.1||||||F||||||||||||||||||||||||||||||||||||||||x";
        String message = message("ORU^R01", "OBR|1||F1|K^Potassium", result, result, "ZDS|a||b", "ZXX");

        assertThat(translate(message).orElseThrow().warnings())
                .map(Hl7Error::describe)
                .containsExactly(
                        "OBX^1^51: Not written to the record: OBX-51.",
                        "ZDS^1^1: Not written to the record: ZDS-1, ZDS-3.");
    }

    @Test
    void reportsAnUnusedRepetitionOrAlternativeUnlessItRepeatsTheUsedValue() {
        String order = "OBR|1|P1||K^Potassium" + "|".repeat(12);
        String control = "ORC|NW|P1" + "|".repeat(10);

        assertThat(warnings(message("ORM^O01", control + "7^Roth", order + "7^Roth")))
                .doesNotContain("OBR-16", "ORC-12");
        assertThat(warnings(message("ORM^O01", control + "7^Roth", order + "8^Lind")))
                .contains("OBR-16");
        assertThat(warnings(message("ORM^O01", control + "7^Roth~8^Lind", order)))
                .contains("ORC-12");
    }

    @Test
    void namesUnusedComponentsAndUnknownCodes() {
        String message = message("ADT^A31", "NK1|1|Weber&&Roth^Max^^^^^Q||1 Main St^^Ulm^^^^^Tract 9|555 0101^EMR");

        assertThat(warnings(message)).endsWith("Not written to the record: NK1-2.1.3, NK1-2.7, NK1-4.8, NK1-5.2.");
    }

    @Test
    void mapsCommonComponentsWithoutAWarning() {
        Hl7ToFhirTranslation translation = translate(message(
                        "ADT^A01",
                        "NK1|1|Weber^Max^^^^^L||Box 7^^Ulm^^^^M" + "|(555)010-0101^PRN^PH^max@example.org^^555^0100101",
                        "PV1|1|I^Inpatient^HL70004|||||7^Roth^Eva^^^^MD^^STAFF^L^^^NPI"
                                + "|||MED^Medicine^99WARD|||||||||V1"))
                .orElseThrow();

        assertThat(translation.warnings()).isEmpty();
        assertThat(translation.subjects().get(0).entries().stream()
                        .map(ResourceUpdate::create)
                        .toList()
                        .toString())
                .contains("postal", "(555)010-0101", "max@example.org", "Eva Roth MD", "STAFF", "NPI", "99WARD");
    }

    @Test
    void everyValueOfEachMessageTypeIsMappedIgnoredOrReported() throws IOException {
        LostValueDetector detector = new LostValueDetector();

        assertThat(detector.check(IOUtils.toByteArray(getClass().getResource("all-types.hl7"))))
                .isEqualTo(11);
        assertThat(detector.lost()).isEmpty();
    }

    @Test
    void everyFieldOfTheSharedSamplesIsMappedIgnoredOrReported() throws IOException {
        List<Path> folders = List.of(
                SampleDataLocator.folder("hl7v2"),
                SampleDataLocator.folder("hl7v2-cases"),
                SampleDataLocator.sharedPath("cases/hl7v2"));
        LostValueDetector detector = new LostValueDetector();
        int accepted = 0;
        for (Path folder : folders) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(path -> path.toString().endsWith(".hl7"))
                        .sorted()
                        .toList()) {
                    accepted += detector.check(Files.readAllBytes(file));
                }
            }
        }

        assertThat(accepted).isGreaterThan(80);
        assertThat(detector.lost()).isEmpty();
    }

    private static String message(String type, String... segments) {
        return HEADER.replace("%s", type) + "\r" + String.join("\r", segments);
    }

    private static String warnings(String message) {
        return translate(message).orElseThrow().warnings().stream()
                .map(Hl7Error::describe)
                .collect(Collectors.joining("\n"));
    }

    private static Optional<Hl7ToFhirTranslation> translate(String text) {
        return LostValueDetector.translate(Hl7Message.read(text.getBytes(ISO_8859_1), ISO_8859_1));
    }
}
