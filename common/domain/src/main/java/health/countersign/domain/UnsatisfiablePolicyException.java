package health.countersign.domain;

/** A policy that, for some author or some parties, nobody could satisfy, or somebody without a reader's approval. */
public final class UnsatisfiablePolicyException extends IllegalArgumentException {
    public UnsatisfiablePolicyException(String part) {
        super("nobody can satisfy '" + part + "'");
    }

    /** A policy that organizations without sight of the content could satisfy. */
    UnsatisfiablePolicyException(Section section, OrganizationId author) {
        super("section %s could be endorsed by organizations none of which reads it (author %s)"
                .formatted(section, author));
    }
}
