package health.countersign.gateway.hl7v2.map;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Batch;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.Hl7Message;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.gateway.hl7v2.wire.Position;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.ResourceUpdate;
import io.vertx.core.buffer.Buffer;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the values of HL7 v2 messages that are dropped silently. A value is accounted for if it is on the ignore list,
 * if a warning names it, or if another value in its place changes the resources. It is also accounted for if it only
 * restates other data, so that a different value is reported as not written. A rejection is not an effect.
 *
 * <p>The detector also adds the components and the repetition that a sample lacks, once for each kind of field.
 */
final class LostValueDetector {
    private static final List<String> REPLACEMENTS = List.of(
            "Q7", "", "Y", "D", "CA", "CD", "DE", "RE", "A", "FA", "IP", "N", "X", "99", "19990909090909", "JVBERi0y");
    private static final List<String> SEPARATORS = List.of("|", "~", "^", "&");
    private static final String NOT_WRITTEN = "Not written to the record: ";
    private static final int MAX_COMPONENTS = 14;

    private final Set<String> lost = new TreeSet<>();
    private final Set<String> extendedFields = new HashSet<>();
    /** The resources of the file's earlier messages. A deletion has an effect only on stored resources. */
    private final Map<String, ObjectNode> stored = new HashMap<>();

    /** An accepted message, with one line for each segment. */
    private record Sample(List<String> lines, Hl7Message message, Hl7ToFhirTranslation translation) {
        static Optional<Sample> of(List<String> lines) {
            Hl7Message message = Hl7Message.read(String.join("\r", lines).getBytes(ISO_8859_1), ISO_8859_1);
            return translate(message).map(translation -> new Sample(lines, message, translation));
        }

        Optional<Sample> with(int line, Position position, String value) {
            List<String> altered = new ArrayList<>(lines);
            List<Integer> indexes = List.of(
                    position.field(), position.repetition() - 1, position.component() - 1, position.subcomponent() - 1);
            altered.set(line, replace(lines.get(line), indexes, 0, value));
            return of(altered);
        }

        Segment segment(int line) {
            return message.segments().get(line);
        }

        Stream<ResourceUpdate> updates() {
            return translation.subjects().stream()
                    .flatMap(subject -> Stream.concat(Stream.of(subject), subject.former().stream()))
                    .flatMap(subject -> Stream.concat(Stream.of(subject.patient()), subject.entries().stream()));
        }
    }

    Set<String> lost() {
        return lost;
    }

    /** Checks the accepted messages of a file, and returns their number. */
    int check(byte[] file) {
        List<Sample> samples = Hl7Batch.of(Buffer.buffer(file)).messages().stream()
                .map(message -> message.toString(ISO_8859_1)
                        .replaceAll("@PDF\\d+KB@", "JVBERi0x")
                        .strip())
                .flatMap(text -> Sample.of(List.of(text.split("[\r\n]+(?=[A-Z][A-Z0-9]{2}\\|)", -1))).stream())
                .toList();
        stored.clear();
        for (Sample sample : samples) {
            IntStream.range(1, sample.lines().size()).forEach(line -> checkSegment(sample, line));
            stored.putAll(apply(sample, stored));
        }
        return samples.size();
    }

    private void checkSegment(Sample sample, int line) {
        Segment segment = sample.segment(line);
        String resources = resources(sample);
        IntStream.range(1, sample.lines().get(line).split("\\|", -1).length)
                .filter(field -> !IgnoreList.contains(segment.name(), field))
                .boxed()
                .flatMap(field -> segment.values(field).stream())
                .forEach(value -> {
                    List<Position> all = value.parts().stream()
                            .flatMap(component -> component.parts().stream())
                            .filter(part -> !part.isEmpty())
                            .map(Value::position)
                            .toList();
                    // The ignore list for components never excuses a whole value.
                    List<Position> required = all.stream()
                            .filter(position -> !segment.isIgnored(position))
                            .toList();
                    if (required.isEmpty()
                            && all.stream().noneMatch(position -> isAccountedFor(sample, resources, line, position))) {
                        report(sample, line, value.position());
                    }
                    required.stream()
                            .filter(position -> !isAccountedFor(sample, resources, line, position))
                            .forEach(position -> report(sample, line, position));
                    checkAdditions(sample, resources, line, value);
                });
    }

