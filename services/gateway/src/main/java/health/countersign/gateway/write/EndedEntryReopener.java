package health.countersign.gateway.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes an ended allergy or diagnosis current again when a source reports something new about it. */
public final class EndedEntryReopener {
    /** Stored entries have this text, and {@link #isDisputed} recognizes them by it, so it must not be reworded. */
    private static final String REASON = "It had been ended or corrected, but a source has since reported otherwise.";

    private static final String ONSET = "onsetDateTime";
    private static final String REACTION = "reaction";
    private static final String CRITICALITY = "criticality";
    private static final List<String> SEVERITIES = List.of("mild", "moderate", "severe");

    private EndedEntryReopener() {}

    /** Returns whether a report has a new reaction, a higher severity or a later onset than the stored entry. */
    static boolean hasNewFacts(JsonNode report, JsonNode stored) {
        return !symptoms(stored).containsAll(symptoms(report))
                || severity(report) > severity(stored)
                || (isHighRisk(report) && !isHighRisk(stored))
                || hasLaterOnset(report, stored);
    }

    /** Reopens an ended entry, and adds the new facts to it, if a document lists it as current and has new facts. */
    public static void reopenIfNew(ObjectNode stored, JsonNode report) {
        if (ListedEntryStatus.isCurrent(stored)
                || !report.has("clinicalStatus")
                || !ListedEntryStatus.isCurrent(report)
                || !hasNewFacts(report, stored)) {
            return;
        }
        FhirJsonBuilder.replace(
                stored,
                REACTION,
                reaction -> false,
                report.path(REACTION).valueStream().toList());
        if (isHighRisk(report)) {
            stored.set(CRITICALITY, report.get(CRITICALITY));
        }
        if (hasLaterOnset(report, stored)) {
            removeChoice(stored, "onset");
            stored.set(ONSET, report.get(ONSET));
        }
        reopen(stored, report);
    }

    /** Gives an entry the status that the source reports. Its notes stay, so readers see why it had been ended. */
    static void reopen(ObjectNode entry, JsonNode report) {
        String type = entry.path("resourceType").asText().toLowerCase(Locale.ROOT);
        removeChoice(entry, "abatement");
        entry.set(
                "clinicalStatus",
                FhirJsonBuilder.concept("http://terminology.hl7.org/CodeSystem/" + type + "-clinical", "active"));
        FhirJsonBuilder.set(entry, "verificationStatus", report.path("verificationStatus"));
        markAsDisputed(entry);
    }

    /** Marks an entry of any type as uncertain, because a source contradicts its end or correction. */
    static void markAsDisputed(ObjectNode entry) {
        Uncertainty.mark(entry, REASON);
    }

    /** Returns whether a source has contradicted the end or correction of an entry, and nobody has decided since. */
    public static boolean isDisputed(JsonNode entry) {
        return Uncertainty.reason(entry).equals(REASON);
    }

    private static void removeChoice(ObjectNode entry, String prefix) {
        entry.remove(entry.propertyStream()
                .map(Map.Entry::getKey)
                .filter(name -> name.startsWith(prefix))
                .toList());
    }

    private static boolean hasLaterOnset(JsonNode report, JsonNode stored) {
        return day(report).compareTo(day(stored)) > 0;
    }

    private static String day(JsonNode entry) {
        return entry.path(ONSET).asText().split("T", -1)[0];
    }

    private static boolean isHighRisk(JsonNode entry) {
        return entry.path(CRITICALITY).asText().equals("high");
    }

    private static int severity(JsonNode entry) {
        return entry.path(REACTION)
                .valueStream()
                .mapToInt(
                        reaction -> SEVERITIES.indexOf(reaction.path("severity").asText()))
                .max()
                .orElse(-1);
    }

    private static Set<String> symptoms(JsonNode entry) {
        return entry.path(REACTION)
                .valueStream()
                .flatMap(reaction -> reaction.path("manifestation").valueStream())
                .map(symptom ->
                        symptom.at("/coding/0/code").asText(symptom.path("text").asText()))
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }
}
