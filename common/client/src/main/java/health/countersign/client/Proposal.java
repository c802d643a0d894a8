package health.countersign.client;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Where a change stands.
 *
 * @param state {@code submitted}, {@code pending}, {@code endorsed}, then {@code committed}, {@code rejected} or
 *     {@code expired}
 * @param replacedBy the change that proposes the same again, after this one expired or was overtaken
 * @param json all that the service says of it, such as {@code approvals}, {@code awaiting}, {@code receipt}
 */
public record Proposal(
        String change,
        String card,
        String section,
        String author,
        String state,
        Optional<String> replacedBy,
        List<Refusal> refusals,
        JsonObject json) {
    private static final String COMMITTED = "committed";
    static final Set<String> FINAL = Set.of(COMMITTED, "rejected", "expired");

    static Proposal of(String card, JsonObject json) {
        return new Proposal(
                json.getString("change"),
                card,
                json.getString("section"),
                json.getString("author"),
                json.getString("state"),
                Optional.ofNullable(json.getString("replacedBy")),
                Refusal.of(json),
                json);
    }

    public boolean isCommitted() {
        return state.equals(COMMITTED);
    }

    /** Whether nothing can become of this change any more, except by the one that replaces it. */
    public boolean isFinal() {
        return FINAL.contains(state);
    }

    /** Why it was not committed, such as {@code stale} or {@code withdrawn}; else its state. */
    public String code() {
        return json.getJsonObject("outcome", new JsonObject()).getString("code", state);
    }
}
