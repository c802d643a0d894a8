package health.countersign.claims.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Computes each payer's figures. It reads only the columns of the list, so anyone can recompute them from its CSV. */
public final class AuthorizationStatistics {
    private static final List<String> COUNTS = List.of(
            "requested",
            "approved",
            "modified",
            "denied",
            "answered",
            "canceled",
            "open",
            "extended",
            "approvedAfterExtension",
            "late",
            "incomplete");

    private final Map<String, PayerFigures> byPayer = new TreeMap<>();

    private record PayerFigures(Figures standard, Figures urgent) {}

    /** Counts one row of a list of authorizations. */
    public void add(JsonNode row) {
        PayerFigures payer = byPayer.computeIfAbsent(
                row.path("payerMember").asText(), first -> new PayerFigures(new Figures(), new Figures()));
        (row.path("urgent").asBoolean() ? payer.urgent() : payer.standard()).add(row);
    }

    /** Returns the figures for standard and urgent requests, ordered by the payers' member ids. */
    public ArrayNode toJson() {
        ArrayNode payers = JsonNodeFactory.instance.arrayNode();
        byPayer.forEach((member, figures) -> {
            ObjectNode payer = payers.addObject().put("payerMember", member);
            figures.standard().writeTo(payer.putObject("standard"));
            figures.urgent().writeTo(payer.putObject("urgent"));
        });
        return payers;
    }

    private static final class Figures {
        private final Map<String, Integer> counts = new HashMap<>();
        private final List<Long> seconds = new ArrayList<>();

        void add(JsonNode row) {
            String outcome = row.path("outcome").asText();
            count("requested");
            count(outcome);
            Stream.of("extended", "late", "incomplete")
                    .filter(column -> row.path(column).asBoolean())
                    .forEach(this::count);
            if (outcome.equals("approved") && row.path("extended").asBoolean()) {
                count("approvedAfterExtension");
            }
            if (row.has("elapsedSeconds")) {
                seconds.add(row.path("elapsedSeconds").asLong());
            }
        }

        private void count(String figure) {
            counts.merge(figure, 1, Integer::sum);
        }

        void writeTo(ObjectNode node) {
            COUNTS.forEach(figure -> node.put(figure, counts.getOrDefault(figure, 0)));
            long[] sorted = seconds.stream().mapToLong(Long::longValue).sorted().toArray();
            LongStream.of(sorted)
                    .average()
                    .ifPresent(mean -> node.put("meanSeconds", Math.round(mean))
                            .put(
                                    "medianSeconds",
                                    Math.round((sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2.0)));
        }
    }
}
