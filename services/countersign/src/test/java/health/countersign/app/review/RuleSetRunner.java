package health.countersign.app.review;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.billing.BillingRules;
import health.countersign.domain.ChangeId;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.insurance.InsuranceRules;
import health.countersign.medical.MedicalRules;
import health.countersign.rules.CardEntry;
import health.countersign.rules.InMemoryCardView;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewVerdict;
import health.countersign.rules.RuleSet;
import health.countersign.rules.RuleSettings;
import health.countersign.rules.billing.UniquenessKeyBuilder;
import health.countersign.rules.resource.CitableEntryFields;
import health.countersign.rules.resource.DisclosedEntryFields;
import health.countersign.rules.resource.RequiredCitationFinder;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the review rules of a hospital, a billing office and an insurer on a proposed resource. */
final class RuleSetRunner {
    private static final Set<Section> ALL = EnumSet.allOf(Section.class);
    private static final Set<Section> NOT_MEDICAL = EnumSet.complementOf(EnumSet.of(Section.MEDICAL));

    private final List<CardEntry> card;

    /** Creates a runner for a card that holds the given resources. */
    RuleSetRunner(List<JsonNode> card) {
        this.card = card.stream().map(InMemoryCardView::entry).toList();
    }

    /** Returns the codes of all findings for which a reviewer refuses the resource. */
    Set<String> refusals(JsonNode resource) {
        return codes(resource, ReviewVerdict::refusals);
    }

    /** Returns the codes of the remarks (non-blocking warnings) that at least one reviewer makes about the resource. */
    Set<String> remarks(JsonNode resource) {
        return codes(resource, ReviewVerdict::remarks);
    }

    private Set<String> codes(JsonNode resource, Function<ReviewVerdict, List<ReviewFinding>> selector) {
        RuleSettings settings = RuleSettings.defaults();
        return Stream.of(
                        review(resource, MedicalRules.ruleSet(settings), ALL),
                        review(resource, BillingRules.ruleSet(settings), NOT_MEDICAL),
                        review(resource, InsuranceRules.ruleSet(settings), NOT_MEDICAL))
                .flatMap(Optional::stream)
                .flatMap(verdict -> selector.apply(verdict).stream())
                .map(ReviewFinding::code)
                .collect(Collectors.toSet());
    }

    /** Returns one reviewer's verdict, or empty if the reviewer may not read the resource's section. */
    private Optional<ReviewVerdict> review(JsonNode resource, RuleSet ruleSet, Set<Section> reads) {
        CardEntry entry = InMemoryCardView.entry(resource);
        if (!reads.contains(entry.section())) {
            return Optional.empty();
        }
        InMemoryCardView state = new InMemoryCardView(reads);
        state.apply(InMemoryCardView.EARLIER, card);
        ProposedChange bare = InMemoryCardView.change(entry, Map.of(), citations(entry));
        Map<String, Optional<ChangeId>> touches = new HashMap<>();
        touches.put(entry.name(), state.find(FhirReference.of(entry.name())).flatMap(CardEntry::version));
        UniquenessKeyBuilder.of(entry, bare).forEach(fact -> touches.put(fact, Optional.empty()));
        return Optional.of(ruleSet.review(InMemoryCardView.change(entry, touches, citations(entry)), state));
    }

    /**
     * Returns a citation for each clinical entry that the claim references and that is on the card. A citation proves
     * that the entry was committed.
     */
    private List<DisclosedEntryFields> citations(CardEntry claim) {
        return RequiredCitationFinder.requiredBy(claim.resource())
                .flatMap(found ->
                        card.stream().filter(entry -> found.reference().refersTo(entry.type(), entry.id())))
                .map(care -> CitableEntryFields.of(care.resource()).cite(InMemoryCardView.EARLIER))
                .toList();
    }
}
