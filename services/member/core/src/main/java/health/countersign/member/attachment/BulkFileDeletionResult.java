package health.countersign.member.attachment;

import health.countersign.domain.Digest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The result of deleting several files from a store.
 *
 * @param deleted the files that were completely deleted
 * @param failure the reason why the other files remain
 */
record BulkFileDeletionResult(List<Digest> deleted, Optional<IOException> failure) {
    private static final Logger LOG = LoggerFactory.getLogger(BulkFileDeletionResult.class);

    /**
     * Deletes the files and logs any failure. If a versioned S3 bucket refuses to delete the stored versions of one
     * file, continues with the next file. Any other I/O error stops the deletion. This method blocks.
     */
    static BulkFileDeletionResult run(FileStore store, List<Digest> files) {
        List<Digest> deleted = new ArrayList<>();
        Optional<IOException> failure = Optional.empty();
        for (Digest file : files) {
            try {
                store.delete(file);
                deleted.add(file);
            } catch (S3VersionDeletionException locked) {
                failure = Optional.of(locked);
            } catch (IOException storeFailure) {
                failure = Optional.of(storeFailure);
                break;
            }
        }
        failure.ifPresent(cause -> LOG.atError()
                .addKeyValue("remaining", files.size() - deleted.size())
                .addKeyValue("failure", cause.toString())
                .log("failed to delete attachment files; this organization cannot confirm any erasure"
                        + " until they are deleted"));
        return new BulkFileDeletionResult(List.copyOf(deleted), failure);
    }
}
