package health.countersign.fhirapi.write;

import health.countersign.domain.CardId;
import health.countersign.domain.HeaderExtensions;
import health.countersign.fhirapi.plan.ChangePartitioner;
import health.countersign.fhirapi.plan.RequestedResourceWrite;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.platform.http.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks whether a transaction Bundle can be committed atomically. If it cannot, reports the reason. */
final class TransactionAtomicityCheck {

    private TransactionAtomicityCheck() {}

    /**
     * Checks whether a FHIR transaction Bundle can be committed atomically. Returns the error if it cannot.
     *
     * @param changes the changes into which the Bundle was split, each as a list of Bundle entry indexes
     */
    static Optional<Problem> of(List<List<Integer>> changes, Map<Integer, RequestedResourceWrite> writes) {
        // The changes are sorted by card id, but the error must follow the order of the Bundle.
        List<Integer> entries = changes.stream().flatMap(List::stream).sorted().toList();
        CardId card = writes.get(entries.getFirst()).card();
        Optional<Integer> other = entries.stream()
                .filter(entry -> !writes.get(entry).card().equals(card))
                .findFirst();
        if (other.isPresent()) {
            return splitProblem(
                    other.get(),
                    "A transaction is limited to one patient, but this Bundle contains resources for"
                            + " several. Send one transaction per patient, or send the Bundle as a batch.");
        }
        return changes.size() <= HeaderExtensions.MAX_GROUP
                ? Optional.empty()
                : splitProblem(
                        changes.get(HeaderExtensions.MAX_GROUP).getFirst(),
                        "The transaction is too large: it would be split into more than " + HeaderExtensions.MAX_GROUP
                                + " changes. Each change holds up to " + ChangePartitioner.MAX_ENTRIES
                                + " resources or 500 kB from one section of the record. Send the Bundle as a batch.");
    }

    private static Optional<Problem> splitProblem(int entry, String text) {
        Problem problem = Problem.of(422, "transaction-divided", "Transaction Bundle exceeds a limit", text);
        return Optional.of(OperationOutcomeIssue.inBundle(problem, List.of(entry)));
    }
}
