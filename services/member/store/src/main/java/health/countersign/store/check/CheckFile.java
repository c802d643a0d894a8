package health.countersign.store.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CanonicalJson;
import health.countersign.domain.Digest;
import health.countersign.domain.MalformedException;
import health.countersign.rules.resource.FhirJsonCodec;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The lines of a check. They hold patient data, so they travel in an attachment file, which can be deleted. */
public record CheckFile(List<CheckLine> lines) {
    /** The maximum number of claims and adjustments in a check. */
    public static final int MAX_LINES = 20_000;

    public CheckFile {
        lines = List.copyOf(lines);
    }

    /** Validates the lines of a check as the REST API receives it. They must add up to the total. */
    public static CheckFile ofRequest(CheckFields check) {
        CheckFile file = of(check, CheckLine::of);
        if (file.sum().compareTo(check.amount("total")) != 0) {
            throw check.malformed("total", "the sum of the lines' amounts");
        }
        return file;
    }

    /** Parses a file. Throws a {@link MalformedException} unless it is the one that the signed entry describes. */
    public static CheckFile parse(byte[] plain, CheckEntry entry) {
        CheckFile file = of(CheckFields.parse(plain), CheckLine::ofFile);
        if (!entry.equals(entry.withLines(file, entry.file()))
                || file.sum().compareTo(entry.heading().total()) != 0) {
            throw new MalformedException("/lines", "the lines do not match the signed check");
        }
        return file;
    }

    private static CheckFile of(CheckFields check, BiFunction<Integer, CheckFields, CheckLine> reader) {
        List<CheckFields> lines = check.objects("lines");
        if (lines.size() > MAX_LINES) {
            throw check.malformed("lines", "an array of at most " + MAX_LINES + " lines");
        }
        return new CheckFile(IntStream.range(0, lines.size())
                .mapToObj(index -> reader.apply(index + 1, lines.get(index)))
                .toList());
    }

    private BigDecimal sum() {
        return lines.stream().map(CheckLine::amount).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    /** Returns the hash of all lines, which stays the same when a line is erased. */
    Digest digest() {
        return Digest.of(CanonicalJson.bytes(lines.stream()
                .map(line -> List.of(
                        line.kind(),
                        line.amount().toPlainString(),
                        line.reason(),
                        line.hash().hex()))
                .toList()));
    }

    /** Returns the positions of the erased lines. */
    public Set<Integer> erased() {
        return lines.stream()
                .filter(line -> line.detail().isEmpty())
                .map(CheckLine::position)
                .collect(Collectors.toSet());
    }

    /** Returns a copy in which the lines at the given positions are erased too. */
    public CheckFile without(Set<Integer> positions) {
        return new CheckFile(lines.stream()
                .map(line -> positions.contains(line.position()) ? line.erased() : line)
                .toList());
    }

    /** Returns the plaintext of the file. */
    public byte[] bytes() {
        ObjectNode file = JsonNodeFactory.instance.objectNode();
        ArrayNode array = file.putArray("lines");
        for (CheckLine line : lines) {
            array.add(line.detail()
                    .map(detail -> line.permanentFields().put("detail", detail))
                    .orElseGet(
                            () -> line.permanentFields().put("hash", line.hash().hex())));
        }
        return FhirJsonCodec.bytes(file);
    }
}
