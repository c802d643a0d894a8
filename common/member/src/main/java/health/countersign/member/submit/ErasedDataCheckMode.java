package health.countersign.member.submit;

/** Whether a submission is checked against the data that was erased here. */
public enum ErasedDataCheckMode {
    /** The default: erased patients and entries are refused. */
    EXISTING,
    /**
     * The caller declares a new registration: the data was collected again, so it is accepted even if the same data was
     * erased.
     */
    NEW;

    /**
     * Parses the query parameter {@code registration}.
     *
     * @throws IllegalArgumentException for any value other than {@code new}
     */
    public static ErasedDataCheckMode parse(String value) {
        if (!value.equals("new")) {
            throw new IllegalArgumentException("'registration' must be 'new' if it is specified");
        }
        return NEW;
    }
}
