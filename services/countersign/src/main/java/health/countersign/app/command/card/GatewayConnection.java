package health.countersign.app.command.card;

import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.StallMonitor;
import health.countersign.client.ProblemException;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.client.Retry;
import health.countersign.domain.OrganizationId;
import health.countersign.gateway.http.GatewayAddressFile;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The address of the gateway that a command calls, and the source of its access tokens. */
public record GatewayConnection(URI address, Supplier<String> token) {
    private static final long MAX_FILE_BYTES = 10_000_000;

    /**
     * Returns the gateway at {@code --url}, or else the organization's gateway in the consortium directory.
     *
     * @param content names the content of the files in error messages, such as {@code X12 claims}
     */
    public static GatewayConnection of(CallerOptions caller, Supplier<OrganizationId> organization, String content) {
        return new GatewayConnection(
                caller.url().orElseGet(() -> localAddress(caller, organization.get(), content)),
                caller.tokenFor(organization));
    }

    private static URI localAddress(CallerOptions caller, OrganizationId organization, String content) {
        Path folder = caller.directory().files().organization(organization).resolve("gateway");
        try {
            return new GatewayAddressFile(folder).read();
        } catch (IOException | IllegalArgumentException failure) {
            throw CommandFailure.unreachable(
                    "%s must be sent to a gateway, but none was started in %s; specify a gateway's address with --url"
                            .formatted(content, folder),
                    failure);
        }
    }

    /**
     * Reads a file that is to be sent to a gateway.
     *
     * @param remedy tells the user what to do if the file is too large
     */
    public static Buffer read(Path file, String remedy) {
        try {
            if (Files.size(file) > MAX_FILE_BYTES) {
                throw CommandFailure.usage(file + " exceeds the limit of 10 MB; " + remedy);
            }
            return Buffer.buffer(Files.readAllBytes(file));
        } catch (IOException unreadable) {
            throw CommandFailure.usage("cannot read the file " + file, unreadable);
        }
    }

    /** Sends a request and returns the response, whatever its status. */
    public Response send(BiFunction<Vertx, RestClient, Future<Response>> request) {
        return CallerOptions.send(address, vertx -> request.apply(vertx, CallerOptions.client(vertx, address, token)));
    }

    /**
     * Sends a file, and sends it again after a transient error such as a 504. Resending is safe, because the gateway
     * recognizes files that it has already received. A connection failure is reported at once.
     *
     * @param isInProgress whether a successful response is provisional, so that the file should be sent again
     * @throws CommandFailure if the gateway still responds with a transient error when the timeout expires
     */
    Response sendFile(Function<RestClient, Future<Response>> post, Duration timeout, Predicate<Response> isInProgress) {
        Function<Response, Optional<Duration>> pause = response ->
                response.isSuccess() && isInProgress.test(response) ? Optional.of(Duration.ZERO) : response.pause();
        Response last = send((vertx, client) -> new Retry(vertx, timeout)
                .send(
                        () -> post.apply(client).transform(Future::succeededFuture),
                        attempt -> attempt.failed() ? Optional.empty() : pause.apply(attempt.result()))
                .compose(attempt -> attempt.failed()
                        ? Future.failedFuture(attempt.cause())
                        : Future.succeededFuture(attempt.result())));
        if (last.pause().isPresent()) {
            throw CommandFailure.unreachable(
                    "%s did not confirm a file; it is safe to submit the files again: %s"
                            .formatted(address, last.problem()),
                    new ProblemException(last.problem()));
        }
        return last;
    }

    /** Polls the status of a message until it is final or the timeout expires, and returns the last status. */
    public JsonObject awaitDelivery(String message, Duration timeout, StallMonitor.Wait wait) {
        Response status = send((vertx, client) -> new Retry(vertx, timeout)
                .send(
                        () -> client.get("/v1/messages/" + message)
                                .onSuccess(reply -> wait.explain(
                                        reply.isSuccess()
                                                ? describe(reply.json())
                                                : reply.problem().toString())),
                        GatewayConnection::pause));
        return CallerOptions.requireSuccess(status).json();
    }

    /** Describes the status of a message that the gateway has not delivered yet. */
    private static String describe(JsonObject status) {
        String reason = status.getString("reason", "");
        return "its state is " + status.getString("state")
                + (reason == null || reason.isEmpty() ? "" : " (" + reason + ")")
                + (status.getString("heldBackBy") == null ? "" : ", behind message " + status.getString("heldBackBy"));
    }

    /** Returns whether the gateway still tries to deliver the message with this status. */
    public static boolean isPending(JsonObject status) {
        return Set.of("queued", "waiting").contains(status.getString("state"));
    }

    /** Polls at most once a second, because the gateway records each read of a message in the audit log. */
    private static Optional<Duration> pause(Response status) {
        return status.isSuccess() && isPending(status.json()) ? Optional.of(Duration.ofSeconds(1)) : status.pause();
    }
}
