package health.countersign.member.submit;

/** Specifies whether a submission is checked for patients and entries that this organization has erased. */
public enum ErasedDataCheckMode {
    /** The default mode, in which a request is refused if it contains a patient or entry that was erased earlier. */
    EXISTING,
    /**
     * Skips the check for erased data. The caller declares that the patient has registered again and that the data was
     * collected anew.
     */
    NEW;

    /**
     * Parses the query parameter {@code registration}. The value {@code new} declares a new registration and skips the
     * check for erased data.
     *
     * @throws IllegalArgumentException for any other value
     */
    public static ErasedDataCheckMode parse(String value) {
        if (!value.equals("new")) {
            throw new IllegalArgumentException("'registration' must be omitted or have the value 'new'");
        }
        return NEW;
    }
}
