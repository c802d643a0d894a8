package health.countersign.rules;

import health.countersign.domain.ReviewFinding;
import health.countersign.fhir.value.JsonPointerSanitizer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A check that an organization runs on a proposed change before approving it. A rule has no side effects, and the same
 * change and card always produce the same result.
 */
public interface ReviewRule {
    /**
     * Returns the code that identifies this rule. The code is sent to other organizations unencrypted; see {@link
     * ReviewFinding#code()}.
     */
    String code();

    /**
     * Returns a human-readable description of the defect that this rule detects. Only the rule's code is sent to other
     * organizations, never this text.
     */
    String sentence();

    /**
     * Returns the defects that this rule finds, in the order of the change's resources. The stream is empty if the
     * change passes.
     */
    Stream<ReviewFinding> check(ProposedChange change, ReviewerCardView card);

    /**
     * Creates a rule that checks each entry of the change separately. The rule skips the remaining entries once it has
     * found as many defects as a review reports for one rule.
     */
    static ReviewRule perEntry(String code, String sentence, EntryCheck check) {
        return new FunctionRule(code, sentence, (change, card) -> {
            // Most rules find nothing in most entries, and a loop passes over those much faster than a stream does.
            List<ReviewFinding> findings = new ArrayList<>();
            List<CardEntry> entries = change.entries();
            for (int index = 0; index < entries.size() && findings.size() < ReviewVerdict.MAX_PER_RULE; index++) {
                int position = index;
                check.pointers(entries.get(index), change, card)
                        .forEach(pointer -> findings.add(finding(code, "/entries/" + position + pointer)));
            }
            return findings.stream();
        });
    }

    /**
     * Creates a finding, which reports one defect at a JSON pointer. Findings are sent unencrypted, so the pointer must
     * not contain patient data. If a segment of the pointer does not look like a FHIR element name, that segment and
     * all later ones are removed.
     */
    private static ReviewFinding finding(String code, String pointer) {
        return new ReviewFinding(code, JsonPointerSanitizer.safePrefix(pointer));
    }

    /**
     * A check of one resource in a change. For each defect, it returns a JSON pointer to the defect's location in the
     * resource. The pointer is {@code ""} if the defect concerns the whole resource.
     */
    @FunctionalInterface
    interface EntryCheck {
        Stream<String> pointers(CardEntry entry, ProposedChange change, ReviewerCardView card);
    }

    /** A check of a whole change. */
    @FunctionalInterface
    interface ChangeCheck {
        Stream<ReviewFinding> findings(ProposedChange change, ReviewerCardView card);
    }

    /** A rule that delegates to a function. */
    record FunctionRule(String code, String sentence, ChangeCheck check) implements ReviewRule {
        @Override
        public Stream<ReviewFinding> check(ProposedChange change, ReviewerCardView card) {
            return check.findings(change, card);
        }
    }
}
