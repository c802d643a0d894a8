package health.countersign.member.attachment;

import health.countersign.platform.settings.Secret;
import health.countersign.store.engine.AttachmentLocationSettings;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A mock S3 server with one in-memory bucket, listening on the loopback interface. It can simulate versioning, missing
 * permissions and truncated downloads.
 */
final class MockS3Server {
    private static final int PAGE_SIZE = 2;
    private static final String DELETE_MARKER = "x-amz-delete-marker";

    /**
     * One version of an S3 object.
     *
     * @param body empty for a delete marker
     */
    record Version(String key, String id, Optional<Buffer> body) {}

    /** All stored object versions, newest first. */
    final List<Version> versions = new CopyOnWriteArrayList<>();

    /** IAM actions, such as {@code s3:DeleteObjectVersion}, that fail with 403. */
    final Set<String> deniedActions = ConcurrentHashMap.newKeySet();

    final AtomicInteger downloads = new AtomicInteger();
    volatile boolean versioned;
    volatile boolean ignoresVersionDeletes;
    volatile UnaryOperator<Buffer> onUpload = body -> body;

    /**
     * Selects the downloads that the server cuts off halfway. The predicate receives 1 for the first download, 2 for
     * the second, and so on.
     */
    volatile IntPredicate truncatedDownloads = download -> false;

    private final int port;

    MockS3Server(Vertx vertx) {
        port = vertx.createHttpServer(new HttpServerOptions().setHandle100ContinueAutomatically(true))
                .requestHandler(request -> request.body().onSuccess(body -> handle(request, body)))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    AttachmentLocationSettings settings() {
        Optional<URI> endpoint = Optional.of(URI.create("http://127.0.0.1:" + port));
        return new AttachmentLocationSettings(
                Optional.empty(),
                Optional.of(new AttachmentLocationSettings.S3(
                        "records",
                        "us-east-1",
                        endpoint,
                        Optional.of("tester"),
                        Optional.of(new Secret("not-a-secret")),
                        false)));
    }

    FileStore openStore() {
        return FileStore.open(settings());
    }

    private void handle(HttpServerRequest request, Buffer body) {
        String key = request.path().replaceFirst("/records/?", "");
        HttpServerResponse response = request.response();
        String action = action(request);
        if (deniedActions.contains(action)) {
            response.setStatusCode(403).end("<Error><Code>AccessDenied</Code></Error>");
            return;
        }
        switch (action) {
            case "s3:ListBucketVersions" -> response.end(list(request.getParam("prefix")));
            case "s3:PutObject" -> write(key, Optional.of(onUpload.apply(body)), response);
            case "s3:DeleteObject" -> write(key, Optional.empty(), response);
            case "s3:DeleteObjectVersion" -> {
                versions.removeIf(version -> !ignoresVersionDeletes
                        && version.key().equals(key)
                        && version.id().equals(request.getParam("versionId")));
                response.setStatusCode(204).end();
            }
            default -> read(key, request);
        }
    }

    private static String action(HttpServerRequest request) {
        return switch (request.method().name()) {
            case "PUT" -> "s3:PutObject";
            case "DELETE" -> request.params().contains("versionId") ? "s3:DeleteObjectVersion" : "s3:DeleteObject";
            default -> request.params().contains("versions") ? "s3:ListBucketVersions" : "s3:GetObject";
        };
    }

    private void write(String key, Optional<Buffer> body, HttpServerResponse response) {
        if (versioned) {
            versions.add(0, new Version(key, UUID.randomUUID().toString(), body));
            response.putHeader(DELETE_MARKER, String.valueOf(body.isEmpty()));
        } else {
            versions.removeIf(version -> version.key().equals(key));
            body.ifPresent(bytes -> versions.add(0, new Version(key, "null", body)));
        }
        response.end();
    }

    private void read(String key, HttpServerRequest request) {
        Optional<Version> current =
                versions.stream().filter(version -> version.key().equals(key)).findFirst();
        Optional<Buffer> body = current.flatMap(Version::body);
        HttpServerResponse response = request.response();
        if (body.isEmpty()) {
            response.setStatusCode(404)
                    .putHeader(DELETE_MARKER, String.valueOf(current.isPresent()))
                    .end();
        } else if (request.method().name().equals("HEAD")) {
            response.end();
        } else if (truncatedDownloads.test(downloads.incrementAndGet())) {
            response.putHeader("content-length", String.valueOf(body.get().length()))
                    .write(body.get().slice(0, body.get().length() / 2))
                    .onComplete(written -> request.connection().close());
        } else {
            response.end(body.get());
        }
    }

    private String list(String prefix) {
        return versions.stream()
                .filter(version -> version.key().startsWith(prefix))
                .limit(PAGE_SIZE)
                .map(version -> "<%1$s><Key>%2$s</Key><VersionId>%3$s</VersionId></%1$s>"
                        .formatted(
                                version.body().isPresent() ? "Version" : "DeleteMarker", version.key(), version.id()))
                .collect(Collectors.joining("", "<ListVersionsResult>", "</ListVersionsResult>"));
    }
}
