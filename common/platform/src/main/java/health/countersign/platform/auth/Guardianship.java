package health.countersign.platform.auth;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;

/**
 * One element of the token claim {@code guardian_of}: the right to act for a patient until a given time.
 *
 * @param patient the id of the Patient resource
 * @param until the end of the guardianship, exclusive
 */
public record Guardianship(String patient, Instant until) {
    static final String CLAIM = "guardian_of";

    /**
     * Parses the value of the claim.
     *
     * @throws TokenException if the value is not an array, or if an element lacks its patient or its end
     */
    static List<Guardianship> parseClaim(Object claim) {
        if (claim instanceof List<?> elements) {
            return elements.stream().map(Guardianship::parse).toList();
        }
        throw new TokenException(TokenException.Reason.MALFORMED);
    }

    private static Guardianship parse(Object element) {
        if (element instanceof Map<?, ?> fields
                && fields.get("patient") instanceof String id
                && fields.get("until") instanceof String end) {
            try {
                return new Guardianship(id, OffsetDateTime.parse(end).toInstant());
            } catch (DateTimeException e) {
                throw new TokenException(TokenException.Reason.MALFORMED);
            }
        }
        throw new TokenException(TokenException.Reason.MALFORMED);
    }

    Map<String, Object> toClaim() {
        return Map.of("patient", patient, "until", until.toString());
    }
}
