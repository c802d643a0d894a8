package health.countersign.fhirapi;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.fhirapi.BinaryLookup.Binary;
import health.countersign.fhirapi.response.FhirResponseBuilder;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.http.GzipCodec;
import health.countersign.platform.http.HttpServerFactory;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.platform.http.PurposeOfUseParser;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.AttachmentReference;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * The endpoints that upload and download files as FHIR Binaries. {@code POST /fhir/Binary} uploads a file. {@code GET}
 * returns an uploaded file, or a file that a resource on a card references.
 */
record BinaryApi(
        StoreExecutor store,
        FhirCallerAndParameterParser requests,
        AttachmentFileService files,
        BinaryUploadService uploads,
        AccessAuditor auditor) {
    private static final String PATH = "/fhir/" + BinaryLookup.TYPE;

    /**
     * Returns whether the request uploads a raw file that can be streamed. A JSON upload is not streamed, because the
     * server must parse the body to tell a Binary resource from an ordinary JSON file.
     */
    static boolean isStream(HttpServerRequest request) {
        String type = String.valueOf(request.getHeader("content-type")).toLowerCase(Locale.ROOT);
        return request.method().equals(HttpMethod.POST)
                && Set.of(PATH, PATH + "/").contains(request.path())
                && !type.contains("json");
    }

    void mount(Router router) {
        router.post(PATH).handler(this::create);
        router.get(PATH + "/:id").handler(this::read);
        router.get(PATH + "/:id/_history/:version").handler(this::read);
        router.put(PATH + "/:id").handler(context -> {
            requests.callerOfAnyFormat(context);
            throw new ProblemException(
                    405,
                    "method-not-allowed",
                    "Method not supported",
                    "A Binary cannot be updated, and the server assigns its id. Use POST to create a Binary.");
        });
    }

    private void create(RoutingContext context) {
        Caller caller = requests.callerOfAnyFormat(context);
        uploads.require(caller);
        (isStream(context.request()) ? uploadStream(context, caller) : uploadJson(context, caller))
                .map(binary -> FhirResponseBuilder.of(201, BinaryUploadService.resource(binary))
                        .with("location", requests.baseUrl(context) + "/" + binary.path())
                        .with("etag", AttachmentResponseWriter.etag(binary)))
                .compose(response -> response.send(context))
                .onFailure(failure -> context.fail(
                        context.response().closed()
                                ? Problems.malformed("The connection closed before the request body was complete.")
                                : failure));
    }

    private Future<Binary> uploadStream(RoutingContext context, Caller caller) {
        HttpServerRequest request = context.request();
        String length = request.getHeader("content-length");
        if (length != null && Long.parseLong(length) > AttachmentReference.MAX_BYTES) {
            throw AttachmentFileService.tooLarge();
        }
        if (GzipCodec.isEncoded(request)) {
            throw new ProblemException(
                    415,
                    "compressed",
                    "Content encoding not supported",
                    "Compressed Binary uploads are not supported."
                            + " Send the file uncompressed, without Content-Encoding.");
        }
        HttpServerFactory.disableTimeout(context);
        if ("100-continue".equalsIgnoreCase(request.getHeader("expect"))) {
            context.response().writeContinue();
        }
        return uploads.upload(caller, request.getHeader("content-type"), request);
    }

    /**
     * Stores an upload that has a JSON content type. If the body is not a Binary resource, it is stored as an ordinary
     * file.
     */
    private Future<Binary> uploadJson(RoutingContext context, Caller caller) {
        Supplier<byte[]> sent = FhirCallerAndParameterParser.body(context);
        String type = context.request().getHeader("content-type");
        return store.compute(sent::get)
                .compose(body -> store.compute(() -> FhirJsonCodec.tryRead(body)
                        .filter(json -> json.path("resourceType").asText().equals(BinaryLookup.TYPE))
                        .orElseGet(() -> JsonNodeFactory.instance
                                .objectNode()
                                .put("contentType", type)
                                .put("data", body))))
                .compose(resource ->
                        uploads.upload(caller, resource, UUID.randomUUID().toString()));
    }

    private void read(RoutingContext context) {
        Caller caller = requests.callerOfAnyFormat(context);
        String id = context.pathParam("id");
        Optional<String> purpose = PurposeOfUseParser.of(context.request());
        store.read(session -> AttachmentExtractor.file(id).flatMap(new BinaryLookup(session, caller)::find))
                .compose(found -> auditor.record(
                                caller,
                                found.map(Binary::cards).orElse(List.of()),
                                FhirReadAndSearchApi.AUDIT_PREFIX + BinaryLookup.TYPE + "/" + id,
                                purpose)
                        .map(found))
                .map(found -> found.orElseThrow(Problems::notFound))
                .compose(binary -> files.has(binary.attachment().file())
                        .compose(stored -> stored
                                ? send(context, binary)
                                : files.failMissing(binary.attachment().file())))
                .onFailure(context::fail);
    }

    /** Sends a Binary as a FHIR resource if the client asks for FHIR JSON, and otherwise as the original bytes. */
    private Future<Void> send(RoutingContext context, Binary binary) {
        HttpServerRequest request = context.request();
        String format = request.getParam("_format");
        boolean json = format != null
                ? format.contains("json")
                : String.valueOf(request.getHeader("accept")).contains("fhir+json");
        if (!json) {
            return new AttachmentResponseWriter(files).send(context, binary);
        }
        String resource = BinaryUploadService.resource(binary).toString();
        String withData = resource.substring(0, resource.length() - 1) + ","
                + binary.attachment().field("data") + "}";
        return new AttachmentResponseWriter(files)
                .send(
                        context,
                        FhirResponseBuilder.of(200, withData.getBytes(StandardCharsets.UTF_8))
                                .with("etag", AttachmentResponseWriter.etag(binary)));
    }
}
