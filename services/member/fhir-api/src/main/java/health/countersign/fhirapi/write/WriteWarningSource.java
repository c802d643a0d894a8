package health.countersign.fhirapi.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.platform.http.ApiResponse;
import io.vertx.core.Future;
import java.util.Map;
import java.util.function.Predicate;

/** Supplies the warnings that a capability adds to the response to a FHIR write, after the write has been processed. */
@FunctionalInterface
public interface WriteWarningSource {
    /**
     * Returns the warnings of a request. The future must not fail, because the write has already taken effect.
     *
     * @param responses the response to each Bundle entry, by index
     * @param prefers tests whether the request's {@code Prefer} header has an option
     * @param isBehind whether the read model may lag behind the ledger
     */
    Future<? extends Warnings> check(
            PlannedBundle planned, Map<Integer, ObjectNode> responses, Predicate<String> prefers, boolean isBehind);

    /** The warnings of one request. */
    interface Warnings {
        /** Returns whether a Bundle entry has any warning. */
        boolean concern(int index);

        /** Returns a response entry with its warnings after any other issues. The argument is not modified. */
        ObjectNode addTo(int index, ObjectNode response);

        /** Announces the warnings of a single resource in the header {@code Warning}. */
        ApiResponse addHeader(ApiResponse response);
    }
}
