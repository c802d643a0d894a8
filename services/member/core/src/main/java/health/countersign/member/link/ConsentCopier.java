package health.countersign.member.link;

import health.countersign.domain.CardId;
import health.countersign.member.audit.WriteAuditor;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.member.submit.Submitter;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.ProblemException;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardPatientReader;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.core.Future;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies Consents between the linked cards of a patient, by proposing the changes that {@link ConsentCopyPlanner}
 * computes. Runs after a Consent or a link has changed. Calls must not overlap, or they would propose the same copy
 * twice.
 */
public record ConsentCopier(LocalMember self, StoreExecutor store, Submitter submitter, InstantSource clock) {
    private static final int BATCH_SIZE = 200;
    private static final Logger LOG = LoggerFactory.getLogger(ConsentCopier.class);

    /**
     * Propagates recent changes of Consents to their copies on the patients' linked cards. Each call processes a
     * limited number of the Consents that have changed since the previous call.
     */
    public Future<Void> checkChangedConsents() {
        return store.read(session -> new ResourceRepository(session).consentsNotCompared(BATCH_SIZE))
                .compose(consents -> consents.isEmpty()
                        ? Future.succeededFuture()
                        : check(consents)
                                .compose(v -> store.updateDeferred(
                                        session -> new ResourceRepository(session).markCompared(consents))));
    }

    /**
     * Synchronizes Consents between a patient's linked cards after the given Patients or Consents have changed. It
     * covers each card that holds a changed resource, and every card that was ever linked to that card.
     */
    public Future<Void> check(List<CurrentResourceVersion> changed) {
        return store.read(session -> affected(session, changed))
                .compose(cards -> SequentialFutures.each(
                        cards,
                        card -> store.read(session ->
                                        new ConsentCopyPlanner(self, session).requiredChanges(card, clock.instant()))
                                .compose(changes -> SequentialFutures.each(changes, this::propose))));
    }

    private static List<CardId> affected(SqlSession session, List<CurrentResourceVersion> changed) {
        Set<CardId> cards = new TreeSet<>();
        changed.stream().map(CurrentResourceVersion::card).distinct().forEach(card -> {
            Set<CardId> linked = new CardPatientReader(new ResourceRepository(session), card).everLinked();
            if (!linked.isEmpty()) {
                cards.add(card);
                cards.addAll(linked);
            }
        });
        return List.copyOf(cards);
    }

    /**
     * Submits a change that synchronizes a Consent between a patient's linked cards. A permanent error is only logged,
     * so that it does not block other cards. The organizations named in the Consent may then be unable to read the
     * linked card, and see a warning that it is unavailable.
     */
    private Future<Void> propose(Submission change) {
        return submitter
                .enqueue(
                        change,
                        (session, id) -> WriteAuditor.recordAutomatic(session, self.id(), clock.instant(), change, id))
                .<Void>mapEmpty()
                .recover(failure -> {
                    if (failure instanceof ProblemException refusal
                            && !refusal.problem().retryable()) {
                        LOG.atWarn()
                                .addKeyValue("card", change.card())
                                .addKeyValue("code", refusal.problem().code())
                                .log("failed to apply a Consent to a linked card");
                        return Future.succeededFuture();
                    }
                    return Future.failedFuture(failure);
                });
    }
}
