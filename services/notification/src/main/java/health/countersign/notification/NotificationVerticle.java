package health.countersign.notification;

import health.countersign.domain.ConsortiumDocument;
import health.countersign.domain.SignatureVerifier;
import health.countersign.ledger.Ed25519;
import health.countersign.notification.cursor.CursorCodec;
import health.countersign.notification.cursor.RestartCheckpoint;
import health.countersign.notification.event.LifecycleTopics;
import health.countersign.notification.log.ConsortiumAndMessageCatalog;
import health.countersign.notification.log.ConsortiumVersionTracker;
import health.countersign.notification.log.NotificationPipeline;
import health.countersign.notification.stream.CloudEventBuilder;
import health.countersign.notification.stream.FilterReader;
import health.countersign.notification.stream.FirstDeliveryTimeTracker;
import health.countersign.notification.stream.NotificationAccessPolicy;
import health.countersign.notification.stream.NotificationAuditLogFile;
import health.countersign.notification.stream.SubscriptionAuditor;
import health.countersign.notification.stream.SubscriptionDependencies;
import health.countersign.notification.webhook.WebhookCoordinator;
import health.countersign.platform.VerticleDependencies;
import health.countersign.platform.auth.AuthSettings;
import health.countersign.platform.auth.Authenticator;
import health.countersign.platform.auth.BrowserSignInConfiguration;
import health.countersign.platform.auth.SmartConfiguration;
import health.countersign.platform.delivery.Resolver;
import health.countersign.platform.delivery.SystemResolver;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.HttpServerFactory;
import health.countersign.platform.http.RequestSpan;
import health.countersign.platform.log.EventLog;
import health.countersign.platform.log.Topics;
import health.countersign.platform.tracing.Tracer;
import io.micrometer.core.instrument.Gauge;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntSupplier;

/** Wires the notification service: the Kafka reader, the notification streams, the webhooks and the dashboard. */
public final class NotificationVerticle extends VerticleBase {
    private final NotificationSettings settings;
    private final VerticleDependencies platform;
    private final SignatureVerifier verifier = Ed25519.preferred();
    private final Function<Context, Resolver> resolver;
    private Tracer tracer = Tracer.OFF;
    private EventLog log;
    private ConsortiumVersionTracker versions;
    private NotificationPipeline pipeline;
    private WebSocketEndpoint sockets;
    private SseEndpoint events;
    private WebhookCoordinator webhooks;
    private HttpServer server;

    public NotificationVerticle(NotificationSettings settings, VerticleDependencies platform) {
        this(settings, platform, SystemResolver::new);
    }

    /**
     * Creates the verticle with a custom DNS resolver.
     *
     * @param resolver creates the resolver that looks up the addresses of webhook endpoints
     */
    NotificationVerticle(
            NotificationSettings settings, VerticleDependencies platform, Function<Context, Resolver> resolver) {
        this.resolver = resolver;
        this.settings = settings;
        this.platform = platform;
    }

    /** Returns the HTTP port. Available once the verticle is deployed. */
    public int port() {
        return server.actualPort();
    }

    @Override
    public Future<?> start() {
        AuthSettings auth = settings.webhooks()
                .organization()
                .map(settings.auth()::withDefaultOrganization)
                .orElse(settings.auth());
        return vertx.executeBlocking(
                        () -> ConsortiumAndMessageCatalog.read(settings.consortium(), settings.catalogue(), verifier))
                .compose(config -> Authenticator.open(vertx, auth, platform.clock())
                        .compose(authenticator ->
                                startPipeline(config).compose(cursors -> serve(config, authenticator, cursors))));
    }

    /** Starts reading the event log and returns the codec that converts positions in this log to cursors. */
    private Future<CursorCodec> startPipeline(ConsortiumAndMessageCatalog config) {
        int lanes = config.consortium().document().lanes();
        tracer = platform.tracer(settings, "notification");
        log = platform.log(vertx, settings.kafka());
        versions = new ConsortiumVersionTracker(config.consortium(), verifier);
        pipeline = new NotificationPipeline(vertx, log, config, versions, verifier, settings.window());
        platform.health()
                .addDisk(vertx, settings.reads().toAbsolutePath().getParent())
                .addRequired("reader", "The notification service is not reading events from Kafka.", pipeline::check)
                .addOptional("log", "Kafka is unavailable or denies access to this service.", log::available);
        return Topics.create(vertx, settings.kafka(), lanes)
                .compose(v -> Topics.ids(vertx, settings.kafka(), LifecycleTopics.TOPICS))
                .compose(topics -> {
                    CursorCodec cursors = cursors(config, topics);
                    return pipeline.start(new RestartCheckpoint(vertx, settings.checkpointFile(), cursors))
                            .map(cursors);
                });
    }

