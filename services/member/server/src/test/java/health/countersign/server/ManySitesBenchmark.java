package health.countersign.server;

import static health.countersign.platform.http.JsonTemplates.at;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import health.countersign.consortium.keys.FoundingTerms;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.SiteId;
import health.countersign.rules.resource.Site;
import health.countersign.store.PostgresTestServer;
import health.countersign.store.engine.PostgresSettings;
import health.countersign.store.engine.ReadModelDatabaseSettings;
import health.countersign.store.engine.SqlSession;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/**
 * Measures a site's reads over HTTP at two hosts on PostgreSQL, in turns. One host has a single site, and the other has
 * 2,000. No build runs it unless it is named with {@code -Dtest}. It prints times, and asserts only on the results.
 */
class ManySitesBenchmark extends MemberApiTestBase {
    private static final int SITES = Integer.getInteger("sites", 2_000);
    private static final int CALLS = Integer.getInteger("calls", 100);
    private static final int PATIENTS = 50;
    private static final OrganizationId SMALL = new OrganizationId("clinic");
    private static final OrganizationId LARGE = new OrganizationId("hospital-a");
    private static final List<String> CODES = List.of("2339-0", "718-7", "2093-3");

    private final Map<OrganizationId, PostgresSettings> schemas = new HashMap<>();
    private final Map<OrganizationId, List<CardId>> cards = new HashMap<>();
    private final Map<String, String> tokens = new HashMap<>();
    private PostgresTestServer postgres;
    private WebClient client;

    /** A user of a site, who is interested in one of its patients. */
    private record Caller(OrganizationId host, int site, int patient) {
        JsonObject details() {
            return SiteCloner.patient(host, site, patient);
        }
    }

    /** The requests of one measurement, and a string that the first response must contain. */
    private record Read(String name, Function<Caller, List<String>> paths, String expected) {}

    @Override
    EmbeddedConsortium found() throws Exception {
        postgres = PostgresTestServer.start();
        Stream.of(SMALL, LARGE).forEach(host -> schemas.put(host, postgres.fresh()));
        OrganizationId partner = new OrganizationId("hospital-b");
        FoundingTerms terms = SampleTerms.withSharing(
                Map.of(LARGE, List.of(partner), SMALL, List.of(partner), partner, List.of(LARGE)));
        EmbeddedConsortium founded = new EmbeddedConsortium(directory, this::store, true, terms);
        founded.reservePorts();
        return founded;
    }

    private ReadModelDatabaseSettings store(OrganizationId member) {
        ReadModelDatabaseSettings file = EmbeddedConsortium.inFiles(directory).apply(member);
        return schemas.containsKey(member)
                ? new ReadModelDatabaseSettings(
                        Optional.empty(),
                        Optional.of(schemas.get(member)),
                        Optional.empty(),
                        file.effectiveAttachments())
                : file;
    }

    @AfterAll
    @Override
    void stop() throws Exception {
        super.stop();
        if (postgres != null) {
            postgres.close();
        }
    }

    @Test
    void comparesOneSiteWithMany() throws Exception {
        // The consortium's own client also validates each response, which would add to both times.
        client = WebClient.create(consortium.vertx);
        Stream.of(SMALL, LARGE).forEach(this::addFirstSite);
        fillLargeHost();
        reads().forEach(read -> compare(read, 1)); // The JVM warms up.
        long heap = usedHeap();
        IntStream.range(0, SITES).forEach(site -> time(reads().get(1), new Caller(LARGE, site, 0)));
        System.out.printf(Locale.ROOT, "heap for each calling site: %,d bytes%n", (usedHeap() - heap) / SITES);
        for (int callers : List.of(1, SITES)) {
            reads().forEach(read -> System.out.println(compare(read, callers)));
        }
    }

    private static long usedHeap() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    private List<Read> reads() {
        String all = "\"total\":%d,".formatted(PATIENTS);
        return List.of(
                search("Patient list", _ -> "Patient?_count=20", all),
                search("Common name", _ -> "Patient?name=" + SiteCloner.COMMON_NAME, "\"total\":1,"),
                search(
                        "Birth date",
                        caller -> "Patient?birthdate=" + caller.details().getString("birthDate"),
                        "\"match\""),
                search("Identifier", caller -> "Patient?identifier=" + (1_000 + caller.patient()), "\"total\":1,"),
                search("Observations by code", _ -> "Observation?_count=20&code=" + CODES.getFirst(), all),
                new Read("First chart", this::chart, "Penicillin"));
    }

    private static Read search(String name, Function<Caller, String> query, String expected) {
        return new Read(name, caller -> List.of("/fhir/" + query.apply(caller)), expected);
    }

    private List<String> chart(Caller caller) {
        String card = "/v1/cards/" + SiteCloner.card(cards.get(caller.host()).get(caller.patient()), caller.site());
        return List.of(card + "/chart", card + "/warnings");
    }

