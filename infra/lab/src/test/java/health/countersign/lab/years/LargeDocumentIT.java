package health.countersign.lab.years;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import health.countersign.app.proof.IndependentVerifier;
import health.countersign.domain.Digest;
import health.countersign.lab.years.MemberApiDriver.Card;
import health.countersign.member.attachment.Sha256Accumulator;
import health.countersign.processes.LongRunning;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests concurrent transfers of large attachments. Each service runs in its own process, with too little memory to hold
 * all of the transfers at once.
 */
@LongRunning
class LargeDocumentIT {
    private static final int BYTES = 60_000_000;
    private static final int CONCURRENCY = 6;
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    private MultiHostConsortium consortium;
    private Digest original;
    private String file;

    @Test
    void anotherHospitalServesDocumentWhileAuthorIsDown() throws Exception {
        try (ScenarioInfrastructure infrastructure = new EmbeddedScenarioInfrastructure();
                MultiHostConsortium founded = new MultiHostConsortium(root, infrastructure)) {
            consortium = founded;
            consortium.found();
            Card card = consortium.driver("ward").open();
            upload();
            createDocumentReference(card);
            until(() -> Files.exists(storedCopy("lab")) && Files.exists(storedCopy("clinic")));
            consortium.service("ward").process().kill();

            assertConcurrentDownloads();
            assertCorruptionIsDetectedAndRepaired();
            assertPackContainsAttachment(card, infrastructure);
        }
    }

    private void upload() throws IOException {
        byte[] bytes = new byte[BYTES];
        new Random(38).nextBytes(bytes);
        original = Digest.of(bytes);
        Path pdf = Files.write(root.resolve("scan.pdf"), bytes);
        HttpRequest request = request("ward", "/fhir/Binary")
                .header("content-type", "application/pdf")
                .POST(BodyPublishers.ofFile(pdf))
                .build();
        List<HttpResponse<String>> responses =
                Stream.generate(() -> HTTP.sendAsync(request, BodyHandlers.ofString()))
                        .limit(CONCURRENCY)
                        .toList()
                        .stream()
                        .map(CompletableFuture::join)
                        .toList();
        assertThat(responses)
                .allSatisfy(response ->
                        assertThat(response.statusCode()).as(response.body()).isEqualTo(201));
        file = new JsonObject(responses.get(0).body()).getString("id");
    }

    private void createDocumentReference(Card card) {
        String document = """
                {"resourceType": "DocumentReference", "status": "current", "subject": {"reference": "Patient/%s"},
                 "content": [{"attachment": {"url": "Binary/%s"}}]}""".formatted(card.patient(), file);
        HttpResponse<String> response = until(
                () -> HTTP.send(
                        request("ward", "/fhir/DocumentReference")
                                .POST(BodyPublishers.ofString(document))
                                .build(),
                        BodyHandlers.ofString()),
                each -> each.statusCode() < 503);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(201);
    }

    /** Starts all downloads before it reads the body of any of them. */
    private void assertConcurrentDownloads() throws IOException, InterruptedException {
        until(() ->
                consortium.driver("lab").get("/fhir/DocumentReference").body().contains(file));
        List<HttpResponse<InputStream>> responses = new ArrayList<>();
        while (responses.size() < CONCURRENCY) {
            responses.add(download());
        }
        assertThat(responses)
                .allSatisfy(response -> assertThat(response.headers().firstValue("content-type"))
                        .contains("application/pdf"));
        // Read the responses in parallel, because the server closes a connection from which the client is not reading.
        ExecutorService readers = Executors.newFixedThreadPool(CONCURRENCY);
        List<Future<Digest>> digests = responses.stream()
                .map(response -> readers.submit(() -> digest(response)))
                .toList();
        readers.shutdown();
        assertThat(digests).allSatisfy(digest -> assertThat(digest.get()).isEqualTo(original));
    }

    private void assertCorruptionIsDetectedAndRepaired() throws IOException {
        try (RandomAccessFile stored = new RandomAccessFile(storedCopy("lab").toFile(), "rw")) {
            stored.seek(BYTES / 2);
            int intact = stored.read();
            stored.seek(BYTES / 2);
            stored.write(intact ^ 1);
        }
        assertThatThrownBy(() -> digest(download())).isInstanceOf(IOException.class);
        assertThat(consortium.service("lab").process().logTail(50))
                .contains("an attachment file is corrupt or missing");
        await().pollInterval(Duration.ofSeconds(2))
                .atMost(MultiHostConsortium.TIMEOUT)
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> digest(download()), original::equals);
    }

    private void assertPackContainsAttachment(Card card, ScenarioInfrastructure infrastructure)
            throws IOException, InterruptedException {
        consortium.succeed("export --dir @lab --out @pack.zip --card %s --ledger %s"
                .formatted(card.id(), infrastructure.ledger()));
        assertThat(verdict())
                .endsWith("verified")
                .contains("evidence on card %s: 1 of 1 attachments".formatted(card.id()));

        try (FileSystem pack = FileSystems.newFileSystem(consortium.path("pack.zip"))) {
            Files.writeString(pack.getPath("attachments", card.id(), original.hex()), "another scan");
            Files.writeString(
                    pack.getPath(
                            "attachments", card.id(), Digest.of(new byte[0]).hex()),
                    "");
        }
        assertThat(verdict())
                .endsWith("NOT VERIFIED")
                .anyMatch(line -> line.contains("attachment-differs"))
                .anyMatch(line -> line.contains("attachment-unknown"));
    }

    /**
     * Returns the verification output for the pack, after asserting that the product's verifier and the independent
     * verifier agree.
     */
    private List<String> verdict() throws IOException, InterruptedException {
        List<String> independent = IndependentVerifier.launch(
                        consortium.path("pack.zip"), consortium.path("clinic/consortium.json"))
                .lines();
        assertThat(consortium
                        .run("verify --pack @pack.zip --consortium @clinic/consortium.json")
                        .text()
                        .lines())
                .containsSubsequence(independent);
        return independent;
    }

    private Path storedCopy(String id) {
        return consortium.path(
                "%s/organizations/%s/attachments-of-view.db/%s/%s".formatted(id, id, file.substring(0, 2), file));
    }

    private HttpResponse<InputStream> download() throws IOException, InterruptedException {
        return HTTP.send(request("lab", "/fhir/Binary/" + file).build(), BodyHandlers.ofInputStream());
    }

    private static Digest digest(HttpResponse<InputStream> response) throws IOException {
        try (InputStream body = response.body()) {
            return Sha256Accumulator.of(body);
        }
    }

    private HttpRequest.Builder request(String id, String path) {
        MemberApiDriver driver = consortium.driver(id);
        return HttpRequest.newBuilder(driver.address().resolve(path))
                .timeout(MultiHostConsortium.TIMEOUT)
                .header("authorization", "Bearer " + driver.token());
    }
}
