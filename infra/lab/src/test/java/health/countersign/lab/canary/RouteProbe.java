package health.countersign.lab.canary;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.lab.leak.ResourceTable;
import health.countersign.lab.leak.RouteAccessTable;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A request with which the canary test searches a route. {@code routes.txt} lists the probes and describes the columns.
 *
 * @param ids the name of the list in {@link KnownIds} that fills the placeholders
 * @param query the query with its question mark, or an empty string
 */
record RouteProbe(RouteAccessTable.Row route, Exposure exposure, String ids, String query, String body) {
    private static final String SKIPPED = "skip";
    private static final Pattern PLACEHOLDER = Pattern.compile("(?<![a-z]):([a-z]+)");

    static List<RouteProbe> all() {
        Map<String, RouteAccessTable.Row> routes =
                RouteAccessTable.rows().stream().collect(Collectors.toMap(RouteProbe::name, row -> row));
        return rows().stream()
                .filter(row -> !row.get(3).equals(SKIPPED))
                .map(row -> new RouteProbe(
                        routes.get(name(row)),
                        Exposure.valueOf(row.get(3).toUpperCase(Locale.ROOT)),
                        row.get(4),
                        row.stream()
                                .skip(5)
                                .filter(part -> part.startsWith("?"))
                                .collect(Collectors.joining()),
                        row.stream()
                                .skip(5)
                                .filter(part -> !part.startsWith("?"))
                                .collect(Collectors.joining(" "))))
                .toList();
    }

    /** Returns the routes that have a probe or a reason for having none, such as {@code gateway GET /v1/claims}. */
    static Set<String> coveredRoutes() {
        return rows().stream()
                .filter(row -> row.size() > 4)
                .map(RouteProbe::name)
                .collect(Collectors.toSet());
    }

    static String name(RouteAccessTable.Row route) {
        return route.service().name().toLowerCase(Locale.ROOT) + " " + route.route();
    }

    private static String name(List<String> row) {
        return String.join(" ", row.subList(0, 3));
    }

    private static List<List<String>> rows() {
        return ResourceTable.rows(RouteProbe.class, "routes.txt");
    }

    String path(Map<String, String> values) {
        return fill(route.path() + query, values);
    }

    String body(Map<String, String> values) {
        return fill(body, values);
    }

    private String fill(String template, Map<String, String> values) {
        return PLACEHOLDER.matcher(template).replaceAll(found -> {
            assertThat(values).as("the ids for %s", this).containsKey(found.group(1));
            return Matcher.quoteReplacement(values.get(found.group(1)));
        });
    }

    @Override
    public String toString() {
        return name(route) + query;
    }
}
