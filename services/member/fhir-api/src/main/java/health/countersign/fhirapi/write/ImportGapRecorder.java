package health.countersign.fhirapi.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.fhirapi.plan.BundleRequest.Kind;
import health.countersign.fhirapi.write.RefusedEntryCardFinder.LocatedGap;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.importgap.ImportGapFactory;
import health.countersign.member.repeat.AttachmentTexts;
import health.countersign.member.repeat.LabelInheritance;
import health.countersign.member.repeat.ProposedEntry;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.ImportGap;
import health.countersign.store.entry.ImportGapTable;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Records the clinical entries of a batch that were not stored, so that the chart can say so. It also removes the gaps
 * whose entries a request has now stored.
 *
 * @param responses the response to each entry, by its index in the Bundle
 */
public record ImportGapRecorder(PlannedBundle bundle, Map<Integer, ObjectNode> responses) {
    /** The statuses of an entry that the caller may not write, or that is still undecided. */
    private static final Set<Integer> NOT_A_GAP = Set.of(401, 403, 429, 503, 504);

    private record Update(Map<CardId, List<ImportGap>> closed, Map<CardId, List<ImportGap>> opened) {}

    /**
     * Updates the gaps. A request that neither opens nor closes a gap causes no write.
     *
     * @param recordsRefusals false if the client reports its own gaps, as the gateway does
     */
    public Future<Void> record(StoreExecutor store, boolean recordsRefusals) {
        Caller caller = bundle.sender().caller();
        boolean isImport = recordsRefusals && bundle.request().kind() == Kind.BATCH && caller.isStaff();
        return store.read(session -> new Update(findClosed(session), isImport ? findOpened(session) : Map.of()))
                .compose(update -> update.closed().isEmpty() && update.opened().isEmpty()
                        ? Future.succeededFuture()
                        : store.update(session -> {
                            update.closed().forEach(new ImportGapTable(session)::remove);
                            update.opened().forEach(new ImportGapTable(session)::add);
                        }));
    }

    private Map<CardId, List<ImportGap>> findClosed(SqlSession session) {
        ImportGapTable table = new ImportGapTable(session);
        Map<CardId, List<ImportGap>> closed = new HashMap<>();
        if (table.isEmpty()) {
            return closed;
        }
        Map<CardId, List<Integer>> written = writes().filter(
                        index -> isStored(index) && plannedCard(index).isPresent())
                .collect(Collectors.groupingBy(index -> plannedCard(index).orElseThrow()));
        written.forEach((target, indexes) -> {
            for (CardId card : new LinkedCardFinder(session).of(target)) {
                List<ImportGap> matches = matching(table.all(card), indexes);
                if (!matches.isEmpty()) {
                    closed.computeIfAbsent(card, key -> new ArrayList<>()).addAll(matches);
                }
            }
        });
        return closed;
    }

    /** Returns the gaps that have the identity or the content of one of the given entries. */
    private List<ImportGap> matching(List<ImportGap> gaps, List<Integer> indexes) {
        if (gaps.isEmpty()) {
            return gaps;
        }
        Set<Digest> keys = indexes.stream()
                .flatMap(index -> ImportGapFactory.ofResource(
                        resource(index), bundle.entry(index).fullUrl())
                        .stream())
                .flatMap(stored -> Stream.of(stored.id(), stored.origin()))
                .collect(Collectors.toSet());
        return gaps.stream()
                .filter(gap -> keys.contains(gap.id()) || keys.contains(gap.origin()))
                .toList();
    }

    private Map<CardId, List<ImportGap>> findOpened(SqlSession session) {
        Map<CardId, List<ImportGap>> opened = new HashMap<>();
        List<Integer> refused = writes().filter(this::isRefused).toList();
        if (refused.isEmpty()) {
            return opened;
        }
        ResourceRepository resources = new ResourceRepository(session);
        ResourceAccessPolicy access =
                ResourceAccessPolicy.of(resources, bundle.sender().caller(), SmartScopeOperation.CREATE);
        RefusedEntryCardFinder cards = new RefusedEntryCardFinder(resources, bundle.sender());
        writes().filter(index -> bundle.entry(index).type().equals("Patient"))
                .forEach(index -> cards.addPatient(
                        bundle.entry(index),
                        responses.get(index).at("/response/location").asText()));
        Map<LocatedGap, ProposedEntry> located = new LinkedHashMap<>();
        for (int index : refused) {
            JsonNode resource = resource(index);
            ImportGapFactory.ofResource(resource, bundle.entry(index).fullUrl())
                    .flatMap(gap -> cards.locate(gap, resource, plannedCard(index)))
                    .filter(found -> access.allows(resource.path("resourceType").asText(), found.card()))
                    .ifPresent(found -> located.put(found, new ProposedEntry(found.card(), resource, false)));
        }
        Set<LocatedGap> restricted = findRestricted(session, located);
        located.keySet()
                .forEach(found -> opened.computeIfAbsent(found.card(), key -> new ArrayList<>())
                        .add(
                                restricted.contains(found)
                                        ? new ImportGap(
                                                found.gap().id(), found.gap().origin(), "", "", true)
                                        : found.gap()));
        return opened;
    }

    /** Guardians see the title of a gap, so an entry that may repeat a restricted fact gets none. */
    private Set<LocatedGap> findRestricted(SqlSession session, Map<LocatedGap, ProposedEntry> located) {
        LabelInheritance inheritance =
                new LabelInheritance(session, bundle.sender().caller(), new AttachmentTexts());
        boolean unknown = located.keySet().stream()
                .map(LocatedGap::card)
                .distinct()
                .map(new LinkedCardFinder(session)::of)
                .anyMatch(inheritance::awaitsRecovery);
        return unknown ? located.keySet() : inheritance.find(located).keySet();
    }

    private Stream<Integer> writes() {
        return IntStream.range(0, bundle.request().entries().size())
                .filter(index -> !bundle.entry(index).isRead() && responses.get(index) != null)
                .boxed();
    }

    private JsonNode resource(int index) {
        return bundle.entry(index).resource().flatMap(FhirJsonCodec::tryRead).orElse(MissingNode.getInstance());
    }

    private Optional<CardId> plannedCard(int index) {
        return bundle.plan().decisions().get(index).card();
    }

    private boolean isStored(int index) {
        return status(index) == 200 || status(index) == 201;
    }

    private boolean isRefused(int index) {
        return status(index) >= 400
                && !NOT_A_GAP.contains(status(index))
                && responses.get(index).at("/response/outcome").findValuesAsText("code").stream()
                        .noneMatch(code -> code.equals("under-way") || ImportGapFactory.ERASED_CODES.contains(code));
    }

    private int status(int index) {
        return Integer.parseInt(
                responses.get(index).at("/response/status").asText().substring(0, 3));
    }
}
