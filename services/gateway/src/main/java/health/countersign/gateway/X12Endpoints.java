package health.countersign.gateway;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.gateway.delivery.CheckClient;
import health.countersign.gateway.delivery.FhirServer;
import health.countersign.gateway.delivery.MemberServiceConnection;
import health.countersign.gateway.delivery.MessageFormatHandler;
import health.countersign.gateway.delivery.MessageReadAuditor;
import health.countersign.gateway.journal.Journal;
import health.countersign.gateway.x12.ClaimAndRemittanceApi;
import health.countersign.gateway.x12.ClaimIntake;
import health.countersign.gateway.x12.FileResponses;
import health.countersign.gateway.x12.JournalSubmitter;
import health.countersign.gateway.x12.PayerIdClient;
import health.countersign.gateway.x12.PayerReportService;
import health.countersign.gateway.x12.RemittanceFolderWriter;
import health.countersign.gateway.x12.WatchedFolder;
import health.countersign.gateway.x12.X12ClaimHandler;
import health.countersign.gateway.x12.X12Settings;
import health.countersign.gateway.x12.eligibility.EligibilityApi;
import health.countersign.gateway.x12.eligibility.EligibilityResponder;
import health.countersign.gateway.x12.payer.PayerApi;
import health.countersign.gateway.x12.payer.PayerClaimFeed;
import health.countersign.gateway.x12.payer.PayerResponseHandler;
import health.countersign.gateway.x12.syntax.Envelope.Kind;
import health.countersign.gateway.x12.syntax.InterchangeReader;
import health.countersign.platform.operations.HealthCheckRegistry;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.Router;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** The gateway's X12 interfaces for providers and payers: the message formats, the routes and the watched folder. */
final class X12Endpoints {
    private final Vertx vertx;
    private final OrganizationId self;
    private final X12Settings settings;
    private final Journal journal;
    private final InstantSource clock;
    private final ClaimIntake intake;
    private final PayerReportService reports;
    private final X12ClaimHandler claims;
    private final PayerClaimFeed feed;
    private final PayerResponseHandler responses;
    private final EligibilityResponder eligibility;
    private final Optional<WatchedFolder> folder;

    X12Endpoints(
            Vertx vertx,
            Participant owner,
            X12Settings settings,
            Journal journal,
            InstantSource clock,
            MemberServiceConnection service) {
        this.vertx = vertx;
        this.self = owner.member();
        this.settings = settings;
        this.journal = journal;
        this.clock = clock;
        FhirServer fhir = service.fhir();
        this.intake = new ClaimIntake(vertx, settings, new JournalSubmitter(vertx, journal, clock), fhir, clock);
        this.reports = new PayerReportService(owner, settings, fhir, new CheckClient(service));
        this.claims = new X12ClaimHandler(intake, settings, service);
        this.feed = new PayerClaimFeed(vertx, self, settings, journal, clock, service);
        this.responses = new PayerResponseHandler(vertx, self, settings, journal, clock, service);
        this.eligibility = new EligibilityResponder(vertx, settings, fhir, new PayerIdClient(service), clock);
        this.folder = settings.folder().map(path -> new WatchedFolder(vertx, path, this::process));
    }

    List<MessageFormatHandler> formats() {
        return settings.isPayer() ? List.of(claims, responses) : List.of(claims);
    }

    void mount(Router router, MessageReadAuditor auditor) {
        new ClaimAndRemittanceApi(vertx, self, intake, reports, auditor).mount(router);
        new PayerApi(self, settings, feed, responses, auditor).mount(router);
        new EligibilityApi(self, eligibility, auditor).mount(router);
    }

    void addHealthCheck(HealthCheckRegistry health) {
        folder.ifPresent(watched -> health.addInformational("x12-folder", watched::available));
    }

    Future<Void> startFolder() {
        return folder.map(watched -> watched.start(settings.settle())
                        .compose(started -> settings.isPayer()
                                ? feed.startWritingTo(watched)
                                : new RemittanceFolderWriter(vertx, settings, reports, journal, clock, watched)
                                        .start()))
                .orElseGet(Future::succeededFuture);
    }

    Future<Void> stopFolder() {
        return folder.map(WatchedFolder::stop).orElseGet(Future::succeededFuture);
    }

    private Future<FileResponses> process(Buffer file) {
        return vertx.executeBlocking(() -> InterchangeReader.firstSetType(file.getBytes()), false)
                .compose(type -> {
                    if (type.equals(Kind.ELIGIBILITY_INQUIRY.set())) {
                        return eligibility.answerFromFolder(file);
                    }
                    return settings.isPayer() && PayerResponseHandler.takes(type)
                            ? responses.submitFromFolder(file)
                            : intake.submitFromFolder(file);
                });
    }
}
