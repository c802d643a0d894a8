package health.countersign.member.fhir.write;

import health.countersign.member.fhir.write.SecondCards.Link;
import health.countersign.member.identity.MemberIdentity;
import health.countersign.member.identity.StoreExecutor;
import health.countersign.member.store.entry.Resource;
import health.countersign.member.store.entry.Resources;
import health.countersign.member.store.proposal.Repeats;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.http.ProblemException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins the cards of a person whom two organizations registered at once. Whoever opened the later card says so on both,
 * once: if somebody takes that back, it stays so.
 */
public final class CardJoiner {
    private static final long LOOK_MILLIS = 2_000;
    private static final int AT_ONCE = 200;
    private static final Logger LOG = LoggerFactory.getLogger(CardJoiner.class);

    private final Vertx vertx;
    private final MemberIdentity self;
    private final StoreExecutor work;
    private final Submitter submitter;
    private boolean looking;
    private long timer;

    public CardJoiner(Vertx vertx, MemberIdentity self, StoreExecutor work, Submitter submitter) {
        this.vertx = vertx;
        this.self = self;
        this.work = work;
        this.submitter = submitter;
    }

    /** To be called when this organization has read what there is: else it might say again what it has said. */
    public void start() {
        timer = vertx.setPeriodic(LOOK_MILLIS, tick -> look());
    }

    public void stop() {
        vertx.cancelTimer(timer);
    }

    private void look() {
        if (looking) {
            return;
        }
        looking = true;
        work.read(session -> new Resources(session).notCompared(AT_ONCE))
                .compose(patients -> patients.isEmpty() ? Future.succeededFuture() : join(patients))
                .onComplete(done -> looking = false)
                .onFailure(failure -> LOG.atWarn()
                        .addKeyValue("failure", failure.getClass().getSimpleName())
                        .log("failed to look for second cards; retrying later"));
    }

    private Future<Void> join(List<Resource> patients) {
        return work.read(session -> new SecondCards(session, self.id()).links(patients))
                .compose(links -> {
                    Future<Void> done = Future.succeededFuture();
                    for (Link link : links) {
                        done = done.compose(v -> propose(link));
                    }
                    return done;
                })
                .compose(v -> work.changePatiently(session -> new Resources(session).compared(patients)));
    }

    /** What this organization may not propose stays undone: people can. */
    private Future<Void> propose(Link link) {
        Submission submission = link.submission();
        return submitter
                .post(submission, (session, parcel) -> new Repeats(session).add(parcel.change(), submission.deadline()))
                .<Void>mapEmpty()
                .recover(failure -> {
                    boolean refused = failure instanceof ProblemException known
                            && !known.problem().retryable();
                    LOG.atWarn()
                            .addKeyValue("card", link.card())
                            .addKeyValue("failure", failure.getClass().getSimpleName())
                            .log("failed to join two cards of one person");
                    return refused ? Future.succeededFuture() : Future.failedFuture(failure);
                });
    }
}
