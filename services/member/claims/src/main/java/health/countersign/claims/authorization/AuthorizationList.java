package health.countersign.claims.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.authorization.AuthorizationFinding;
import java.util.Locale;

/** The lists of prior authorizations. An authorization can be on several lists. */
public enum AuthorizationList {
    /** The payer's queue. */
    OPEN,
    OVERDUE,
    /** At least one item is denied. */
    DENIED,
    /** The payer has denied a bill although the authorization covers it. */
    IGNORED,
    /** A bill goes beyond the authorization. */
    EXCEEDED,
    ALL;

    /** Returns the list with the given lower-case name, or throws {@link IllegalArgumentException}. */
    public static AuthorizationList of(String wire) {
        return valueOf(wire.toUpperCase(Locale.ROOT));
    }

    /** Returns the name in the index. The overdue list changes with time, so it is read as the start of the queue. */
    String indexName() {
        return (this == OVERDUE ? OPEN : this).name().toLowerCase(Locale.ROOT);
    }

    boolean includes(JsonNode row) {
        return switch (this) {
            case OPEN -> row.path("outcome").asText().equals("open");
            case OVERDUE -> row.path("overdue").asBoolean();
            case DENIED -> row.path("deniedItems").asInt() > 0;
            case IGNORED -> hasFinding(row, AuthorizationFinding.IGNORED);
            case EXCEEDED -> hasFinding(row, AuthorizationFinding.EXCEEDED);
            case ALL -> true;
        };
    }

    private static boolean hasFinding(JsonNode row, String code) {
        return row.path("findings").valueStream().map(JsonNode::asText).anyMatch(code::equals);
    }
}
