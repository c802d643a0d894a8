package health.countersign.rules.rule;

import static health.countersign.rules.ReviewRule.perEntry;

import health.countersign.fhir.value.FhirReference;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ReviewRule;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.resource.EmergencyConsent;
import health.countersign.rules.resource.PermittingConsent;
import java.util.stream.Stream;

/**
 * Review rules for changes that update a resource. The change must state which version it replaces, and the resource
 * must already exist.
 */
public final class UpdateBaseVersionRules {
    private UpdateBaseVersionRules() {}

    /** Creates the rule that an update of an existing entry must specify the version that its author saw. */
    public static ReviewRule hasBaseVersion() {
        return perEntry(
                "correction-without-version",
                "The entry is already on the card, but the change does not specify which version it corrects.",
                (entry, change, card) ->
                        isOnCard(entry, card) && change.base(entry.name()).isEmpty() ? Stream.of("") : Stream.empty());
    }

    /**
     * Creates the rule that a change can only update an entry that exists on the card, possibly in a restricted
     * version.
     */
    public static ReviewRule targetExists() {
        return perEntry(
                "correction-of-nothing",
                "The change corrects an entry that is not on the card.",
                (entry, change, card) -> !isOnCard(entry, card)
                                && change.base(entry.name())
                                        .filter(base -> !card.isRestricted(base))
                                        .isPresent()
                        ? Stream.of("")
                        : Stream.empty());
    }

    /** Creates the rule that the Consent of an emergency access can be ended, but not altered in any other way. */
    public static ReviewRule emergencyOnlyEnded() {
        return perEntry(
                "emergency-rewritten",
                "The change alters the Consent of an emergency access, which can only be ended.",
                (entry, change, card) -> entry.type().equals(PermittingConsent.TYPE)
                        ? card
                                .findInBase(FhirReference.of(entry.name()))
                                .filter(base -> EmergencyConsent.isRewritten(base.resource(), entry.resource()))
                                .map(base -> "")
                                .stream()
                        : Stream.empty());
    }

    private static boolean isOnCard(CardEntry entry, ReviewerCardView card) {
        return card.findInBase(FhirReference.of(entry.name())).isPresent();
    }
}
