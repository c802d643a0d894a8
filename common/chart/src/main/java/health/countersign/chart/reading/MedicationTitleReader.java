package health.countersign.chart.reading;

import static health.countersign.chart.reading.DataTypeFormatter.formatConcept;
import static health.countersign.chart.reading.DataTypeFormatter.formatQuantity;
import static health.countersign.chart.reading.DataTypeFormatter.formatRatio;
import static health.countersign.chart.reading.DataTypeFormatter.formatReference;
import static health.countersign.chart.reading.Texts.enclosed;
import static health.countersign.chart.reading.Texts.firstOf;
import static health.countersign.chart.reading.Texts.join;
import static health.countersign.chart.reading.Texts.texts;
import static health.countersign.chart.reading.Texts.when;
import static health.countersign.fhir.value.FhirJson.displayText;
import static health.countersign.fhir.value.FhirJson.first;
import static health.countersign.fhir.value.FhirJson.has;
import static health.countersign.fhir.value.FhirJson.many;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FhirJson;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Names a Medication resource. A name that lacks the strength gets the ingredients and the form. */
final class MedicationTitleReader {
    /** The 3 of vitamin D3 is not a strength. */
    private static final Pattern STRENGTH = Pattern.compile("(?<!\\w)\\d");

    private MedicationTitleReader() {}

    /** Names the Medication that a resource refers to. Returns an empty string if it refers to none. */
    static String referencedTitle(JsonNode resource, ReadingContext context) {
        String display = displayText(resource, "medicationReference", "display");
        JsonNode medication = referencedBy(resource, context);
        String name = title(medication, resource, context);
        return TitleReader.isBareCode(medication.path("code")) ? join(", ", display, name) : firstOf(name, display);
    }

    /** Returns the Medication that a resource refers to, or a missing node. */
    static JsonNode referencedBy(JsonNode resource, ReadingContext context) {
        return first(TitleReader.resolve(resource.path("medicationReference"), resource, context).stream());
    }

    /**
     * Names a Medication.
     *
     * @param holder the resource that may contain the Medication and its ingredients
     */
    static String title(JsonNode medication, JsonNode holder, ReadingContext context) {
        JsonNode code = medication.path("code");
        String name = firstOf(StatusReader.absenceStatement(code), TitleReader.conceptTitle(code, medication));
        boolean isNamed = !name.isEmpty() && !TitleReader.isBareCode(code);
        if (isNamed && STRENGTH.matcher(name).find()) {
            return name;
        }
        Function<JsonNode, JsonNode> lookUp =
                reference -> first(TitleReader.resolve(reference, medication, context)
                        .or(() -> TitleReader.resolve(reference, holder, context))
                        .stream());
        List<JsonNode> all = many(medication, "ingredient");
        String ingredients = when(
                !isNamed || all.stream().anyMatch(each -> has(each, "strength")),
                join(" + ", texts(all, each -> formatIngredient(each, name, lookUp))));
        String form = TitleReader.readableConcepts(medication.path("form"));
        boolean namesForm = name.toLowerCase(Locale.ROOT).contains(form.toLowerCase(Locale.ROOT));
        String addition = join(", ", ingredients, when(!namesForm, form));
        return name.isEmpty() ? when(!ingredients.isEmpty(), addition) : name + enclosed(" (", addition, ")");
    }

    /** Epic gives a tablet the strength 850 mg per 850 mg, and names the product as its own ingredient. */
    private static String formatIngredient(JsonNode ingredient, String product, Function<JsonNode, JsonNode> lookUp) {
        JsonNode reference = ingredient.path("itemReference");
        String name = firstOf(
                formatConcept(ingredient.path("itemCodeableConcept")),
                formatConcept(lookUp.apply(reference).path("code")),
                formatReference(reference));
        JsonNode strength = FhirJson.withoutTrailingZeros(ingredient.path("strength"));
        String amount = formatQuantity(strength.path("numerator"));
        return join(
                " ",
                when(!name.equals(product), name),
                amount.equals(formatQuantity(strength.path("denominator"))) ? amount : formatRatio(strength));
    }
}
