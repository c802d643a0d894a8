package health.countersign.fhirapi.response;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.ChangeId;
import health.countersign.platform.http.ApiResponse;
import health.countersign.platform.http.GzipCodec;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.FhirJsonCodec;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Builds and sends HTTP responses in the FHIR JSON format. */
public final class FhirResponseBuilder {
    static final String CONTENT_TYPE = "application/fhir+json;charset=utf-8";
    private static final String HEADER = "header ";

    private FhirResponseBuilder() {}

    public static ApiResponse of(int status, JsonNode tree) {
        return of(status, FhirJsonCodec.bytes(tree));
    }

    public static ApiResponse of(int status, byte[] json) {
        ApiResponse apiResponse = new ApiResponse(status, Map.of("content-type", CONTENT_TYPE), Buffer.buffer(json));
        return status == 503 ? apiResponse.with("retry-after", "1") : apiResponse;
    }

    /** Returns a response with one version of a resource, including the ETag and Last-Modified headers. */
    public static ApiResponse of(int status, RenderedResource resource) {
        return of(status, resource.json().getBytes(StandardCharsets.UTF_8))
                .with("etag", etag(resource.version()))
                .with("last-modified", date(resource.changed()));
    }

    /**
     * Converts one entry of a response Bundle to a standalone HTTP response, for a request that was not sent as a
     * Bundle.
     *
     * @param minimal whether the client asked to omit the resource from the body
     */
    public static ApiResponse single(ObjectNode entry, boolean minimal) {
        JsonNode response = entry.path("response");
        int status = Integer.parseInt(response.path("status").asText().substring(0, 3));
        ApiResponse apiResponse = of(status, entry.has("resource") ? entry.get("resource") : response.path("outcome"));
        if (entry.has("resource") && minimal) {
            apiResponse = new ApiResponse(status, apiResponse.headers(), Buffer.buffer());
        }
        if (response.has("lastModified")) {
            Instant changed = Instant.parse(response.path("lastModified").asText());
            apiResponse = apiResponse
                    .with("last-modified", date(changed.toEpochMilli()))
                    .with("location", response.path("location").asText());
        }
        return response.has("etag")
                ? apiResponse.with("etag", response.path("etag").asText())
                : apiResponse;
    }

    /** Returns a copy of the problem whose HTTP response also carries the given header. */
    public static Problem withHeader(Problem problem, String header, String value) {
        Map<String, Object> members = new HashMap<>(problem.members());
        members.put(HEADER + header, value);
        return problem.with(members);
    }

    public static Optional<String> header(Problem problem, String header) {
        return Optional.ofNullable((String) problem.members().get(HEADER + header));
    }

    public static ApiResponse of(Problem problem) {
        ApiResponse apiResponse = of(problem.status(), OperationOutcomeFormatter.outcome(problem));
        for (Map.Entry<String, Object> member : problem.members().entrySet()) {
            if (member.getKey().startsWith(HEADER)) {
                apiResponse = apiResponse.with(member.getKey().substring(HEADER.length()), (String) member.getValue());
            }
        }
        return apiResponse;
    }

    /** Sends a response, compressed if the client accepts gzip. */
    public static Future<Void> send(RoutingContext context, ApiResponse apiResponse) {
        return GzipCodec.compress(context, apiResponse).compose(compressed -> compressed.send(context));
    }

    /** Sends the error response for a {@code ProblemException}. Returns a failed future for any other failure. */
    public static Future<Void> sendFailure(RoutingContext context, Throwable failure) {
        return failure instanceof ProblemException expected
                ? of(expected.problem()).send(context)
                : Future.failedFuture(failure);
    }

    public static String etag(ChangeId version) {
        return "W/\"" + version.hex() + "\"";
    }

    /** Formats epoch milliseconds as an HTTP date. */
    public static String date(long millis) {
        return DateTimeFormatter.RFC_1123_DATE_TIME.format(
                Instant.ofEpochMilli(millis).atOffset(ZoneOffset.UTC));
    }
}
