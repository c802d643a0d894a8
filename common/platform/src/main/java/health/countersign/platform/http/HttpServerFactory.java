package health.countersign.platform.http;

import health.countersign.platform.operations.WorkCounter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClosedException;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.ext.web.Route;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The common setup of every HTTP API: request limits, a trace id, a timeout and a uniform error format. */
public final class HttpServerFactory {
    private static final int[] UNROUTED = {400, 401, 403, 404, 405, 406, 408, 413, 414, 415, 431, 500, 503};
    /** Matches a percent sign that is not followed by two hex digits (RFC 3986, section 2.1). */
    private static final Pattern INVALID_ESCAPE = Pattern.compile("%(?![0-9A-Fa-f]{2})");

    /**
     * The size limit in bytes for the request line. The same limit applies to all headers together. It is large enough
     * for the cursor with which a client resumes an event stream, even if that cursor holds the offsets of 256 lanes.
     */
    static final int MAX_HEAD_BYTES = 24 * 1024;

    /**
     * The maximum number of open connections per server. This limit must be higher than the maximum number of event
     * stream clients, because each of those clients holds a connection open. Each connection uses about ten kilobytes
     * of memory.
     */
    private static final int MAX_CONNECTIONS = 4_000;

    /**
     * How long the server keeps reading and discarding a request body that it does not need, before it closes the
     * connection.
     */
    private static final long DISCARD_MILLIS = 5_000;

    /**
     * How long shutdown waits for requests in flight. A process has 30 s to shut down, so this leaves 10 s for other
     * cleanup.
     */
    private static final long STOP_SECONDS = 20;

    /** The key under which the routing context stores the {@code ProblemFormatter} for the request's error response. */
    private static final String FORMATTER = ProblemFormatter.class.getName();

    /**
     * The key under which the routing context stores a supplier of outage messages. The supplier returns one message
     * for each unavailable dependency.
     */
    private static final String OUTAGES = HttpServerFactory.class.getName();

    /** The key under which the routing context stores the size limit for the request's body. */
    private static final String BODY_LIMIT = HttpSettings.class.getName();

    private static final Set<String> OVERLOAD_CODES = Set.of("too-many-changes", "card-busy");
    private static final int MAX_FORM_FIELDS = 256;

    private static final Logger LOG = LoggerFactory.getLogger(HttpServerFactory.class);

    private HttpServerFactory() {}

    /**
     * Creates a router to which a service adds its routes. A route can call {@code context.fail(problem.exception())}
     * to send an RFC 9457 error response.
     */
    public static Router router(Vertx vertx, HttpSettings settings) {
        return router(vertx, settings, Map.of(), () -> Future.succeededFuture(List.of()));
    }

    /**
     * Creates a router for a service that depends on other components.
     *
     * @param formatters formatters for error responses that use a format other than the default. Each is keyed by the
     *     path prefix to which it applies.
     * @param outages supplies one sentence per unavailable dependency, so that 503 and 504 responses can give the cause
     */
    public static Router router(
            Vertx vertx,
            HttpSettings settings,
            Map<String, ProblemFormatter> formatters,
            Supplier<Future<List<String>>> outages) {
        return router(vertx, settings, formatters, outages, request -> Body.STANDARD);
    }

    /** How the body of a request is read. */
    public enum Body {
        /** The whole body is buffered in memory, up to the configured size limit. */
        STANDARD,
        /**
         * The whole body is buffered in memory. The size limit is 50% higher than the configured one, to allow for the
         * overhead of base64 encoding.
         */
        BASE64,
        /** The body is not buffered. The route receives a paused request, and must limit the body's size itself. */
        STREAM
    }

    /**
     * Creates a router for a service that accepts file uploads. The function {@code bodies} decides for each request
     * how its body is read.
     */
    public static Router router(
            Vertx vertx,
            HttpSettings settings,
            Map<String, ProblemFormatter> formatters,
            Supplier<Future<List<String>>> outages,
            Function<HttpServerRequest, Body> bodies) {
        Router router = Router.router(vertx);
        for (int status : UNROUTED) {
            router.errorHandler(status, HttpServerFactory::fail);
        }
        router.route()
                .handler(context -> {
                    formatters.entrySet().stream()
                            .filter(form -> context.request().path().startsWith(form.getKey()))
                            .forEach(form -> context.put(FORMATTER, form.getValue()));
                    context.put(OUTAGES, outages);
                    context.put(BODY_LIMIT, settings.bodyLimit());
                    begin(context, settings);
                })
                .failureHandler(HttpServerFactory::fail);
        BodyHandler standard = BodyHandler.create(false).setBodyLimit(settings.bodyLimit());
        int wideLimit = (int) Math.min(settings.bodyLimit() * 3L / 2, Integer.MAX_VALUE);
        BodyHandler wide = BodyHandler.create(false).setBodyLimit(wideLimit);
        router.route().handler(context -> {
            switch (bodies.apply(context.request())) {
                case STANDARD -> standard.handle(context);
                case BASE64 -> wide.handle(context.put(BODY_LIMIT, wideLimit));
                case STREAM -> {
                    context.request().pause();
                    context.next();
                }
            }
        });
        return router;
    }