    /**
     * Creates the codec for subscribers' cursors. Cursors must stay valid when the consortium document is amended, so
     * the codec uses only values that are unchanged since the consortium was founded.
     */
    private CursorCodec cursors(ConsortiumAndMessageCatalog config, String topics) {
        ConsortiumDocument document = config.consortium().document();
        return new CursorCodec(
                secret(), document.version().id() + config.consortium().lanes(), topics, document.lanes());
    }

    private byte[] secret() {
        return settings.cursorKey().reveal().getBytes(StandardCharsets.UTF_8);
    }

    private Future<HttpServer> serve(
            ConsortiumAndMessageCatalog config, Authenticator authenticator, CursorCodec cursors) {
        platform.health().addInformational("issuers", authenticator::available);
        NotificationAccessPolicy accessPolicy = new NotificationAccessPolicy(versions::inForce);
        NotificationAuditLogFile auditLog = new NotificationAuditLogFile(settings.reads());
        SubscriptionAuditor auditor = new SubscriptionAuditor(vertx, auditLog, platform.clock());
        auditor.initialize().onSuccess(platform::reportAuditLogStart);
        SubscriptionDependencies streams = streams(config, accessPolicy, cursors, auditor);
        WebhookCoordinator.Access access =
                new WebhookCoordinator.Access(settings.kafka(), settings.cursorKey(), resolver.apply(context));
        WebhookStreamAdapter source = new WebhookStreamAdapter(vertx, streams, platform.clock());
        webhooks = new WebhookCoordinator(vertx, platform.clock(), settings.webhooks(), access, source, tracer);
        webhooks.start(platform, settings.subscriptionsFile());
        StreamTicketService tickets = new StreamTicketService(
                platform.clock(), secret(), settings.stream().session());
        BearerAuthHandler bearer = new BearerAuthHandler(authenticator);
        sockets = new WebSocketEndpoint(vertx, streams, authenticator, tickets, settings.stream());
        events = new SseEndpoint(vertx, streams, bearer, tickets, settings.stream());
        registerGauges(Map.of("websocket", sockets::connections, "sse", events::connections));

        Router router = HttpServerFactory.router(vertx, settings.http(), Map.of(), platform.health()::outages);
        RequestSpan.mount(router, tracer);
        new NotificationApi(
                        sockets,
                        events,
                        bearer,
                        new TicketApi(tickets),
                        new ConsortiumApi(versions, accessPolicy, config.sentences(), pipeline.lastActivity()),
                        new NotificationAuditEndpoint(vertx, accessPolicy, auditLog, auditor),
                        new TraceApi(streams),
                        webhooks.api())
                .mount(router);
        NotificationApi.mountPage(router);
        Dashboard.mount(
                router,
                BrowserSignInConfiguration.of(SmartConfiguration.of(settings.auth()), "cards:read cards:write"),
                settings.services());
        platform.reportCertificate(vertx, "http", settings.http().certificate());
        return HttpServerFactory.serve(vertx, router, settings.http()).onSuccess(serving -> server = serving);
    }

    private SubscriptionDependencies streams(
            ConsortiumAndMessageCatalog config,
            NotificationAccessPolicy accessPolicy,
            CursorCodec cursors,
            SubscriptionAuditor auditor) {
        return new SubscriptionDependencies(
                pipeline.window(),
                pipeline.archive(),
                accessPolicy,
                new CloudEventBuilder(
                        config.consortium().document().version(),
                        settings.services(),
                        settings.stream().publicUrl()),
                cursors,
                new FilterReader(versions::inForce),
                auditor,
                new FirstDeliveryTimeTracker(pipeline.window(), platform.clock(), tracer, settings.window()),
                "");
    }

    private void registerGauges(Map<String, IntSupplier> connections) {
        connections.forEach((kind, count) -> Gauge.builder("countersign.notification.streams", count::getAsInt)
                .description("currently connected notification streams")
                .tag("kind", kind)
                .register(platform.metrics()));
        Gauge.builder("countersign.notification.unattributed", pipeline::unattributed)
                .description("events that refer to a change or batch that is missing from Kafka")
                .register(platform.metrics());
    }

    @Override
    public Future<?> stop() {
        if (sockets != null) {
            sockets.closeAll();
            events.closeAll();
        }
        Future<Void> served = server == null ? Future.succeededFuture() : HttpServerFactory.stop(server);
        return served.eventually(() -> webhooks == null ? Future.succeededFuture() : webhooks.stop())
                .eventually(() -> pipeline == null ? Future.succeededFuture() : pipeline.stop())
                .eventually(() -> log == null ? Future.succeededFuture() : log.close())
                .eventually(() -> tracer.close(context));
    }
}
