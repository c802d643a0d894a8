package health.countersign.clinical.warning.rules;

/**
 * A class of drugs within which an allergy is reported.
 *
 * @param isFamily whether it joins several classes whose members are only related, as beta-lactams are
 */
record DrugClass(String name, boolean isFamily) {
    /** Returns the key of the {@link Ingredient} that stands for the whole class. */
    String key() {
        return "class " + name;
    }
}
