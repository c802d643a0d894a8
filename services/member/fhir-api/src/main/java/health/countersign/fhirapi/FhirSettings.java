package health.countersign.fhirapi;

import health.countersign.platform.settings.Default;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * Settings of the FHIR API.
 *
 * @param publicUrl the base URL for links in responses, such as {@code https://records.example.org/fhir}. If it is not
 *     set, links use the host in the request
 * @param writeTimeout how long a write request waits for the outcome of its change, unless the client specifies a
 *     different time
 * @param validation how thoroughly written resources are validated
 * @param bulkExport whether clients with a {@code system/} scope can export all records, and Groups can be stored
 * @param usCore whether the CapabilityStatement declares that the stored data conforms to US Core
 * @param rxnormDirectory the directory with RxNorm's files, from which clinical warnings learn further ingredients
 */
public record FhirSettings(
        Optional<URI> publicUrl,
        @Default("8s") Duration writeTimeout,
        @Default("structure") ResourceValidationLevel validation,
        @Default("false") boolean bulkExport,
        @Default("false") boolean usCore,
        Optional<Path> rxnormDirectory) {
    /** The maximum time that a write request can wait for the outcome of its change. */
    public static final Duration MAX_WAIT = Duration.ofSeconds(25);

    public FhirSettings {
        if (publicUrl
                .filter(url -> url.getHost() == null || url.getQuery() != null)
                .isPresent()) {
            throw new IllegalArgumentException("must have a 'public-url' with a host and no query string, such as"
                    + " https://records.example.org/fhir");
        }
        if (writeTimeout.isNegative() || writeTimeout.compareTo(MAX_WAIT) > 0) {
            throw new IllegalArgumentException("'write-timeout' must be between 0s and 25s");
        }
    }
}
