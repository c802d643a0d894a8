package health.countersign.lab.demonstration;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The outcome of a demonstration.
 *
 * @param expected whether the consortium behaved as the demonstration announced
 * @param link the screen of the product that shows the outcome
 * @param commands shell commands with which the user can get the same outcome
 */
record DemonstrationResult(boolean expected, String title, String detail, Optional<Link> link, List<String> commands) {
    /** A link that signs the browser in. */
    record Link(String text, URI address) {}

    static DemonstrationResult success(String title, String detail) {
        return new DemonstrationResult(true, title, detail, Optional.empty(), List.of());
    }

    static DemonstrationResult unexpected(String detail) {
        return new DemonstrationResult(false, "Unexpected outcome", detail, Optional.empty(), List.of());
    }

    DemonstrationResult withLink(String text, URI address) {
        return new DemonstrationResult(expected, title, detail, Optional.of(new Link(text, address)), commands);
    }

    DemonstrationResult withCommands(Object... lines) {
        return new DemonstrationResult(
                expected,
                title,
                detail,
                link,
                Stream.of(lines).map(Object::toString).toList());
    }

    JsonObject toJson() {
        JsonObject json = JsonObject.of("type", "result", "expected", expected, "title", title, "detail", detail)
                .put("commands", new JsonArray(commands));
        link.ifPresent(each -> json.put(
                "link",
                JsonObject.of("text", each.text(), "address", each.address().toString())));
        return json;
    }
}
