package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.concat;
import static health.countersign.fhir.value.FhirJson.many;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.CodedName;
import health.countersign.chart.substance.Ingredient;
import health.countersign.chart.substance.SubstanceCatalog;
import health.countersign.chart.warning.ClinicalWarning;
import health.countersign.chart.warning.WarningKind;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares the contrast medium of an imaging order, and the drugs that a procedure names, with the allergies. */
final class ProcedureCheck<T> {
    /** A laboratory test, such as "Vancomycin trough", names a drug without giving it. */
    private static final Pattern PROCEDURE = Pattern.compile("\\b(nm|spect|pet|scan|scintigra\\w+|stress|perfusion"
            + "|xr|fluoro\\w*|us|ultraso\\w+|injection|infusion|block|sedation|challenge|stimulation)\\b");

    /** The catalog knows these words, but the name of a procedure does not mean a drug by them. */
    private static final Pattern NO_DRUG = Pattern.compile("\\b(contrast|kontrastmittel|dye|thyroid|sulfur)\\b");

    private final Supplier<AllergyCheck<T>> loader;
    private final SubstanceCatalog catalog;
    /** The allergies are read on first use, because most orders give no substance. */
    private AllergyCheck<T> allergies;

    ProcedureCheck(Supplier<AllergyCheck<T>> loader, SubstanceCatalog catalog) {
        this.loader = loader;
        this.catalog = catalog;
    }

    /** Returns whether a ServiceRequest is a procedure in which the patient can be given a substance. */
    static boolean appliesTo(JsonNode order) {
        String names = namesOf(order);
        return ContrastUse.of(names).isPresent() || PROCEDURE.matcher(names).find();
    }

    /** Returns the warnings of any ServiceRequest. */
    List<ClinicalWarning<T>> check(Item<T> order) {
        if (!appliesTo(order.resource())) {
            return List.of();
        }
        String names = namesOf(order.resource());
        Optional<ContrastUse> contrast = ContrastUse.of(names);
        List<Ingredient> medium = contrast.map(use -> drugsIn(use.medium())).orElse(List.of());
        boolean isStated = contrast.filter(ContrastUse::isStated).isPresent();
        List<Ingredient> given = concat(drugsIn(NO_DRUG.matcher(names).replaceAll("")), isStated ? medium : List.of());
        List<ClinicalWarning<T>> warnings = given.isEmpty() ? List.of() : check(Medication.ofProcedure(order, given));
        boolean hasMatch = warnings.stream().anyMatch(warning -> warning.kind() == WarningKind.ALLERGY);
        if (isStated || hasMatch || medium.isEmpty()) {
            return warnings;
        }
        return concat(
                warnings,
                allergies().checkUnstatedContrast(Medication.ofProcedure(order, medium)).stream()
                        .toList());
    }

    private List<ClinicalWarning<T>> check(Medication<T> given) {
        // The chart does not repeat on its entries that allergies are not recorded.
        List<ClinicalWarning<T>> notices = allergies().noticesFor(given).stream()
                .filter(notice ->
                        given.item().stored().isEmpty() || !notice.evidence().isEmpty())
                .toList();
        return concat(allergies().check(given).stream().toList(), notices);
    }

    private List<Ingredient> drugsIn(String name) {
        return catalog.resolveAll(List.of(CodedName.ofText(name))).ingredients().stream()
                .filter(each -> each.kind() == Ingredient.Kind.DRUG || each.kind() == Ingredient.Kind.CLASS)
                .toList();
    }

    private AllergyCheck<T> allergies() {
        if (allergies == null) {
            allergies = loader.get();
        }
        return allergies;
    }

    private static String namesOf(JsonNode order) {
        return concat(List.of(order.path("code")), many(order, "orderDetail")).stream()
                .flatMap(concept -> CodedName.of(concept).names().stream())
                .map(RetestIntervals::plain)
                .collect(Collectors.joining("\n"));
    }
}
