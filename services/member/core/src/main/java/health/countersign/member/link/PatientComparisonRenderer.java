package health.countersign.member.link;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SharingTerm;
import health.countersign.fhir.identity.PatientIdentityComparator;
import health.countersign.fhir.identity.PatientSimilarity;
import health.countersign.fhir.identity.PatientSimilarityScorer;
import health.countersign.member.profile.SiteDirectory;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardLink;
import health.countersign.store.entry.CardPatientReader;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.RemoteMatchTable;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.SiteCardTable;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Renders an item of the {@link PatientMatchReviewQueue} as JSON with the Patients of both cards, so that a user can
 * compare them.
 */
public record PatientComparisonRenderer(Epoch epoch, SqlSession session) {
    private record Comparison(CurrentResourceVersion first, CurrentResourceVersion second, PatientSimilarity match) {}

    public ObjectNode of(PatientMatchReviewQueue.Item item) {
        ObjectNode pair = JsonNodeFactory.instance.objectNode();
        pair.putArray("cards").add(item.card().value()).add(item.other().value());
        Optional<RemoteMatchTable.Row> remote = new RemoteMatchTable(session)
                .find(item.card(), item.other())
                .filter(row -> item.link().isEmpty() && described(row.other()).isEmpty());
        if (remote.isPresent()) {
            return withRemote(pair, remote.get());
        }
        Comparison best = compare(item);
        pair.put("kind", item.link().map(PatientComparisonRenderer::kind).orElse("possible-duplicate"));
        pair.put("score", best.match().score());
        item.link()
                .map(CardLink::conflicts)
                .orElseGet(() -> best.match().reasons())
                .forEach(pair.putArray("reasons")::add);
        pair.putArray("patients").add(patient(best.first())).add(patient(best.second()));
        item.link().stream()
                .flatMap(link -> link.authors().stream())
                .map(OrganizationId::value)
                .sorted()
                .forEach(pair.putArray("linkedBy")::add);
        return pair;
    }

    /** The other Patient is not known here. Its provider lets the staff ask the patient whether she has been there. */
    private ObjectNode withRemote(ObjectNode pair, RemoteMatchTable.Row row) {
        pair.put("kind", IdentityWarning.RECORD_ELSEWHERE.code())
                .put("score", row.match().score());
        row.match().reasons().forEach(pair.putArray("reasons")::add);
        described(row.card()).stream().limit(1).map(this::patient).forEach(pair.putArray("patients")::add);
        // The lookup has disclosed the card, although a site cannot read it.
        session.asSite(Optional.empty(), all -> new SiteCardTable(all).opener(row.other()))
                .ifPresent(provider -> {
                    pair.put("provider", provider.member().value());
                    provider.site().ifPresent(site -> pair.put("site", new SiteDirectory(session).nameOf(site)));
                });
        pair.putArray("linkedBy");
        return pair.put("needsConsent", epoch.sharing().equals(Optional.of(SharingTerm.CONSENT)));
    }

    private static String kind(CardLink link) {
        return link.state() == CardLink.State.CONTRADICTORY ? "contradictory-link" : "unconfirmed-link";
    }

    /**
     * Selects one Patient entry from each of two cards for a user to compare. For a possible duplicate, it selects the
     * most similar pair. For linked cards whose Patients conflict, it selects the least similar pair.
     */
    private Comparison compare(PatientMatchReviewQueue.Item item) {
        Comparator<Comparison> byScore =
                Comparator.comparingDouble(comparison -> comparison.match().score());
        List<CurrentResourceVersion> others = described(item.other());
        return described(item.card()).stream()
                .flatMap(first -> others.stream()
                        .map(second -> new Comparison(
                                first, second, PatientSimilarityScorer.compare(patient(first), patient(second)))))
                .max(item.link().isPresent() ? byScore.reversed() : byScore)
                .orElseThrow();
    }

    /**
     * Returns the card's Patient resources that have demographics, or all of its Patients if none has any. A Patient
     * can lack demographics if it exists only to link two cards or to record a user's decision about a suspected
     * duplicate.
     */
    private List<CurrentResourceVersion> described(CardId card) {
        List<CurrentResourceVersion> all = new ResourceRepository(session).ofCard(card, "Patient");
        List<CurrentResourceVersion> described = all.stream()
                .filter(patient -> !PatientIdentityComparator.isBlank(patient(patient)))
                .toList();
        return described.isEmpty() ? all : described;
    }

    private ObjectNode patient(CurrentResourceVersion patient) {
        ResourceRepository resources = new ResourceRepository(session);
        ObjectNode tree = ((ObjectNode) resources.tree(patient)).put("id", patient.name());
        return tree.setAll(new CardPatientReader(resources, patient.card()).description(patient));
    }
}
