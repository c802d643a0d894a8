package health.countersign.member.attachment;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.DeleteObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Deletes an S3 object with all of its versions and delete markers. In a versioned bucket, a plain DeleteObject only
 * hides the object behind a delete marker. The S3 permissions to list and delete versions are needed only if the bucket
 * is versioned.
 */
record S3ObjectEraser(S3Client client, String bucket) {
    private static final String DELETE_MARKER = "x-amz-delete-marker";

    /** The HTTP status codes with which S3 servers deny a request, or report that they do not support the request. */
    private static final Set<Integer> DENIED = Set.of(400, 403, 404, 405, 501);

    /**
     * Deletes the object. Also succeeds if it does not exist.
     *
     * @throws S3VersionDeletionException if the bucket is versioned and does not allow deleting every version
     */
    void erase(String key) throws S3VersionDeletionException {
        // Check for an existing delete marker before deleting, so that retries do not pile up more markers.
        boolean versioned = isHiddenByDeleteMarker(key) || deleteCurrent(key);
        Set<String> deleted = new HashSet<>();
        // List and delete the object's remaining versions, one page at a time. An empty listing ends the loop and
        // confirms that all versions are gone.
        for (List<String> page = versions(key, versioned); !page.isEmpty(); page = versions(key, true)) {
            if (deleted.containsAll(page)) {
                throw new S3VersionDeletionException(bucket, "the server still lists versions that were deleted");
            }
            for (String version : page) {
                deleteVersion(key, version);
            }
            deleted.addAll(page);
        }
    }

    private boolean isHiddenByDeleteMarker(String key) {
        try {
            client.headObject(request -> request.bucket(bucket).key(key));
            return false;
        } catch (S3Exception failure) {
            if (!DENIED.contains(failure.statusCode())) {
                throw failure;
            }
            return failure.awsErrorDetails()
                    .sdkHttpResponse()
                    .firstMatchingHeader(DELETE_MARKER)
                    .filter(Boolean::parseBoolean)
                    .isPresent();
        }
    }

    /** Sends a plain DeleteObject, and returns whether that created a delete marker. */
    private boolean deleteCurrent(String key) {
        DeleteObjectResponse response =
                client.deleteObject(request -> request.bucket(bucket).key(key));
        return Boolean.TRUE.equals(response.deleteMarker());
    }

    /** Lists the ids of the object's versions and delete markers. Returns only one page of the listing. */
    private List<String> versions(String key, boolean versioned) throws S3VersionDeletionException {
        try {
            ListObjectVersionsResponse page =
                    client.listObjectVersions(request -> request.bucket(bucket).prefix(key));
            return Stream.concat(
                            page.versions().stream()
                                    .filter(version -> version.key().equals(key))
                                    .map(ObjectVersion::versionId),
                            page.deleteMarkers().stream()
                                    .filter(marker -> marker.key().equals(key))
                                    .map(DeleteMarkerEntry::versionId))
                    .toList();
        } catch (S3Exception failure) {
            if (!DENIED.contains(failure.statusCode())) {
                throw failure;
            }
            if (versioned) {
                throw denied("listing versions", failure, "grant s3:ListBucketVersions");
            }
            return List.of();
        }
    }

    private void deleteVersion(String key, String version) throws S3VersionDeletionException {
        try {
            client.deleteObject(request -> request.bucket(bucket).key(key).versionId(version));
        } catch (S3Exception failure) {
            if (!DENIED.contains(failure.statusCode())) {
                throw failure;
            }
            throw denied(
                    "deleting a version",
                    failure,
                    "grant s3:DeleteObjectVersion, and lift any Object Lock or MFA Delete");
        }
    }

    private S3VersionDeletionException denied(String action, S3Exception failure, String remedy) {
        return new S3VersionDeletionException(
                bucket, "%s failed with HTTP status %d; %s".formatted(action, failure.statusCode(), remedy));
    }
}
