package health.countersign.fhir.identity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the Patient comparison cases in {@code cases.txt}. That file also explains its notation. */
class PatientIdentityComparatorTest {
    private static final String STORED = "stored:";

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void matchesExpectedDecision(
            String name, ObjectNode stored, ObjectNode incoming, IdentityGrade grade, String expectedFlags) {
        IdentityDecision decision = PatientIdentityComparator.compare(stored, incoming);

        Stream<String> actual = Stream.of(
                decision.contradicts() ? "contradicts" : "",
                decision.confirmsAddressee() ? "message" : "",
                PatientUpdatePolicy.isCorrection(stored, incoming) ? "correction" : "",
                PatientUpdatePolicy.isNextVersion(stored, incoming) ? "version" : "");
        assertThat(decision.grade()).as("%s: %s", name, decision).isEqualTo(grade);
        assertThat(String.join(" ", actual.filter(word -> !word.isEmpty()).toList()))
                .as("%s: %s", name, decision)
                .isEqualTo(expectedFlags);
        assertThat(PatientIdentityComparator.compare(incoming, stored)).isEqualTo(decision);
    }

    @ParameterizedTest
    @CsvSource({
        "urn:mrn, 000000000, true",
        "urn:mrn, 999-99-9999, true",
        "urn:mrn, N/A, true",
        "http://hl7.org/fhir/sid/us-ssn, 123-45-6789, true",
        "urn:mrn, 123456789, false",
        "urn:mrn, 000000001, false",
        "http://hl7.org/fhir/sid/us-ssn, 999-41-7702, false"
    })
    void recognizesPlaceholderIdentifiers(String system, String value, boolean placeholder) {
        assertThat(PlaceholderDetector.isPlaceholderIdentifier(system, value)).isEqualTo(placeholder);
    }

    @ParameterizedTest
    @CsvSource({
        "Doe^John, true",
        "Foxtrot^Unknown, true",
        "Zulu^Bravo, true",
        "UNIDENTIFIED^Male_17, true",
        "Doe^Marianne, false",
        "Lima^Oscar, false",
        "Muster^Baby_Boy, false"
    })
    void recognizesAliases(String name, boolean alias) {
        assertThat(PatientIdentityComparator.isUnidentified(patient("p1", name)))
                .isEqualTo(alias);
    }

    static List<Arguments> cases() throws IOException {
        List<Arguments> cases = new ArrayList<>();
        ObjectNode stored = patient("p1", "");
        for (String line : lines()) {
            String[] columns = line.split("\\s*\\|\\s*", -1);
            if (line.startsWith(STORED)) {
                stored = patient("p1", line.substring(STORED.length()));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                cases.add(Arguments.of(columns[0], stored, patient("b77", columns[1]), columns[2], columns[3]));
            }
        }
        return cases;
    }

    private static List<String> lines() throws IOException {
        try (InputStream table = PatientIdentityComparatorTest.class.getResourceAsStream("cases.txt")) {
            return new String(table.readAllBytes(), UTF_8).lines().toList();
        }
    }

    private static ObjectNode patient(String id, String description) {
        ObjectNode patient = JsonNodeFactory.instance.objectNode().put("id", id);
        Stream.of(description.split(" ", -1))
                .filter(token -> !token.isEmpty())
                .forEach(token -> add(patient, token.replace('_', ' ')));
        return patient;
    }

    private static void add(ObjectNode patient, String token) {
        if (token.startsWith(">")) {
            link(patient.withArrayProperty("link").addObject().putObject("other"), token.substring(1));
        } else if (token.startsWith("#")) {
            patient.put("multipleBirthInteger", Integer.parseInt(token.substring(1)));
        } else if (token.startsWith("\"")) {
            patient.withArrayProperty("name").addObject().put("text", token.replace("\"", ""));
        } else if (token.contains("^")) {
            List<String> parts = List.of(token.split("\\^", -1));
            ObjectNode name = patient.withArrayProperty("name").addObject().put("family", parts.get(0));
            parts.subList(1, parts.size()).forEach(name.putArray("given")::add);
        } else if (token.contains(":")) {
            identifier(patient.withArrayProperty("identifier").addObject(), token);
        } else {
            patient.put(Character.isDigit(token.charAt(0)) ? "birthDate" : "gender", token);
        }
    }

    private static void link(ObjectNode other, String target) {
        if (target.contains(":")) {
            identifier(other.putObject("identifier"), target);
        } else {
            other.put("reference", target);
        }
    }

    private static void identifier(ObjectNode identifier, String token) {
        String[] parts = token.split(":", -1);
        identifier.put("system", parts[0]).put("value", parts[1]);
        if (parts.length > 2) {
            identifier.putObject("type").putArray("coding").addObject().put("code", parts[2]);
        }
    }
}
