package health.countersign.lab.leak;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads {@code route-access.txt}, which lists the kinds of tokens that each route of each service accepts. */
public final class RouteAccessTable {

    /** A service with an HTTP API. */
    public enum Service {
        ORGANIZATION,
        NOTIFICATION,
        GATEWAY
    }

    /** The kinds of access tokens that a route can accept. {@code route-access.txt} describes each kind. */
    public enum Token {
        ANYBODY,
        UNSCOPED,
        READ,
        WRITE,
        ERASE,
        EMERGENCY,
        AUDIT,
        WEBHOOKS,
        PATIENT,
        PEER
    }

    /** A route, and the kinds of tokens that {@code route-access.txt} lists as accepted for it. */
    public record Row(Service service, String method, String path, Set<Token> listed) {
        public String route() {
            return method + " " + path;
        }

        public boolean admits(Token token) {
            return listed.contains(token)
                    || listed.contains(Token.ANYBODY)
                    || (token == Token.WEBHOOKS && listed.contains(Token.READ));
        }
    }

    private RouteAccessTable() {}

    public static List<Row> rows() {
        return ResourceTable.rows(RouteAccessTable.class, "route-access.txt").stream()
                .map(RouteAccessTable::row)
                .toList();
    }

    private static Row row(List<String> columns) {
        return new Row(
                Service.valueOf(columns.get(0).toUpperCase(Locale.ROOT)),
                columns.get(1),
                columns.get(2),
                columns.stream()
                        .skip(3)
                        .map(token -> Token.valueOf(token.toUpperCase(Locale.ROOT)))
                        .collect(Collectors.toSet()));
    }
}
