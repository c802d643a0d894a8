package health.countersign.faults;

import health.countersign.faults.invariant.Violation;
import health.countersign.faults.load.SentChange;
import health.countersign.faults.plan.FaultPlan;
import java.util.List;

/** The result of one fault injection run: its plan, the changes sent, the invariant violations and the duration. */
record RunResult(FaultPlan plan, List<SentChange> submissions, List<Violation> violations, long millis) {
    RunResult {
        submissions = List.copyOf(submissions);
        violations = List.copyOf(violations);
    }

    long acknowledged() {
        return submissions.stream()
                .filter(submission -> submission.change().isPresent())
                .count();
    }
}
