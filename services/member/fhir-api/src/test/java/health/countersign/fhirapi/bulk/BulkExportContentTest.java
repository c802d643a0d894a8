package health.countersign.fhirapi.bulk;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CardId;
import health.countersign.domain.Handover;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.member.InMemoryConsortium;
import health.countersign.member.audit.AccessAuditor;
import health.countersign.member.erasure.ErasureFixture;
import health.countersign.member.restriction.RestrictionFixtures;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.member.submit.CardHandoverRequestParser;
import health.countersign.platform.auth.Caller;
import health.countersign.processes.Eventually;
import health.countersign.store.ChangeContentEraser;
import health.countersign.store.content.Content;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks which resources an export contains, and what it records in the audit log. */
@Tag("campaign")
class BulkExportContentTest extends BulkExportFixture {
    private static final String CLINIC = "clinic";

    @Test
    void appliesOnlySystemScopesAndTheSectionsOfTheOrganization() {
        CardId card = open("p1");
        write(A, card, observation("sodium", "p1", "laboratory"));
        write(A, card, observation("smoker", "p1", "social-history"));
        Client limited = client(A, "lab", "system/Observation.rs?category=laboratory", "user/*.rs", "cards:read");
        Export insurer = client("insurer").export("$export");

        assertThat(limited.export("Patient/$export").labels()).containsExactly("sodium");
        expect(403, limited.get("$export?_type=Patient"));
        for (String scope : List.of("cards:read", "user/*.rs", "system/*.cu")) {
            expect(403, client(A, "nurse", scope).get("$export"));
        }
        assertThat(insurer.labels()).containsExactly("p1");
        assertThat(insurer.warnings()).containsExactly("section-closed");
        expect(403, client("insurer").get("$export?_type=Observation"));
    }

    @Test
    void reportsRestrictedEntriesAndAppliesAnExclusionAfterTheKickOff() {
        CardId card = open("p1", A, B, CLINIC);
        write(A, card, observation("theirs", "p1", "exam"));
        write(B, card, observation("ours", "p1", "exam"));
        write(A, card, RestrictionFixtures.labeled("R", observation("secret", "p1", "exam")));
        Export export = client(B).export("$export?_type=Observation");

        assertThat(export.labels()).containsExactlyInAnyOrder("theirs", "ours");
        assertThat(export.warnings()).containsExactly("entries-withheld");
        assertThat(export.resources("error").get(0).at("/issue/0/diagnostics").asText())
                .startsWith("Patient/");

        write(A, card, RestrictionFixtures.exclusion("active", B));

        assertThat(export.labels()).containsExactly("ours");
        assertThat(client(B).export("$export?_type=Observation").warnings()).contains("excluded");
    }

    @Test
    void appliesAnExclusionThatBeginsAfterTheDownloadWasRequested() {
        CardId card = open("p1", A, B, CLINIC);
        write(A, card, observation("theirs", "p1", "exam"));
        write(B, card, observation("ours", "p1", "exam"));
        Instant start = Instant.now().plus(Duration.ofHours(1)).truncatedTo(ChronoUnit.SECONDS);
        String provision = "\"type\":\"deny\",\"period\":{\"start\":\"%s\"},\"actor\":[%s]"
                .formatted(start, RestrictionFixtures.actor(B));
        write(A, card, RestrictionFixtures.consent("later", "active", "OPTIN", provision));
        Export export = client(B).export("$export?_type=Observation");
        assertThat(export.labels()).containsExactlyInAnyOrder("theirs", "ours");

        // The offset moves the clock of the download, but not the time at which its request is authenticated.
        clockOffset = Duration.ofHours(2);

        assertThat(export.labels()).containsExactly("ours");
    }

    @Test
    void omitsCardsThatAreReadByConsent() {
        CardId card = open("p1", A, B);
        write(A, card, InMemoryConsortium.consent("active", CLINIC));
        write(A, card, observation("sodium", "p1", "laboratory"));
        Export export = client(CLINIC).export("$export");

        assertThat(client(CLINIC).get("Observation").body()).contains("sodium");
        assertThat(export.manifest().path("output")).isEmpty();
        assertThat(export.warnings()).contains("treatment-only");
    }

    @Test
    void omitsErasedDataEvenFromAnExportThatStartedEarlier() {
        CardId card = open("p1");
        write(A, card, observation("sodium", "p1", "laboratory"));
        Export earlier = client(B).export("$export");

        ErasureFixture.erase(consortium, card, Section.MEDICAL);

        assertThat(earlier.labels()).containsExactly("p1");
        assertThat(client(B).export("$export").warnings()).contains("erased");

        ErasureFixture.erase(consortium, card, Section.IDENTITY);

        assertThat(earlier.labels()).isEmpty();
        assertThat(client(B).export("$export").labels()).isEmpty();
    }

