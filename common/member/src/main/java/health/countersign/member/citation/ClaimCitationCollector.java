package health.countersign.member.citation;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Citation;
import health.countersign.domain.DisclosableField;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.card.CardRestrictions;
import health.countersign.member.card.PeerDisclosurePolicy;
import health.countersign.member.citation.RemoteCitationClient.CitationResponse;
import health.countersign.member.citation.RemoteCitationClient.Query;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.member.view.CitationProofIssuer;
import health.countersign.member.view.CitedContentCache;
import health.countersign.platform.auth.PeerServiceCallDependencies;
import health.countersign.platform.http.Problem;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.operations.WallClock;
import health.countersign.rules.resource.RequiredCitationFinder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.CommittedChangeTable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Adds the missing citations to a claim. A claim needs one citation for each clinical entry that it references, as
 * proof that the entry was committed.
 *
 * <p>If this organization can read medical data, it builds the citations itself. Otherwise it requests them from the
 * organizations that wrote the card's medical data, starting with the most recent author. Organizations that the
 * patient has excluded are asked last.
 */
public final class ClaimCitationCollector {
    private static final Set<DisclosableField> FIELDS =
            RequiredCitationFinder.FIELDS.stream().map(DisclosableField::of).collect(Collectors.toUnmodifiableSet());

    private final LocalMember self;
    private final StoreExecutor store;
    private final Optional<RemoteCitationClient> remote;

