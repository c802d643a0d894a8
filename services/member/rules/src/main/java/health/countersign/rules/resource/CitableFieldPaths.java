package health.countersign.rules.resource;

import health.countersign.fhir.value.FieldPath;
import java.util.Map;
import java.util.stream.Collectors;

/** The field paths at which resources of one FHIR type store their patient, encounter, code and time. */
public record CitableFieldPaths(FieldPath patient, FieldPath encounter, FieldPath code, FieldPath when) {
    private static final Map<String, CitableFieldPaths> CONTENT_VERSION_1 = load("content-v1.txt");
    private static final Map<String, CitableFieldPaths> ADDED_IN_VERSION_2 = load("content-v2.txt");

    private static Map<String, CitableFieldPaths> load(String table) {
        return TableFileReader.rows(table).stream()
                .collect(Collectors.toUnmodifiableMap(cells -> cells[0], cells -> of(cells, 1)));
    }

    /** Returns whether a resource type needs version 2 of the content format. */
    public static boolean needsContentVersion2(String type) {
        return ADDED_IN_VERSION_2.containsKey(type);
    }

    /**
     * Parses four consecutive table cells, starting at index {@code first}. The cells hold the paths to a resource
     * type's patient, encounter, code and time fields.
     */
    static CitableFieldPaths of(String[] cells, int first) {
        return new CitableFieldPaths(
                FieldPath.of(cells[first]),
                FieldPath.of(cells[first + 1]),
                FieldPath.of(cells[first + 2]),
                FieldPath.of(cells[first + 3]));
    }

    /**
     * Returns the paths to a resource type's patient, encounter, code and time fields. The content format
     * defines these paths. Each of the four fields is hashed separately, so that it can be disclosed and verified
     * without the rest of the resource.
     *
     * @throws ResourceSectionTable.UnsupportedTypeException if no version supports the type
     */
    static CitableFieldPaths forCommitment(String type) {
        CitableFieldPaths paths = CONTENT_VERSION_1.getOrDefault(type, ADDED_IN_VERSION_2.get(type));
        if (paths == null) {
            throw new ResourceSectionTable.UnsupportedTypeException(type);
        }
        return paths;
    }
}
