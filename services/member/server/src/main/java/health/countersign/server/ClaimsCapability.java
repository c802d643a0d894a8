package health.countersign.server;

import health.countersign.member.api.Capability;
import health.countersign.member.api.SharedApiDependencies;
import health.countersign.member.api.SubmissionComponents;
import health.countersign.member.check.CheckDependencies;
import health.countersign.member.check.CheckTaskRunner;
import health.countersign.member.claim.ReceivableIndexRefresher;
import health.countersign.member.restriction.ClaimRestrictionProposer;
import health.countersign.platform.PeriodicTaskScheduler;
import java.util.function.BooleanSupplier;

/** The background tasks of billing. */
record ClaimsCapability(SharedApiDependencies member) implements Capability {
    @Override
    public void scheduleTasks(PeriodicTaskScheduler scheduler, BooleanSupplier caughtUp) {
        new ReceivableIndexRefresher(member.self(), member.store(), member.clock()).start(scheduler, caughtUp);
        new CheckTaskRunner(new CheckDependencies(
                        member.self(), member.store(), member.pipeline().submitter(), member.files(), member.clock()))
                .start(scheduler, caughtUp);
    }

    @Override
    public void scheduleWriters(PeriodicTaskScheduler scheduler, BooleanSupplier caughtUp) {
        SubmissionComponents pipeline = member.pipeline();
        new ClaimRestrictionProposer(
                        member.self(), member.store(), pipeline.submitter(), pipeline.citations(), member.clock())
                .start(scheduler, caughtUp);
    }
}
