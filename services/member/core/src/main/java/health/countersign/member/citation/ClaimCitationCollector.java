package health.countersign.member.citation;

import health.countersign.domain.CardId;
import health.countersign.domain.Citation;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Section;
import health.countersign.domain.SiteId;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.auth.PeerServiceCallDependencies;
import health.countersign.platform.http.Cancellation;
import health.countersign.platform.http.ProblemException;
import health.countersign.rules.resource.RequiredCitationFinder;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.ledger.CardTable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Adds the missing citations to a claim. A claim needs one citation for each clinical entry that it references, as
 * proof that the entry was committed.
 *
 * <p>If this organization can read medical data, it builds the citations itself. Otherwise it requests them from the
 * organizations that can.
 */
public final class ClaimCitationCollector {
    private static final Set<DisclosableField> FIELDS =
            RequiredCitationFinder.FIELDS.stream().map(DisclosableField::of).collect(Collectors.toUnmodifiableSet());

    private final LocalMember self;
    private final StoreExecutor store;
    private final Optional<PeerCitationService> peers;
    private final CitedContentCache contents;

    private ClaimCitationCollector(
            LocalMember self, StoreExecutor store, Optional<PeerCitationService> peers, CitedContentCache contents) {
        this.self = self;
        this.store = store;
        this.peers = peers;
        this.contents = contents;
    }

    /**
     * Creates an instance. If {@code outbound} is empty, it never contacts other organizations.
     *
     * @param scope the token scope that the other organizations require
     */
    public static ClaimCitationCollector of(
            Vertx vertx,
            LocalMember self,
            StoreExecutor store,
            Optional<PeerServiceCallDependencies> outbound,
            String scope) {
        return new ClaimCitationCollector(
                self,
                store,
                outbound.map(context -> new PeerCitationService(vertx, context, scope)),
                new CitedContentCache());
    }

    /** Returns a collector that cites and compares only the entries that a site reads, or all if the site is empty. */
    public ClaimCitationCollector forSite(Optional<SiteId> site) {
        return new ClaimCitationCollector(self, store.forSite(site), peers, contents);
    }

    /** Completes the submissions of one client request. */
    @FunctionalInterface
    public interface Completer {
        /**
         * Adds proof that each billed clinical entry was committed, and marks the entries that concern confidential
         * care. No proof is requested if this organization is not allowed to write claims, because the submission will
         * be rejected anyway.
         */
        Future<Submission> complete(Submission submission);
    }

    /**
     * Returns the completer for one client request.
     *
     * @param purpose the caller's stated purpose of use, which the other organizations record in their audit logs
     * @param cancellation reports whether the caller has gone
     * @param overdue reports whether the response is due, so that no further submissions should be completed
     * @param now the time of the request
     */
    public Completer forRequest(
            Optional<String> purpose, Cancellation cancellation, Cancellation overdue, Instant now) {
        Optional<RemoteCitationFetcher> fetcher =
                peers.map(service -> new RemoteCitationFetcher(service, purpose, cancellation, overdue));
        ClaimConfidentialityAssessor assessor = assessor(purpose, cancellation, now);
        return submission -> Confidentiality.NORMAL.appliesTo(submission.section())
                ? complete(submission, fetcher, now)
                        .compose(cited -> assessor.assess(
                                cited,
                                fetcher.map(remote -> remote.restricting(submission.card()))
                                        .orElse(Set.of()),
                                false))
                : Future.succeededFuture(submission);
    }

    /** Marks the entries that state restricted facts in submissions that repeat committed entries. */
    public Future<List<Submission>> reassess(List<Submission> committed, Instant now) {
        Map<Optional<SiteId>, ClaimConfidentialityAssessor> assessors = new HashMap<>();
        return SequentialFutures.map(
                committed,
                submission -> assessors
                        .computeIfAbsent(
                                SiteTag.providerOf(
                                                self.id(),
                                                submission.resources().getFirst())
                                        .site(),
                                site -> forSite(site).assessor(Optional.empty(), Cancellation.NEVER, now))
                        .assess(submission, Set.of(), true));
    }

