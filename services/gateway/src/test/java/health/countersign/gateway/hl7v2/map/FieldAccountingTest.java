package health.countersign.gateway.hl7v2.map;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.gateway.hl7v2.wire.Hl7Batch;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.processes.SampleDataLocator;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that no field is dropped silently. The check is independent of how the mappers track their reads: it alters
 * each populated field, and requires that the resulting resources change, unless the field is ignored or named in a
 * warning.
 */
class FieldAccountingTest {

    private static final String HEADER =
            "MSH|^~\\&|KIS|WARD|||20261222080000||%s|1|P|2.5.1\rPID|1||7^^^WARD^MR||Weber^Anna||19800101|F";
    private static final Set<String> IGNORED = MappingTableReader.read("ignored-fields.txt").stream()
            .flatMap(List::stream)
            .collect(Collectors.toSet());

    /** The mapped fields that have no effect in some samples, because SCH-11 or the event T11 says the same. */
    private static final Set<String> REDUNDANT = Set.of("SCH-9", "TXA-19");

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
    void everyFieldOfTheSharedSamplesIsMappedIgnoredOrReported() throws IOException {
        List<Path> folders = List.of(
                SampleDataLocator.folder("hl7v2"),
                SampleDataLocator.folder("hl7v2-cases"),
                SampleDataLocator.sharedPath("cases/hl7v2"));
        List<String> messages = new ArrayList<>();
        for (Path folder : folders) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".hl7")).toList()) {
                    Hl7Batch.of(Buffer.buffer(Files.readAllBytes(file)))
                            .messages()
                            .forEach(message -> messages.add(message.toString(ISO_8859_1)));
                }
            }
        }
        messages.removeIf(
                message -> !message.startsWith("MSH|") || translate(message).isEmpty());

        assertThat(messages).hasSizeGreaterThan(80);
        assertThat(messages.stream()
                        .flatMap(message -> lostFields(message).stream())
                        .distinct()
                        .sorted())
                .isEmpty();
    }

    /** Returns the fields that have no effect on any resource, although they are neither ignored nor reported. */
    private static List<String> lostFields(String message) {
        Hl7ToFhirTranslation original = translate(message).orElseThrow();
        String warnings = warnings(message);
        List<String> lines = message.lines().toList();
        List<String> lost = new ArrayList<>();
        for (int line = 1; line < lines.size(); line++) {
            List<String> fields = List.of(lines.get(line).split("\\|", -1));
            String segment = fields.get(0);
            for (int field = 1; field < fields.size() && !IGNORED.contains(segment) && !isOmitted(fields); field++) {
                String name = segment + "-" + field;
                boolean accounted = fields.get(field).matches("[\\^&~\" ]*")
                        || IGNORED.contains(name)
                        || REDUNDANT.contains(name)
                        || Pattern.compile(Pattern.quote(name) + "\\b|" + Pattern.quote(segment) + "\\^\\d+\\^" + field
                                        + "\\b")
                                .matcher(warnings)
                                .find();
                if (!accounted && !hasEffect(lines, line, field, resources(original))) {
                    lost.add(name + " in " + lines.get(0));
                }
            }
        }
        return lost;
    }

    /**
     * Returns whether a segment is a document that the sender deletes, or an empty one that is omitted with a warning.
     */
    private static boolean isOmitted(List<String> fields) {
        return fields.get(0).equals("OBX")
                && fields.size() > 11
                && fields.get(2).equals("ED")
                && (fields.get(11).equals("D") || fields.get(5).endsWith("^"));
    }

    private static boolean hasEffect(List<String> lines, int line, int field, String original) {
        return Stream.of("", "Y", "D", "CA", "99", "19990909090909", "Q7^Other^Value")
                .anyMatch(replacement -> {
                    String[] fields = lines.get(line).split("\\|", -1);
                    fields[field] = replacement;
                    List<String> altered = new ArrayList<>(lines);
                    altered.set(line, String.join("|", fields));
                    return !translate(String.join("\r", altered))
                            .map(FieldAccountingTest::resources)
                            .equals(Optional.of(original));
                });
    }

    /** Returns the content of the resources, without the keys from which their ids are derived. */
    private static String resources(Hl7ToFhirTranslation translation) {
        return translation.subjects().stream()
                .flatMap(subject -> Stream.concat(Stream.of(subject), subject.former().stream()))
                .flatMap(subject -> Stream.concat(Stream.of(subject.patient()), subject.entries().stream()))
                .map(update -> update.create().toString() + update.identifiers())
                .collect(Collectors.joining())
                .replaceAll("\"@(\\w+) [^\"]*\"", "$1");
    }

    private static String message(String type, String... segments) {
        return HEADER.replace("%s", type) + "\r" + String.join("\r", segments);
    }

    private static String warnings(String message) {
        return translate(message).orElseThrow().warnings().stream()
                .map(Hl7Error::describe)
                .collect(Collectors.joining("\n"));
    }

    /** Returns the translation, or empty if the gateway rejects the message. */
    private static Optional<Hl7ToFhirTranslation> translate(String text) {
        Hl7Message message = Hl7Message.read(text.getBytes(ISO_8859_1), ISO_8859_1);
        try {
            return Optional.of(Hl7ToFhirTranslation.of(
                    message,
                    new SenderDefaults(
                            ZoneOffset.UTC,
                            Map.of(),
                            "hospital-a",
                            message.code().equals("DFT"),
                            true)));
        } catch (InvalidMessageException rejected) {
            return Optional.empty();
        }
    }
}
