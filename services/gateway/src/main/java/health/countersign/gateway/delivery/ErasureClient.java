package health.countersign.gateway.delivery;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Section;
import health.countersign.fhir.identity.MessageSubject;
import health.countersign.gateway.subject.MessagePart;
import health.countersign.platform.SequentialFutures;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Asks the organization's service which messages its erasures cover. Use it only on the event loop. */
public final class ErasureClient {
    /** The part of a query that asks only about changes. */
    static final MessagePart NO_PART = new MessagePart(MessageSubject.NONE, Set.of(), true);

    private static final int MAX_PARTS = 500;
    private static final String UNCERTAIN = "uncertain";

    /** Limits the size of a request, because one document can have thousands of changes. */
    private static final int MAX_CHANGES = 100;

    private final MemberServiceConnection service;
    private final InstantSource clock;
    private final Duration retention;
    private boolean reachable = true;

    /**
     * One patient's part of a message or file.
     *
     * @param changes the ids of the changes that the part has written
     */
    record Query(MessagePart part, Instant received, List<String> changes, Role role) {}

    /** The role of a part, which decides how readily it is erased. */
    enum Role {
        /** Data that has not reached its recipient. It is erased only if its patient is certain. */
        UNDELIVERED,

        /** Data that the gateway built from a card, and still has to send. */
        OUTBOUND,

        /** Data that has been delivered, or replaced by a correction. Erasing it loses nothing. */
        FINISHED
    }

    /** The indexes of the parts that must be erased, and of those about which a user must decide. */
    record Verdicts(Set<Integer> erased, Set<Integer> uncertain) {}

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

    /** Returns the erasure revision, or an empty string if nothing was erased. */
    Future<String> revision() {
        return post(List.of()).map(body -> body.path("revision").asText());
    }

    /** Returns false if the last request got no response. */
    boolean isReachable() {
        return reachable;
    }

    /** Returns whether the retention period has passed since a time. */
    boolean hasExpired(Instant time) {
        return !time.plus(retention).isAfter(clock.instant());
    }

    /** Returns those of the given changes whose content has been erased. */
    public Future<Set<String>> findErased(Collection<String> changes) {
        List<String> distinct = changes.stream().distinct().toList();
        return check(distinct.stream()
                        .map(change -> new Query(NO_PART, clock.instant(), List.of(change), Role.FINISHED))
                        .toList())
                .map(verdicts -> verdicts.erased().stream().map(distinct::get).collect(Collectors.toSet()));
    }

    Future<Verdicts> check(List<Query> queries) {
        Verdicts verdicts = new Verdicts(new HashSet<>(), new HashSet<>());
        List<Integer> starts = IntStream.iterate(0, start -> start < queries.size(), start -> start + MAX_PARTS)
                .boxed()
                .toList();
        return SequentialFutures.each(starts, start -> {
                    List<Query> chunk = queries.subList(start, Math.min(queries.size(), start + MAX_PARTS));
                    return post(chunk).map(body -> {
                        for (int index = 0; index < chunk.size(); index++) {
                            String verdict = body.path("verdicts").path(index).asText();
                            if (mustErase(chunk.get(index), verdict)) {
                                verdicts.erased().add(start + index);
                            } else if (verdict.equals(UNCERTAIN)) {
                                verdicts.uncertain().add(start + index);
                            }
                        }
                        return body;
                    });
                })
                .map(verdicts);
    }

    private boolean mustErase(Query query, String verdict) {
        return switch (verdict) {
            case "erase" -> true;
            case "unregistered" -> query.role() == Role.OUTBOUND || hasExpired(query.received());
            case UNCERTAIN -> query.role() == Role.FINISHED;
            default -> false;
        };
    }

    private Future<ObjectNode> post(List<Query> queries) {
        ObjectNode request = FhirServer.JSON.createObjectNode();
        ArrayNode messages = request.putArray("messages");
        queries.forEach(query -> describe(query, messages.addObject()));
        return service.postInBackground("/v1/message-erasures", request)
                .andThen(done -> reachable = done.succeeded())
                .map(reply -> {
                    if (reply.status() != 200) {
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
