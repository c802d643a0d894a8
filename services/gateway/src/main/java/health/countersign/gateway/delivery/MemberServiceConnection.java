package health.countersign.gateway.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.gateway.journal.JournalEntry;
import health.countersign.gateway.journal.SensitiveMessageDetails;
import health.countersign.platform.auth.OutboundTokenProvider;
import health.countersign.platform.auth.PeerServiceCallSettings;
import health.countersign.platform.client.BoundedHttpClient;
import health.countersign.platform.tracing.Span;
import health.countersign.platform.tracing.SpanAttribute;
import health.countersign.platform.tracing.SpanIds;
import health.countersign.platform.tracing.SpanType;
import health.countersign.platform.tracing.Tracer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The HTTP client with which the gateway calls its organization's Countersign service. Requests carry the gateway's own
 * access token. Use this class only on the event loop.
 */
public final class MemberServiceConnection {
    static final String PURPOSE = "x-purpose-of-use";

    private static final Duration TIMEOUT = Duration.ofSeconds(40);
    private static final int MAX_BYTES = 64 * 1024 * 1024;

    private static final long MAX_RETRY_AFTER_SECONDS = 300;
    private static final Set<String> PEER_FAILURES = Set.of("citation-missing", "attachment-missing");
    private static final int MAX_SENDER_LENGTH = 200;
    private static final Pattern NOT_PRINTABLE = Pattern.compile("[^ -~]+");

    /** The service must not record refused entries as gaps, because {@link MessageGapReporter} reports them. */
    private static final String PREFERENCES = "return=minimal, import-gaps=none";

    /**
     * Makes the read of a hidden change return 404 even while a lane is stalled. A 503 would stop every feed and slow
     * down deliveries. The gateway asks the change's trace whether to wait.
     */
    private static final String NO_WAIT = "wait=0";

    private final Vertx vertx;
    private final String address;
    private final OrganizationId self;
    private final OutboundTokenProvider tokens;
    private final BoundedHttpClient client;
    private final Tracer tracer;
    private final OverloadThrottle throttle;
    private boolean reachable = true;

    /**
     * An HTTP response. The body is empty if the response is not a JSON object, and {@code contentLocation} is empty if
     * the response lacks that header. Likewise, {@code retryAfter} is zero without a {@code Retry-After} in seconds.
     */
    record Reply(int status, ObjectNode body, String contentLocation, Duration retryAfter) {
        static Reply of(BoundedHttpClient.Reply reply) {
            String location = reply.headers().get("content-location");
            String seconds = String.valueOf(reply.headers().get("retry-after"));
            return new Reply(
                    reply.status(),
                    json(reply.body()),
                    location == null ? "" : location,
                    Duration.ofSeconds(
                            seconds.matches("\\d{1,9}")
                                    ? Math.min(Long.parseLong(seconds), MAX_RETRY_AFTER_SECONDS)
                                    : 0));
        }

        /** Returns whether the service has stored the request's change, and has stopped waiting for its outcome. */
        boolean isUndecided() {
            return status == 504 && !contentLocation.isEmpty();
        }

        /** A 503 for data that another organization must supply concerns only one message, and not the service. */
        private boolean showsOverload() {
            boolean peerUnavailable = body.findValuesAsText("code").stream().anyMatch(PEER_FAILURES::contains);
            return status == 429 || (status == 503 && !peerUnavailable) || (status == 504 && !isUndecided());
        }
    }

    /** The address of an organization's service, and the settings with which the gateway obtains its access tokens. */
    public record Target(URI address, Participant caller, PeerServiceCallSettings tokens) {}

    public MemberServiceConnection(
            Vertx vertx, Target target, DeliverySettings delivery, InstantSource clock, Tracer tracer) {
        this.vertx = vertx;
        this.address = target.address().toString().replaceAll("/+$", "");
        this.self = target.caller().member();
        this.tracer = tracer;
        String scopes = target.caller().site().isPresent() ? "site:read site:write" : "cards:read cards:write";
        this.tokens = new OutboundTokenProvider(vertx, target.tokens(), target.caller(), clock, scopes);
        this.client = new BoundedHttpClient(vertx, TIMEOUT, MAX_BYTES);
        this.throttle = new OverloadThrottle(delivery, clock);
    }

    OverloadThrottle throttle() {
        return throttle;
    }

    /** Returns how long background work should still wait because the service is overloaded, or zero. */
    public Duration overloadPause() {
        return throttle.remainingPause();
    }