    /**
     * Starts an HTTP server for the router, which runs until {@link #stop} is called. Routes cannot be added after the
     * start.
     */
    public static Future<HttpServer> serve(Vertx vertx, Router router, HttpSettings settings) {
        HttpServerOptions options = new HttpServerOptions()
                .setHost(settings.host())
                .setPort(settings.port())
                .setIdleTimeout((int) settings.idle().toSeconds())
                .setMaxInitialLineLength(MAX_HEAD_BYTES)
                .setMaxHeaderSize(MAX_HEAD_BYTES)
                .setMaxFormAttributeSize(MAX_HEAD_BYTES)
                .setMaxFormFields(MAX_FORM_FIELDS)
                // Disable h2c (HTTP/2 without TLS). If a connection is upgraded to HTTP/2 while a request body is being
                // sent, the response is lost.
                .setHttp2ClearTextEnabled(false)
                .setDecompressionSupported(false)
                .setPerFrameWebSocketCompressionSupported(false)
                .setPerMessageWebSocketCompressionSupported(false);
        settings.certificate()
                .ifPresent(certificate -> options.setSsl(true)
                        .setKeyCertOptions(new PemKeyCertOptions()
                                .addCertPath(certificate.toString())
                                .addKeyPath(settings.key().orElseThrow().toString())));
        String routes = String.join(", ", routes(router));
        refuseOtherMethods(router);
        ConnectionLimiter connections = new ConnectionLimiter(MAX_CONNECTIONS, settings.idle());
        return vertx.createHttpServer(options)
                .requestHandler(request -> {
                    WorkCounter.HTTP_REQUESTS.increment();
                    router.handle(request);
                })
                .connectionHandler(connection -> {
                    SlowClientBackpressureHandler.install(connection);
                    connections.add(connection);
                })
                .listen()
                .onSuccess(server -> LOG.atInfo()
                        .addKeyValue("port", server.actualPort())
                        .addKeyValue("routes", routes)
                        .log("listening for requests"));
    }

    /**
     * Stops accepting requests. Completes when the requests in flight have their responses, or after 20 s at the
     * latest.
     */
    public static Future<Void> stop(HttpServer server) {
        return server.shutdown(STOP_SECONDS, TimeUnit.SECONDS);
    }

    /**
     * Adds fallback routes after all other routes. They return 405 if the path is known but the HTTP method is not
     * supported.
     */
    private static void refuseOtherMethods(Router router) {
        Map<String, Set<String>> methods = new TreeMap<>();
        router.getRoutes().stream()
                .filter(route -> route.methods() != null && route.getName() != null)
                .forEach(route -> route.methods()
                        .forEach(method -> methods.computeIfAbsent(route.getName(), path -> new TreeSet<>())
                                .add(method.name())));
        methods.forEach((path, allowed) -> router.route(path).handler(context -> {
            context.response().putHeader("allow", String.join(", ", allowed));
            context.fail(405);
        }));
    }

    /** Lists the router's routes in the form {@code GET /v1/cards}, where {@code *} means any method or any path. */
    private static List<String> routes(Router router) {
        return router.getRoutes().stream().map(HttpServerFactory::name).toList();
    }

    private static String name(Route route) {
        Set<HttpMethod> methods = route.methods();
        String method = methods == null
                ? "*"
                : methods.stream().map(HttpMethod::name).sorted().collect(Collectors.joining("|"));
        return method + " " + (route.getName() == null ? "*" : route.getName());
    }

    /** Cancels the timeout for this request. Call it for long-lived streaming responses. */
    public static void disableTimeout(RoutingContext context) {
        RequestTimeoutTimer.cancel(context);
    }

    /** Returns the maximum size of this request's body in bytes. */
    static int bodyLimit(RoutingContext context) {
        return context.get(BODY_LIMIT);
    }

    private static void begin(RoutingContext context, HttpSettings settings) {
        String traceId = TraceId.of(context);
        context.response()
                .putHeader("x-trace-id", traceId)
                .putHeader("x-content-type-options", "nosniff")
                .putHeader("cache-control", "no-store");
        RequestTimeoutTimer.set(context, settings.timeout());
        ConnectionLimiter.begin(context);
        if (INVALID_ESCAPE.matcher(context.request().uri()).find()) {
            context.fail(400);
        } else {
            context.next();
        }
    }

