package health.countersign.member.party;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.SiteCardTable;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the current {@link CoverageStatement}s of cards: their Coverages, and those that their Patients contain. */
public final class CoverageStatementReader {
    private static final String COVERAGE = "Coverage";

    private final Epoch epoch;
    private final ResourceRepository resources;
    private final RelationshipResolver resolver;

    public CoverageStatementReader(Epoch epoch, SqlSession session) {
        this.epoch = epoch;
        this.resources = new ResourceRepository(session);
        this.resolver = new RelationshipResolver(epoch, session);
    }

    public List<CoverageStatement> of(Collection<CardId> cards) {
        return cards.stream()
                .flatMap(card -> Stream.concat(
                        resources.ofCard(card, COVERAGE).stream().flatMap(this::stored),
                        resources.ofCard(card, "Patient").stream().flatMap(this::contained)))
                .toList();
    }

    private Stream<CoverageStatement> stored(CurrentResourceVersion entry) {
        ResourceRepository.Content content = resources.content(entry);
        JsonNode coverage = content.tree();
        OrganizationId author = content.author();
        Optional<OrganizationId> payor = payorOf(entry.card(), coverage, content.writtenBy());
        PayerAudience payers = new PayerAudience(epoch);
        boolean isDraft = coverage.path("status").asText().equals("draft");
        if (payers.isInsurer(author) && !isDraft && payor.stream().allMatch(author::equals)) {
            boolean isOwn = payor.isPresent() || payers.readsOnlyOwnClaims(author);
            return Stream.of(
                    new CoverageStatement(Optional.of(author).filter(_ -> isOwn), isOwn, coverage, heightOf(content)));
        }
        // A plan's draft presents nothing, so that no plan can add a plan.
        return isDraft && !payers.readsOnlyOwnClaims(author)
                ? Stream.of(new CoverageStatement(payor, false, coverage, heightOf(content)))
                : Stream.empty();
    }

    /** Every ADT message repeats the IN1 segments, so a statement dates from the first version that has it. */
    private Stream<CoverageStatement> contained(CurrentResourceVersion patient) {
        List<JsonNode> current = coverages(resources.tree(patient));
        List<ResourceRepository.Content> versions = current.isEmpty() ? List.of() : resources.versions(patient);
        return current.stream()
                .flatMap(coverage -> versions.stream()
                        .takeWhile(version ->
                                coverages(version.tree()).stream().anyMatch(earlier -> isSamePolicy(earlier, coverage)))
                        .reduce((_, older) -> older)
                        .map(first -> new CoverageStatement(
                                payorOf(patient.card(), coverage, first.writtenBy()), false, coverage, heightOf(first)))
                        .stream());
    }

    private static List<JsonNode> coverages(JsonNode patient) {
        return patient.path("contained")
                .valueStream()
                .filter(resource -> resource.path("resourceType").asText().equals(COVERAGE))
                .toList();
    }

    private static boolean isSamePolicy(JsonNode one, JsonNode other) {
        return Stream.of("payor", "subscriberId", "identifier", "period")
                .allMatch(element -> one.path(element).equals(other.path(element)));
    }

    /** An office need not have accepted a payer id that its provider has. */
    private Optional<OrganizationId> payorOf(CardId card, JsonNode coverage, Participant author) {
        return resolver.payorOf(card, coverage, author)
                .or(() -> new SiteCardTable(resources.session())
                        .opener(card)
                        .filter(provider -> resolver.billsFor(author, provider))
                        .flatMap(provider -> resolver.payorOf(card, coverage, provider)));
    }

    private long heightOf(ResourceRepository.Content version) {
        return new CommittedChangeTable(resources.session())
                .find(version.change())
                .orElseThrow()
                .position()
                .height();
    }
}
