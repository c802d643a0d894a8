package health.countersign.fhirapi.plan;

/** Decides which resource types an organization may write to a patient's card in one request. */
@FunctionalInterface
public interface WritableTypes {
    boolean includes(String type);

    /** Returns whether the organization may write a type that is excluded here in a request without medical entries. */
    default boolean needsSeparateRequest(String type) {
        return false;
    }
}
