package health.countersign.fhirapi.bulk;

import health.countersign.domain.CardId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhirapi.group.GroupCardFinder;
import health.countersign.fhirapi.search.SearchWarning;
import health.countersign.fhirapi.search.SearchWarningFinder;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.Cancellation;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.store.bulk.ExportJob;
import health.countersign.store.bulk.ExportJobTable;
import health.countersign.store.bulk.ExportJobTable.ExportedCard;
import health.countersign.store.bulk.RemovedResourceLog;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardResourceScanner;
import health.countersign.store.entry.CardResourceStreams;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.DirectoryRepository;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Finds the cards, resource types and warnings of one export job. The work is divided into short steps, each with its
 * own snapshot, so that a large export does not hold up other requests. Running it twice for a job is harmless.
 */
final class ExportPlanner {
    private static final int MAX_CARDS_PER_STEP = 100;
    private static final int MAX_RESOURCES_PER_STEP = 5_000;

    private final StoreExecutor store;
    private final ExportClient client;
    private final ExportJob job;
    private final ExportRequest request;
    private final boolean addsProviders;
    private final Set<String> types = new HashSet<>();
    private final Set<String> providers = new HashSet<>();

    /** For the export of a Group, the earliest arrival time to export from each member's cards, by card id. */
    private NavigableMap<String, Long> members = new TreeMap<>();

    private String lastCard = "";
    private boolean hasCardWarnings;
    private boolean hasDeletions;
    private boolean hasDirectoryChanges;
    private int treatmentOnlyCards;
    private int examined;

    /**
     * The result of examining some cards.
     *
     * @param lastCard the last examined card; empty if no card was left
     */
    private record Step(List<ExportedCard> found, Optional<CardId> lastCard, int treatmentOnlyCards) {}

    ExportPlanner(StoreExecutor store, ExportClient client, ExportJob job) {
        this.store = store;
        this.client = client;
        this.job = job;
        this.request = ExportRequest.of(job);
        this.addsProviders =
                !request.isSystemLevel() && job.kickOff().types().stream().anyMatch(DirectoryContentPolicy::allowsType);
    }

    /** Stores the job's cards and then its plan. Fails with 404 if the job or its Group has been deleted. */
    Future<Void> run() {
        return store.check(this::prepare)
                .compose(v ->
                        SequentialFutures.repeat(() -> store.readWithoutRefusal(Cancellation.NEVER, this::nextCards)
                                .compose(this::complete)))
                .compose(v -> store.read(this::directories))
                .compose(this::save)
                .compose(v -> findDeletions())
                .compose(v -> store.read(this::plan))
                .compose(plan -> store.update(session -> new ExportJobTable(session).complete(job.id(), plan.json())));
    }

    private void prepare(SqlSession session) {
        // A token with fewer scopes than at the kick-off would silently remove types from the manifest.
        job.kickOff().types().forEach(client.access(session)::require);
        request.group()
                .ifPresent(id -> members = new GroupCardFinder(session).cards(id, request.since(), job.started()));
        hasDirectoryChanges = new DirectoryRepository(new ResourceRepository(session))
                .cards().stream().anyMatch(card -> new CardResourceScanner(session).hasChanged(card, request.since()));
    }

    /** Reads the {@code deleted} file up to its first line, to find out whether the manifest must list it. */
    private Future<Void> findDeletions() {
        if (request.since() == ExportRequest.BEGINNING) {
            return Future.succeededFuture();
        }
        DeletedFileReader reader = new DeletedFileReader(job);
        return SequentialFutures.repeat(() -> store.read(session -> reader.next(session, client))
                .map(chunk -> {
                    hasDeletions = chunk.ndjson().array().length > 0;
                    return !hasDeletions && !chunk.isLast();
                }));
    }

    private Future<Void> save(List<ExportedCard> cards) {
        return store.update(session -> {
            ExportJobTable jobs = new ExportJobTable(session);
            if (!jobs.exists(job.id())) {
                throw ExportService.unknownJob();
            }
            jobs.addCards(job.id(), cards);
        });
    }

    /** Stores the result of a step, and returns whether another step follows. */
    private Future<Boolean> complete(Step step) {
        treatmentOnlyCards += step.treatmentOnlyCards();
        step.lastCard().ifPresent(card -> lastCard = card.value());
        return save(step.found()).map(step.lastCard().isPresent());
    }

    /** Examines the next cards. A large card can cause a repetition, so this method only adds to sets and flags. */
    private Step nextCards(SqlSession session) {
        List<CardId> candidates = request.group().isPresent()
                ? members.tailMap(lastCard, false).keySet().stream()
                        .limit(MAX_CARDS_PER_STEP)
                        .map(CardId::new)
                        .toList()
                : new CardResourceScanner(session).cards(lastCard, MAX_CARDS_PER_STEP);
        ExportSelection selection = new ExportSelection(session, client, job);
        List<ExportedCard> found = new ArrayList<>();
        Optional<CardId> last = Optional.empty();
        int treatmentOnly = 0;
        examined = 0;
        for (int i = 0; i < candidates.size() && examined < MAX_RESOURCES_PER_STEP; i++) {
            CardId card = candidates.get(i);
            last = Optional.of(card);
            if (selection.isTreatmentOnly(card)) {
                treatmentOnly += selection.access().lists(card) ? 1 : 0;
            } else if (request.isSystemLevel() || !card.isDirectory()) {
                long since = selection.hasAccessChanged(card)
                        ? ExportRequest.BEGINNING
                        : members.getOrDefault(card.value(), request.since());
                examine(selection, card, since).ifPresent(found::add);
            }
        }
        return new Step(found, last, treatmentOnly);
    }

