package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.CLINIC;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.Bytes;
import health.countersign.domain.OrganizationId;
import health.countersign.lab.leak.CanaryScanner;
import health.countersign.lab.leak.SqliteFile;
import health.countersign.platform.AesGcm;
import health.countersign.store.content.Content;
import health.countersign.store.content.StoredBodyCodec;
import io.vertx.core.Vertx;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plants a marker in a table, a compressed body, a journal and a route, and checks that the search reports it. */
class PlantedMarkerTest {
    private final Marker marker = new Marker("secret").readBy(AUTHOR);
    private final byte[] resource =
            "{\"note\": \"%s\"}".formatted(marker.text()).getBytes(UTF_8);
    private final Findings findings = new Findings(List.of(marker));

    @TempDir
    private Path directory;

    @Test
    void reportsMarkerInSearchIndexOnlyWhereItIsForbidden() throws Exception {
        Path file = database("view.db", "resource_keys", "key", marker.text().toLowerCase(Locale.ROOT));

        searchView(file, AUTHOR);
        searchView(file, CLINIC);

        assertThat(findings.leaks()).containsExactly("secret at clinic (STORED): view.resource_keys.key");
        assertThat(findings.missing(Marker::required)).containsExactly("did not find secret at hospital-a (HISTORY)");
    }

    @Test
    void reportsMarkerInCompressedBody() throws Exception {
        // Zstandard copies a short text unchanged, so the marker follows enough other words to be encoded.
        String words =
                IntStream.range(0, 100).mapToObj(i -> Marker.word("word " + i)).collect(Collectors.joining());
        Bytes body = Bytes.of((words + marker.text()).getBytes(UTF_8));
        byte[] stored = StoredBodyCodec.encode(List.of(new Content.Entry("Condition", "1", body)), true)
                .get(0)
                .array();
        assertThat(new CanaryScanner(List.of(marker.text())).findAll(stored)).isEmpty();

        searchView(database("view.db", "entries", "body", stored), CLINIC);

        assertThat(findings.leaks()).containsExactly("secret at clinic (STORED): view.entries.body");
    }

    @Test
    void failsOnUnknownTable() throws Exception {
        Path file = database("view.db", "new_cache", "value", "");

        assertThatThrownBy(() -> searchView(file, CLINIC)).hasMessageContaining("view.new_cache is not covered");
    }

    @Test
    void failsOnJournalValueThatItCannotDecrypt() throws Exception {
        Files.createDirectory(directory.resolve("gateway"));
        Files.writeString(directory.resolve("gateway/journal.key"), "key");
        database("gateway/journal.db", "notes", "value", new AesGcm(new byte[32]).encrypt(resource, "note"));

        assertThatThrownBy(() -> new JournalReader(directory).visit((column, value) -> {}))
                .hasMessageContaining("cannot decrypt journal.notes.value");
    }

    @Test
    void reportsMarkerOnLaterPageOfRoute() {
        RouteProbe probe = RouteProbe.all().stream()
                .filter(each -> each.route().path().equals("/v1/cards/:card/history"))
                .findFirst()
                .orElseThrow();
        Vertx vertx = Vertx.vertx();
        try {
            int port = vertx.createHttpServer()
                    .requestHandler(request -> request.response()
                            .putHeader("link", "</page-2>; rel=\"next\"")
                            .end(
                                    request.path().equals("/page-2")
                                            ? Base64.getEncoder().encodeToString(resource)
                                            : "{}"))
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            Reader reader = Reader.staff(CLINIC, new ApiCaller(URI.create("http://127.0.0.1:" + port), "token"));

            new ResponseSearch(findings, new AttachmentKeys()).search(reader, probe, Map.of("card", "1"));
        } finally {
            vertx.close().await();
        }

        assertThat(findings.leaks())
                .containsExactly("secret at clinic (HISTORY): organization GET /v1/cards/:card/history as staff");
    }

    private void searchView(Path file, OrganizationId owner) {
        new DatabaseReader("view", new SqliteFile(file), (header, ciphertext) -> Optional.empty())
                .visit((column, value) -> findings.search(owner, Exposure.STORED, column, value));
    }

    private Path database(String name, String table, String column, Object value) throws SQLException {
        Path file = directory.resolve(name);
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                PreparedStatement create =
                        connection.prepareStatement("CREATE TABLE %s AS SELECT ? AS %s".formatted(table, column))) {
            create.setObject(1, value);
            create.execute();
        }
        return file;
    }
}
