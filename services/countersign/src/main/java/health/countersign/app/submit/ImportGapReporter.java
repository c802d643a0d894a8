package health.countersign.app.submit;

import health.countersign.app.records.SourceEntry;
import health.countersign.app.spill.MappedHashTable;
import health.countersign.app.spill.ScratchSpace;
import health.countersign.app.submit.EntryResult.State;
import health.countersign.client.Response;
import health.countersign.member.importgap.ImportGapFactory;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.entry.ImportGap;
import io.vertx.core.AsyncResult;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reports the clinical entries of an import that were not stored, so that the patients' charts can say so. The service
 * records most refusals itself, but it never sees a skipped entry, and does not know which file an entry came from.
 * Methods block.
 */
final class ImportGapReporter {
    private static final int MAX_BUFFERED = 500;
    private static final long SEVERAL_PATIENTS = -1;

    private final ResourceGraph graph;
    private final ImportReport report;
    private final BundleClient client;
    private final MappedHashTable patientsByFile;
    private final Map<String, List<ImportGap>> buffer = new LinkedHashMap<>();
    private int buffered;
    private Optional<String> failure = Optional.empty();

    ImportGapReporter(ScratchSpace space, ResourceGraph graph, ImportReport report, BundleClient client) {
        this.graph = graph;
        this.report = report;
        this.client = client;
        this.patientsByFile = space.newTable();
    }

    /** Sends the reports. It stops at the first failure, and returns a description of that failure. */
    Optional<String> send() {
        graph.entries().scan("finding the charts of entries that were not stored", (header, entry) -> {
            if (header.isPatient()) {
                long patient = graph.resourceOf(entry);
                patientsByFile.update(
                        header.file(), known -> known == 0 || known == patient ? patient : SEVERAL_PATIENTS);
            }
        });
        report.forEach((outcome, entry) -> {
            if (failure.isEmpty() && isGap(outcome) && graph.latestVersion(graph.resourceOf(entry)) == entry) {
                add(entry, outcome);
            }
        });
        flush();
        return failure;
    }

    private static boolean isGap(EntryOutcome outcome) {
        return (outcome.state() == State.REFUSED || outcome.state() == State.LEFT_OUT)
                && ImportGapFactory.ERASED_CODES.stream().noneMatch(outcome.reason()::contains);
    }

    private void add(long number, EntryOutcome outcome) {
        SourceEntry entry = graph.entries().read(number);
        Optional<ImportGap> gap = FhirJsonCodec.tryRead(entry.body().array())
                .flatMap(resource -> ImportGapFactory.ofResource(resource, entry.fullUrl()));
        if (gap.isEmpty()) {
            return;
        }
        Map<String, Long> targets = graph.targets(graph.resourceOf(number));
        Optional<Long> subject = entry.subjects().stream()
                .flatMap(text -> Stream.ofNullable(targets.get(text)))
                .findFirst();
        long filePatient = patientsByFile.get(entry.file());
        if (subject.isPresent()) {
            cardOf(subject.get()).ifPresent(card -> add(card, gap.get()));
        } else if (outcome.state() == State.LEFT_OUT && filePatient > 0) {
            cardOf(filePatient).ifPresent(card -> add(card, ImportGapFactory.withUnknownPatient(gap.get())));
        }
    }

    private Optional<String> cardOf(long patient) {
        return report.find(graph.latestVersion(patient)).map(EntryOutcome::card).filter(card -> !card.isEmpty());
    }

    private void add(String card, ImportGap gap) {
        buffer.computeIfAbsent(card, key -> new ArrayList<>()).add(gap);
        buffered++;
        if (buffered >= MAX_BUFFERED) {
            flush();
        }
    }

    private void flush() {
        buffer.forEach((card, gaps) -> failure = failure.or(() -> post(card, gaps)));
        buffer.clear();
        buffered = 0;
    }

    private Optional<String> post(String card, List<ImportGap> gaps) {
        JsonArray list = new JsonArray();
        gaps.forEach(gap -> list.add(new JsonObject()
                .put("id", gap.id().hex())
                .put("origin", gap.origin().hex())
                .put("type", gap.type())
                .put("title", gap.title())
                .put("confidential", gap.confidential())));
        AsyncResult<Response> result = client.call(
                () -> client.reportGaps(card, JsonObject.of("gaps", list).toBuffer()));
        if (result.failed()) {
            return Optional.of(String.valueOf(result.cause().getMessage()));
        }
        return result.result().isSuccess()
                ? Optional.empty()
                : Optional.of(result.result().problem().toString());
    }
}
