package health.countersign.app.command.option;

import health.countersign.app.client.FutureAwaiter;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.app.consortium.LocalKeyTokenIssuer;
import health.countersign.app.consortium.LocalTokenScopes;
import health.countersign.client.ProblemException;
import health.countersign.client.Response;
import health.countersign.client.RestClient;
import health.countersign.domain.OrganizationId;
import health.countersign.network.OutboundProxy;
import health.countersign.network.TlsFailures;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Options that select the calling organization and the service to call. A local service is selected with {@code --dir}
 * and {@code --as}, and a remote one with an address and a token.
 */
public final class CallerOptions {
    private static final String SUBJECT = "countersign-cli";
    private static final String DEFAULT_ORGANIZATION = "hospital-a";
    private static final int MAX_REQUEST_SECONDS = 20;

    @Mixin
    private DirectoryOption directory;

    @Option(
            names = "--as",
            paramLabel = "ORGANIZATION",
            description = "Organization to act as; requests go to its own service. Default:"
                    + " the only organization in --dir, or " + DEFAULT_ORGANIZATION + ".")
    private String organization;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "URL of the service. Default: the URL recorded in --dir.")
    private URI url;

    @Option(
            names = "--token",
            paramLabel = "TOKEN",
            description = "Access token to use. Default: a new token, signed with the key in --dir.")
    private String token;

    /** Returns the {@code --dir} option, which names the local consortium directory. */
    public DirectoryOption directory() {
        return directory;
    }

    /** Returns the organization on whose behalf the command runs. */
    public OrganizationId organization() {
        String name = name();
        return url == null
                ? directory.member("--as", name)
                : ArgumentCheck.id(name, "an organization", OrganizationId::new);
    }

    private String name() {
        return organization == null ? directory.soleOrganization().orElse(DEFAULT_ORGANIZATION) : organization;
    }

    /**
     * Appends this command's {@code --dir}, {@code --as} and {@code --url} values to a command line that is suggested
     * to the user. The access token is left out.
     */
    public SuggestedCommandLine appendTo(SuggestedCommandLine command) {
        directory.appendTo(command);
        if (organization != null
                && !organization.equals(directory.soleOrganization().orElse(DEFAULT_ORGANIZATION))) {
            command.and("--as", organization);
        }
        return url == null ? command : command.and("--url", url);
    }

    /** Returns a supplier of access tokens for requests to the organization's service. */
    public Supplier<String> token() {
        return tokenFor(this::organization);
    }

    /**
     * Returns a supplier of access tokens with which an organization calls its own service. If the user passed {@code
     * --token}, the supplier always returns that token.
     *
     * @param actor supplies the calling organization; used only if {@code --token} is absent
     */
    public Supplier<String> tokenFor(Supplier<OrganizationId> actor) {
        return token(actor, (issuer, id) -> issuer.tokenAt(id, id, SUBJECT, LocalTokenScopes.ALL));
    }

    /** Returns the address that the user passed with {@code --url}, if any. */
    public Optional<URI> url() {
        return Optional.ofNullable(url);
    }

    /**
     * Returns a supplier of access tokens for subscribing to change events. By default, the tokens are issued for the
     * local notification service. If the user passed {@code --url}, they are issued for the calling organization's own
     * services instead, because the URL is assumed to point to one of those.
     */
    public Supplier<String> streamToken() {
        return token(
                this::organization,
                (issuer, id) -> url == null
                        ? issuer.notificationToken(id, SUBJECT, LocalTokenScopes.ALL)
                        : issuer.token(id, SUBJECT, LocalTokenScopes.ALL));
    }

    private Supplier<String> token(
            Supplier<OrganizationId> actor, BiFunction<LocalKeyTokenIssuer, OrganizationId, String> issue) {
        if (token != null) {
            return () -> token;
        }
        LocalKeyTokenIssuer issuer = LocalKeyTokenIssuer.of(directory.files());
        OrganizationId id = actor.get();
        return () -> issue.apply(issuer, id);
    }

    /** Returns the address of the organization's service. */
    public URI service() {
        return url != null ? url : directory.addresses().services().get(organization());
    }

    /**
     * Returns a client for the local service of organization {@code id}, authenticated as that organization. If the
     * user passed {@code --url} or {@code --token}, the client uses those options and {@code id} is ignored.
     */
    public RestClient service(Vertx vertx, OrganizationId id) {
        if (hasExplicitTarget()) {
            return client(vertx, service(), token());
        }
        return client(vertx, directory.addresses().services().get(id), tokenFor(() -> id));
    }

    /** Returns whether the user passed an address or a token, which limits the command to a single service. */
    public boolean hasExplicitTarget() {
        return url != null || token != null;
    }

    /** Returns the address of the notification service, which serves the event streams. */
    public URI notification() {
        return url != null ? url : directory.addresses().notification();
    }

    /**
     * Validates a card id from the command line and returns it. The command fails if the service's address is unknown
     * or if the id is invalid. The two conditions are checked in that order.
     */
    public String card(String text) {
        service();
        return ArgumentCheck.card(text).value();
    }

    /** Sends a request to the organization's service and returns the response. An error response fails the command. */
    public Response call(Function<RestClient, Future<Response>> request) {
        return requireSuccess(send(request));
    }

    /** Sends a request to the organization's service and returns the response, whatever its status. */
    public Response send(Function<RestClient, Future<Response>> request) {
        URI service = service();
        Supplier<String> tokens = token();
        return send(service, vertx -> request.apply(client(vertx, service, tokens)));
    }

    /**
     * Waits up to the given number of seconds for the outcome of a change, and returns its status as JSON. If the
     * change was resubmitted under a new id, returns the status of the new change.
     */
    public JsonObject outcome(String change, int seconds) {
        return outcome(change, seconds, status -> {});
    }

    /** Works like {@link #outcome(String, int)}, and passes each intermediate status to an observer. */
    public JsonObject outcome(String change, int seconds, Consumer<JsonObject> observer) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        JsonObject report = JsonObject.of("change", change);
        long left;
        do {
            String path = "/v1/proposals/" + report.getString("replacedBy", report.getString("change"));
            left = Math.max(0, TimeUnit.NANOSECONDS.toSeconds(deadline - System.nanoTime()));
            Duration wait = Duration.ofSeconds(Math.min(left, MAX_REQUEST_SECONDS));
            report = call(api -> api.get(path, wait)).json();
            observer.accept(report);
        } while (report.containsKey("replacedBy") || (!report.getBoolean("final") && left > 0));
        return report;
    }

    /** Returns a client for the service at the given address. The client calls {@code token} for each request. */
    public static RestClient client(Vertx vertx, URI service, Supplier<String> token) {
        return RestClient.of(
                vertx, service, () -> Future.succeededFuture(token.get()), OutboundProxy.forUrl(service.toString()));
    }

    /** Returns the response if it is successful, and fails the command otherwise. */
    public static Response requireSuccess(Response response) {
        if (!response.isSuccess()) {
            throw new CommandFailure(
                    ExitCode.NO, response.problem().toString(), new ProblemException(response.problem()));
        }
        return response;
    }

    /** Sends a request to the given service and returns the response, whatever its status. */
    public static Response send(URI service, Function<Vertx, Future<Response>> request) {
        return callOrFail(service, () -> FutureAwaiter.run(request));
    }

    /** Runs a network operation. On an I/O error, fails the command with a message that names the service. */
    public static <T> T callOrFail(URI service, Callable<T> work) {
        try {
            return work.call();
        } catch (RuntimeException unchecked) {
            throw unchecked;
        } catch (Exception unreachable) {
            // Catch Exception, because awaiting a future can throw a checked socket exception that no method declares.
            throw CommandFailure.unreachable(
                    "cannot reach %s: %s"
                            .formatted(service, TlsFailures.explain(unreachable).getMessage()),
                    unreachable);
        }
    }
}
