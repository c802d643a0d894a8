package health.countersign.member.party;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.identity.PlaceholderDetector;
import health.countersign.fhir.value.TimeRange;
import java.time.Instant;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A Coverage that a provider or an office has recorded from the patient's insurance card, or a plan's own Coverage.
 *
 * @param plan the member that the Coverage names as its payor; empty for a payer outside the consortium
 * @param isOwn whether the plan wrote it
 * @param height the ledger's block in which the statement was made
 */
public record CoverageStatement(Optional<OrganizationId> plan, boolean isOwn, JsonNode coverage, long height) {
    /** Returns the last instant of the coverage, in any time zone, or empty if it states no end. */
    Optional<Instant> end() {
        return TimeRange.of(coverage.at("/period/end")).map(TimeRange::latest);
    }

    /** Returns whether the coverage is in force or has yet to begin. A canceled one is in force until its end. */
    boolean isCurrent(Instant now) {
        return switch (coverage.path("status").asText()) {
            case "active", "draft" -> end().stream().allMatch(now::isBefore);
            case "cancelled" -> end().filter(now::isBefore).isPresent();
            default -> false;
        };
    }

    /** Returns whether this presented coverage can only be the one that the plan has ended. */
    boolean repeats(CoverageStatement ended) {
        boolean startsLater = TimeRange.startOf(coverage.path("period"))
                .flatMap(start -> ended.end().filter(end -> start.latest().isAfter(end)))
                .isPresent();
        return !startsLater && (memberIds().isEmpty() || !Collections.disjoint(memberIds(), ended.memberIds()));
    }

    /** Returns the patient's member ids with their payer. Each identifies a family, if not a person. */
    public Stream<String> qualifiedMemberIds() {
        return plan
                .map(OrganizationId::value)
                .or(() -> Optional.of(coverage.at("/payor/0/identifier/value").asText()))
                .filter(payer ->
                        !payer.isEmpty() && !coverage.path("status").asText().equals("entered-in-error"))
                .stream()
                .flatMap(payer -> memberIds().stream().map(id -> payer + "|" + id));
    }

    private Set<String> memberIds() {
        return Stream.concat(
                        Stream.of(coverage.path("subscriberId")),
                        coverage.path("identifier").valueStream().map(identifier -> identifier.path("value")))
                .map(id -> id.asText().replaceAll("[^\\p{Alnum}]", "").toUpperCase(Locale.ROOT))
                .filter(id -> !id.isEmpty() && !PlaceholderDetector.isPlaceholderIdentifier("", id))
                .collect(Collectors.toSet());
    }
}