    /** Completes when the time in a response's {@code Retry-After} header has passed. */
    Future<Void> awaitRetryAfter(Reply reply) {
        return reply.retryAfter().isZero()
                ? Future.succeededFuture()
                : vertx.timer(reply.retryAfter().toMillis());
    }

    /** Returns a FHIR client for requests that are unrelated to the delivery of a particular HL7 v2 or X12 message. */
    public FhirServer fhir() {
        return new FhirServerClient(this, List.of(), Map.of(), Optional.empty());
    }

    /**
     * Starts the span of an attempt to deliver a message. The id of its trace is the message's id, which is a keyed
     * hash and so reveals nothing about the content.
     */
    Span startDelivery(JournalEntry message) {
        return tracer.start(SpanType.DELIVER_MESSAGE, SpanIds.create(message.id(), Optional.empty()))
                .set(SpanAttribute.ATTEMPT, message.tries() + 1L);
    }

    /**
     * Returns a FHIR client for writing the data of one HL7 v2 or X12 message. The client adds the message's control
     * numbers (the ids that the sender assigned to it) to each change's reason text. This lets {@code GET /v1/trace}
     * find the changes by those numbers.
     *
     * @param span the span of the delivery attempt, which becomes the parent of the writes
     */
    FhirServer fhir(JournalEntry message, ProposalTracker tracker, Span span) {
        Map<String, String> headers = new HashMap<>(span.headers());
        headers.put("x-original-sender", sender(message));
        return new FhirServerClient(this, message.numbers(), headers, Optional.of(tracker));
    }

    /** Describes a message's sender for the audit log: the user, if one is known, and the endpoint or format. */
    private static String sender(JournalEntry message) {
        String user = message.details()
                .flatMap(SensitiveMessageDetails::sender)
                .map(subject -> subject + " via ")
                .orElse("");
        String printable = NOT_PRINTABLE.matcher(user + message.format()).replaceAll(found -> urlEncode(found.group()));
        return printable.substring(0, Math.min(printable.length(), MAX_SENDER_LENGTH));
    }

    /** Returns a FHIR client whose reads by path appear in the audit log with a purpose of up to 200 characters. */
    public FhirServer fhirWithPurpose(String purpose) {
        return new FhirServerClient(this, List.of(), Map.of(PURPOSE, purpose), Optional.empty());
    }

    /**
     * Reads like {@link FhirServer#read}, but with a size limit. The status 403 is a failure, because it concerns the
     * gateway's rights and not one resource.
     *
     * @param maxBytes a larger response fails with the cause {@link BoundedHttpClient.ResponseTooLargeException}
     */
    public Future<Optional<ObjectNode>> readPayload(String path, String purpose, int maxBytes) {
        return send(token -> client.withMaxBytes(maxBytes)
                        .get(
                                address + "/fhir/" + path,
                                Map.of("authorization", "Bearer " + token, PURPOSE, purpose, "prefer", NO_WAIT)))
                .compose(reply -> reply.status() == 403
                        ? unavailable("The organization's service returned HTTP 403. Check the gateway's scopes.")
                        : Future.succeededFuture(FhirServerClient.resourceOf(reply)));
    }

    /** Reads like {@link FhirServer#read}, but with a user's {@code Authorization} header. */
    public Future<Optional<ObjectNode>> readAsUser(String path, String authorization, String purpose) {
        return client.get(address + "/fhir/" + path, Map.of("authorization", authorization, PURPOSE, purpose))
                .recover(failure -> unavailable("The organization's service is unavailable: " + failure.getMessage()))
                .compose(reply -> vertx.executeBlocking(() -> FhirServerClient.resourceOf(Reply.of(reply)), false));
    }

    /** Sends a JSON request with a user's credentials instead of the gateway's own. */
    Future<Reply> postAsUser(String path, Map<String, String> userHeaders, ObjectNode body) {
        Map<String, String> headers = new HashMap<>(userHeaders);
        headers.put("content-type", "application/json");
        return client.post(address + path, headers, Buffer.buffer(body.toString()))
                .map(Reply::of)
                .recover(failure -> unavailable("The organization's service is unavailable: " + failure.getMessage()));
    }

    /**
     * Calls {@code GET /v1/trace} to search for changes by a string, such as a change id. Returns the status reports of
     * the matching changes.
     */
    public Future<ObjectNode> trace(String text) {
        return get("/v1/trace/" + urlEncode(text)).map(Reply::body);
    }

