package health.countersign.domain;

/** The id of a consortium member: 2 to 63 characters from {@code a-z 0-9 -}, starting with a letter. */
public record OrganizationId(String value) implements Comparable<OrganizationId> {
    private static final int MAX_LENGTH = 63;

    public OrganizationId {
        if (value.length() < 2
                || value.length() > MAX_LENGTH
                || !isLetter(value.charAt(0))
                || !value.chars().allMatch(OrganizationId::isAllowed)) {
            throw new IllegalArgumentException(
                    "an organization id must be 2 to 63 characters (a-z, 0-9 or '-') and start with a letter");
        }
    }

    private static boolean isAllowed(int c) {
        return isLetter(c) || c == '-' || (c >= '0' && c <= '9');
    }

    private static boolean isLetter(int c) {
        return c >= 'a' && c <= 'z';
    }

    @Override
    public int compareTo(OrganizationId other) {
        return value.compareTo(other.value);
    }

    @Override
    public String toString() {
        return value;
    }
}
