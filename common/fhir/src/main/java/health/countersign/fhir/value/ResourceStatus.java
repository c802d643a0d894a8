package health.countersign.fhir.value;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The element {@code status} of a FHIR resource of any type. It has a constant for each code on which Countersign bases
 * a decision. Codes are compared exactly, so {@code Active} is {@link #OTHER}.
 */
public enum ResourceStatus {
    ACTIVE,
    AMENDED,
    APPENDED,
    AVAILABLE,
    BOOKED,
    CANCELLED,
    COMPLETED,
    CORRECTED,
    DECLINED,
    DRAFT,
    ENTERED_IN_ERROR,
    FINAL,
    INACTIVE,
    INTENDED,
    NOSHOW,
    NOT_DONE,
    NOT_TAKEN,
    ON_HOLD,
    PARTIAL,
    PENDING,
    PLANNED,
    PRELIMINARY,
    PROPOSED,
    REGISTERED,
    REJECTED,
    REVOKED,
    STOPPED,
    UNKNOWN,
    WAITLIST,
    /** The resource has no status. */
    ABSENT,
    /** The resource has a status for which there is no constant. */
    OTHER;

    private static final Map<String, ResourceStatus> BY_CODE = Stream.of(values())
            .filter(status -> status != OTHER)
            .collect(Collectors.toUnmodifiableMap(ResourceStatus::code, status -> status));

    /** Returns the status of a resource. A malformed resource causes no exception. */
    public static ResourceStatus of(JsonNode resource) {
        return BY_CODE.getOrDefault(FhirJson.text(resource, "status"), OTHER);
    }

    /** Returns the FHIR code, or an empty string for {@link #ABSENT} and {@link #OTHER}. */
    public String code() {
        return this == ABSENT || this == OTHER
                ? ""
                : name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
