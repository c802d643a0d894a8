package health.countersign.gateway.delivery;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.journal.UndeliveredReason;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Stores and finds whole checks at the organization's service. Use it only on the event loop. Futures fail with {@link
 * UnavailableException} while the service is unavailable.
 */
public final class CheckClient {
    /** The error code for a write that must wait until the members have amended the consortium. */
    public static final String AMENDMENT_MISSING = "amendment-missing";

    private static final String CHECKS = "/v1/checks";

    /** No check has a longer number, and the service refuses to search for one. */
    private static final int MAX_VALUE_LENGTH = 200;

    private final MemberServiceConnection service;

    public CheckClient(MemberServiceConnection service) {
        this.service = service;
    }

    /** Stores a check. While it awaits approval, it blocks later versions of itself, which must be compared with it. */
    public Future<DeliveryResult> put(String id, Buffer check) {
        return service.put(CHECKS + "/" + id, check).map(reply -> switch (reply.status()) {
            case 200, 201 -> DeliveryResult.delivered(List.of());
            case 202 -> DeliveryResult.waiting("The check is waiting for its payee's countersignature.");
            default -> failure(reply);
        });
    }

    private static DeliveryResult failure(MemberServiceConnection.Reply reply) {
        String code = reply.body().path("code").asText("http-" + reply.status());
        String detail = reply.body().path("detail").asText();
        if (code.equals("payee-unknown")) {
            return DeliveryResult.held(UndeliveredReason.of(
                    code,
                    detail + " The gateway takes them from its setting 'x12.payees'. If the payee is not a member,"
                            + " discard this message."));
        }
        // The id is derived from the content. The lines can only differ if an erasure has changed the message since.
        if (code.equals("check-differs")) {
            return DeliveryResult.delivered(List.of());
        }
        UndeliveredReason reason = UndeliveredReason.of(code, detail);
        return code.equals(AMENDMENT_MISSING)
                        || reply.status() >= 500
                        || Set.of(408, 429).contains(reply.status())
                ? DeliveryResult.held(reason)
                : DeliveryResult.refused(reason).nonBlocking();
    }

    /**
     * Returns the checks that match a parameter, from all pages.
     *
     * @param parameter {@code since}, {@code number} or {@code response}
     */
    public Future<List<JsonNode>> search(String parameter, String value) {
        return value.length() > MAX_VALUE_LENGTH
                ? Future.succeededFuture(List.of())
                : pages(
                        CHECKS + "?" + parameter + "=" + MemberServiceConnection.urlEncode(value),
                        "",
                        new ArrayList<>());
    }

    private Future<List<JsonNode>> pages(String query, String after, List<JsonNode> found) {
        return get(query + after).compose(page -> {
            page.path("checks").forEach(found::add);
            return page.hasNonNull("next")
                    ? pages(
                            query,
                            "&after="
                                    + MemberServiceConnection.urlEncode(
                                            page.path("next").asText()),
                            found)
                    : Future.succeededFuture(found);
        });
    }

    private Future<ObjectNode> get(String path) {
        return service.get(path).map(reply -> {
            if (reply.status() != 200) {
                throw new UnavailableException("The organization's service returned HTTP %d. %s"
                        .formatted(reply.status(), reply.body().path("detail").asText()));
            }
            return reply.body();
        });
    }
}
