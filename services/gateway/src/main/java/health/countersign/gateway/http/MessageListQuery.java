package health.countersign.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.MessageState;
import health.countersign.platform.http.Problems;
import io.vertx.core.Future;
import io.vertx.core.http.HttpServerRequest;
import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parameters of {@code GET /v1/messages}. At most one of the three filters is set.
 *
 * @param after the journal position after which the page starts
 * @param number a control number or patient identifier
 * @param states a comma-separated list of states
 * @param attention whether to list the delivered messages that await a review
 * @param withErased whether to include erased messages. A rejected message keeps its state when it is erased.
 */
record MessageListQuery(
        long after, Optional<String> number, Optional<String> states, boolean attention, boolean withErased) {
    private static final Set<MessageState> DEFAULT_STATES =
            Set.of(MessageState.WAITING, MessageState.REFUSED, MessageState.REJECTED);

    static MessageListQuery parse(HttpServerRequest request) {
        String after = request.getParam("after", "0");
        if (!after.matches("\\d{1,18}")) {
            throw Problems.malformed(
                    "The parameter 'after' must be a whole number. To get the next page, use the 'place'"
                            + " field of the last message on the current page.");
        }
        Optional<String> number = Optional.ofNullable(request.getParam("number"));
        Optional<String> states = Optional.ofNullable(request.getParam("state"));
        if (number.isPresent() && states.isPresent()) {
            throw Problems.malformed("Filter messages by either the 'number' or the 'state' parameter, not both.");
        }
        boolean attention = parseBoolean(request, "attention", false);
        if (attention && (number.isPresent() || states.isPresent())) {
            throw Problems.malformed("The parameter 'attention' cannot be combined with 'number' or 'state'.");
        }
        return new MessageListQuery(
                Long.parseLong(after), number, states, attention, parseBoolean(request, "erased", true));
    }

    private static boolean parseBoolean(HttpServerRequest request, String name, boolean defaultValue) {
        String value = request.getParam(name, String.valueOf(defaultValue));
        if (!value.matches("true|false")) {
            throw Problems.malformed("The parameter '" + name + "' must be true or false.");
        }
        return Boolean.parseBoolean(value);
    }

    Future<List<JournalEntry>> page(Journal journal, MessageSearch search, int size) {
        if (attention) {
            return journal.listUnreviewed(after, size);
        }
        return number.isPresent()
                ? journal.findByNames(search.keys(), after, size)
                : journal.list(listedStates(), withErased, after, size);
    }

    /** Adds the number of messages on all pages, and of those that await a review. A search has no counts. */
    Future<ObjectNode> addCounts(Journal journal, ObjectNode body) {
        if (number.isPresent()) {
            return Future.succeededFuture(body);
        }
        return journal.countUnreviewed()
                .compose(unreviewed -> (attention
                                ? Future.succeededFuture(unreviewed)
                                : journal.count(listedStates(), withErased))
                        .map(total -> body.put("total", total).put("unreviewed", unreviewed)));
    }

    /** Returns the value of the {@code Link} header for the page that follows a message. */
    String linkAfter(JournalEntry last) {
        String filter = number.map(text -> "&number=" + URLEncoder.encode(text, UTF_8))
                .or(() -> states.map(text -> "&state=" + text))
                .orElse(attention ? "&attention=true" : "");
        return "</v1/messages?after=%d%s%s>; rel=\"next\""
                .formatted(last.position(), filter, withErased ? "" : "&erased=false");
    }

    private Set<MessageState> listedStates() {
        return states.map(list -> Stream.of(list.split(",", -1))
                        .map(MessageListQuery::parseState)
                        .collect(Collectors.toSet()))
                .orElse(DEFAULT_STATES);
    }

    private static MessageState parseState(String name) {
        return MessageState.of(name)
                .orElseThrow(() -> Problems.malformed("'state' must be a comma-separated list of values from "
                        + Stream.of(MessageState.values())
                                .map(MessageState::wire)
                                .toList() + "."));
    }
}
