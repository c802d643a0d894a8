package health.countersign.lab.demonstration;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;

/**
 * One line in the progress of a demonstration.
 *
 * @param id identifies the line, so that a later step with the same id replaces this step
 * @param facts labeled values, in display order
 * @param output lines that the product printed
 */
record DemonstrationStep(String id, State state, String title, String detail, List<Fact> facts, List<String> output) {
    /** Selects the step's icon and color. */
    enum State {
        WAITING,
        SKIPPED,
        ACTION,
        PASSED,
        WARNING,
        FAILED
    }

    /** A labeled value. */
    record Fact(String label, String value) {}

    DemonstrationStep(String id, State state, String title, String detail) {
        this(id, state, title, detail, List.of(), List.of());
    }

    DemonstrationStep withFacts(List<Fact> newFacts) {
        return new DemonstrationStep(id, state, title, detail, newFacts, output);
    }

    DemonstrationStep withOutput(List<String> newOutput) {
        return new DemonstrationStep(id, state, title, detail, facts, newOutput);
    }

    JsonObject toJson() {
        List<JsonObject> labeled = facts.stream()
                .map(fact -> JsonObject.of("label", fact.label(), "value", fact.value()))
                .toList();
        return JsonObject.of("type", "step", "id", id, "title", title, "detail", detail)
                .put("state", state.name().toLowerCase(Locale.ROOT))
                .put("facts", new JsonArray(labeled))
                .put("output", String.join("\n", output));
    }
}
