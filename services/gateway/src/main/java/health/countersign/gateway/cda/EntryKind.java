package health.countersign.gateway.cda;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The kinds of C-CDA entries that the gateway maps, each identified by its template. */
enum EntryKind {
    ALLERGY(7),
    PROBLEM(4),
    MEDICATION(16),
    IMMUNIZATION(52),
    VITAL(27),
    RESULT(2),
    PROCEDURE(14),
    PROCEDURE_OBSERVATION(13),
    PROCEDURE_ACT(12),
    ENCOUNTER(49);

    /** The elements that can be an entry. Some systems also put an entry's template on the element that wraps it. */
    private static final Set<String> STATEMENTS =
            Set.of("observation", "act", "procedure", "substanceAdministration", "encounter");

    private final int template;

    EntryKind(int template) {
        this.template = template;
    }

    static Optional<EntryKind> of(CdaElement element) {
        return STATEMENTS.contains(element.name())
                ? Stream.of(values())
                        .filter(kind -> element.hasTemplate(kind.template))
                        .findFirst()
                : Optional.empty();
    }

    /** Returns the types of the resources that entries of this kind become. */
    List<String> resourceTypes() {
        return switch (this) {
            case ALLERGY -> List.of("AllergyIntolerance");
            case PROBLEM -> List.of("Condition");
            case MEDICATION -> List.of("MedicationRequest", "MedicationStatement");
            case IMMUNIZATION -> List.of("Immunization");
            case VITAL -> List.of("Observation");
            case RESULT -> List.of("Observation", "DiagnosticReport");
            case PROCEDURE, PROCEDURE_OBSERVATION, PROCEDURE_ACT -> List.of("Procedure");
            case ENCOUNTER -> List.of("Encounter");
        };
    }

    /** Returns the name of this kind in the API. */
    String wire() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
