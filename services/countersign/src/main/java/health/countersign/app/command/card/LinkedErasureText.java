package health.countersign.app.command.card;

import health.countersign.app.command.option.StatusFormatter;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/** Describes what an erasure means for the other cards of the same person. */
final class LinkedErasureText {
    private LinkedErasureText() {}

    /** Returns a line for each element of the fields {@code linked} and {@code flags}, which may be absent. */
    static List<String> lines(JsonObject erasure) {
        return Stream.concat(
                        StatusFormatter.objects(erasure.getJsonArray("linked", JsonArray.of())).stream()
                                .map(linked ->
                                        "  linked card %s: %s".formatted(linked.getString("card"), state(linked))),
                        erasure.getJsonArray("flags", JsonArray.of()).stream()
                                .map(flag -> "  NOT COVERED: " + warning(flag.toString())))
                .toList();
    }

    private static String state(JsonObject linked) {
        return switch (linked.getString("state")) {
            case "erased" -> "erased by change " + linked.getString("change");
            case "proposed" -> "not erased yet; its holders must also approve erasure " + linked.getString("change");
            case "nothing-to-erase" -> "nothing to erase";
            default ->
                "NOT ERASED. " + linked.getString("detail", "No erasure is pending for this card.")
                        + " Propose its erasure through an organization that can write to it.";
        };
    }

    private static String warning(String flag) {
        return switch (flag) {
            case "linked-card-unavailable" ->
                "a linked card is not available to this organization."
                        + " Ask one of that card's parties to propose its erasure.";
            case "link-unconfirmed", "link-contradictory" ->
                "a linked card has patient details that contradict this card. Review the link.";
            case "possibly-same-person" -> "another card may belong to this person. Review the possible duplicates.";
            default -> flag;
        };
    }
}