    private static void fail(RoutingContext context) {
        Throwable failure = context.failure();
        if (isDisconnect(context)) {
            LOG.atDebug()
                    .addKeyValue("traceId", TraceId.of(context))
                    .log("a client disconnected before it received the response");
            context.request().connection().close();
            return;
        }
        Problem problem = limitProblem(context).orElseGet(() -> Problems.of(failure, context.statusCode()));
        if (problem.status() == 500) {
            LOG.atError()
                    .addKeyValue("traceId", TraceId.of(context))
                    .setCause(failure)
                    .log("a request failed with an internal error");
        }
        Supplier<Future<List<String>>> outages = context.get(OUTAGES);
        // Skip the dependency health checks if the service is overloaded. Running them for each rejected request would
        // add to the load.
        boolean overloaded = OVERLOAD_CODES.contains(problem.code()) || isFinished(context.response());
        if (outages != null && !overloaded && (problem.status() == 503 || problem.status() == 504)) {
            outages.get().onSuccess(parts -> respond(context, problem.withCauses(parts)));
        } else {
            respond(context, problem);
        }
    }

    /**
     * Returns whether a request failed because its own connection was closed or reset. The same exceptions on a
     * connection that is still open come from another server or from a file, and are internal errors.
     */
    private static boolean isDisconnect(RoutingContext context) {
        Throwable failure = context.failure();
        // Vert.x reports a failure to read the request body with the status 200.
        return (failure instanceof IOException || failure instanceof HttpClosedException)
                && (isFinished(context.response()) || context.statusCode() == 200);
    }

    private static boolean isFinished(HttpServerResponse response) {
        return response.ended() || response.closed();
    }

    /**
     * Returns an error that states the size limit, if the request failed because its body is too large. Vert.x's own
     * error omits the limit. Returns empty for other failures.
     */
    private static Optional<Problem> limitProblem(RoutingContext context) {
        if (context.failure() == null && context.statusCode() == 413) {
            return Optional.of(Problems.bodyTooLarge("The request body", bodyLimit(context))
                    .problem());
        }
        String type = Objects.requireNonNullElse(context.request().getHeader("content-type"), "");
        boolean form = context.statusCode() == 400
                && !(context.failure() instanceof ProblemException)
                && type.toLowerCase(Locale.ROOT).startsWith("application/x-www-form-urlencoded");
        return form && context.failure() != null
                ? Optional.of(Problems.malformed(("The form data is malformed, or exceeds the limit of %d fields or %d"
                                        + " bytes per field.")
                                .formatted(MAX_FORM_FIELDS, MAX_HEAD_BYTES))
                        .problem())
                : Optional.empty();
    }

    private static void respond(RoutingContext context, Problem problem) {
        HttpServerResponse response = context.response();
        if (isFinished(response)) {
            return;
        }
        if (response.headWritten()) {
            response.reset();
            return;
        }
        if (problem.status() == 401) {
            response.putHeader("www-authenticate", "Bearer");
        }
        if (problem.status() == 503) {
            response.putHeader("retry-after", "1");
        }
        ProblemFormatter formatter = context.get(FORMATTER, Problem.FORMATTER);
        Buffer body = formatter.body(problem, context.request().path(), TraceId.of(context));
        response.setStatusCode(problem.status()).putHeader("content-type", formatter.contentType());
        HttpServerRequest request = context.request();
        if (request.isEnded() || !hasBody(request)) {
            response.end(body);
        } else {
            response.putHeader("connection", "close");
            response.end(body).onComplete(v -> discardRest(context.vertx(), request));
        }
    }

    /**
     * Reads and discards the rest of the request body before closing the connection. If the connection were closed
     * while the client is still sending, the client might never see the response (RFC 9112, section 9.6).
     */
    private static void discardRest(Vertx vertx, HttpServerRequest request) {
        if (request.isEnded()) {
            request.connection().close();
            return;
        }
        long timer =
                vertx.setTimer(DISCARD_MILLIS, fired -> request.connection().close());
        request.handler(rest -> {})
                .exceptionHandler(gone -> vertx.cancelTimer(timer))
                .endHandler(ended -> {
                    vertx.cancelTimer(timer);
                    request.connection().close();
                });
        request.resume();
    }

    /** Returns whether the headers announce a body (RFC 9112, section 6.3). */
    private static boolean hasBody(HttpServerRequest request) {
        String length = request.getHeader("content-length");
        return request.headers().contains("transfer-encoding") || (length != null && !length.equals("0"));
    }
}