    /**
     * Sends a GET request to the REST API and returns the body. Fails with {@link UnavailableException} unless the
     * status is 200.
     */
    public Future<ObjectNode> getJson(String path) {
        return get(path)
                .compose(reply -> reply.status() == 200
                        ? Future.succeededFuture(reply.body())
                        : unavailable("The organization's service returned HTTP %d. %s"
                                .formatted(
                                        reply.status(),
                                        reply.body().path("detail").asText())));
    }

    /** Health check that fails if the last request got no usable response. */
    public Future<Void> available() {
        return reachable
                ? Future.succeededFuture()
                : Future.failedFuture("the last request to the organization's service failed");
    }

    public Future<Void> close() {
        return client.close();
    }

    Future<Reply> get(String path) {
        return get(path, Optional.empty());
    }

    Future<Reply> get(String path, Optional<String> purpose) {
        return get(path, purpose.map(text -> Map.of(PURPOSE, text)).orElse(Map.of()));
    }

    Future<Reply> get(String path, Map<String, String> extraHeaders) {
        return send(token -> {
            Map<String, String> headers = new HashMap<>(extraHeaders);
            headers.put("authorization", "Bearer " + token);
            if (path.startsWith("/fhir/")) {
                headers.put("prefer", NO_WAIT);
            }
            return client.get(address + path, headers);
        });
    }

    Future<Reply> delete(String path) {
        return send(token -> client.delete(address + path, Map.of("authorization", "Bearer " + token)));
    }

    Future<Reply> post(String path, String contentType, Buffer body, Map<String, String> extraHeaders) {
        return send(token -> {
            Map<String, String> headers = new HashMap<>(extraHeaders);
            headers.putAll(Map.of("authorization", "Bearer " + token, "content-type", contentType));
            headers.put("prefer", PREFERENCES + ", " + extraHeaders.getOrDefault("prefer", "clinical-warnings=none"));
            return client.post(address + path, headers, body);
        });
    }

    /** Puts JSON, and lets the service wait for the change to be committed. */
    Future<Reply> put(String path, Buffer body) {
        return send(token -> client.put(
                address + path,
                Map.of("authorization", "Bearer " + token, "content-type", "application/json", "prefer", "wait=20"),
                body));
    }

    /** Posts JSON for background work. Unlike other requests, a failure neither slows down nor pauses deliveries. */
    Future<Reply> postInBackground(String path, ObjectNode body) {
        return sendWithToken(token -> client.post(
                address + path,
                Map.of("authorization", "Bearer " + token, "content-type", "application/json"),
                Buffer.buffer(body.toString())));
    }

    private Future<Reply> send(Function<String, Future<BoundedHttpClient.Reply>> request) {
        return sendWithToken(token -> request.apply(token).andThen(done -> {
                    if (done.cause() instanceof TimeoutException) {
                        throttle.recordOverload(Duration.ZERO);
                    }
                }))
                .compose(reply -> reply.status() == 401
                        ? unavailable("The organization's service rejected the gateway's access token.")
                        : Future.succeededFuture(reply))
                .andThen(done -> {
                    reachable = done.succeeded();
                    if (done.succeeded() && done.result().showsOverload()) {
                        throttle.recordOverload(done.result().retryAfter());
                    }
                });
    }

    private Future<Reply> sendWithToken(Function<String, Future<BoundedHttpClient.Reply>> request) {
        return tokens.tokenFor(self)
                .recover(
                        failure -> unavailable("The gateway failed to obtain an access token: " + failure.getMessage()))
                .compose(token -> request.apply(token)
                        .recover(failure -> Future.failedFuture(new UnavailableException(
                                "The organization's service is unavailable: " + failure.getMessage(), failure))))
                .compose(reply -> {
                    if (reply.status() == 401) {
                        tokens.invalidate(self);
                    }
                    return vertx.executeBlocking(() -> Reply.of(reply), false);
                });
    }

    private static <T> Future<T> unavailable(String reason) {
        return Future.failedFuture(new UnavailableException(reason));
    }

    private static ObjectNode json(Buffer body) {
        try {
            return FhirServer.JSON.readTree(body.getBytes()) instanceof ObjectNode object
                    ? object
                    : FhirServer.JSON.createObjectNode();
        } catch (IOException notJson) {
            return FhirServer.JSON.createObjectNode();
        }
    }

    static String urlEncode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }
}
