package health.countersign.gateway.cda;

import java.util.List;
import java.util.Locale;
import java.util.Map;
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
    ENCOUNTER(49),
    DIRECTIVE(48),
    PREGNANCY(293),
    DEVICE(37);

    /** The elements that can be an entry. Some systems also put an entry's template on the element that wraps it. */
    private static final Set<String> STATEMENTS =
            Set.of("observation", "act", "procedure", "substanceAdministration", "encounter");

    private static final Map<String, EntryKind> SECTION_CODES = Map.ofEntries(
            Map.entry("48765-2", ALLERGY),
            Map.entry("11450-4", PROBLEM),
            Map.entry("10160-0", MEDICATION),
            Map.entry("10183-2", MEDICATION),
            Map.entry("75311-1", MEDICATION),
            Map.entry("11369-6", IMMUNIZATION),
            Map.entry("8716-3", VITAL),
            Map.entry("30954-2", RESULT),
            Map.entry("47519-4", PROCEDURE),
            Map.entry("42348-3", DIRECTIVE),
            Map.entry("46264-8", DEVICE));
    private static final Map<String, EntryKind> SECTION_TEMPLATES = Map.of(
            "2.16.840.1.113883.10.20.22.2.6", ALLERGY,
            "2.16.840.1.113883.10.20.22.2.5", PROBLEM,
            "2.16.840.1.113883.10.20.22.2.1", MEDICATION,
            "2.16.840.1.113883.10.20.22.2.11", MEDICATION,
            "2.16.840.1.113883.10.20.22.2.21", DIRECTIVE);

    private final int template;

    EntryKind(int template) {
        this.template = template;
    }

    static Optional<EntryKind> of(CdaElement element) {
        if (element.name().equals("participantRole")) {
            return Optional.of(DEVICE)
                    .filter(kind -> element.hasTemplate(kind.template) && DeviceMapper.belongsToPatient(element));
        }
        if (!STATEMENTS.contains(element.name())) {
            return Optional.empty();
        }
        return Stream.of(values())
                .filter(kind -> kind != DEVICE && element.hasTemplate(kind.template))
                .findFirst()
                .or(() -> Optional.of(PREGNANCY).filter(kind -> PatientStatusMapper.isPregnancy(element)));
    }

    /** Returns the types of the resources that entries of this kind become. */
    List<String> resourceTypes() {
        return switch (this) {
            case ALLERGY -> List.of("AllergyIntolerance");
            case PROBLEM -> List.of("Condition");
            case MEDICATION -> List.of("MedicationRequest", "MedicationStatement");
            case IMMUNIZATION -> List.of("Immunization");
            case VITAL, DIRECTIVE, PREGNANCY -> List.of("Observation");
            case DEVICE -> List.of("Device");
            case RESULT -> List.of("Observation", "DiagnosticReport");
            case PROCEDURE, PROCEDURE_OBSERVATION, PROCEDURE_ACT -> List.of("Procedure");
            case ENCOUNTER -> List.of("Encounter");
        };
    }

    /** Returns the kind of the entries that a section is meant to list, if the gateway maps that kind. */
    static Optional<EntryKind> listedBy(CdaElement section) {
        return Optional.ofNullable(SECTION_CODES.get(section.code("code")))
                .or(() -> section.all("templateId")
                        .map(template -> template.attribute("root").replaceFirst("^(.*\\.22\\.2\\.\\d+)\\.1$", "$1"))
                        .flatMap(root -> Stream.ofNullable(SECTION_TEMPLATES.get(root)))
                        .findFirst());
    }

    /** Returns the name of this kind in a sentence. */
    String noun() {
        return switch (this) {
            case VITAL -> "vital sign";
            case DIRECTIVE -> "advance directive";
            case PREGNANCY -> "pregnancy status";
            case PROCEDURE_OBSERVATION, PROCEDURE_ACT -> "procedure";
            default -> wire();
        };
    }

    /** Returns the name of this kind in the API. */
    String wire() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
