package health.countersign.lab.leak;

import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The HTTP routes of a running program. They are parsed from the program's startup log, so a newly added route is
 * picked up automatically.
 *
 * @param port the port that serves the routes
 * @param routes the routes in matching order, such as {@code GET /v1/cards}
 */
public record RouteTable(int port, List<String> routes) {
    /** Returns all route tables in a program's log, for both its API and its management endpoints. */
    public static List<RouteTable> fromLog(Path log) throws IOException {
        List<RouteTable> tables = new ArrayList<>();
        try (Stream<String> lines = Files.lines(log)) {
            lines.filter(line -> line.startsWith("{") && line.contains("\"routes\":"))
                    .map(JsonObject::new)
                    .forEach(line -> tables.add(new RouteTable(
                            line.getInteger("port"),
                            List.of(line.getString("routes").split(", ", -1)))));
        }
        return tables;
    }
}