    private ClaimConfidentialityAssessor assessor(Optional<String> purpose, Cancellation cancellation, Instant now) {
        return new ClaimConfidentialityAssessor(
                self,
                store,
                (author, card, check) -> peers.map(
                                service -> service.check(author, check, service.options(card, purpose, cancellation)))
                        .orElseGet(() -> Future.succeededFuture(Optional.empty())),
                cancellation,
                now);
    }

    private Future<Submission> complete(Submission submission, Optional<RemoteCitationFetcher> fetcher, Instant now) {
        boolean needsRemote = !self.reads(Section.MEDICAL);
        boolean mayAsk = fetcher.isPresent() && self.writes(Section.BILLING);
        if (submission.section() != Section.BILLING || (needsRemote && !mayAsk)) {
            return Future.succeededFuture(submission);
        }
        CardId card = submission.card();
        return store.compute(() -> CareReference.uncitedIn(submission)).compose(uncited -> {
            if (uncited.isEmpty()) {
                return Future.succeededFuture(submission);
            }
            return needsRemote
                    ? store.read(session -> readersOfUnpausedCard(session, card, now))
                            .compose(readers -> fetcher.orElseThrow().fetch(card, readers, uncited))
                            .compose(citations -> store.read(session -> new ClaimCardAndReferenceCorrector(session)
                                    .complete(submission.withCitations(citations))))
                    : store.read(session -> submission.withCitations(citeLocally(session, card, uncited, now)));
        });
    }

    /** The readers of a paused card supply no citations, and the caller should learn the reason instead. */
    private MedicalReaderList readersOfUnpausedCard(SqlSession session, CardId card, Instant now) {
        CardRestrictions restrictions = CardRestrictions.committed(session, card, now);
        if (new CardTable(session)
                .parties(card)
                .filter(parties -> restrictions.pauseIndefinitely(self.epoch(), parties))
                .isPresent()) {
            throw CardRestrictions.paused();
        }
        return MedicalReaderList.of(self, session, card, now);
    }

    /**
     * Returns the patient's visits that match a billing query. Asks the organizations that can read the card's medical
     * data, one by one, and returns the first successful response.
     */
    public Future<VisitSearchResult> visits(
            CardId card, BillableVisitQuery query, Optional<String> purpose, Cancellation cancellation, Instant now) {
        return store.read(cancellation, session -> MedicalReaderList.of(self, session, card, now))
                .compose(readers -> peers.map(
                                service -> service.visits(readers, query, service.options(card, purpose, cancellation)))
                        .orElseGet(() -> Future.failedFuture(PeerCitationService.NO_VISIT_READER))
                        .recover(failure -> Future.failedFuture(new ProblemException(
                                        503,
                                        "citation-missing",
                                        "Visit search failed",
                                        "Cannot search other organizations for the billed visit: %s. Try again."
                                                .formatted(failure.getMessage()))
                                .asRetryable())));
    }

    /**
     * Builds a citation (proof that an entry was committed) for each referenced entry, using the local database.
     * Uncommitted entries and other organizations' restricted entries are skipped.
     * The claim's reviewers decide whether to accept a claim that lacks some citations.
     */
    private List<Citation> citeLocally(SqlSession session, CardId card, List<CareReference> care, Instant now) {
        EntryTable entries = new EntryTable(session);
        CitationProofIssuer issuer = new CitationProofIssuer(self, session, contents, now).forConfidentialClaims();
        return care.stream()
                .flatMap(each -> entries
                        .current(card, each.reference().type(), each.reference().id())
                        .stream()
                        .filter(entry -> entry.section() == Section.MEDICAL)
                        .filter(entry -> issuer.mayDisclose(entry) || issuer.mayCiteRestricted(entry, self.id())))
                .map(entry -> issuer.cite(card, self.id(), entry.change(), entry.position(), FIELDS))
                .toList();
    }
}
