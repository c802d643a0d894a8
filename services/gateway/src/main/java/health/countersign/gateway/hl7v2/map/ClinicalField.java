package health.countersign.gateway.hl7v2.map;

import health.countersign.gateway.hl7v2.wire.Segment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A row of {@code clinical-fields.txt}: a field whose loss needs a person's attention.
 *
 * @param type the resource type of the entry that the field belongs to, or {@code *} for any
 * @param words the plain name of the field or, if it holds the fact itself, of the entry
 */
record ClinicalField(String segment, int number, String role, String type, String words) {
    private static final String ENTRY = "entry:";

    private static final Map<String, List<ClinicalField>> BY_SEGMENT =
            MappingTableReader.read("clinical-fields.txt").stream()
                    .map(row -> new ClinicalField(
                            row.get(0).substring(0, 3),
                            Integer.parseInt(row.get(0).substring(4)),
                            row.get(1),
                            row.get(2),
                            String.join(" ", row.subList(3, row.size()))))
                    .collect(Collectors.groupingBy(ClinicalField::segment));

    static List<ClinicalField> of(Segment segment) {
        return BY_SEGMENT.getOrDefault(segment.name(), List.of());
    }

    /** Returns the field that holds the segment's fact, if the segment is an entry of its own. */
    static Optional<ClinicalField> entryOf(Segment segment) {
        return of(segment).stream().filter(ClinicalField::isEntry).findFirst();
    }

    boolean isEntry() {
        return role.startsWith(ENTRY);
    }

    /** Returns whether the field matters only if its value is invalid, and not if a mapper had no use for it. */
    boolean isCode() {
        return role.equals("code");
    }

    /** Returns the number of the field that names an entry. */
    int nameField() {
        return Integer.parseInt(role.substring(ENTRY.length()));
    }

    String name() {
        return segment + "-" + number;
    }
}
