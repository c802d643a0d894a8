package health.countersign.rules.resource;

import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Assigns each supported FHIR resource type to a card section. The table is loaded from the class path file {@code
 * sections.txt} in this package.
 */
public final class ResourceSectionTable {
    private static final ResourceSectionTable R4 = load("sections.txt");
    private static final String NONE = "-";

    private final Map<String, Row> rows;

    private ResourceSectionTable(Map<String, Row> rows) {
        this.rows = rows;
    }

    /** Returns the table for FHIR R4. */
    public static ResourceSectionTable r4() {
        return R4;
    }

    /** Returns the supported types in table order. */
    public Set<String> types() {
        return rows.keySet();
    }

    public boolean supports(String type) {
        return rows.containsKey(type);
    }

    /**
     * Returns the section of a FHIR type.
     *
     * @throws UnsupportedTypeException if the table does not list the type; the exception carries the type
     */
    public Section sectionOf(String type) {
        return row(type).section();
    }

    /** Returns the section of a FHIR type on the given card. Directories and checks have only the identity section. */
    public Section sectionOf(CardId card, String type) {
        return card.isDirectory() || card.isCheck() ? Section.IDENTITY : sectionOf(type);
    }

    public Row row(String type) {
        Row row = rows.get(type);
        if (row == null) {
            throw new UnsupportedTypeException(type);
        }
        return row;
    }

    private static ResourceSectionTable load(String resource) {
        Map<String, Row> rows = new LinkedHashMap<>();
        TableFileReader.rows(resource).forEach(cells -> rows.put(cells[0], Row.of(cells)));
        return new ResourceSectionTable(rows);
    }

    /**
     * The table row for one FHIR resource type.
     *
     * @param paths where resources of this type store their patient, encounter, code and time
     * @param within how long before or after its encounter a resource is allowed to begin; empty if there is no limit
     */
    public record Row(Section section, CitableFieldPaths paths, Optional<Duration> within) {
        private static final int CELLS = 7;

        private static Row of(String[] cells) {
            if (cells.length != CELLS) {
                throw new IllegalArgumentException(
                        "a section table row must have " + CELLS + " columns: " + String.join(" ", cells));
            }
            return new Row(
                    Section.of(cells[1]),
                    CitableFieldPaths.of(cells, 2),
                    cells[6].equals(NONE) ? Optional.empty() : Optional.of(Duration.parse(cells[6])));
        }
    }

    /** Thrown for a FHIR type that belongs to no section. */
    public static final class UnsupportedTypeException extends RuntimeException {
        private final String type;

        UnsupportedTypeException(String type) {
            super("this FHIR resource type is not supported in any section of a card");
            this.type = type;
        }

        /** Returns the type as given in the resource. The value is untrusted input. */
        public String type() {
            return type;
        }
    }
}
