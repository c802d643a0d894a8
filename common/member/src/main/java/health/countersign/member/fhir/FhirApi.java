package health.countersign.member.fhir;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.fhir.Subset;
import health.countersign.member.attachment.AttachmentFiles;
import health.countersign.member.fhir.response.FhirAnswer;
import health.countersign.member.fhir.search.PageRequest;
import health.countersign.member.fhir.write.ChangeOutcomes;
import health.countersign.member.fhir.write.FhirWriter;
import health.countersign.member.http.CrossOrigin;
import health.countersign.member.http.MemberApi.SubmissionPipeline;
import health.countersign.member.http.ReadRecorder;
import health.countersign.member.identity.ChangeWaiters;
import health.countersign.member.identity.MemberIdentity;
import health.countersign.member.identity.StoreExecutor;
import health.countersign.member.view.FindingTexts;
import health.countersign.member.view.ProposalReport;
import health.countersign.platform.auth.SmartConfiguration;
import health.countersign.platform.http.Answer;
import health.countersign.platform.http.HttpApi;
import health.countersign.platform.http.Problem;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Optional;

/** The endpoints for FHIR R4 clients, below {@code /fhir}. */
public final class FhirApi {
    private final FhirSettings settings;
    private final BaseCheck check = new BaseCheck();
    private final FhirRequests requests;
    private final Capabilities capabilities;
    private final FhirReadApi read;
    private final FhirWriteApi write;
    private final AsyncApi async;
    private final Operations operations;
    private final BinaryApi binaries;

    /** What the endpoints lead to. */
    public record Dependencies(
            MemberIdentity self,
            StoreExecutor work,
            SubmissionPipeline way,
            ChangeWaiters arrivals,
            InstantSource clock,
            FindingTexts sentences,
            AttachmentFiles files) {}

    public FhirApi(Dependencies inside, FhirSettings settings) {
        this.settings = settings;
        StoreExecutor work = inside.work();
        this.requests = new FhirRequests(inside.self().id(), settings, inside.clock(), new Downloads(inside.files()));
        this.capabilities = new Capabilities(inside.self(), settings.validation());
        ReadRecorder recorder = new ReadRecorder(work, inside.clock());
        this.read = new FhirReadApi(inside.self(), work, requests, recorder);
        ChangeOutcomes fates = new ChangeOutcomes(new ProposalReport(inside.self(), inside.sentences()));
        FhirWriter writer = new FhirWriter(inside.self(), work, inside.way(), inside.arrivals(), inside.clock(), fates);
        Uploads uploads = new Uploads(inside.self(), work, inside.files());
        AttachmentIntake attachments = new AttachmentIntake(work, inside.files(), uploads);
        this.binaries = new BinaryApi(work, requests, inside.files(), uploads, recorder);
        this.write = new FhirWriteApi(
                work, requests, writer, read, new FhirWriteApi.Tools(recorder, check, inside.clock(), attachments));
        this.async = new AsyncApi(work, requests, writer, recorder);
        this.operations = new Operations(work, requests, read, check);
    }

    /** How the body of a request is read: resources have attachments in them, and a Binary may be a stream. */
    public static HttpApi.Body body(HttpServerRequest request) {
        if (BinaryApi.isStream(request)) {
            return HttpApi.Body.STREAM;
        }
        return request.path().startsWith("/fhir") ? HttpApi.Body.BASE64 : HttpApi.Body.USUAL;
    }

    /** Loads what the settings want for validation. */
    public Future<Void> start(Vertx vertx) {
        return check.start(vertx, settings.validation());
    }

    public Future<Void> stop() {
        return check.stop();
    }

    /** What clients ask for before they have a token. */
    public void mountOpen(Router router, Optional<SmartConfiguration> smart) {
        router.route("/fhir/*").handler(new CrossOrigin());
        router.get("/fhir/metadata").handler(context -> metadata(context, smart));
        router.get("/fhir/.well-known/smart-configuration").handler(context -> smart(context, smart));
    }

    /** The endpoints for callers whose token is already checked. */
    public void mount(Router router) {
        async.mount(router);
        operations.mount(router);
        // After the operations that there are, and before the routes that would take these words for types and ids.
        router.route("/fhir/*").handler(requests::refuseUnsupported);
        binaries.mount(router);
        read.mount(router);
        write.mount(router);
    }

    private void metadata(RoutingContext context, Optional<SmartConfiguration> smart) {
        ObjectNode statement = capabilities.statement(requests.baseUrl(context), smart);
        Subset subset = PageRequest.subset(context.queryParams().entries());
        String whole = statement.toString();
        byte[] wanted = subset.of("CapabilityStatement", whole).orElse(whole).getBytes(StandardCharsets.UTF_8);
        FhirAnswer.send(context, FhirAnswer.of(200, wanted));
    }

    private static void smart(RoutingContext context, Optional<SmartConfiguration> smart) {
        JsonObject document = smart.map(known -> new JsonObject(known.document()))
                .orElseThrow(() -> Problem.of(
                                404,
                                "not-found",
                                "Not found",
                                "No issuer of this service has the setting smart.token-endpoint.")
                        .exception());
        Answer.json(200, document.toBuffer()).send(context);
    }
}
