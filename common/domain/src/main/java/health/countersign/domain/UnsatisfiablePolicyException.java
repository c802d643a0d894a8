package health.countersign.domain;

/**
 * Thrown when a policy cannot be satisfied for some author or parties, or can be satisfied without the approval of a
 * reader.
 */
public final class UnsatisfiablePolicyException extends IllegalArgumentException {
    public UnsatisfiablePolicyException(String part) {
        super("the policy term '" + part + "' cannot be satisfied");
    }

    /** Creates the exception for a policy that organizations could satisfy without reading the content. */
    UnsatisfiablePolicyException(Section section, OrganizationId author) {
        super(("the policy of section %s can be satisfied without approval from any organization that can"
                        + " read the section (author %s)")
                .formatted(section, author));
    }
}
