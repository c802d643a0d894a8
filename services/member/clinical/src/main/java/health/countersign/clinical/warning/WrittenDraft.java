package health.countersign.clinical.warning;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.ClinicalTime;
import health.countersign.chart.reading.Group;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reading.ResourceReader;
import health.countersign.clinical.warning.rules.WarningEvaluator;
import health.countersign.domain.CardId;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhir.value.ResourceStatus;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Set;

/**
 * An entry of a write request that gets a clinical check.
 *
 * @param index the position of the entry in its Bundle
 */
record WrittenDraft(int index, CardId card, JsonNode resource) {
    /** The age beyond which a measurement or a dose is history, on which nobody is about to act. */
    private static final Duration MAX_AGE = Duration.ofDays(2);

    private static final Set<Group> MEDICATIONS_IN_FORCE = Set.of(Group.CURRENT, Group.UNCERTAIN);
    private static final Set<ResourceStatus> OPEN_STATUSES =
            Set.of(ResourceStatus.DRAFT, ResourceStatus.ACTIVE, ResourceStatus.ON_HOLD);

    /** Returns whether the entry is an order in force, or a recent or undated measurement or dose. */
    boolean isDue(Instant now) {
        if (!WarningEvaluator.isChecked(resource)) {
            return false;
        }
        return switch (type()) {
            case "Observation", "Immunization", "MedicationAdministration", "MedicationDispense" -> {
                Instant time = ClinicalTime.instantOf(resource, ZoneOffset.UTC);
                yield time.equals(Instant.MIN) || time.isAfter(now.minus(MAX_AGE));
            }
            case "ServiceRequest" -> OPEN_STATUSES.contains(ResourceStatus.of(resource));
            default ->
                MEDICATIONS_IN_FORCE.contains(
                        ResourceReader.read(resource, ReadingContext.of(Clock.fixed(now, ZoneOffset.UTC)))
                                .group());
        };
    }

    String type() {
        return resource.path("resourceType").asText();
    }

    boolean isRestricted() {
        return ConfidentialityCodes.ofResource(resource).isPresent();
    }
}