    @Test
    void aFormerPartyExportsNothingNewerThanTheHandoverAndIsToldSo() {
        CardId card = open("p1", A, B);
        write(A, card, observation("before", "p1", "exam"));
        Handover handover = new Handover(List.of(new OrganizationId(CLINIC), new OrganizationId(A)), true);
        consortium.write(A, CardHandoverRequestParser.submission(hospital.self(), card, "", handover));
        write(A, card, observation("after", "p1", "exam"));

        Export former = client(B).export("$export?_type=Observation");

        assertThat(former.labels()).containsExactly("before");
        assertThat(former.warnings()).contains("no-longer-party");
        assertThat(client(CLINIC).export("$export?_type=Observation").labels()).contains("after");
    }

    @Test
    void exportsJoinedBySinceLoseNothing() {
        CardId card = open("p1");
        write(A, card, observation("kept", "p1", "exam"));
        write(A, card, observation("corrected", "p1", "exam"));
        awaitNextMillisecond();
        String status = client(A).kickOff("Patient/$export");
        awaitNextMillisecond();
        write(A, card, observation("corrected", "p1", "laboratory"));
        write(A, card, observation("late", "p1", "exam"));
        Export first = client(A).await(status);

        assertThat(first.labels()).containsExactlyInAnyOrder("p1", "kept", "corrected");
        assertThat(client(A)
                        .export("Patient/$export?_since=" + first.transactionTime())
                        .labels())
                .containsExactlyInAnyOrder("corrected", "late");
    }

    @Test
    void patientsBringTheProvidersThatTheyName() {
        CardId directory = CardId.directoryOf(new OrganizationId(A));
        consortium.write(A, InMemoryConsortium.opening(directory, Parties.ALL, doctor("named", true)));
        write(A, directory, doctor("unrelated", true));
        String doctor = FhirIdAndSearchIndex.globalId(directory, "Practitioner", "named");
        write(A, open("p1"), InMemoryConsortium.entry("Observation", "o1", """
                "status":"final","code":{"text":"o1"},"subject":{"reference":"Patient/p1"},
                "performer":[{"reference":"Practitioner/%s"}]""".formatted(doctor)));
        awaitNextMillisecond();
        Export first = client(A).export("Patient/$export");
        String next = "Patient/$export?_since=" + first.transactionTime();

        assertThat(first.labels()).containsExactlyInAnyOrder("p1", "o1", "named");
        assertThat(client(A).export("$export").labels()).containsExactlyInAnyOrder("p1", "o1", "named", "unrelated");
        assertThat(client(A).export(next).labels()).isEmpty();
        write(A, directory, doctor("named", false));
        assertThat(client(A).export(next).labels()).containsExactly("named");
    }

    private static Content.Entry doctor(String id, boolean active) {
        return InMemoryConsortium.entry(
                "Practitioner", id, "\"active\":%s,\"name\":[{\"family\":\"%s\"}]".formatted(active, id));
    }

    @Test
    void auditsACardOnceBeforeItsFirstByteAndReadsNoFurtherThanTheClient() {
        CardId card = open("p1");
        for (int change = 0; change < 3; change++) {
            consortium.write(
                    A,
                    InMemoryConsortium.change(
                            card,
                            IntStream.range(200 * change, 200 * change + 200)
                                    .mapToObj(number -> observation("o" + number, "p1", "exam"))
                                    .toArray(Content.Entry[]::new)));
        }
        String status = client(A).kickOff("Patient/$export", "x-purpose-of-use", "HOPERAT");
        Export export = client(A).await(status);
        assertThat(auditLog(A, card)).isEmpty();
        List<String> chunks = new CopyOnWriteArrayList<>();
        Promise<Void> slowClient = Promise.promise();

        Future<Void> download = download(status, "Observation.ndjson", chunk -> {
            chunks.add(new String(chunk, StandardCharsets.UTF_8));
            return slowClient.future();
        });
        Eventually.until(() -> !chunks.isEmpty());

        assertThat(auditLog(A, card)).containsExactly("fhir Patient/$export for HOPERAT");
        assertThat(export.labels()).hasSize(601).doesNotHaveDuplicates();
        assertThat(auditLog(A, card)).hasSize(1);
        hospital.run(session -> new ChangeContentEraser(session).eraseOwnCopy(card));
        slowClient.complete();
        download.await();
        assertThat(String.join("", chunks).lines()).hasSize(500);
    }

    private Future<Void> download(String status, String file, Function<byte[], Future<Void>> output) {
        StoreExecutor store = store(A);
        ExportClient client = ExportClient.of(
                new Caller(hospital.self().id(), Set.of(SYSTEM), "warehouse", Instant.now()),
                OrganizationDataVisibility.of(hospital.self(), false));
        return new ExportService(store, new AccessAuditor(store, InstantSource.system()), InstantSource.system())
                .download(client, status.substring(status.lastIndexOf('/') + 1), file, output);
    }
}
