package health.countersign.gateway.hl7v2.map;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.journal.MessageWarning;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarningClassifierTest {
    private static Hl7ToFhirTranslation translate(String type, String segments) {
        String text = "MSH|^~\\&|KIS|WARD|||20261222080000||" + type + "|1|P|2.5.1\r"
                + "PID|1||7^^^WARD^MR||Weber^Anna||19800101|F\r" + segments.replace('@', '\r');
        return LostValueDetector.translate(Hl7Message.read(text.getBytes(UTF_8), UTF_8))
                .orElseThrow();
    }

    private static List<MessageWarning> attention(Hl7ToFhirTranslation translation) {
        return translation.statusWarnings().stream()
                .filter(MessageWarning::needsAttention)
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ADT^A31; AL1|1||^Secretin|GRAVE;             '';           severity of the allergy entry "Secretin"
            ADT^A31; AL1|1||A~^Secretin;                 '';           AL1-3: "^Secretin"
            ADT^A60; IAM|1||^Secretin|||A@IAR|Hives;     '';           reaction of the allergy entry "Secretin"
            RDE^O11; ORC|NW|1@RXE||^Secretin|half||mg;   '';           dose of the prescription "Secretin"
            ORM^O01; ORC|NW|1@RXO|^Secretin|half||mg;    '';           dose of the prescription "Secretin"
            RDE^O11; ORC|ZZ|1@RXE||^Secretin;            '';           code of the prescription "Secretin"
            ADT^A31; OBX|1|DT|^Secretin||never;          '';           value of the result "Secretin"
            ADT^A31; RXA|0|1|2026||^Secretin;            Immunization; administration "Secretin"
            ORU^R01; OBR|1||1|P@OBX|1|NM|K||4@OBX|2|NM|||77;  Observation; OBX-5: "77"
            ADT^A31; OBX|1|ED|^Secretin||^AP^PDF^Base64^JVBERi0x; DocumentReference; the result "Secretin"
            """)
    void lostClinicalFactIsNamedInTheStatusButNotInTheAcknowledgment(
            String type, String segments, String missingType, String words) {
        Hl7ToFhirTranslation translation = translate(type, segments);

        assertThat(attention(translation)).singleElement().satisfies(warning -> {
            assertThat(warning.text()).contains(words);
            assertThat(warning.missingType()).isEqualTo(missingType);
        });
        assertThat(translation.warnings().toString()).doesNotContain("Secretin", "GRAVE", "half", "77");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ADT^A31; GT1|1||Weber@ZPD|x@AL1|1|??|PEN|||never
            ORU^R01; OBR|1||1|P||||||||||||7^Roth@OBX|1|NM|K||4,1||||||F||||LAB7
            RDE^O11; ORC|NW|1@RXO|A|1||mg@RXR|PO@RXE||B|1||mg@RXR|PO
            ORM^O01; ORC|XO|1@TQ1|1||BID@OBR|1|1||P
            MDM^T02; OBR|1|||P@TXA|1|DS@OBX|1|TX|N||A||||||F@OBX|2|TX|N||B||||||D
            """)
    void lostAdministrativeValueIsRoutine(String type, String segments) {
        Hl7ToFhirTranslation translation = translate(type, segments);

        assertThat(translation.statusWarnings()).isNotEmpty();
        assertThat(attention(translation)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "A01, I, 1",
        "A03, I, 1",
        "A04, E, 1",
        "A04, O, 0",
        "A02, I, 0",
        "A08, I, 0",
        "A10, I, 0",
        "A11, I, 0",
        "A14, P, 0",
        "A28, N, 0",
        "A31, '', 0"
    })
    void visitWithoutANumberNeedsAttentionOnlyIfAStayOrEmergencyIsLost(String event, String patientClass, int count) {
        assertThat(attention(translate("ADT^" + event, "PV1|1|" + patientClass)))
                .hasSize(count)
                .allMatch(warning -> warning.missingType().equals("Encounter"));
    }

    @Test
    void restrictedMessageNamesNoFact() {
        assertThat(attention(translate("ADT^A31", "PD1||||||||||||Y@AL1|1||^Secretin|GRAVE")))
                .map(MessageWarning::text)
                .containsExactly("The severity of the allergy entry was not stored (AL1-4).");
    }
}
