package health.countersign.gateway;

import health.countersign.gateway.cda.CdaDocumentHandler;
import health.countersign.gateway.cda.DocumentAssignmentApi;
import health.countersign.gateway.cda.DocumentsApi;
import health.countersign.gateway.commit.CommitFollower;
import health.countersign.gateway.commit.FollowerContext;
import health.countersign.gateway.delivery.DeliveryScheduler;
import health.countersign.gateway.delivery.ErasureClient;
import health.countersign.gateway.delivery.ErasureScheduler;
import health.countersign.gateway.delivery.MemberServiceConnection;
import health.countersign.gateway.delivery.MessageFormatHandler;
import health.countersign.gateway.delivery.MessageReadAuditor;
import health.countersign.gateway.delivery.MessageReceiver;
import health.countersign.gateway.hl7v2.ApplicationAcknowledger;
import health.countersign.gateway.hl7v2.Hl7MessageHandler;
import health.countersign.gateway.hl7v2.MllpServer;
import health.countersign.gateway.hl7v2.feed.MllpSender;
import health.countersign.gateway.hl7v2.feed.OutboundFeed;
import health.countersign.gateway.http.GatewayAddressFile;
import health.countersign.gateway.http.MessagesApi;
import health.countersign.gateway.http.SecurityApi;
import health.countersign.gateway.http.SiteAccessHandler;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.journal.JournalOwnerCheck;
import health.countersign.gateway.subscription.SubscriptionModule;
import health.countersign.gateway.subscription.SubscriptionProblems;
import health.countersign.gateway.x12.WatchedFolder;
import health.countersign.platform.VerticleDependencies;
import health.countersign.platform.auth.Authenticator;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.HttpServerFactory;
import health.countersign.platform.http.RequestSpan;
import health.countersign.platform.tracing.Tracer;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import io.vertx.ext.web.Router;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and connects the gateway's parts: the journal that stores messages, the HL7 v2, X12 and CDA formats, message
 * delivery and the HTTP API.
 */