    private ClaimCitationCollector(LocalMember self, StoreExecutor store, Optional<RemoteCitationClient> remote) {
        this.self = self;
        this.store = store;
        this.remote = remote;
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
                self, store, outbound.map(context -> new RemoteCitationClient(vertx, context, scope)));
    }

    /**
     * Completes a submitted claim with proof that each billed clinical entry was committed. The proofs may have to be
     * requested from other organizations. These requests are skipped if this organization is not allowed to write
     * claims, because the submission will be rejected anyway.
     *
     * @param purpose the caller's stated purpose of use, which the other organizations record in their audit logs
     */
    public Future<Submission> complete(Submission submission, Optional<String> purpose) {
        boolean needsRemote = !self.reads(Section.MEDICAL);
        boolean mayAsk = remote.isPresent() && self.writes(Section.BILLING);
        if (submission.section() != Section.BILLING || (needsRemote && !mayAsk)) {
            return Future.succeededFuture(submission);
        }
        return store.compute(() -> uncited(submission)).compose(uncited -> {
            if (uncited.isEmpty()) {
                return Future.succeededFuture(submission);
            }
            return needsRemote
                    ? store.read(session -> authors(session, submission.card()))
                            .compose(authors -> ask(submission, uncited, authors, purpose))
                            .compose(citing ->
                                    store.read(session -> new ClaimCardAndReferenceCorrector(session).complete(citing)))
                    : store.read(session ->
                            submission.withCitations(citeLocally(session, submission.card(), uncited.keySet())));
        });
    }

    /**
     * Returns the patient's visits that match a billing query. Asks the organizations that wrote the card's medical
     * data, one by one, and returns the first successful response.
     */
    public Future<List<BillableVisit>> visits(CardId card, BillableVisitQuery query, Optional<String> purpose) {
        return store.read(session -> authors(session, card)).compose(authors -> {
            Future<List<BillableVisit>> found = Future.failedFuture(
                    "none of the organizations that can read the visits has an address in the setting"
                            + " 'auth.outbound.services'");
            for (OrganizationId author : authors) {
                if (remote.filter(client -> client.hasEndpoint(author)).isPresent()) {
                    found = found.recover(failure -> remote.orElseThrow().visits(author, card, query, purpose));
                }
            }
            return found.recover(failure -> Future.failedFuture(new ProblemException(
                            503,
                            "citation-missing",
                            "Visit search failed",
                            "Cannot search other organizations for the billed visit: %s. Try again."
                                    .formatted(failure.getMessage()))
                    .asRetryable()));
        });
    }

    /**
     * Builds a citation (proof that an entry was committed) for each referenced entry, using the local database.
     * Uncommitted entries and restricted entries are skipped. The claim's reviewers decide whether to accept a claim
     * that lacks some citations.
     */
    private List<Citation> citeLocally(SqlSession session, CardId card, Set<FhirReference> references) {
        EntryTable entries = new EntryTable(session);
        CitationProofIssuer service = new CitationProofIssuer(self, session, new CitedContentCache());
        PeerDisclosurePolicy disclosure =
                new PeerDisclosurePolicy(self, session, WallClock.system().instant());
        return references.stream()
                .flatMap(reference -> entries.current(card, reference.type(), reference.id()).stream())
                .filter(entry -> entry.section() == Section.MEDICAL && disclosure.mayDisclose(entry))
                .map(entry -> service.cite(card, self.id(), entry.change(), entry.position(), FIELDS))
                .toList();
    }

    /**
     * A claim's reference to a clinical entry.
     *
     * @param pointer the JSON pointer to the first occurrence of the reference
     * @param visits the Encounters for which the entry may be billed, the most likely one first
     */
    private record CareReference(String pointer, List<FhirReference> visits) {
        /** Returns whether the claim only mentions the entry in support, so that reviewers may accept it uncited. */
        boolean isSupporting() {
            return pointer.contains("/diagnosis/") || pointer.contains("/supportingInfo/");
        }
    }

    /**
     * Finds the clinical entries that the submitted claims reference without including a proof. The result maps each
     * such reference to its location in the claim and to the Encounter being billed.
     */
    private static Map<FhirReference, CareReference> uncited(Submission submission) {
        Map<FhirReference, CareReference> uncited = new LinkedHashMap<>();
        for (int index = 0; index < submission.entries().size(); index++) {
            String pointer = "/entries/" + index;
            JsonNode claim = submission.entries().get(index).resource();
            RequiredCitationFinder.requiredBy(claim)
                    .filter(found -> !submission.cites(found.reference()))
                    .forEach(found -> uncited.putIfAbsent(
                            found.reference(),
                            new CareReference(
                                    pointer + found.pointer(), ClaimedCareEncounterResolver.of(claim, found))));
        }
        return uncited;
    }

    private List<OrganizationId> authors(SqlSession session, CardId card) {
        List<Header> headers = new ArrayList<>(new CommittedChangeTable(session)
                .ofCard(card).stream().map(change -> change.evidence().header()).toList());
        Collections.reverse(headers);
        Set<OrganizationId> authors = headers.stream()
                .filter(header -> header.section() == Section.MEDICAL)
                .map(Header::author)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        Parties parties = new CardTable(session).expectedParties(card).orElse(Parties.ALL);
        self.document().organizations().stream()
                .map(organization -> organization.id())
                .filter(id ->
                        self.epoch().isParty(parties, id) && self.document().reads(id, Section.MEDICAL))
                .forEach(authors::add);
        // An excluded organization has locked its copy, so it would deny that the entries of other authors exist.
        CardRestrictions restrictions =
                CardRestrictions.committed(session, card, WallClock.system().instant());
        return authors.stream()
                .sorted(Comparator.comparing(restrictions::excludes))
                .toList();
    }

    private Future<Submission> ask(
            Submission submission,
            Map<FhirReference, CareReference> uncited,
            List<OrganizationId> authors,
            Optional<String> purpose) {
        RemoteCitationClient client = remote.orElseThrow();
        List<OrganizationId> known =
                authors.stream().filter(client::hasEndpoint).toList();
        List<Future<Optional<Citation>>> citations = new ArrayList<>();
        uncited.forEach((reference, care) -> {
            Function<Optional<FhirReference>, Query> query =
                    visit -> new Query(submission.card(), reference, visit, purpose);
            citations.add(askForEachVisit(known, care.visits().iterator(), query)
                    .map(response -> citation(reference, care, response)));
        });
        return Future.all(citations)
                .map(all -> submission.withCitations(citations.stream()
                        .flatMap(each -> each.result().stream())
                        .toList()));
    }

    /**
     * Returns the citation in a response. Returns empty for a supporting entry of another visit, such as an earlier
     * diagnosis. The claim is then submitted without that citation, and its reviewers report the gap.
     *
     * @throws ProblemException if the claim cannot be submitted without the citation
     */
    private static Optional<Citation> citation(
            FhirReference reference, CareReference care, Optional<CitationResponse> response) {
        Optional<Citation> citation = response.flatMap(CitationResponse::citation);
        if (citation.isEmpty()
                && !(care.isSupporting()
                        && response.filter(CitationResponse::outsideVisit).isPresent())) {
            throw problem(reference, care.pointer(), response).exception();
        }
        return citation;
    }

    /**
     * Requests proof that a clinical entry was committed. If an organization is unavailable, tries the next
     * organization. Returns the last failure if all organizations are unavailable.
     */
    private Future<Optional<CitationResponse>> ask(
            Iterator<OrganizationId> remaining, Query query, Optional<CitationResponse> last) {
        return remaining.hasNext() && last.map(CitationResponse::unavailable).orElse(true)
                ? remote.orElseThrow()
                        .ask(remaining.next(), query)
                        .compose(response -> ask(remaining, query, Optional.of(response)))
                : Future.succeededFuture(last);
    }

    /** Names one visit of the claim after another, until the hospital confirms that the entry belongs to it. */
    private Future<Optional<CitationResponse>> askForEachVisit(
            List<OrganizationId> authors,
            Iterator<FhirReference> visits,
            Function<Optional<FhirReference>, Query> query) {
        Optional<FhirReference> visit = visits.hasNext() ? Optional.of(visits.next()) : Optional.empty();
        return ask(authors.iterator(), query.apply(visit), Optional.empty())
                .compose(response -> visits.hasNext()
                                && response.filter(CitationResponse::outsideVisit)
                                        .isPresent()
                        ? askForEachVisit(authors, visits, query)
                        : Future.succeededFuture(response));
    }

    private static Problem problem(FhirReference reference, String pointer, Optional<CitationResponse> response) {
        boolean unavailable = response.map(CitationResponse::unavailable).orElse(false);
        String cause = response.map(answer -> "the request to " + answer.by() + " failed (" + answer.cause() + ")")
                .orElse("none of the organizations that can read the entry has an address in the setting"
                        + " 'auth.outbound.services'");
        Problem problem = Problem.of(
                        unavailable ? 503 : 409,
                        "citation-missing",
                        "Missing proof of the billed care",
                        ("Cannot obtain proof of the billed care that is referenced at %s: %s. Try again, or"
                                        + " supply the proof in the 'citations' field.")
                                .formatted(pointer, cause))
                .with(Map.of("reference", reference.text()));
        return unavailable ? problem.asRetryable() : problem;
    }
}
