package health.countersign.lab.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.ConsortiumFixtures;
import health.countersign.lab.demo.DemoClientSession;
import health.countersign.lab.local.LocalConsortium;
import health.countersign.processes.LongRunning;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Guards the work that five organizations do for one change and for one Bundle. If a feature needs more, raise its
 * budget deliberately. The work of the periodic tasks is subtracted, but the test must run alone, because an
 * overloaded machine splits the groups of writes.
 */
@LongRunning
class WorkBudgetIT {

    private static final OrganizationId AUTHOR = new OrganizationId("hospital-a");
    private static final int ATTEMPTS = 8;
    private static final Duration IDLE_SAMPLE = Duration.ofSeconds(3);

    private static LocalConsortium consortium;
    private static DemoClientSession session;
    private static Map<WorkKind, Double> idlePerNano;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        ConsortiumDirectoryLayout files = new ConsortiumDirectoryLayout(directory);
        consortium = ConsortiumFixtures.startLocal(files, FoundingTerms.localExample());
        session = new DemoClientSession(files);
        session.listenAsAuthors();
        awaitEverywhere(ConsortiumFixtures.open(session.clients(), AUTHOR, "warm-up")
                .await()
                .change());

        WorkMeter meter = meter();
        long start = System.nanoTime();
        idlePerNano = await().pollDelay(IDLE_SAMPLE)
                .forever()
                .until(() -> meter.counts().totals(), counts -> true);
        long nanos = System.nanoTime() - start;
        idlePerNano.replaceAll((kind, count) -> count / nanos);
    }

    @AfterAll
    static void stop() {
        session.close();
        consortium.close();
    }

    @Test
    void loneChangeStaysWithinItsBudget() {
        LoadTestCard card =
                new LoadClient(session.clients(), 2_048).open(AUTHOR).await();

        assertWithin(
                budget(45, 560, 32, 42, 55, 16),
                () -> ConsortiumFixtures.add(
                                session.clients(),
                                AUTHOR,
                                card.id(),
                                PaddedObservationFactory.observation(card.patient(), 2_048))
                        .await()
                        .change());
    }

    @Test
    void bundleOfAHundredResultsStaysWithinItsBudget() {
        LoadTestCard card =
                new LoadClient(session.clients(), 2_048).open(AUTHOR).await();

        assertWithin(budget(55, 900, 36, 55, 520, 16), () -> postBundle(card));
    }

    private static Map<WorkKind, Integer> budget(
            int transactions, int statements, int syncs, int kafkaRequests, int records, int httpRequests) {
        return Map.of(
                WorkKind.TRANSACTIONS,
                transactions,
                WorkKind.STATEMENTS,
                statements,
                WorkKind.SYNCS,
                syncs,
                WorkKind.KAFKA_REQUESTS,
                kafkaRequests,
                WorkKind.RECORDS_SENT,
                records,
                WorkKind.HTTP_REQUESTS,
                httpRequests);
    }

    /** Compares the lowest counts of several attempts, because a delay can split a group of writes or requests. */
    private static void assertWithin(Map<WorkKind, Integer> budget, Supplier<String> write) {
        Map<WorkKind, Long> lowest = new EnumMap<>(WorkKind.class);
        Set<WorkKind> exceeded = EnumSet.copyOf(budget.keySet());
        for (int attempt = 0; attempt < ATTEMPTS && !exceeded.isEmpty(); attempt++) {
            WorkMeter meter = meter();
            long start = System.nanoTime();
            awaitEverywhere(write.get());
            Map<WorkKind, Double> counts = meter.counts().totals();
            long nanos = System.nanoTime() - start;
            budget.keySet()
                    .forEach(
                            kind -> assertThat(counts.get(kind)).as(kind.name()).isPositive());
            counts.forEach(
                    (kind, count) -> lowest.merge(kind, Math.round(count - idlePerNano.get(kind) * nanos), Math::min));
            exceeded.removeIf(kind -> lowest.get(kind) <= budget.get(kind));
        }
        assertThat(exceeded).as("the lowest counts were %s", lowest).isEmpty();
    }

    private static WorkMeter meter() {
        return new WorkMeter(MeasuredProcesses.of(List.of(), consortium.files()));
    }

    /** Returns the id of the change that stores the Bundle. */
    private static String postBundle(LoadTestCard card) {
        List<JsonObject> entries = Stream.generate(
                        () -> new JsonObject(Buffer.buffer(PaddedObservationFactory.observation(card.patient(), 512))))
                .limit(100)
                .map(resource -> JsonObject.of(
                        "fullUrl",
                        "urn:uuid:" + resource.getString("id"),
                        "resource",
                        resource,
                        "request",
                        JsonObject.of("method", "POST", "url", "Observation")))
                .toList();
        Buffer bundle = JsonObject.of("resourceType", "Bundle", "type", "transaction", "entry", entries)
                .toBuffer();
        Map<String, String> headers = Map.of("content-type", "application/fhir+json", "prefer", "return=minimal");
        String etag = ConsortiumFixtures.succeeded(session.clients()
                        .members()
                        .of(AUTHOR)
                        .post("/fhir", bundle, headers)
                        .await())
                .json()
                .getJsonArray("entry")
                .getJsonObject(0)
                .getJsonObject("response")
                .getString("etag");
        return etag.replaceAll("[W/\"]", "");
    }

    private static void awaitEverywhere(String change) {
        for (OrganizationId member : consortium.addresses().services().keySet()) {
            assertThat(session.clients()
                            .members()
                            .of(member)
                            .get("/v1/proposals/" + change, Duration.ofSeconds(25))
                            .await()
                            .json()
                            .getString("state"))
                    .isEqualTo("committed");
        }
    }
}