public final class GatewayVerticle extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayVerticle.class);

    private final GatewaySettings settings;
    private final VerticleDependencies platform;

    /** The actions that stop the running components. The component that was started last comes first. */
    private final Deque<Supplier<Future<?>>> stopActions = new ArrayDeque<>();

    private final Map<String, Integer> mllpPorts = new ConcurrentHashMap<>();
    private HttpServer server;

    public GatewayVerticle(GatewaySettings settings, VerticleDependencies platform) {
        this.settings = settings;
        this.platform = platform;
    }

    /** Returns the HTTP port. Available once the verticle is deployed. */
    public int port() {
        return server.actualPort();
    }

    /** Returns the port of an MLLP endpoint. Available once the verticle is deployed. */
    public int mllpPort(String endpoint) {
        return mllpPorts.get(endpoint);
    }

    @Override
    public Future<?> start() {
        return Authenticator.open(
                        vertx, settings.auth().withDefaultOrganization(settings.organization()), platform.clock())
                .compose(authenticator -> Journal.open(vertx, settings.journal(), platform.clock())
                        .onSuccess(journal -> stopActions.push(journal::close))
                        .compose(journal -> new JournalOwnerCheck(journal)
                                .require(settings.participant())
                                .compose(_ -> start(journal, authenticator))))
                .recover(failure -> stop().transform(stopped -> Future.failedFuture(failure)));
    }

    private Future<Void> start(Journal journal, Authenticator authenticator) {
        Tracer tracer = platform.tracer(settings, settings.organization() + "-gateway");
        stopActions.push(() -> tracer.close(context));
        MemberServiceConnection service = connect(tracer);
        stopActions.push(service::close);
        List<MessageFormatHandler> formats = new ArrayList<>();
        DeliveryScheduler scheduler =
                new DeliveryScheduler(vertx, journal, formats, service, settings.delivery(), platform);
        MessageReceiver receiver = new MessageReceiver(vertx, journal, formats, scheduler);
        platform.health()
                .addDisk(vertx, settings.journal().directory())
                .addInformational("service", service::available)
                .addInformational("issuers", authenticator::available);
        Router router = createRouter(tracer, authenticator);
        MessageReadAuditor auditor = new MessageReadAuditor(service, receiver);
        ErasureScheduler erasures = createErasureScheduler(receiver, service);
        new MessagesApi(settings.organization(), journal, receiver, service, auditor, erasures).mount(router);
        new DocumentAssignmentApi(settings.organization(), receiver, service.fhir()).mount(router);
        X12Endpoints x12 = createX12Endpoints(journal, service);
        x12.mount(router, auditor);
        formats.addAll(x12.formats());
        startDocumentIntake(formats, receiver, router);
        SubscriptionModule subscriptions =
                new SubscriptionModule(followerContext(journal, connect(tracer)), settings.subscriptions(), platform);
        stopActions.push(subscriptions::stop);
        subscriptions.mount(router, settings.service(), formats, erasures);
        return journal.upgradeIdentities(settings.mllp().keySet(), Hl7MessageHandler::withoutMessageTime)
                .compose(_ ->
                        Future.join(startEndpoints(formats, receiver), startFeeds(formats, journal, service, receiver)))
                .compose(all -> subscriptions.start())
                .onSuccess(loaded -> startBackgroundWork(journal, erasures, scheduler))
                .compose(all -> x12.startFolder())
                .compose(watching -> serve(router))
                .compose(serving ->
                        new GatewayAddressFile(settings.journal().directory()).write(vertx, settings.http(), port()));
    }

    private Router createRouter(Tracer tracer, Authenticator authenticator) {
        Router router = HttpServerFactory.router(
                vertx,
                settings.http(),
                Map.of("/fhir/", new SubscriptionProblems()),
                () -> Future.succeededFuture(List.of()));
        RequestSpan.mount(router, tracer);
        for (String path : List.of("/v1/*", "/fhir/*")) {
            router.route(path).handler(new BearerAuthHandler(authenticator));
            settings.participant().site().ifPresent(site -> router.route(path).handler(new SiteAccessHandler(site)));
        }
        new SecurityApi(settings.organization(), settings.mllp(), settings.feeds()).mount(router);
        return router;
    }

    private ErasureScheduler createErasureScheduler(MessageReceiver receiver, MemberServiceConnection service) {
        ErasureScheduler erasures = new ErasureScheduler(
                receiver,
                new ErasureClient(service, platform.clock(), settings.journal().keep()),
                settings.x12().folder().map(WatchedFolder::outputOf),
                platform.clock());
        platform.health().addInformational("erasures", erasures::available);
        return erasures;
    }

    private void startBackgroundWork(Journal journal, ErasureScheduler erasures, DeliveryScheduler scheduler) {
        stopActions.push(scheduler::stop);
        stopActions.push(erasures::stop);
        erasures.start().onSuccess(checked -> scheduler.start());
        journal.upgradeSearchKeys()
                .onFailure(failure -> LOG.atWarn()
                        .addKeyValue("failure", failure.getClass().getName())
                        .log("failed to index the messages of an earlier release; the next start continues"));
    }

    private MemberServiceConnection connect(Tracer tracer) {
        MemberServiceConnection.Target target = new MemberServiceConnection.Target(
                settings.service(),
                settings.participant(),
                settings.auth().outbound().orElseThrow());
        return new MemberServiceConnection(vertx, target, settings.delivery(), platform.clock(), tracer);
    }

    /** An MLLP endpoint or a feed with the name of the CDA format keeps that name, because its messages carry it. */
    private void startDocumentIntake(List<MessageFormatHandler> formats, MessageReceiver receiver, Router router) {
        String name = CdaDocumentHandler.NAME;
        if (settings.mllp().containsKey(name) || settings.feeds().containsKey(name)) {
            LOG.atWarn().log("CDA documents are not accepted, because an MLLP endpoint or a feed is named 'cda'");
        } else {
            formats.add(new CdaDocumentHandler(vertx, settings.cda(), settings.participant()));
        }
        new DocumentsApi(settings.organization(), receiver).mount(router);
    }

    private X12Endpoints createX12Endpoints(Journal journal, MemberServiceConnection service) {
        X12Endpoints x12 =
                new X12Endpoints(vertx, settings.participant(), settings.x12(), journal, platform.clock(), service);
        x12.addHealthCheck(platform.health());
        stopActions.push(x12::stopFolder);
        return x12;
    }

    private Future<Void> startEndpoints(List<MessageFormatHandler> formats, MessageReceiver receiver) {
        List<Future<?>> endpoints = new ArrayList<>();
        settings.mllp().forEach((name, endpoint) -> {
            Hl7MessageHandler format =
                    new Hl7MessageHandler(vertx, name, endpoint, settings.participant(), platform.clock());
            formats.add(format);
            endpoint.applicationAcks().ifPresent(address -> {
                MllpSender acks = new MllpSender(vertx, ApplicationAcknowledger.format(name), address);
                formats.add(acks);
                stopActions.push(acks::close);
            });
            platform.reportCertificate(vertx, "mllp-" + name, endpoint.tls().certificate());
            MllpServer mllp = new MllpServer(vertx, endpoint, format, receiver);
            endpoints.add(mllp.start().andThen(listening -> {
                if (listening.succeeded()) {
                    mllpPorts.put(name, listening.result());
                    stopActions.push(mllp::stop);
                }
            }));
        });
        return Future.join(endpoints).mapEmpty();
    }

    private Future<Void> startFeeds(
            List<MessageFormatHandler> formats,
            Journal journal,
            MemberServiceConnection service,
            MessageReceiver receiver) {
        FollowerContext feedContext = followerContext(journal, service);
        List<Future<?>> feeds = new ArrayList<>();
        settings.feeds().forEach((name, feedSettings) -> {
            MllpSender mllpSender = new MllpSender(vertx, name, feedSettings.address());
            stopActions.push(mllpSender::close);
            OutboundFeed feed = new OutboundFeed(feedContext, receiver, feedSettings, mllpSender);
            formats.addAll(feed.formats());
            CommitFollower follower = new CommitFollower(feedContext, feed.source(), feed);
            platform.health().addInformational("feed-" + name, follower::available);
            stopActions.push(follower::stop);
            feeds.add(follower.start());
        });
        return Future.join(feeds).mapEmpty();
    }

    private FollowerContext followerContext(Journal journal, MemberServiceConnection service) {
        return new FollowerContext(
                vertx,
                settings.organization(),
                settings.participant().site(),
                settings.auth().outbound().orElseThrow(),
                platform.clock(),
                service,
                journal);
    }

    private Future<Void> serve(Router router) {
        platform.reportCertificate(vertx, "http", settings.http().certificate());
        return HttpServerFactory.serve(vertx, router, settings.http()).map(serving -> {
            server = serving;
            stopActions.push(() -> HttpServerFactory.stop(serving));
            return null;
        });
    }

    @Override
    public Future<?> stop() {
        Future<Void> stopped = Future.succeededFuture();
        while (!stopActions.isEmpty()) {
            Supplier<Future<?>> part = stopActions.pop();
            stopped = stopped.eventually(() -> part.get().mapEmpty());
        }
        return stopped;
    }
}
