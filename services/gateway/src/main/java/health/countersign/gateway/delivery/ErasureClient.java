package health.countersign.gateway.delivery;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Section;
import health.countersign.fhir.identity.MessageSubject;
import health.countersign.gateway.subject.MessagePart;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Asks the organization's service which messages its erasures cover. Use it only on the event loop. */
public final class ErasureClient {
    private static final int MAX_PARTS = 500;

    /** Limits the size of a request, because one document can have thousands of changes. */
    private static final int MAX_CHANGES = 100;

    private final MemberServiceConnection service;
    private final InstantSource clock;
    private final Duration retention;
    private boolean supported = true;
    private boolean reachable = true;

    /**
     * One patient's part of a message or file.
     *
     * @param changes the ids of the changes that the part has written
     * @param outbound whether the gateway built the part from a card, and still has to send it
     */
    record Query(MessagePart part, Instant received, List<String> changes, boolean outbound) {}

    /**
     * Creates the client.
     *
     * @param retention how long a message may stay if it arrives for an erased patient who does not register again
     */
    public ErasureClient(MemberServiceConnection service, InstantSource clock, Duration retention) {
        this.service = service;
        this.clock = clock;
        this.retention = retention;
    }

    /** Returns a string that changes with each erasure. It is empty if there is none, or if the service is too old. */
    Future<String> revision() {
        return post(List.of()).map(body -> body.path("revision").asText());
    }

    /** Returns false if the service's last response showed that it is release 0.4.0 or earlier. */
    boolean isSupported() {
        return supported;
    }

    /** Returns false if the last request got no response. */
    boolean isReachable() {
        return reachable;
    }

    /** Returns whether the retention period has passed since a time. */
    boolean hasExpired(Instant time) {
        return !time.plus(retention).isAfter(clock.instant());
    }

    /** Returns the indexes of the parts that must be erased. */
    Future<Set<Integer>> findErased(List<Query> queries) {
        Set<Integer> erased = new HashSet<>();
        List<Integer> starts = IntStream.iterate(0, start -> start < queries.size(), start -> start + MAX_PARTS)
                .boxed()
                .toList();
        return SequentialFutures.each(starts, start -> {
                    List<Query> chunk = queries.subList(start, Math.min(queries.size(), start + MAX_PARTS));
                    return post(chunk)
                            .map(body -> erased.addAll(IntStream.range(0, chunk.size())
                                    .filter(index -> mustErase(
                                            chunk.get(index),
                                            body.path("verdicts").path(index).asText()))
                                    .mapToObj(index -> start + index)
                                    .toList()));
                })
                .map(erased);
    }

    private boolean mustErase(Query query, String verdict) {
        return verdict.equals("erase")
                || (verdict.equals("unregistered") && (query.outbound() || hasExpired(query.received())));
    }

    private Future<ObjectNode> post(List<Query> queries) {
        ObjectNode request = FhirServer.JSON.createObjectNode();
        ArrayNode messages = request.putArray("messages");
        queries.forEach(query -> describe(query, messages.addObject()));
        return service.post("/v1/message-erasures", "application/json", Buffer.buffer(request.toString()), Map.of())
                .andThen(done -> reachable = done.succeeded())
                .map(reply -> {
                    supported = reply.status() != 404 && reply.status() != 405;
                    if (supported && reply.status() != 200) {
                        throw new UnavailableException(
                                "The organization's service returned HTTP " + reply.status() + ".");
                    }
                    return reply.body();
                });
    }

    private void describe(Query query, ObjectNode json) {
        MessageSubject subject = query.part().subject();
        json.put("ageMillis", Math.max(0, clock.millis() - query.received().toEpochMilli()))
                .put("family", subject.family())
                .put("given", subject.given())
                .put("birthDate", subject.birthDate());
        ArrayNode identifiers = json.putArray("identifiers");
        subject.identifiers().forEach(identifier -> identifiers.add(identifier.system() + "|" + identifier.value()));
        query.part().sections().stream().map(Section::wire).forEach(json.putArray("sections")::add);
        query.changes().stream()
                .filter(change -> change.matches("[0-9a-f]{64}"))
                .limit(MAX_CHANGES)
                .forEach(json.putArray("changes")::add);
    }
}
