package health.countersign.chart.substance;

/**
 * A class of drugs within which an allergy is reported, or a family of drugs that are only related.
 *
 * @param note a sentence on how the members of a family are related. It is empty for a class.
 * @param isOnlyIfSevere whether a relation within the family matters only after a severe reaction
 */
public record DrugClass(String name, String note, boolean isOnlyIfSevere) {
    /** Returns the key of the {@link Ingredient} that stands for the whole class. */
    public String key() {
        return "class " + name;
    }

    /** Returns whether the members are only related, as those of the beta-lactams are. */
    public boolean isFamily() {
        return !note.isEmpty();
    }
}
