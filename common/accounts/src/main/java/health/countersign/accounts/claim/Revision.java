package health.countersign.accounts.claim;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One version of a claim, a claim response or a payment.
 *
 * @param successor the version that has replaced this one; empty for the current version
 */
public record Revision(JsonNode resource, Optional<JsonNode> successor) {
    /** Returns all versions of a resource, oldest first. The earlier versions must be in that order too. */
    static List<Revision> chain(List<? extends JsonNode> earlier, JsonNode current) {
        List<Revision> chain = new ArrayList<>();
        for (int index = 0; index < earlier.size(); index++) {
            chain.add(new Revision(
                    earlier.get(index), Optional.of(index + 1 < earlier.size() ? earlier.get(index + 1) : current)));
        }
        chain.add(new Revision(current, Optional.empty()));
        return chain;
    }
}
