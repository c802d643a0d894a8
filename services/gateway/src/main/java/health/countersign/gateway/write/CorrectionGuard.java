package health.countersign.gateway.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.journal.MessageWarning;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Applies an HL7 v2 message to an entry that someone else has ended, confirmed or corrected. The sender does not know
 * of that change. A repetition therefore leaves the entry as it is, and a new fact makes it current and uncertain.
 *
 * @param before the version to which the update was applied
 * @param next the version that the update asks for
 */
record CorrectionGuard(
        ResourceUpdate update,
        SenderListing sender,
        ObjectNode before,
        ObjectNode next,
        EntryOwnership ownership,
        Consumer<MessageWarning> warnings) {
    private static final String STATUS = "status";
    private static final String VERIFICATION = "verificationStatus";

    /** Returns the version to write. Returns empty if the usual rules apply to {@code next}, which may be amended. */
    Optional<ObjectNode> resolve() {
        if (sender.isOlderThan(before)) {
            return Optional.empty();
        }
        // A dispute lasts until a clinician decides, although the sender's next message would clear the mark.
        if (EndedEntryReopener.isDisputed(before) && !hasEnded(before)) {
            if (!hasEnded(next) && Uncertainty.reason(next).isEmpty()) {
                EndedEntryReopener.markAsDisputed(next);
            }
            return Optional.empty();
        }
        return switch (update.type()) {
            case "AllergyIntolerance", "Condition" -> hasEnded(before) ? endedEntry() : confirmedEntry();
            case "MedicationRequest" -> prescription();
            case "Observation" -> result();
            default -> Optional.empty();
        };
    }

    private Optional<ObjectNode> endedEntry() {
        ObjectNode sent = update.create();
        if (hasEnded(sent)) {
            return Optional.empty();
        }
        // A problem (PRB) does not record its sender. Any other entry ends only when no sender lists it.
        boolean endedByOthers = sender.lists(sent)
                ? !SenderListing.isWithdrawn(before) || hasSignedNote() || hasEnded(next)
                : isLastWrittenByOthers();
        boolean hasNewFacts = EndedEntryReopener.hasNewFacts(next, before);
        if (!endedByOthers) {
            if (!sender.lists(sent) && (hasNewFacts || !hasEnded(next))) {
                warn(true, "The message reports %s again, which had ended. Check its status.", before);
            }
            return Optional.empty();
        }
        if (hasNewFacts || (sender.lists(sent) && isAddedAgain())) {
            EndedEntryReopener.reopen(next, sent);
            return Optional.of(next);
        }
        return keepEnded(!sender.lists(before));
    }

    /** Returns whether the sender adds the entry explicitly, after a withdrawal, or as a first report of its own. */
    private boolean isAddedAgain() {
        return (update.isExplicitAddition() && !sender.isRecordedIn(before))
                || (sender.hasListed(before) && !sender.lists(before))
                || (SenderListing.isWithdrawn(before) && !hasEnded(next))
                || SenderListing.isOnlyFromOthers(before, sender.organization());
    }

    private Optional<ObjectNode> confirmedEntry() {
        if (!hasSignedNote()
                || !before.at("/verificationStatus/coding/0/code").asText().equals("confirmed")
                || hasEnded(next)) {
            return Optional.empty();
        }
        next.set(VERIFICATION, before.get(VERIFICATION));
        boolean repeats = sender.lists(before)
                && sender.lists(next)
                && Uncertainty.reason(before).isEmpty()
                && content(next).equals(content(before));
        return repeats ? keep() : Optional.empty();
    }

    private Optional<ObjectNode> prescription() {
        if (!before.path(STATUS).asText().matches("stopped|entered-in-error")
                || !update.create().path(STATUS).asText().matches("active|unknown")
                || sender.precedesAnySender(before)
                || (!hasEnded(next) && !Uncertainty.reason(next).isEmpty())) {
            return Optional.empty();
        }
        boolean changed = Stream.of("dosageInstruction", "medicationCodeableConcept")
                .anyMatch(name -> !isSame(before.path(name), next.path(name)));
        boolean endedByOthers = sender.hasListed(before) && isLastWrittenByOthers();
        if (endedByOthers && !changed) {
            return keepEnded(true);
        }
        if (endedByOthers || !hasEnded(next)) {
            EndedEntryReopener.markAsDisputed(next.put(STATUS, "active"));
        } else if (changed) {
            warn(true, "The message changes %s, which has ended. Check whether it is in effect.", before);
        }
        return Optional.empty();
    }

    private Optional<ObjectNode> result() {
        if (!hasSignedNote() || !ResultStatus.isCorrection(before) || !ResultStatus.isValid(next)) {
            return Optional.empty();
        }
        if (isSame(value(before), value(next)) || value(next).isEmpty()) {
            return hasEnded(before) ? keepEnded(true) : keep();
        }
        // A corrected result no longer has the sender's value, so only the report time can reveal a repetition.
        int order = RetractionPlanner.compareIssued(next, before);
        boolean untimed = !before.has("issued") || !update.create().has("issued");
        if (order > 0 || (order == 0 && (hasEnded(before) || (untimed && ResultStatus.isCorrection(next))))) {
            EndedEntryReopener.markAsDisputed(next);
            return Optional.of(next);
        }
        warn(
                true,
                "The message reports %s, but someone else has corrected that result. The correction was kept.",
                next);
        return keep();
    }

    private Optional<ObjectNode> keepEnded(boolean needsAttention) {
        warn(
                needsAttention,
                "Someone else has ended or withdrawn %s. The message reports nothing new about it, so it stays"
                        + " ended. Check the entry in the sending system.",
                before);
        return keep();
    }

    /** Returns the stored version. A confidentiality label of the message still applies. */
    private Optional<ObjectNode> keep() {
        ObjectNode kept = before.deepCopy();
        FhirJsonBuilder.set(kept, "meta", next.path("meta"));
        return Optional.of(kept);
    }

    private void warn(boolean needsAttention, String template, ObjectNode entry) {
        ObjectNode labeled = entry.deepCopy();
        FhirJsonBuilder.set(labeled, "meta", next.path("meta"));
        String text = template.replace("%s", EntryNames.describe(labeled));
        warnings.accept(needsAttention ? MessageWarning.attention(text) : MessageWarning.routine(text));
    }

    /** The record page signs the note that explains a change. The notes of a message have no author. */
    private boolean hasSignedNote() {
        return before.path("note")
                .valueStream()
                .anyMatch(note -> note.has("authorString") || note.has("authorReference"));
    }

    private boolean isLastWrittenByOthers() {
        return ownership
                .author(before)
                .filter(author -> !author.equals(sender.organization()))
                .isPresent();
    }

    private static boolean hasEnded(JsonNode entry) {
        return !ListedEntryStatus.isCurrent(entry)
                || entry.path(STATUS).asText().matches("stopped|completed|cancelled|entered-in-error");
    }

    private static ObjectNode content(ObjectNode entry) {
        return entry.deepCopy().remove(List.of("extension", "patient", "subject"));
    }

    private static ObjectNode value(ObjectNode result) {
        return result.deepCopy()
                .retain(result.propertyStream()
                        .map(Map.Entry::getKey)
                        .filter(name -> name.startsWith("value") || name.equals("component"))
                        .toList());
    }

    /** Compares numbers by value, because a parsed number and a mapped one can have different node types. */
    private static boolean isSame(JsonNode one, JsonNode other) {
        return one.equals(
                (left, right) -> left.isNumber() && right.isNumber()
                        ? left.decimalValue().compareTo(right.decimalValue())
                        : Boolean.compare(true, left.equals(right)),
                other);
    }
}
