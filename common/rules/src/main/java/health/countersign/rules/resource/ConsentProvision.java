package health.countersign.rules.resource;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Amendment;
import health.countersign.domain.Organization;
import health.countersign.domain.OrganizationId;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/**
 * The members and the period that the provision of a Consent names.
 *
 * @param members the consortium members among the provision's actors, in ascending order
 * @param from the start of the period; {@link Instant#MIN} if it has none
 * @param until the end of the period, exclusive; {@link Instant#MAX} if it has none
 */
record ConsentProvision(List<OrganizationId> members, Instant from, Instant until) {

    private static final int YEAR = 4;
    private static final int MONTH = 7;
    private static final int DAY = 10;

    /** Reads {@code Consent.provision}. Returns empty if its period is malformed. */
    static Optional<ConsentProvision> of(JsonNode provision, Amendment latest) {
        List<OrganizationId> members = provision
                .path("actor")
                .valueStream()
                .flatMap(actor ->
                        MemberReferenceResolver.of(actor.path("reference"), latest.document(), latest.features())
                                .stream())
                .map(Organization::id)
                .distinct()
                .sorted()
                .toList();
        JsonNode period = provision.path("period");
        try {
            Instant from = period.has("start") ? toInstant(period.path("start").asText(), 0) : Instant.MIN;
            Instant until = period.has("end") ? toInstant(period.path("end").asText(), 1) : Instant.MAX;
            return Optional.of(new ConsentProvision(members, from, until));
        } catch (DateTimeException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * Converts a FHIR date or dateTime to an instant. A value with a time of day is converted exactly. A year, month or
     * date becomes the start of that year, month or day in UTC.
     *
     * @param shift how many years, months or days to add, depending on the value's precision. For example, {@code
     *     2026-03} with a shift of 1 becomes the start of April. Ignored if the value has a time of day.
     */
    private static Instant toInstant(String text, int shift) {
        if (text.length() > DAY) {
            return OffsetDateTime.parse(text).toInstant();
        }
        LocalDate day =
                switch (text.length()) {
                    case YEAR -> Year.parse(text).plusYears(shift).atDay(1);
                    case MONTH -> YearMonth.parse(text).plusMonths(shift).atDay(1);
                    default -> LocalDate.parse(text).plusDays(shift);
                };
        return day.atStartOfDay(ZoneOffset.UTC).toInstant();
    }
}
