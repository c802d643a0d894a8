package health.countersign.store.engine;

import health.countersign.platform.settings.Default;
import health.countersign.platform.settings.Secret;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The location of an organization's encrypted attachment files. All replicas of the organization's service must use the
 * same location.
 *
 * @param directory the directory for the files; it is created when the first file is stored
 */
public record AttachmentLocationSettings(Optional<Path> directory, Optional<S3> s3) {
    public AttachmentLocationSettings {
        if (directory.isPresent() == s3.isPresent()) {
            throw new IllegalArgumentException("exactly one of 'directory' and 's3' must be set");
        }
    }

    /**
     * An S3 bucket that only this organization uses.
     *
     * @param endpoint the address of an S3-compatible server to use instead of Amazon's. If it is set, requests use
     *     path-style bucket addressing.
     * @param defaultCredentials whether to use the AWS SDK's default credentials instead of an access key
     */
    public record S3(
            String bucket,
            @Default("us-east-1") String region,
            Optional<URI> endpoint,
            Optional<String> accessKeyId,
            Optional<Secret> secretAccessKey,
            @Default("false") boolean defaultCredentials) {
        public S3 {
            if (defaultCredentials && (accessKeyId.isPresent() || secretAccessKey.isPresent())) {
                throw new IllegalArgumentException("can have 'default-credentials: true' or an access key, not both");
            }
            if (!defaultCredentials && (accessKeyId.isEmpty() || secretAccessKey.isEmpty())) {
                throw new IllegalArgumentException(
                        "must set both 'access-key-id' and 'secret-access-key', or 'default-credentials: true'");
            }
        }
    }
}
