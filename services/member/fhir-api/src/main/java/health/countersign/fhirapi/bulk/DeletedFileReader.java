package health.countersign.fhirapi.bulk;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.fhirapi.group.GroupCardFinder;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.store.bulk.CardAccessChangeTable;
import health.countersign.store.bulk.ExportJob;
import health.countersign.store.bulk.ExportJobTable;
import health.countersign.store.bulk.RemovedResourceLog;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardResourceStreams;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.LockedCardFinder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Produces the {@code deleted} file of a job in chunks (Bulk Data 2.0.0, 2.4.3.4). Each line is a transaction Bundle
 * that deletes resources of one card which have been erased, withheld or locked since the job's {@code _since}.
 */
final class DeletedFileReader {
    /** The resource type of the file. */
    static final String TYPE = "Bundle";

    private static final int MAX_CARDS = 50;
    private static final int MAX_ENTRIES = 500;

    private final ExportJob job;
    private final ExportRequest request;

    /** The locked cards and the cards of the exported Group. Both are looked up for the first chunk. */
    private final NavigableSet<String> locked = new TreeSet<>();

    private final Set<String> members = new HashSet<>();
    private String lastCard = "";

    DeletedFileReader(ExportJob job) {
        this.job = job;
        this.request = ExportRequest.of(job);
    }

    /** Reads the next chunk, which can be empty. Throws a 404 problem if the job has been deleted. */
    ExportFileReader.Chunk next(SqlSession session, ExportClient client) {
        if (!new ExportJobTable(session).exists(job.id())) {
            throw ExportService.unknownJob();
        }
        ExportSelection selection = new ExportSelection(session, client, job);
        List<CardId> cards = nextCards(selection.access());
        StringBuilder lines = new StringBuilder();
        Set<CardId> listed = new LinkedHashSet<>();
        int entries = 0;
        for (int i = 0; i < cards.size() && entries < MAX_ENTRIES; i++) {
            CardId card = cards.get(i);
            lastCard = card.value();
            List<String> references = Stream.concat(removed(selection, card), newlyLocked(selection, card))
                    .distinct()
                    .toList();
            for (int from = 0; from < references.size(); from += MAX_ENTRIES) {
                lines.append(bundle(references.subList(from, Math.min(references.size(), from + MAX_ENTRIES))));
                listed.add(card);
            }
            entries += references.size();
        }
        listed.removeIf(CardId::isDirectory);
        return new ExportFileReader.Chunk(
                Bytes.of(lines.toString().getBytes(StandardCharsets.UTF_8)), listed, cards.isEmpty());
    }

    private List<CardId> nextCards(ResourceAccessPolicy access) {
        SqlSession session = access.session();
        if (lastCard.isEmpty()) {
            new LockedCardFinder(session, access.caller().organization(), access.now())
                    .all()
                    .forEach(card -> locked.add(card.value()));
            request.group()
                    .ifPresent(id -> members.addAll(new GroupCardFinder(session)
                            .cards(id, ExportRequest.BEGINNING, job.started())
                            .keySet()));
        }
        Stream<String> withRemovals = new RemovedResourceLog(session)
                .cards(request.since(), lastCard, MAX_CARDS).stream().map(CardId::value);
        return Stream.concat(
                        withRemovals, locked.tailSet(lastCard, false).stream().limit(MAX_CARDS))
                .distinct()
                .sorted()
                .limit(MAX_CARDS)
                .map(CardId::new)
                .toList();
    }

    /** Returns the erased and withheld resources. An id that the export delivers again must not be deleted. */
    private Stream<String> removed(ExportSelection selection, CardId card) {
        SqlSession session = selection.access().session();
        return new RemovedResourceLog(session)
                .of(card, request.since()).stream()
                        .filter(removed -> isCovered(card, removed.groups()))
                        .filter(removed -> selection.isRequested(removed.type(), card, removed.categories()))
                        .filter(removed -> new ResourceRepository(session)
                                .find(removed.type(), removed.name())
                                .filter(current ->
                                        selection.isReadable(current) && !selection.isTreatmentOnly(current.card()))
                                .isEmpty())
                        .map(removed -> removed.type() + "/" + removed.name());
    }

    /** Returns the resources that a new lock hides. The end of an emergency is not recorded, so it is always new. */
    private Stream<String> newlyLocked(ExportSelection selection, CardId card) {
        ResourceAccessPolicy access = selection.access();
        boolean isNew = access.lock(card)
                .filter(cause -> cause == LockedCardFinder.Cause.EMERGENCY_ENDED || selection.hasAccessChanged(card))
                .isPresent();
        if (!isNew
                || !isCovered(card, Set.of())
                || new CardAccessChangeTable(access.session()).wasNeverExportable(card)) {
            return Stream.empty();
        }
        return new CardResourceStreams(access.session())
                .all(card)
                .filter(resource -> selection.isRequested(resource.type(), card, resource.search()))
                .filter(resource -> request.matchesFilters(resource) && !access.isVisible(resource))
                .map(resource -> resource.type() + "/" + resource.name());
    }

    private boolean isCovered(CardId card, Set<String> formerGroups) {
        return request.group()
                .map(id -> members.contains(card.value()) || formerGroups.contains(id))
                .orElse(true);
    }

    private static String bundle(List<String> references) {
        ObjectNode bundle =
                JsonNodeFactory.instance.objectNode().put("resourceType", TYPE).put("type", "transaction");
        ArrayNode entries = bundle.putArray("entry");
        references.forEach(reference ->
                entries.addObject().putObject("request").put("method", "DELETE").put("url", reference));
        return bundle + "\n";
    }
}
