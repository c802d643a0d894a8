package health.countersign.app.submit;

import health.countersign.app.records.SourceEntry;
import health.countersign.app.spill.MappedLongArray;
import health.countersign.domain.Digest;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the entries that an earlier run of an import committed, and records them in the report as skipped. A checkpoint
 * applies only if its part is unchanged and the services report its changes as committed.
 */
final class ImportResumer {
    private final ImportPlan plan;
    private final BundleClient client;
    private final ImportReport report;

    /** The first member of each part of which nothing remains to be sent. */
    private final MappedLongArray finishedParts;

    private final StageProgress progress;
    private Optional<String> failure = Optional.empty();
    private long checked;

    ImportResumer(ImportInput input, ImportPlan plan, BundleClient client, ImportReport report) {
        this.plan = plan;
        this.client = client;
        this.report = report;
        this.finishedParts = input.space().newArray();
        this.progress = input.progress();
    }

    /** Confirms the checkpoints that still apply. Returns the reason if a service could not be asked. Blocks. */
    Optional<String> confirmCheckpoints(CheckpointLog log) {
        long total = report.remaining();
        progress.start("checking the earlier run", total);
        for (long group = 1; group <= plan.groupCount() && failure.isEmpty(); group++) {
            long current = group;
            plan.forEachPart(group, members -> {
                check(log, plan.load(current, members), members.get(0));
                checked += members.size();
                progress.stepTo(checked);
                return failure.isEmpty();
            });
        }
        progress.stepTo(failure.isEmpty() ? total : checked);
        progress.close();
        return failure;
    }

    boolean isFinished(List<Long> members) {
        return finishedParts.isSet(members.get(0));
    }

    private void check(CheckpointLog log, ImportPart part, long firstMember) {
        Digest digest = part.digest();
        log.findEarlier(digest).filter(this::isOnServers).ifPresent(checkpoint -> {
            log.confirm(digest);
            Set<SourceResourceHistory> remaining = Set.copyOf(checkpoint.remaining(part));
            if (remaining.isEmpty()) {
                finishedParts.mark(firstMember);
            }
            skip(part, checkpoint, remaining);
        });
    }

    private boolean isOnServers(Checkpoint checkpoint) {
        AsyncResult<List<Boolean>> answers = client.call(() -> Future.all(checkpoint.lastChanges().entrySet().stream()
                        .map(change -> client.isCommitted(change.getKey(), change.getValue()))
                        .toList())
                .map(all -> all.<Boolean>list()));
        if (answers.failed()) {
            failure = Optional.of(String.valueOf(answers.cause().getMessage()));
            return false;
        }
        return !answers.result().contains(false);
    }

    private void skip(ImportPart part, Checkpoint checkpoint, Set<SourceResourceHistory> remaining) {
        List<SourceResourceHistory> resources = part.resources();
        for (int index = 0; index < resources.size(); index++) {
            if (checkpoint.isCommitted(index) && !remaining.contains(resources.get(index))) {
                for (SourceEntry version : resources.get(index).versionsToSend()) {
                    report.recordSkipped(part.numberOf(version), checkpoint.outcome(index));
                }
            }
        }
    }
}
