package health.countersign.lab.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.Year;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the books with each office's lists of authorizations, and with each insurer's yearly report. */
final class AuthorizationReconciler {

    private static final List<String> LISTS = List.of("all", "open", "overdue", "denied", "ignored", "exceeded");

    private final Books books;
    private final ConsortiumDriver driver;
    private final Year firstYear = Year.now(ZoneOffset.UTC);

    /** The figures of the earlier runs in the same consortium. */
    private final Map<String, Long> earlierFigures;

    private String reconciled = "";

    AuthorizationReconciler(Books books, ConsortiumDriver driver) {
        this.books = books;
        this.driver = driver;
        this.earlierFigures = reportedFigures();
    }

    /** Compares the lists if the books expect a change. {@link AccountReconciler} checks the findings in every step. */
    List<String> differences() {
        Comparison comparison = new Comparison("authorizations");
        Map<String, Long> figures = new TreeMap<>(earlierFigures);
        String expected = books.visits.stream()
                .filter(visit -> visit.authorization.isPresent())
                .map(visit -> expect(comparison, figures, visit) + visit.person.isLinked)
                .collect(Collectors.joining());
        if (expected.equals(reconciled)) {
            return List.of();
        }
        for (Provider provider : Provider.values()) {
            LISTS.forEach(list -> addList(comparison, provider.office, list));
        }
        comparison.expect("yearly report", figures.toString());
        comparison.found("yearly report", reportedFigures().toString());
        if (comparison.differences().isEmpty()) {
            reconciled = expected;
        }
        return comparison.differences();
    }

    private static String expect(Comparison comparison, Map<String, Long> figures, Visit visit) {
        Authorization authorization = visit.authorization.orElseThrow();
        String outcome = authorization.story().outcome;
        int days = (authorization.isUrgent() ? 3 : 7)
                + (authorization.isExtended() ? AuthorizationDriver.EXTENSION_DAYS : 0);
        String row = describe(authorization.number(), outcome, Duration.ofDays(days));
        List<String> lists = Stream.concat(
                        Stream.of("all", authorization.hasDeniedService() ? "denied" : outcome)
                                .filter(list -> list.matches("all|open|denied")),
                        visit.claims.stream().flatMap(claim -> claim.findings().stream()))
                .map(list -> list.replace("authorization-", ""))
                .distinct()
                .toList();
        lists.forEach(list -> comparison.expect(listKey(visit.relationship.provider().office, list), row));
        String category = visit.relationship.payer().insurer + (authorization.isUrgent() ? " urgent " : " standard ");
        Stream.concat(
                        Stream.of("requested", outcome),
                        Stream.of("extended", "approvedAfterExtension").filter(figure -> authorization.isExtended()))
                .forEach(figure -> figures.merge(category + figure, 1L, Long::sum));
        return row + lists;
    }

    private static String listKey(String office, String list) {
        return "authorizations on the list %s of %s".formatted(list, office);
    }

    private void addList(Comparison comparison, String office, String list) {
        Instant previous = Instant.MIN;
        for (JsonNode row : driver.readAll(office, "/v1/authorizations?limit=999&list=" + list, "authorizations")) {
            Instant due = Instant.parse(row.path("due").asText());
            if (due.isBefore(previous)) {
                comparison.found("authorizations out of order", row.toString());
            }
            previous = due;
            if (books.hasCard(row.path("card").asText())) {
                comparison.found(
                        listKey(office, list),
                        describe(
                                row.path("identifier").asText(),
                                row.path("outcome").asText(),
                                Duration.between(
                                        Instant.parse(row.path("requested").asText()), due)));
            }
        }
    }

    private static String describe(String number, String outcome, Duration period) {
        return "%s %s, due after %s".formatted(number, outcome, period);
    }

    /** Returns the counts that are not zero. A run on New Year's Eve has two reports. */
    private Map<String, Long> reportedFigures() {
        Map<String, Long> figures = new TreeMap<>();
        for (Year year : new TreeSet<>(List.of(firstYear, Year.now(ZoneOffset.UTC)))) {
            for (String insurer : Relationship.INSURERS) {
                driver.read(insurer, "/v1/authorizations/report?year=" + year)
                        .path("payers")
                        .forEach(payer -> addFigures(figures, insurer, payer));
            }
        }
        return figures;
    }

    private static void addFigures(Map<String, Long> figures, String insurer, JsonNode payer) {
        for (String urgency : List.of("standard", "urgent")) {
            payer.path(urgency)
                    .propertyStream()
                    .filter(figure -> !figure.getKey().endsWith("Seconds")
                            && figure.getValue().asLong() != 0)
                    .forEach(figure -> figures.merge(
                            String.join(" ", insurer, urgency, figure.getKey()),
                            figure.getValue().asLong(),
                            Long::sum));
        }
    }
}
