package health.countersign.domain;

import java.util.regex.Pattern;

/**
 * The function of an organization in the consortium, such as {@code medical}. Policies and section permissions refer to
 * roles.
 */
public record Role(String value) implements Comparable<Role> {
    private static final Pattern PATTERN = Pattern.compile("[a-z][a-z0-9-]{1,62}");

    public static final Role MEDICAL = new Role("medical");
    public static final Role BILLING = new Role("billing");
    public static final Role INSURANCE = new Role("insurance");

    public Role {
        if (!PATTERN.matcher(value).matches()) {
            throw new IllegalArgumentException(
                    "a role must be 2 to 63 characters (a-z, 0-9 or '-') and start with a letter");
        }
    }

    @Override
    public int compareTo(Role other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
