package health.countersign.member.attachment;

import health.countersign.domain.Digest;
import health.countersign.network.OutboundProxy;
import health.countersign.network.RedirectException;
import health.countersign.store.engine.AttachmentLocationSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.apache.commons.io.function.IOSupplier;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.ProxyConfiguration;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** Stores files in a bucket on Amazon S3 or an S3-compatible server. */
final class S3Store implements FileStore {
    private static final int NOT_FOUND = 404;

    private final String bucket;
    private final S3Client client;

    /**
     * Creates an S3 client. The client avoids Amazon-specific features, so that it also works with other
     * S3-compatible servers.
     */
    S3Store(AttachmentLocationSettings.S3 settings) {
        S3ClientBuilder builder = S3Client.builder()
                .httpClientBuilder(httpClient(settings))
                .region(Region.of(settings.region()))
                .credentialsProvider(credentials(settings))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false)
                        .pathStyleAccessEnabled(settings.endpoint().isPresent()));
        settings.endpoint().ifPresent(builder::endpointOverride);
        this.bucket = settings.bucket();
        this.client = builder.build();
    }

    /** Uses the machine's credentials only on request, because they may belong to a role with other permissions. */
    private static AwsCredentialsProvider credentials(AttachmentLocationSettings.S3 settings) {
        return settings.defaultCredentials()
                ? DefaultCredentialsProvider.builder().build()
                : StaticCredentialsProvider.create(AwsBasicCredentials.create(
                        settings.accessKeyId().orElseThrow(),
                        settings.secretAccessKey().orElseThrow().reveal()));
    }

    /**
     * Returns the HTTP client. If the process has a proxy, that proxy overrides those that the SDK finds in the
     * environment. Over plain HTTP, the client is given the proxy explicitly so that it logs in at once, because the
     * JDK cannot repeat a streamed upload when the proxy asks for a login.
     */
    private static UrlConnectionHttpClient.Builder httpClient(AttachmentLocationSettings.S3 settings) {
        if (OutboundProxy.installed().isEmpty()) {
            return UrlConnectionHttpClient.builder();
        }
        ProxyConfiguration.Builder route =
                ProxyConfiguration.builder().useSystemPropertyValues(false).useEnvironmentVariablesValues(false);
        settings.endpoint()
                .filter(endpoint -> "http".equals(endpoint.getScheme()))
                .flatMap(endpoint -> OutboundProxy.forUrl(endpoint.toString()))
                .ifPresent(proxy -> route.endpoint(URI.create("http://" + proxy.getHost() + ":" + proxy.getPort()))
                        .username(proxy.getUsername())
                        .password(proxy.getPassword()));
        return UrlConnectionHttpClient.builder().proxyConfiguration(route.build());
    }

    @Override
    public Path createScratchFile() throws IOException {
        return Files.createTempFile("countersign-", ".part");
    }

    /**
     * Uploads a file, and then reads it back to verify it. Some servers report a successful upload although they stored
     * different bytes.
     */
    @Override
    public void put(Digest name, Path scratch) throws IOException {
        call(
                name,
                () -> client.putObject(
                        request -> request.bucket(bucket).key(name.hex()), RequestBody.fromFile(scratch)));
        try (InputStream stored = read(name)) {
            if (!Sha256Accumulator.of(stored).equals(name)) {
                throw new IOException(
                        "upload verification failed: the S3 server returned different bytes than were uploaded");
            }
        }
    }

    @Override
    public boolean has(Digest name) throws IOException {
        try {
            call(name, () -> client.headObject(request -> request.bucket(bucket).key(name.hex())));
            return true;
        } catch (NoSuchFileException notFound) {
            return false;
        }
    }

    @Override
    public InputStream read(Digest name) throws IOException {
        return call(
                name, () -> client.getObject(request -> request.bucket(bucket).key(name.hex())));
    }

    @Override
    public void delete(Digest name) throws IOException {
        call(name, () -> {
            new S3ObjectEraser(client, bucket).erase(name.hex());
            return null;
        });
    }

    private static <T> T call(Digest name, IOSupplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (SdkException failed) {
            if (failed instanceof S3Exception moved && RedirectException.isRedirect(moved.statusCode())) {
                throw new IOException(
                        "S3 responded with a redirect (HTTP status " + moved.statusCode()
                                + "); correct 'region' or 'endpoint' under 'store.attachments.s3'",
                        failed);
            }
            boolean notFound = failed instanceof S3Exception s3
                    && s3.statusCode() == NOT_FOUND
                    && !(failed instanceof NoSuchBucketException);
            throw notFound
                    ? new NoSuchFileException(name.hex())
                    : new IOException("S3: " + failed.getMessage(), failed);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
