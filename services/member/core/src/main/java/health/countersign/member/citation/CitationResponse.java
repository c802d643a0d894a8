package health.countersign.member.citation;

import health.countersign.domain.Citation;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.WriteGate;
import health.countersign.platform.auth.CrossOrganizationHttpClient;
import java.util.Map;
import java.util.Optional;

/**
 * An organization's response to a {@link CitationQuery}.
 *
 * @param cause the reason why there is no citation, for use in messages
 */
record CitationResponse(OrganizationId by, Status status, Optional<Citation> citation, String cause) {
    private static final int SERVER_ERROR = 500;
    private static final int UNAUTHENTICATED = 401;
    private static final int TOO_MANY_REQUESTS = 429;

    enum Status {
        FOUND,
        /** The entry is not part of the visit that the query names. */
        OUTSIDE_VISIT,
        /** The entry does not exist, or must not be disclosed. */
        REFUSED,
        /** The organization cannot give a valid response now. */
        UNAVAILABLE,
        /** The organization did not respond in time. If it is overloaded, a longer timeout may help. */
        TIMED_OUT;

        /** Returns whether another organization, or a later request, may still succeed. */
        boolean isTransient() {
            return this == UNAVAILABLE || this == TIMED_OUT;
        }
    }

    boolean isTransient() {
        return status.isTransient();
    }

    /** Returns the response for a request that failed without an HTTP response. */
    static CitationResponse failed(OrganizationId by, Throwable failure) {
        Status status = CrossOrganizationHttpClient.isTimeout(failure) ? Status.TIMED_OUT : Status.UNAVAILABLE;
        return new CitationResponse(by, status, Optional.empty(), String.valueOf(failure.getMessage()));
    }

    static CitationResponse malformed(OrganizationId by, int httpStatus) {
        return new CitationResponse(
                by,
                Status.UNAVAILABLE,
                Optional.empty(),
                "the organization's service returned HTTP status %d without the requested proof of the entry"
                        .formatted(httpStatus));
    }

    /**
     * Parses a citation, and checks that it shows the requested entry.
     *
     * @throws MalformedException if the tree is not a citation
     */
    static CitationResponse cited(OrganizationId by, CitationQuery query, Object tree) {
        Citation citation = Citation.of(tree);
        return Submission.shows(citation, query.reference())
                        || FhirReference.isGlobalId(query.reference().id())
                ? new CitationResponse(by, Status.FOUND, Optional.of(citation), "")
                : new CitationResponse(
                        by,
                        Status.UNAVAILABLE,
                        Optional.empty(),
                        "the organization's service returned proof of a different entry than the requested one");
    }

    /** Parses an RFC 9457 problem. */
    static CitationResponse refused(OrganizationId by, long httpStatus, Object tree) {
        Map<?, ?> problem = tree instanceof Map<?, ?> fields ? fields : Map.of();
        String detail = problem.get("detail") instanceof String text ? text : "";
        String cause = "%d %s"
                .formatted(httpStatus, CrossOrganizationHttpClient.truncate(detail))
                .strip()
                .replaceFirst("\\.$", "");
        Status status = switch (String.valueOf(problem.get("code"))) {
            case BilledVisitCheck.OUTSIDE_VISIT -> Status.OUTSIDE_VISIT;
            // The organization has not applied the amendment yet.
            case WriteGate.AMENDMENT_MISSING -> Status.UNAVAILABLE;
            default -> Status.REFUSED;
        };
        boolean unavailable =
                httpStatus >= SERVER_ERROR || httpStatus == UNAUTHENTICATED || httpStatus == TOO_MANY_REQUESTS;
        return new CitationResponse(by, unavailable ? Status.UNAVAILABLE : status, Optional.empty(), cause);
    }
}