    /** Returns the job's row for a card, or empty if the card has neither resources nor warnings to deliver. */
    private Optional<ExportedCard> examine(ExportSelection selection, CardId card, long since) {
        ResourceAccessPolicy access = selection.access();
        if (!access.lists(card)) {
            return Optional.empty();
        }
        boolean hasResources = false;
        boolean lacksFiles = false;
        Iterator<CurrentResourceVersion> changed = new CardResourceStreams(access.session())
                .changedSince(card, since)
                .iterator();
        Set<Version> incomplete =
                changed.hasNext() ? new CardResourceScanner(access.session()).withMissingFiles(card) : Set.of();
        while (changed.hasNext()) {
            CurrentResourceVersion resource = changed.next();
            examined++;
            if (selection.includes(resource)) {
                types.add(resource.type());
                hasResources = true;
                lacksFiles |= incomplete.contains(resource.version());
            }
        }
        if (addsProviders) {
            addProviders(selection, card, since);
        }
        Optional<String> warnings = ExportWarnings.outcome(warnings(access, card, lacksFiles));
        hasCardWarnings |= warnings.isPresent();
        return !hasResources && warnings.isEmpty()
                ? Optional.empty()
                : Optional.of(new ExportedCard(card, since, warnings, false));
    }

    /**
     * Adds the directory entries that a card's changed resources name, because the client may never have received
     * them. If a provider of the card has itself changed, adds all of the card's providers.
     */
    private void addProviders(ExportSelection selection, CardId card, long since) {
        List<CurrentResourceVersion> named = providersOf(selection, card, since);
        if (hasDirectoryChanges && since != ExportRequest.BEGINNING) {
            List<CurrentResourceVersion> all = providersOf(selection, card, ExportRequest.BEGINNING);
            named = all.stream().anyMatch(provider -> provider.changed() >= since) ? all : named;
        }
        named.stream().filter(selection::includes).forEach(provider -> {
            types.add(provider.type());
            providers.add(provider.globalReference());
        });
    }

    private List<CurrentResourceVersion> providersOf(ExportSelection selection, CardId card, long since) {
        SqlSession session = selection.access().session();
        DirectoryRepository directories = new DirectoryRepository(new ResourceRepository(session));
        if (directories.cards().isEmpty()) {
            return List.of();
        }
        Set<FhirReference> references = new HashSet<>();
        new CardResourceStreams(session).withBodies(card, since).forEach(source -> {
            examined++;
            if (selection.isReadable(source.resource())) {
                DirectoryRepository.providerReferences(source.body()).forEach(references::add);
            }
        });
        return directories.resolve(references, selection::isReadable);
    }

    private List<SearchWarning> warnings(ResourceAccessPolicy access, CardId card, boolean lacksFiles) {
        List<SearchWarning> warnings = new ArrayList<>(
                warningFinder(access).ofExportedCard(card, job.kickOff().types()));
        if (lacksFiles) {
            warnings.add(ExportWarnings.attachmentMissing());
        }
        return List.copyOf(warnings);
    }

    /** Returns the directories as cards of the job, if it exports some of their entries with the patients. */
    private List<ExportedCard> directories(SqlSession session) {
        return providers.isEmpty()
                ? List.of()
                : new DirectoryRepository(new ResourceRepository(session))
                        .cards().stream()
                                .map(card -> new ExportedCard(card, ExportRequest.BEGINNING, Optional.empty(), false))
                                .toList();
    }

    private ExportPlan plan(SqlSession session) {
        List<SearchWarning> warnings = new ArrayList<>();
        if (request.group().isEmpty()) {
            warnings.addAll(warningFinder(client.access(session)).ofUnlistedPatients());
        }
        if (treatmentOnlyCards > 0) {
            warnings.add(ExportWarnings.treatmentOnly(treatmentOnlyCards));
        }
        if (request.since() != ExportRequest.BEGINNING && !knowsAllDeletions(session)) {
            warnings.add(ExportWarnings.deletionsIncomplete());
        }
        return new ExportPlan(types, providers, ExportWarnings.outcome(warnings), hasCardWarnings, hasDeletions);
    }

    private boolean knowsAllDeletions(SqlSession session) {
        long oldest = client.caller().requestTime().toEpochMilli() - RemovedResourceLog.RETENTION.toMillis();
        return client.hasOnlyCategoryLimits()
                && new RemovedResourceLog(session)
                        .started()
                        .filter(started -> request.since() >= Math.max(started, oldest))
                        .isPresent();
    }

    private SearchWarningFinder warningFinder(ResourceAccessPolicy access) {
        return new SearchWarningFinder(access.session(), access, client.visibility());
    }
}
