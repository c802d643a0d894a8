package health.countersign.member.citation;

import health.countersign.domain.OrganizationId;
import health.countersign.platform.http.Problems;
import io.vertx.core.MultiMap;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Search criteria for the visit that a bill refers to.
 *
 * @param zone the time zone of the searched dates; visit times in UTC are converted to this zone
 * @param providers provider identifiers as {@code system|value}, the most specific first
 * @param author the organization that recorded the visit; used only if no visit matches {@code providers}
 * @param number an identifier of the visit, or a reference to it; used to choose among several matching visits
 */
public record BillableVisitQuery(
        LocalDate from,
        LocalDate to,
        ZoneId zone,
        List<String> providers,
        Optional<OrganizationId> author,
        Optional<String> number) {
    private static final int MAX_PROVIDERS = 10;
    private static final int MAX_DAYS = 366;

    /**
     * Parses the query parameters of a request. Throws a {@code ProblemException} with the code {@code malformed} if
     * they are invalid.
     */
    public static BillableVisitQuery of(MultiMap parameters) {
        BillableVisitQuery query = read(parameters);
        if (query.to.isBefore(query.from) || query.to.toEpochDay() - query.from.toEpochDay() > MAX_DAYS) {
            throw Problems.malformed("The date 'to' must be 0 to " + MAX_DAYS + " days after 'from'.");
        }
        if ((query.providers.isEmpty() && query.author.isEmpty())
                || query.providers.size() > MAX_PROVIDERS
                || !query.providers.stream().allMatch(provider -> provider.matches("[^|]+\\|.+"))) {
            throw Problems.malformed(
                    "Specify 'author', or 1 to " + MAX_PROVIDERS + " 'provider' parameters in the form system|value.");
        }
        return query;
    }

    private static BillableVisitQuery read(MultiMap parameters) {
        try {
            String from = Objects.requireNonNullElse(parameters.get("from"), "");
            return new BillableVisitQuery(
                    LocalDate.parse(from),
                    LocalDate.parse(Objects.requireNonNullElse(parameters.get("to"), from)),
                    ZoneId.of(Objects.requireNonNullElse(parameters.get("zone"), "UTC")),
                    List.copyOf(parameters.getAll("provider")),
                    Optional.ofNullable(parameters.get("author")).map(OrganizationId::new),
                    Optional.ofNullable(parameters.get("number")));
        } catch (DateTimeException | IllegalArgumentException e) {
            throw Problems.malformed(
                    "'from' and 'to' must be dates such as 2026-03-09, 'zone' must be a time zone such as"
                            + " America/Chicago, and 'author' must be an organization id.");
        }
    }

    /** Returns this query as a URL query string. */
    String toQueryString() {
        return Stream.of(
                        Stream.of(parameter("from", from), parameter("to", to), parameter("zone", zone)),
                        providers.stream().map(provider -> parameter("provider", provider)),
                        author.stream().map(id -> parameter("author", id.value())),
                        number.stream().map(text -> parameter("number", text)))
                .flatMap(parameters -> parameters)
                .collect(Collectors.joining("&"));
    }

    private static String parameter(String name, Object value) {
        return name + "=" + URLEncoder.encode(value.toString(), StandardCharsets.UTF_8);
    }
}