    private void checkAdditions(Sample sample, String resources, int line, Value value) {
        Segment segment = sample.segment(line);
        int field = value.position().field();
        String type = segment.is("OBX") && field == 5 ? segment.peekCode(2) : "";
        if (isNamed(sample, line, value.position()) || !extendedFields.add(segment.name() + field + type)) {
            return;
        }
        Stream.concat(
                        IntStream.rangeClosed(1, MAX_COMPONENTS)
                                .mapToObj(value::part)
                                .filter(Value::isEmpty)
                                .map(component -> component.part(1).position()),
                        Stream.of(new Position(field, segment.all(field).size() + 1, 1, 1)))
                .forEach(position -> sample.with(line, position, "Q8")
                        .filter(added -> !added.segment(line).isIgnored(position)
                                && !isReported(added, line, position)
                                && resources(added).equals(resources))
                        .ifPresent(added -> report(added, line, position)));
    }

    private void report(Sample sample, int line, Position position) {
        lost.add(position.name(sample.segment(line).name()) + " in "
                + sample.lines().get(line));
    }

    private boolean isAccountedFor(Sample sample, String resources, int line, Position position) {
        return isReported(sample, line, position)
                || REPLACEMENTS.stream()
                        .flatMap(value -> sample.with(line, position, value).stream())
                        .anyMatch(altered -> isNamed(altered, line, position)
                                || !resources(altered).equals(resources));
    }

    /** Returns whether a warning names the value, or says that its field was omitted or is unknown. */
    private static boolean isReported(Sample sample, int line, Position position) {
        return isNamed(sample, line, position)
                || sample.translation().warnings().stream()
                        .anyMatch(warning -> warning.text().matches(".*(omitted|is unknown).*")
                                && warning.location()
                                        .equals(sample.segment(line).location(position.field())));
    }

    private static boolean isNamed(Sample sample, int line, Position position) {
        List<String> names = position.withAncestors().stream()
                .map(each -> each.name(sample.segment(line).name()))
                .toList();
        return sample.translation().warnings().stream()
                .map(Hl7Error::text)
                .filter(text -> text.startsWith(NOT_WRITTEN))
                .flatMap(text -> Stream.of(
                        text.substring(NOT_WRITTEN.length(), text.length() - 1).split(", ", -1)))
                .anyMatch(names::contains);
    }

    /** Describes the resulting resources, without the keys of their ids, and the reported conflicts between values. */
    private String resources(Sample sample) {
        List<String> references = sample.updates()
                .map(update -> update.identifiers() + update.display() + update.extent())
                .toList();
        List<String> conflicts = sample.translation().warnings().stream()
                .map(Hl7Error::text)
                .filter(text -> text.matches(".*(Only the last|contradicts).*"))
                .toList();
        return (apply(sample, stored).values().stream().toList().toString() + references + conflicts)
                .replaceAll("\"@(\\w+) [^\"]*\"", "$1");
    }

    private static Map<String, ObjectNode> apply(Sample sample, Map<String, ObjectNode> before) {
        Map<String, ObjectNode> after = new LinkedHashMap<>();
        sample.updates().forEach(update -> {
            String key = update.placeholder() + update.identifiers();
            ObjectNode current = after.getOrDefault(key, before.get(key));
            after.put(key, current == null ? update.create() : update.applyTo(current));
        });
        return after;
    }

    private static String replace(String text, List<Integer> indexes, int level, String value) {
        if (level == indexes.size()) {
            return value;
        }
        List<String> parts = new ArrayList<>(List.of(text.split("\\" + SEPARATORS.get(level), -1)));
        int index = indexes.get(level);
        while (parts.size() <= index) {
            parts.add("");
        }
        parts.set(index, replace(parts.get(index), indexes, level + 1, value));
        return String.join(SEPARATORS.get(level), parts);
    }

    /** Returns the translation, or empty if the gateway rejects the message. */
    static Optional<Hl7ToFhirTranslation> translate(Hl7Message message) {
        try {
            return Optional.of(Hl7ToFhirTranslation.of(
                    message,
                    new SenderDefaults(
                            Optional.of(ZoneOffset.UTC),
                            Map.of(),
                            "hospital-a",
                            message.code().equals("DFT"),
                            true,
                            true)));
        } catch (InvalidMessageException rejected) {
            return Optional.empty();
        }
    }
}
