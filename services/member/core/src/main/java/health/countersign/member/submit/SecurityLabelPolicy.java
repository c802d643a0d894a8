package health.countersign.member.submit;

import health.countersign.domain.Confidentiality;
import health.countersign.domain.ReviewFinding;
import health.countersign.domain.Section;
import health.countersign.member.billing.ConfidentialCare;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.RuleSet;
import health.countersign.rules.resource.SecurityLabels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides whether a submission becomes a restricted change, and reviews such a change before it is signed. Other
 * organizations may be unable to read a restricted change, so the author's own review can be the only one.
 *
 * @param rules the review rules of this organization
 */
public record SecurityLabelPolicy(RuleSet rules) {

    /**
     * Returns the confidentiality level of the change, or empty if the change is not restricted.
     *
     * @throws ProblemException if the change cannot be protected exactly as its labels ask
     */
    Optional<Confidentiality> level(Submission submission) {
        // ConfidentialAudienceSelector enforces the labels of claims and of the entries that belong to them.
        boolean holdsClaims = Confidentiality.NORMAL.appliesTo(submission.section());
        Optional<Confidentiality> level = SecurityLabels.of(submission.resources().stream()
                .filter(resource -> !holdsClaims || !ConfidentialCare.canCover(resource))
                .toList());
        if (level.isPresent()) {
            requireEnforceable(submission, level);
        }
        return level;
    }

    private static void requireEnforceable(Submission submission, Optional<Confidentiality> level) {
        if (submission.section() != Section.MEDICAL) {
            throw new ProblemException(
                    422,
                    "label-not-enforceable",
                    "Security label cannot be enforced",
                    ("An entry of the %s section is labeled restricted, but only medical entries, claims, charges"
                                    + " and payments can be restricted. Nothing was shared. To share the entry with"
                                    + " the card's parties, remove the label.")
                            .formatted(submission.section()));
        }
        if (!submission.resources().stream().map(SecurityLabels::of).allMatch(level::equals)) {
            throw new ProblemException(
                    422,
                    "labels-mixed",
                    "Entries have different confidentiality levels",
                    "All entries of a change have the same readers. Submit a separate change for each"
                            + " confidentiality level. An entry that belongs to a restricted entry, such as its"
                            + " Provenance, has that entry's level even without a label.");
        }
    }

    /**
     * Applies the review rules to a restricted change.
     *
     * @param applies selects the codes of the rules that count
     * @throws ProblemException if such a rule refuses the change
     */
    void review(ProposedChange change, ReviewerCardView card, Predicate<String> applies) {
        List<ReviewFinding> refusals = rules.review(change, card).refusals().stream()
                .filter(finding -> applies.test(finding.code()))
                .toList();
        if (!refusals.isEmpty()) {
            Map<String, String> catalog = rules.catalog();
            String reasons = refusals.stream()
                    .map(finding ->
                            "%s at '%s': %s".formatted(finding.code(), finding.pointer(), catalog.get(finding.code())))
                    .collect(Collectors.joining(" "));
            String detail = "This organization's review rules refuse the change. " + reasons;
            if (change.section().holdsClaims()) {
                // A billing client gets the same code as from a reviewer.
                String code = refusals.getFirst().code();
                throw new ProblemException(422, code, "Change refused", detail);
            }
            throw new ProblemException(422, "restricted-change-refused", "Restricted change refused", detail);
        }
    }
}
