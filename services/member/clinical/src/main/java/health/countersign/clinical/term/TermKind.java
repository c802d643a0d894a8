package health.countersign.clinical.term;

import health.countersign.platform.http.Problems;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The form fields for which terms are suggested. */
enum TermKind {
    ALLERGEN,
    PROBLEM,
    MEDICATION,
    TEST;

    static final String MEDICATION_TYPE = "Medication";

    private static final String SNOMED = "http://snomed.info/sct";
    private static final String RXNORM = "http://www.nlm.nih.gov/research/umls/rxnorm";
    private static final String ATC = "http://www.whocc.no/atc";
    private static final Set<String> ALLERGEN_SYSTEMS = Set.of(SNOMED, RXNORM, ATC, "http://fdasis.nlm.nih.gov");
    private static final Set<String> TEST_SYSTEMS = Set.of(SNOMED, "http://loinc.org");
    private static final Set<String> PROBLEM_SYSTEMS = Set.of(
            SNOMED,
            "http://hl7.org/fhir/sid/icd-10",
            "http://hl7.org/fhir/sid/icd-10-cm",
            "http://fhir.de/CodeSystem/bfarm/icd-10-gm");
    private static final Set<String> MEDICATION_SYSTEMS = Set.of(
            SNOMED,
            RXNORM,
            ATC,
            "http://hl7.org/fhir/sid/ndc",
            "http://fhir.de/CodeSystem/bfarm/atc",
            "http://fhir.de/CodeSystem/ifa/pzn");

    /** Returns the kind with a name in lower case, or fails with 400. */
    static TermKind parse(String name) {
        return Stream.of(values())
                .filter(kind -> kind.name().toLowerCase(Locale.ROOT).equals(name))
                .findFirst()
                .orElseThrow(() -> Problems.malformed("'kind' must be allergen, problem, medication or test."));
    }

    /** Returns the types of the entries that use terms of this kind. */
    List<String> entryTypes() {
        return switch (this) {
            case ALLERGEN -> List.of("AllergyIntolerance");
            case PROBLEM -> List.of("Condition");
            case MEDICATION -> List.of("MedicationRequest", "MedicationStatement");
            case TEST -> List.of("Observation");
        };
    }

    /** Returns the entry types, and the types to which those entries refer for their terms. */
    List<String> readTypes() {
        return this == MEDICATION
                ? Stream.concat(entryTypes().stream(), Stream.of(MEDICATION_TYPE))
                        .toList()
                : entryTypes();
    }

    /** Returns whether a code system is public and fits. A local code can mean something else at each organization. */
    boolean accepts(String system) {
        Set<String> systems = switch (this) {
            case ALLERGEN -> ALLERGEN_SYSTEMS;
            case PROBLEM -> PROBLEM_SYSTEMS;
            case MEDICATION -> MEDICATION_SYSTEMS;
            case TEST -> TEST_SYSTEMS;
        };
        return systems.contains(system);
    }
}
