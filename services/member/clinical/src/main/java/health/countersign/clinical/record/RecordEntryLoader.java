package health.countersign.clinical.record;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.reading.ReadingContext;
import health.countersign.chart.reconcile.Reconciler;
import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.domain.BoundedMap;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Participant;
import health.countersign.fhirapi.response.FhirResourceRenderer;
import health.countersign.fhirapi.search.MedicalRecordReader;
import health.countersign.member.access.EntryAuthorFinder;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ObservationSeriesIndex;
import health.countersign.store.entry.ResourceRepository;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Loads the entries of a person's linked cards for a {@link Reconciler}. Each resource type is loaded once, when it is
 * first needed. Outdated and overruled Observations are not loaded.
 */
public final class RecordEntryLoader {
    public static final String OBSERVATION = "Observation";

    private static final int MAX_DECODED = 64;

    private final MedicalRecordReader record;
    private final Predicate<CurrentResourceVersion> isAllowed;
    private final ReadingContext context;
    private final FhirResourceRenderer renderer;
    private final Map<String, List<RecordEntry<CurrentResourceVersion>>> byType = new HashMap<>();
    private final Map<String, Optional<JsonNode>> targets = new HashMap<>();
    private final Map<Map.Entry<CardId, String>, EntryAuthorFinder> authorFinders = new HashMap<>();

    /** The ids of the loaded entries that have no author finder yet, by card. One query serves them all. */
    private final Map<CardId, Set<String>> unattributed = new HashMap<>();

    /** The results that were decoded last. A window of a flowsheet passes over the same ones several times. */
    private final Map<CurrentResourceVersion.Version, RecordEntry<CurrentResourceVersion>> decoded =
            BoundedMap.lru(MAX_DECODED);

    private final Reconciler<CurrentResourceVersion> reconciler;

    /** It is opened when it is first needed, which takes a query for each series. */
    private ResultLoader results;

    /**
     * Creates the loader for one request.
     *
     * @param isAllowed selects the entries that are loaded, and those to which references resolve
     * @param isOnePerson false if the linked cards contradict each other
     */
    public RecordEntryLoader(
            MedicalRecordReader record,
            Predicate<CurrentResourceVersion> isAllowed,
            ReadingContext context,
            boolean isOnePerson) {
        this.record = record;
        this.isAllowed = isAllowed;
        this.context = context;
        this.renderer =
                new FhirResourceRenderer(record.resources(), record.access().now());
        this.reconciler = new Reconciler<>(
                this::entriesOf, isOnePerson, context.zone(), new ReadableVersionLoader(record.access()));
    }

    /** Returns the reconciled entries of {@link #entriesOf}. */
    public Reconciler<CurrentResourceVersion> reconciler() {
        return reconciler;
    }

    /**
     * Returns the allowed committed entries of a resource type. Of the Observations, it returns only those that decide
     * the latest results and the alerts.
     */
    public List<RecordEntry<CurrentResourceVersion>> entriesOf(String type) {
        // Loading the results can load other types, which computeIfAbsent does not allow.
        if (!byType.containsKey(type)) {
            byType.put(type, type.equals(OBSERVATION) ? results().current(reconciler) : loadAll(type));
        }
        return byType.get(type);
    }

    /** Returns allowed Observations that include the newest {@code count} of each test. */
    public List<RecordEntry<CurrentResourceVersion>> newestResults(int count) {
        return results().newest(count);
    }

    /**
     * Returns the latest results of each wanted test, and those of its newest times before an instant.
     *
     * @param isWanted tests the {@linkplain Reconciler#testOf key of a test}
     */
    public List<ResultWindow> resultWindows(Predicate<String> isWanted, Optional<Instant> before, int times) {
        return results().byTest(reconciler).entrySet().stream()
                .filter(test -> isWanted.test(test.getKey()))
                .map(test -> ResultWindow.of(test.getKey(), test.getValue(), before, times))
                .toList();
    }

    private ResultLoader results() {
        if (results == null) {
            results = new ResultLoader(record, this);
        }
        return results;
    }

    boolean isAllowed(CurrentResourceVersion entry) {
        return isAllowed.test(entry);
    }

    private List<RecordEntry<CurrentResourceVersion>> loadAll(String type) {
        Map<CardId, Map<CurrentResourceVersion.Version, ResourceRepository.Content>> contents = new HashMap<>();
        return record.find(type).stream()
                .filter(isAllowed)
                .map(entry -> toEntry(
                        entry,
                        contents.computeIfAbsent(
                                        entry.card(), card -> record.resources().contents(card, type))
                                .get(entry.version())))
                .toList();
    }

    /** Loads one version of an entry, without checking that it is allowed. */
    public RecordEntry<CurrentResourceVersion> load(CurrentResourceVersion entry) {
        return toEntry(entry, record.resources().content(entry));
    }

    RecordEntry<CurrentResourceVersion> load(ObservationSeriesIndex.Row row) {
        return decoded.computeIfAbsent(
                row.entry().version(), _ -> toEntry(row.entry(), row.content().get()));
    }

    private RecordEntry<CurrentResourceVersion> toEntry(
            CurrentResourceVersion entry, ResourceRepository.Content content) {
        ReadingContext onCard = context.withResolver(
                reference -> resolve(entry.card(), reference.path("reference").asText()));
        unattributed.computeIfAbsent(entry.card(), any -> new HashSet<>()).add(entry.id());
        ChangeId change = content.change();
        Participant author = content.writtenBy();
        return new RecordEntry<>(entry, entry.card().toString(), change.hex(), author.value(), content.tree(), onCard)
                .withAuthors(() -> authorsOf(entry, change, author));
    }

    private List<String> authorsOf(CurrentResourceVersion entry, ChangeId change, Participant author) {
        Map.Entry<CardId, String> key = Map.entry(entry.card(), entry.id());
        if (!authorFinders.containsKey(key)) {
            List<String> ids = List.copyOf(unattributed.remove(entry.card()));
            EntryAuthorFinder finder = new EntryAuthorFinder(record.access(), entry.card(), ids);
            ids.forEach(id -> authorFinders.put(Map.entry(entry.card(), id), finder));
        }
        return authorFinders.get(key).authorsOf(entry.type(), entry.id(), change, author).stream()
                .map(Participant::value)
                .toList();
    }

    /** Resolves a reference on a card, but only to an allowed entry, because readings show the target's name. */
    public Optional<JsonNode> resolve(CardId card, String reference) {
        return targets.computeIfAbsent(
                card + " " + reference, any -> find(card, reference).map(record.resources()::tree));
    }

    Optional<CurrentResourceVersion> find(CardId card, String reference) {
        return renderer.links(card).find(reference).filter(isAllowed);
    }
}
