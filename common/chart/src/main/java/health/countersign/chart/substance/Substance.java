package health.countersign.chart.substance;

import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The content of a medication or an allergen, as far as the catalog knows it.
 *
 * @param codes the public codes, as {@code system|code}
 * @param names the keys of the names that the catalog does not know, such as brands
 * @param isRecognized whether {@code ingredients} is known to be complete
 */
public record Substance(List<String> codes, List<Ingredient> ingredients, List<String> names, boolean isRecognized) {
    /** Joins substances, and drops repeated codes, ingredients and names. */
    public static Substance union(List<Substance> all, boolean isRecognized) {
        return new Substance(
                collect(all, Substance::codes),
                collect(all, Substance::ingredients),
                collect(all, Substance::names),
                isRecognized);
    }

    /** Joins substances. The result is recognized if there is at least one, and all are recognized. */
    static Substance allOf(List<Substance> all) {
        return union(all, !all.isEmpty() && all.stream().allMatch(Substance::isRecognized));
    }

    /** Returns whether all known ingredients are fluids, which can carry any drug. */
    boolean isOnlyFluid() {
        return !ingredients.isEmpty() && ingredients.stream().allMatch(each -> each.kind() == Ingredient.Kind.FLUID);
    }

    /** Returns whether a vaccine is known to be in the substance, and no other active ingredient is. */
    public boolean hasOnlyVaccines() {
        return has(Ingredient.Kind.VACCINE)
                && ingredients.stream()
                        .filter(Ingredient::isActive)
                        .allMatch(each -> each.kind() == Ingredient.Kind.VACCINE);
    }

    /** Returns the keys of the active ingredients. An ATC code repeats a named ingredient, so it is left out. */
    public Set<String> activeKeys() {
        return ingredients.stream()
                .filter(Ingredient::isActive)
                .map(Ingredient::key)
                .filter(key -> !key.startsWith("atc|"))
                .collect(Collectors.toSet());
    }

    /** Returns whether an ingredient is of the given kind. */
    public boolean has(Ingredient.Kind kind) {
        return ingredients.stream().anyMatch(ingredient -> ingredient.kind() == kind);
    }

    private static <E> List<E> collect(List<Substance> all, Function<Substance, List<E>> elements) {
        return all.stream().map(elements).flatMap(List::stream).distinct().toList();
    }
}
