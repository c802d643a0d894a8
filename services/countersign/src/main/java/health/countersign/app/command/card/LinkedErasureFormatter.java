package health.countersign.app.command.card;

import health.countersign.app.command.option.StatusFormatter;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/** Formats console lines that show whether an erasure also covers the same patient's other cards. */
final class LinkedErasureFormatter {
    private LinkedErasureFormatter() {}

    /**
     * Returns one line for each linked card of the same patient ({@code linked}) and for each warning ({@code flags}).
     * Both JSON fields are optional.
     */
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
            case "proposed" ->
                "not erased yet; the organizations that hold this card must also approve erasure "
                        + linked.getString("change");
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
                "a card that is linked as the same patient has patient details that contradict this"
                        + " card. Check whether the link is correct.";
            case "possibly-same-person" -> "another card may belong to this person. Review the possible duplicates.";
            default -> flag;
        };
    }
}
