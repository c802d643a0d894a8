package health.countersign.member.citation;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.billing.BilledCare;
import health.countersign.member.billing.ConfidentialCare;
import health.countersign.member.billing.RestrictedCareBillingPolicy;
import health.countersign.member.billing.RestrictedCareFinder;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.Submission;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.Cancellation;
import health.countersign.rules.billing.UniquenessKeyBuilder;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the entries of a submission that state restricted facts of the patient. It compares them with the restricted
 * entries that this organization holds, and asks the authors of the other restricted entries. An author that must not
 * or cannot answer leaves a doubt, which makes a new claim confidential. An instance serves one request.
 */
final class ClaimConfidentialityAssessor {
    private final LocalMember self;
    private final StoreExecutor store;
    private final Peers peers;
    private final Cancellation cancellation;
    private final Instant now;

    /** The answers so far. A Bundle whose entries have different readers is submitted again in smaller parts. */
    private final Map<Question, List<ConfidentialCare>> answers = new HashMap<>();

    /** Sends a question to another organization. */
    @FunctionalInterface
    interface Peers {
        /** Returns empty if the organization will not answer. The future fails if it is only unavailable. */
        Future<Optional<List<Optional<ConfidentialCare>>>> ask(OrganizationId author, CardId card, ClaimCheck check);
    }

    private record Question(CardId card, ClaimedFacts facts) {}

    /**
     * An author of restricted entries that this organization cannot read.
     *
     * @param card the card for which this organization is the author's billing office, if any
     */
    private record Author(OrganizationId id, Confidentiality level, Optional<CardId> card) {}

    private record LocalResult(List<List<Optional<ConfidentialCare>>> matches, List<Author> others) {}

    ClaimConfidentialityAssessor(
            LocalMember self, StoreExecutor store, Peers peers, Cancellation cancellation, Instant now) {
        this.self = self;
        this.store = store;
        this.peers = peers;
        this.cancellation = cancellation;
        this.now = now;
    }

    /**
     * Returns the submission with its confidential entries marked.
     *
     * @param announced the organizations that have reported restricted entries, whose headers may not be here yet
     * @param committed see {@link ClaimCheck#committed}
     */
    Future<Submission> assess(Submission submission, Set<OrganizationId> announced, boolean committed) {
        CardId card = submission.card();
        return store.compute(() ->
                        submission.resources().stream().map(ClaimedFacts::in).toList())
                .compose(facts -> {
                    List<ClaimedFacts> open = facts.stream()
                            .flatMap(Optional::stream)
                            .filter(each -> !answers.containsKey(new Question(card, each)))
                            .distinct()
                            .toList();
                    Future<?> answered = open.isEmpty()
                            ? Future.succeededFuture()
                            : answer(card, new ClaimCheck(open, committed), announced);
                    return answered.map(done -> mark(submission, facts));
                });
    }

    private Future<?> answer(CardId card, ClaimCheck check, Set<OrganizationId> announced) {
        return store.read(session -> matchLocally(session, card, check, announced))
                .compose(local -> SequentialFutures.map(local.others(), author -> ask(author, check))
                        .map(remote -> Stream.concat(local.matches().stream(), remote.stream())
                                .toList()))
                .onSuccess(results -> IntStream.range(0, check.claims().size())
                        .forEach(index -> answers.put(
                                new Question(card, check.claims().get(index)),
                                results.stream()
                                        .flatMap(result -> result.get(index).stream())
                                        .toList())));
    }

    private LocalResult matchLocally(SqlSession session, CardId card, ClaimCheck check, Set<OrganizationId> announced) {
        Map<ChangeId, Header> held = new HashMap<>();
        Map<OrganizationId, List<Header>> withheld = new TreeMap<>();
        announced.forEach(author -> withheld.put(author, new ArrayList<>()));
        new RestrictedCareFinder(session).of(card).forEach((change, header) -> {
            if (new EntryTable(session).contains(change)) {
                held.put(change, header);
            } else {
                withheld.computeIfAbsent(header.author(), author -> new ArrayList<>())
                        .add(header);
            }
        });
        return new LocalResult(
                List.of(new RestrictedFactMatcher(session, held).match(check)),
                withheld.entrySet().stream()
                        .map(each -> author(session, card, each.getKey(), each.getValue()))
                        .toList());
    }

    private Author author(SqlSession session, CardId card, OrganizationId id, List<Header> changes) {
        Confidentiality level = RestrictedCareFinder.highestLevel(changes).orElse(Confidentiality.RESTRICTED);
        RestrictedCareBillingPolicy offices = new RestrictedCareBillingPolicy(self, session, now);
        return new Author(
                id,
                level,
                Stream.concat(Stream.of(card), changes.stream().map(Header::card))
                        .distinct()
                        .filter(shared -> session.site().isEmpty()
                                && self.shares(session, shared, id)
                                && offices.officesOf(id, shared, level).contains(self.id()))
                        .findFirst());
    }

    private Future<List<Optional<ConfidentialCare>>> ask(Author author, ClaimCheck check) {
        List<Optional<ConfidentialCare>> doubt = Collections.nCopies(
                check.claims().size(),
                check.committed()
                        ? Optional.empty()
                        : Optional.of(new ConfidentialCare(author.level(), Set.of(), false)));
        if (author.card().isEmpty()) {
            return Future.succeededFuture(doubt);
        }
        // Nobody waits for the check of a committed claim, so that check is repeated instead.
        return peers.ask(author.id(), author.card().orElseThrow(), check)
                .map(results -> results.orElse(doubt))
                .recover(failure -> check.committed() || cancellation.isCancelled()
                        ? Future.failedFuture(failure)
                        : Future.succeededFuture(doubt));
    }

    private Submission mark(Submission submission, List<Optional<ClaimedFacts>> facts) {
        Map<String, ConfidentialCare> confidential = new HashMap<>();
        for (int index = 0; index < facts.size(); index++) {
            List<ConfidentialCare> findings = facts.get(index)
                    .map(each -> answers.get(new Question(submission.card(), each)))
                    .orElse(List.of());
            Set<OrganizationId> treating = hasKnownProvider(submission, index) ? Set.of() : likelyProvider(findings);
            String name = submission.entries().get(index).name();
            findings.stream()
                    .reduce(ConfidentialCare::merge)
                    .ifPresent(care -> confidential.put(name, care.withReaders(treating)));
        }
        return submission.withCare(new BilledCare(submission.citations(), confidential));
    }

    private boolean hasKnownProvider(Submission submission, int index) {
        JsonNode resource = submission.resources().get(index);
        return self.reads(Section.MEDICAL)
                || (submission.entries().get(index).type().equals("Claim")
                        && !UniquenessKeyBuilder.of(resource, FhirReference::type)
                                .isEmpty());
    }

    /** Without a cited visit, the treating organization is the only one whose restricted entries match best. */
    private static Set<OrganizationId> likelyProvider(List<ConfidentialCare> findings) {
        boolean certain = findings.stream().anyMatch(ConfidentialCare::certain);
        List<ConfidentialCare> best = findings.stream()
                .filter(finding -> finding.certain() == certain)
                .toList();
        return best.size() == 1 ? best.get(0).readers() : Set.of();
    }
}
