package health.countersign.gateway.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.delivery.MessageReadAuditor;
import health.countersign.gateway.journal.Journal;
import io.vertx.core.Future;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The search keys for a control number or a patient identifier.
 *
 * @param gap the reason why the search may miss messages, if there is one
 */
record MessageSearch(List<String> keys, Optional<String> gap) {
    private static final String UPGRADING =
            "The gateway is still indexing the messages of an earlier release. Repeat the search later.";
    private static final String UNRESOLVED = "X12 messages are found only by the identifiers that they contain, because"
            + " the organization's service is unavailable.";

    /** Returns the search for a request without a number. */
    static MessageSearch none() {
        return new MessageSearch(List.of(), Optional.empty());
    }

    /** Resolves a number. An X12 message rarely has a record number, so the service supplies further keys. */
    static Future<MessageSearch> of(
            RoutingContext context, String number, Journal journal, MessageReadAuditor auditor) {
        return journal.hasX12Messages()
                .compose(hasX12 -> hasX12 && !number.isBlank()
                        ? auditor.recordSearch(context, number)
                        : Future.succeededFuture(Optional.of(List.<String>of())))
                .compose(related -> journal.hasAllSearchKeys().map(indexed -> {
                    List<String> keys = new ArrayList<>(related.orElse(List.of()));
                    keys.add(number);
                    String gap = related.isEmpty() ? UNRESOLVED : UPGRADING;
                    return new MessageSearch(
                            keys, related.isPresent() && indexed ? Optional.empty() : Optional.of(gap));
                }));
    }

    /** Adds the field {@code incomplete} to a response if the search may have missed messages. */
    ObjectNode addGap(ObjectNode body) {
        gap.ifPresent(text -> body.put("incomplete", text));
        return body;
    }
}
