package health.countersign.domain;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Identifies a site: a practice that uses the service of a hosting member instead of running its own.
 *
 * @param name 2 to 50 characters (a-z, 0-9 or '-') that start with a letter, and are unique at the host
 */
public record SiteId(OrganizationId host, String name) {
    private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{1,49}");

    public SiteId {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "a site id must be 2 to 50 characters (a-z, 0-9 or '-') and start with a letter");
        }
    }

    /** Parses a {@link #value}, or returns empty if the text is not one. */
    public static Optional<SiteId> parse(String text) {
        String[] parts = text.split("/", 2);
        try {
            return parts.length == 2
                    ? Optional.of(new SiteId(new OrganizationId(parts[0]), parts[1]))
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Returns the id that is unique in the consortium, such as {@code lakes-hospital/south}. */
    public String value() {
        return host + "/" + name;
    }

    @Override
    public String toString() {
        return value();
    }
}
