package health.countersign.fhir;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;

/**
 * Validates a resource against the structure that FHIR defines for its type: fields, cardinality, value formats, and
 * the codes that FHIR itself lists. It does not check profiles, terminologies or most invariants.
 */
public final class StructureValidator {
    private static final StructureValidator R4 = new StructureValidator("r4.txt");

    private final Map<String, TypeDefinition> structures;

    private StructureValidator(String table) {
        structures = StructureTableReader.read(table);
    }

    /** Returns the thread-safe validator for FHIR R4 (4.0.1). */
    public static StructureValidator r4() {
        return R4;
    }

    /**
     * Validates a resource and returns its issues in document order.
     *
     * @return at most 100 issues; empty if the structure is valid
     */
    public List<ValidationIssue> check(JsonNode resource) {
        StructureValidationRun run = new StructureValidationRun(structures);
        run.validate(resource);
        return run.issues();
    }

    /** Returns the definition of a resource type or data type, or null if FHIR has none with that name. */
    TypeDefinition structure(String type) {
        return structures.get(type);
    }
}