    /** Alternates between the hosts with each call. The calls at the large host come from the given number of sites. */
    private String compare(Read read, int callers) {
        double[] small = new double[CALLS];
        double[] large = new double[CALLS];
        Random random = new Random();
        for (int call = 0; call < CALLS; call++) {
            small[call] = time(read, new Caller(SMALL, 0, call % PATIENTS));
            large[call] = time(read, new Caller(LARGE, random.nextInt(callers), call % PATIENTS));
        }
        return String.format(
                Locale.ROOT,
                "%-20s from %,5d of %,d sites: %6.1f ms, with one site %5.1f ms, ratio %.2f",
                read.name(),
                callers,
                SITES,
                median(large),
                median(small),
                median(large) / median(small));
    }

    private static double median(double[] values) {
        return Arrays.stream(values).sorted().toArray()[values.length / 2];
    }

    /** Returns the time of a read in milliseconds. */
    private double time(Read read, Caller caller) {
        String token = token(caller.host(), caller.site());
        List<String> paths = read.paths().apply(caller);
        long start = System.nanoTime();
        List<HttpResponse<Buffer>> responses = paths.stream()
                .map(path -> client.get(consortium.port(caller.host().value()), "127.0.0.1", path)
                        .bearerTokenAuthentication(token)
                        .send()
                        .await())
                .toList();
        long nanos = System.nanoTime() - start;
        responses.forEach(response -> expect(200, response));
        assertThat(responses.getFirst().bodyAsString()).as("%s", caller).contains(read.expected());
        return nanos / 1e6;
    }

    private String token(OrganizationId host, int site) {
        return tokens.computeIfAbsent(
                host + "/" + site,
                _ -> consortium.siteToken(host.value(), SiteCloner.name(site), "site:read", "site:write"));
    }

    private void addFirstSite(OrganizationId host) {
        SiteId site = new SiteId(host, SiteCloner.name(0));
        SiteTestBase.succeed(SiteTestBase.send(
                host.value(),
                "PUT /fhir/Organization/" + Site.entryId(site),
                new Site(site, "Practice 0").entry().toString()));
        JsonObject[] entries = IntStream.range(0, PATIENTS)
                .boxed()
                .flatMap(number -> Stream.concat(Stream.of(SiteCloner.patient(host, 0, number)), clinical(number)))
                .map(resource -> json(
                        "{resource: ?, request: {method: 'PUT', url: ?}}",
                        resource,
                        resource.getString("resourceType") + "/" + resource.getString("id")))
                .toArray(JsonObject[]::new);
        // The service can accept only a part of the changes at once, and a repeated PUT changes nothing.
        eventually(() -> assertThat(SiteTestBase.sendWith(
                                token(host, 0),
                                host.value(),
                                "POST /fhir",
                                bundle("batch", entries).encode())
                        .bodyAsJsonObject()
                        .getJsonArray("entry"))
                .extracting(entry -> (String) at((JsonObject) entry, "/response/status"))
                .allMatch(status -> status.matches("20[01].*")));
        try (SqlSession session = connect(host)) {
            until(() -> !session.exists("SELECT 1 FROM patient_lookups WHERE attempts = 0"));
            cards.put(
                    host,
                    session.list(
                            "SELECT card FROM resources WHERE type = 'Patient' AND name LIKE 'site-0/%'"
                                    + " ORDER BY length(id), id",
                            row -> new CardId(row.getString(1))));
        }
    }

    private static Stream<JsonObject> clinical(int number) {
        String patient = "p" + number;
        JsonObject allergy = json("""
                {resourceType: 'AllergyIntolerance', id: ?, code: {text: 'Penicillin'}, patient: ?, clinicalStatus:
                 {coding: [{system: 'http://terminology.hl7.org/CodeSystem/allergyintolerance-clinical', code: 'active'}]}}
                """, "a" + number, reference("Patient/" + patient));
        return Stream.concat(
                Stream.of(allergy),
                CODES.stream()
                        .map(code -> observation(patient + "-" + code, patient)
                                .put("code", json("{coding: [{system: 'http://loinc.org', code: ?}]}", code))));
    }

    private void fillLargeHost() {
        long start = System.nanoTime();
        try (SqlSession session = connect(LARGE)) {
            new SiteCloner(session, LARGE, SITES).fill();
            postgres.server().execute(PostgresTestServer.DATABASE, "VACUUM ANALYZE; CHECKPOINT;");
            System.out.printf(
                    Locale.ROOT,
                    "stored %s in %d s%n",
                    session.map(
                            "SELECT type, count(*) FROM resources GROUP BY type",
                            row -> row.getString(1),
                            row -> row.getLong(2)),
                    Duration.ofNanos(System.nanoTime() - start).toSeconds());
        }
    }

    private SqlSession connect(OrganizationId host) {
        PostgresSettings settings = schemas.get(host);
        String url = settings.url() + "?reWriteBatchedInserts=true&options=-c%20synchronous_commit=off&currentSchema="
                + settings.schema();
        return new SqlSession(assertDoesNotThrow(() -> DriverManager.getConnection(
                url, settings.user(), settings.password().orElseThrow().reveal())));
    }
}
