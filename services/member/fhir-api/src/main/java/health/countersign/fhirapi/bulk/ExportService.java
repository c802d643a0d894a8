package health.countersign.fhirapi.bulk;

import health.countersign.domain.CardId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.SequentialFutures;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.store.bulk.ExportJob;
import health.countersign.store.bulk.ExportJobTable;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Starts, reports, streams and deletes export jobs. A job is available only to the client that started it. */
public final class ExportService {
    /** The lifetime of a job, counted from its kick-off. */
    static final Duration LIFETIME = Duration.ofHours(24);

    private static final int MAX_JOBS_PER_CLIENT = 100;

    /** The maximum time that a status request waits for the plan before it reports the job as in progress. */
    private static final long STATUS_WAIT_MILLIS = 5_000;

    private final StoreExecutor store;
    private final AccessAuditor auditor;
    private final InstantSource clock;

    /** The planning that this replica has started, by job id. A failure stays until a status request reports it. */
    private final Map<String, Future<Void>> planning = new ConcurrentHashMap<>();

    public ExportService(StoreExecutor store, AccessAuditor auditor, InstantSource clock) {
        this.store = store;
        this.auditor = auditor;
        this.clock = clock;
    }

    static ProblemException unknownJob() {
        return new ProblemException(
                404,
                "not-found",
                "Not found",
                "The export does not exist, has been deleted, has expired, or belongs to another client.");
    }

    /**
     * Stores a new job, and returns its id.
     *
     * @param purpose the HL7 PurposeOfUse code for the audit log
     */
    public Future<String> start(ExportClient client, ExportRequest request, Optional<String> purpose) {
        String id = UUID.randomUUID().toString();
        return store.read(session -> new ExportKickOffValidator(session, client).validate(request, purpose))
                .compose(kickOff -> auditor.record(client.caller(), List.of(), auditText(kickOff), purpose)
                        .compose(v -> store.update(session -> add(new ExportJobTable(session), id, kickOff))))
                .map(id);
    }

    private void add(ExportJobTable jobs, String id, ExportJob.KickOff kickOff) {
        jobs.deleteBefore(earliestValidStart());
        if (jobs.count(kickOff.subject()) >= MAX_JOBS_PER_CLIENT) {
            throw new ProblemException(
                    429,
                    "too-many-exports",
                    "Too many exports",
                    "This client already has " + MAX_JOBS_PER_CLIENT + " exports. Send DELETE to the status URL of"
                            + " an export that is no longer needed, or wait until one expires.");
        }
        jobs.add(id, kickOff);
    }

    /**
     * Returns a job's manifest, or empty while the job is being planned. Planning starts here and not at the kick-off,
     * so a job needs no recovery after a restart: the next status request starts the planning again.
     */
    public Future<Optional<ExportManifest>> status(ExportClient client, String id) {
        return find(client, id)
                .compose(job -> job.plan().isPresent()
                        ? Future.succeededFuture(job)
                        : awaitPlan(client, job).compose(v -> find(client, id)))
                .compose(job ->
                        store.compute(() -> job.plan().map(plan -> new ExportManifest(job, ExportPlan.parse(plan)))));
    }

    private Future<Void> awaitPlan(ExportClient client, ExportJob job) {
        Future<Void> planned = planning.computeIfAbsent(job.id(), id -> new ExportPlanner(store, client, job).run());
        planned.onSuccess(v -> planning.remove(job.id()));
        return Future.any(planned.otherwiseEmpty(), store.delay(STATUS_WAIT_MILLIS))
                .compose(first -> planned.isComplete()
                        ? planned.onFailure(failure -> planning.remove(job.id()))
                        : Future.succeededFuture());
    }

    /** Deletes a job. Its planning and its downloads stop at their next step. */
    public Future<Void> delete(ExportClient client, String id) {
        return find(client, id)
                .compose(job -> store.update(session -> new ExportJobTable(session).delete(id)))
                .onSuccess(v -> planning.remove(id));
    }

    /**
     * Streams a file of a job. The next chunk is read only after the previous one has been written, and each card is
     * in the audit log before any of its data is written. A download can take hours, so access is decided for the
     * time of each chunk, and not for the time of the request.
     *
     * @param file the last segment of the file's URL
     * @param output writes complete NDJSON lines, and completes when the connection has accepted them
     */
    public Future<Void> download(ExportClient client, String id, String file, Function<byte[], Future<Void>> output) {
        return find(client, id)
                .compose(job -> store.read(session -> open(session, client, job, file))
                        .compose(reader -> SequentialFutures.repeat(() -> store.read(
                                        session -> reader.apply(session, client.at(clock.instant())))
                                .compose(chunk -> audit(client, job, chunk.unaudited())
                                        .compose(
                                                v -> output.apply(chunk.ndjson().array()))
                                        .map(!chunk.isLast())))));
    }

    private static BiFunction<SqlSession, ExportClient, ExportFileReader.Chunk> open(
            SqlSession session, ExportClient client, ExportJob job, String file) {
        ExportPlan plan = job.plan().map(ExportPlan::parse).orElseThrow(Problems::notFound);
        String type = Optional.ofNullable(new ExportManifest(job, plan).files().get(file))
                .orElseThrow(Problems::notFound);
        ResourceAccessPolicy access = client.access(session);
        boolean isDeleted = type.equals(DeletedFileReader.TYPE);
        if (isDeleted || type.equals(ExportFileReader.OUTCOMES)) {
            job.kickOff().types().forEach(access::require);
        } else {
            access.require(type);
        }
        return isDeleted ? new DeletedFileReader(job)::next : new ExportFileReader(job, plan, type)::next;
    }

    private Future<Void> audit(ExportClient client, ExportJob job, Set<CardId> cards) {
        return cards.isEmpty()
                ? Future.succeededFuture()
                : auditor.recordSelected(
                        client.caller(),
                        session -> new ExportJobTable(session).markAudited(job.id(), cards),
                        auditText(job.kickOff()),
                        job.kickOff().purpose());
    }

    private static String auditText(ExportJob.KickOff kickOff) {
        return "fhir " + kickOff.request();
    }

    private Future<ExportJob> find(ExportClient client, String id) {
        return store.read(session -> Optional.of(id)
                .filter(FhirReference::isUuid)
                .flatMap(new ExportJobTable(session)::find)
                .filter(job -> job.kickOff().subject().equals(client.caller().subject()))
                .filter(job -> job.started() >= earliestValidStart())
                .orElseThrow(ExportService::unknownJob));
    }

    private long earliestValidStart() {
        return clock.millis() - LIFETIME.toMillis();
    }
}
