package health.countersign.rules.resource;

import health.countersign.fhir.value.FieldPath;
import java.util.Map;
import java.util.stream.Collectors;

/** The field paths at which resources of one FHIR type store their patient, encounter, code and time. */
public record EntryFieldPaths(FieldPath patient, FieldPath encounter, FieldPath code, FieldPath when) {
    private static final Map<String, EntryFieldPaths> CONTENT_VERSION_1 =
            TableFileReader.rows("content-v1.txt").stream()
                    .collect(Collectors.toUnmodifiableMap(cells -> cells[0], cells -> of(cells, 1)));

    /**
     * Parses the paths of the patient, encounter, code and time from a row of a resource type table. They are in four
     * consecutive cells, starting at index {@code first}.
     */
    static EntryFieldPaths of(String[] cells, int first) {
        return new EntryFieldPaths(
                FieldPath.of(cells[first]),
                FieldPath.of(cells[first + 1]),
                FieldPath.of(cells[first + 2]),
                FieldPath.of(cells[first + 3]));
    }

    /**
     * Returns the paths of a resource type's patient, encounter, code and time, as defined by version 1 of the change
     * content format. That format hashes these four fields separately, so that each can be proven authentic without
     * revealing the others.
     *
     * @throws ResourceSectionTable.UnsupportedTypeException if version 1 does not support the type
     */
    static EntryFieldPaths ofContentVersion1(String type) {
        EntryFieldPaths paths = CONTENT_VERSION_1.get(type);
        if (paths == null) {
            throw new ResourceSectionTable.UnsupportedTypeException(type);
        }
        return paths;
    }
}
