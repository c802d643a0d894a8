package health.countersign.fhirapi.bulk;

import health.countersign.domain.CardId;
import health.countersign.fhirapi.group.GroupCardFinder;
import health.countersign.fhirapi.search.SearchWarning;
import health.countersign.fhirapi.search.SearchWarningFinder;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.SequentialFutures;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.store.bulk.ExportJob;
import health.countersign.store.bulk.ExportJobTable;
import health.countersign.store.bulk.ExportJobTable.ExportedCard;
import health.countersign.store.bulk.RemovedResourceLog;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardResourceScanner;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.DirectoryRepository;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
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
    private boolean hasMoreCards = true;
    private boolean hasCardWarnings;
    private boolean hasDeletions;
    private boolean hasDirectoryChanges;
    private int treatmentOnlyCards;
    private int examined;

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
                .compose(v -> SequentialFutures.repeat(
                        () -> store.read(this::nextCards).compose(this::save).map(saved -> hasMoreCards)))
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

    private List<ExportedCard> nextCards(SqlSession session) {
        List<CardId> candidates = request.group().isPresent()
                ? members.tailMap(lastCard, false).keySet().stream()
                        .limit(MAX_CARDS_PER_STEP)
                        .map(CardId::new)
                        .toList()
                : new CardResourceScanner(session).cards(lastCard, MAX_CARDS_PER_STEP);
        ExportSelection selection = new ExportSelection(session, client, job);
        List<ExportedCard> found = new ArrayList<>();
        hasMoreCards = !candidates.isEmpty();
        examined = 0;
        for (int i = 0; i < candidates.size() && examined < MAX_RESOURCES_PER_STEP; i++) {
            CardId card = candidates.get(i);
            lastCard = card.value();
            if (selection.isTreatmentOnly(card)) {
                treatmentOnlyCards += selection.access().lists(card) ? 1 : 0;
            } else if (request.isSystemLevel() || !card.isDirectory()) {
                long since = selection.hasAccessChanged(card)
                        ? ExportRequest.BEGINNING
                        : members.getOrDefault(lastCard, request.since());
                examine(selection, card, since).ifPresent(found::add);
            }
        }
        return found;
    }

    /** Returns the job's row for a card, or empty if the card has neither resources nor warnings to deliver. */
    private Optional<ExportedCard> examine(ExportSelection selection, CardId card, long since) {
        SqlSession session = selection.access().session();
        List<CurrentResourceVersion> changed = new CardResourceScanner(session).changedSince(card, since);
        List<CurrentResourceVersion> included =
                changed.stream().filter(selection::includes).toList();
        examined += changed.size();
        included.forEach(resource -> types.add(resource.type()));
        if (addsProviders) {
            addProviders(selection, card, since, changed);
        }
        Optional<String> warnings = ExportWarnings.outcome(warnings(selection, card, included));
        hasCardWarnings |= warnings.isPresent();
        return included.isEmpty() && warnings.isEmpty()
                ? Optional.empty()
                : Optional.of(new ExportedCard(card, since, warnings, false));
    }

    /**
     * Adds the directory entries that a card's changed resources name, because the client may never have received
     * them. If a provider of the card has itself changed, adds all of the card's providers.
     */
    private void addProviders(
            ExportSelection selection, CardId card, long since, List<CurrentResourceVersion> changed) {
        List<CurrentResourceVersion> named = providersOf(selection, changed);
        if (hasDirectoryChanges && since != ExportRequest.BEGINNING) {
            List<CurrentResourceVersion> whole =
                    new ResourceRepository(selection.access().session()).ofCard(card);
            List<CurrentResourceVersion> all = providersOf(selection, whole);
            examined += whole.size();
            named = all.stream().anyMatch(provider -> provider.changed() >= since) ? all : named;
        }
        named.stream().filter(selection::includes).forEach(provider -> {
            types.add(provider.type());
            providers.add(provider.globalReference());
        });
    }

    private static List<CurrentResourceVersion> providersOf(
            ExportSelection selection, List<CurrentResourceVersion> sources) {
        ResourceRepository resources = new ResourceRepository(selection.access().session());
        return new DirectoryRepository(resources)
                .referencedBy(
                        sources.stream()
                                .filter(selection::isReadable)
                                .map(source -> resources.content(source).body()),
                        selection::isReadable);
    }

    private List<SearchWarning> warnings(
            ExportSelection selection, CardId card, List<CurrentResourceVersion> included) {
        ResourceAccessPolicy access = selection.access();
        if (!access.lists(card)) {
            return List.of();
        }
        List<SearchWarning> warnings = new ArrayList<>(
                warningFinder(access).ofExportedCard(card, job.kickOff().types()));
        Set<Version> incomplete =
                included.isEmpty() ? Set.of() : new CardResourceScanner(access.session()).withMissingFiles(card);
        if (included.stream().map(CurrentResourceVersion::version).anyMatch(incomplete::contains)) {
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
