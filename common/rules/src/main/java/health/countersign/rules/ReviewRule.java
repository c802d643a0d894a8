package health.countersign.rules;

import health.countersign.domain.Finding;
import health.countersign.fhir.value.SafeJsonPointers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A pure check of a proposed change. The same change and card always produce the same findings. */
public interface ReviewRule {
    /** Returns the rule's public code, which is transmitted unencrypted; see {@link Finding#code()}. */
    String code();

    /** Returns a human-readable explanation of this rule's findings. It is never transmitted with them. */
    String sentence();

    /** Returns the findings in the order of the change's entries. The stream is empty if the change passes. */
    Stream<Finding> check(ProposedChange change, CardState card);

    /** Creates a rule that checks each entry of the change separately. */
    static ReviewRule perEntry(String code, String sentence, EntryCheck check) {
        return new FunctionRule(
                code,
                sentence,
                (change, card) -> IntStream.range(0, change.entries().size())
                        .boxed()
                        .flatMap(index -> check.pointers(change.entries().get(index), change, card)
                                .map(pointer -> finding(code, "/entries/" + index + pointer))));
    }

    /**
     * Creates a finding. The pointer is cut off at a field name that a finding cannot hold, such as a malicious one.
     */
    private static Finding finding(String code, String pointer) {
        return new Finding(code, SafeJsonPointers.safePrefix(pointer));
    }

    /** A check of one entry. It returns JSON pointers into the resource, or {@code ""} for the whole entry. */
    @FunctionalInterface
    interface EntryCheck {
        Stream<String> pointers(CardEntry entry, ProposedChange change, CardState card);
    }

    /** A check of a whole change. */
    @FunctionalInterface
    interface ChangeCheck {
        Stream<Finding> findings(ProposedChange change, CardState card);
    }

    /** A rule that delegates to a function. */
    record FunctionRule(String code, String sentence, ChangeCheck check) implements ReviewRule {
        @Override
        public Stream<Finding> check(ProposedChange change, CardState card) {
            return check.findings(change, card);
        }
    }
}
