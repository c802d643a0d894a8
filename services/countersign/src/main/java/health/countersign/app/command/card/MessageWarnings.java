package health.countersign.app.command.card;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The warnings of a gateway message, separated by whether a person should look at them.
 *
 * @param attention the warnings that a fact was lost, doubted or retracted
 * @param routine all other warnings
 */
public record MessageWarnings(List<String> attention, List<String> routine) {
    /** Collects the distinct warnings from the gateway's reports about one message. */
    public static MessageWarnings of(JsonObject... reports) {
        Set<String> attention = texts(reports, "attention");
        Set<String> routine = texts(reports, "warnings");
        routine.removeAll(attention);
        return new MessageWarnings(List.copyOf(attention), List.copyOf(routine));
    }

    private static Set<String> texts(JsonObject[] reports, String field) {
        return Stream.of(reports)
                .flatMap(report -> report.getJsonArray(field, new JsonArray()).stream())
                .map(Object::toString)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
