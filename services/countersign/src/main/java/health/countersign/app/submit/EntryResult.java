package health.countersign.app.submit;

import health.countersign.app.records.SourceEntry;

/**
 * The outcome of submitting one FHIR resource.
 *
 * @param change the id of the change that contains the resource, or an empty string if there is none
 * @param reason explains why the resource was not stored, or why its id differs from the id in the input file. The
 *     explanation starts with the resource type. The string is empty if there is nothing to explain.
 */
public record EntryResult(SourceEntry entry, State state, String change, String reason) {
    /**
     * The possible outcomes of submitting a resource, from best to worst. A resource that several patients share is
     * submitted once per patient, and its worst outcome is reported.
     */
    public enum State {
        /** The card already contained the entry. */
        EXISTING,
        COMMITTED,
        UNDECIDED,
        /** The entry was skipped, because its patient cannot be determined or its resource type is not supported. */
        LEFT_OUT,
        REFUSED;

        boolean isOnCard() {
            return compareTo(UNDECIDED) < 0;
        }
    }

    public boolean isOnCard() {
        return state.isOnCard();
    }
}
