package health.countersign.clinical.warning.rules;

import static health.countersign.chart.reading.Texts.concat;
import static health.countersign.fhir.value.FhirJson.many;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.StatedSubstances;
import health.countersign.chart.substance.Ingredient;
import health.countersign.chart.substance.Substance;
import health.countersign.chart.substance.SubstanceCatalog;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A medication entry, a vaccination or the substances of a procedure, prepared for comparison.
 *
 * @param substance the active content
 * @param excipients the inactive ingredients that the entry lists
 * @param keys see {@link EntryKeys#own}
 * @param links the keys of the entries that it replaces, fulfills or reports on
 */
record Medication<T>(
        Item<T> item,
        Substance substance,
        Substance excipients,
        ApplicationSite site,
        Set<String> keys,
        Set<String> links) {
    private static final Pattern VACCINE = Pattern.compile("(?i)vaccin|impfstoff");

    static <T> Medication<T> of(Item<T> item, SubstanceCatalog catalog) {
        JsonNode resource = item.resource();
        StatedSubstances stated = StatedSubstances.of(resource, item.context());
        return new Medication<>(
                item,
                catalog.resolveActive(catalog.negations().filterMedication(stated)),
                catalog.resolveAll(stated.excipients()),
                ApplicationSite.of(dosagesOf(resource), item.title() + " " + stated.form()),
                EntryKeys.own(resource),
                EntryKeys.targets(
                        resource,
                        item.context(),
                        "priorPrescription",
                        "basedOn",
                        "authorizingPrescription",
                        "derivedFrom",
                        "partOf",
                        "request"));
    }

    static <T> Medication<T> ofProcedure(Item<T> order, List<Ingredient> given) {
        return new Medication<>(
                order,
                new Substance(List.of(), given, List.of(), true),
                Substance.union(List.of(), true),
                ApplicationSite.UNKNOWN,
                Set.of(),
                Set.of());
    }

    static List<JsonNode> dosagesOf(JsonNode resource) {
        return concat(many(resource, "dosageInstruction"), many(resource, "dosage"));
    }

    /** Returns whether the entry prescribes the medication, and does not only report on it. */
    boolean isOrder() {
        JsonNode resource = item.resource();
        boolean isReported = resource.path("reportedBoolean").booleanValue() || resource.has("reportedReference");
        return item.type().equals("MedicationRequest") && !isReported;
    }

    /** Returns whether the entry is certainly a vaccine. A word such as "flu" in an unknown name is not enough. */
    boolean isVaccine() {
        return item.type().equals("Immunization")
                || (substance.isRecognized() && substance.hasOnlyVaccines())
                || substance.codes().stream().anyMatch(code -> code.startsWith("cvx|"))
                || VACCINE.matcher(item.title()).find();
    }

    /** Returns whether two medications that share a substance may be one product, and not a drug and a combination. */
    boolean mayBeSameProduct(Medication<T> other) {
        return !substance.isRecognized()
                || !other.substance.isRecognized()
                || substance.activeKeys().equals(other.substance.activeKeys());
    }
}
