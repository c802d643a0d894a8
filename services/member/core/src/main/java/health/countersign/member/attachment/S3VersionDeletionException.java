package health.countersign.member.attachment;

import java.io.IOException;

/** Reports that a versioned S3 bucket may still hold versions of a deleted file. The message has no patient data. */
final class S3VersionDeletionException extends IOException {
    S3VersionDeletionException(String bucket, String cause) {
        super("the versioned S3 bucket '%s' may still hold versions of a deleted file: %s".formatted(bucket, cause));
    }
}
