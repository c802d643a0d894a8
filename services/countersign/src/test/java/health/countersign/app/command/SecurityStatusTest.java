package health.countersign.app.command;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.ExitCode;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityStatusTest {
    private static final Instant NOW = Instant.parse("2031-05-04T12:00:00Z");

    @TempDir
    private Path folder;

    @Test
    void printsTheChecksOfTheServiceAndOfTheBackups() throws IOException {
        Files.writeString(folder.resolve("clinic-20200101T000000Z.age"), "backup");
        JsonObject check = JsonObject.of("check", "api-tls", "result", "unsafe", "detail", "No TLS.");
        JsonObject body = JsonObject.of("organization", "clinic", "security", JsonArray.of(check));

        run(200, body, "--backups @.")
                .is(ExitCode.NO, "unsafe   api-tls       No TLS.", "unsafe   backup", "2020-01-01");
        assertThat(new JsonObject(run(200, body, "--json").text()).getJsonArray("security"))
                .contains(check);
    }

    @Test
    void checksThatTheServiceDoesNotReportAreUnknown() {
        assertThat(run(200, JsonObject.of("organization", "clinic"), "")
                        .is(ExitCode.NO)
                        .lines())
                .hasSize(9)
                .allMatch(line -> line.startsWith("unknown "));
    }

    @Test
    void reportsRejectedTokenAndRedirectAsErrors() {
        run(401, JsonObject.of("code", "unauthenticated"), "").is(ExitCode.NO, "401 unauthenticated");
        run(302, JsonObject.of(), "").is(ExitCode.NO, "302 redirect");
    }

    @Test
    void rejectsOptionsWithoutEffect() {
        CommandResult.runAt(folder, "status --dir @. --backups @.").is(ExitCode.USAGE, "requires --security");
        run(200, JsonObject.of(), "--backup-name a").is(ExitCode.USAGE, "requires --backups");
    }

    @ParameterizedTest
    @CsvSource({
        "clinic-20310503T100000Z.age, backup, ok",
        "clinic-20310503T095959Z.age, backup, unsafe",
        "clinic-20310504T020000Z.age, '', unsafe",
        "clinic-20310504T020000Z.incomplete.age, backup, unsafe",
        ".clinic-20310504T020000Z.age.partial, backup, unsafe",
        "clinic-keys-20310504T020000Z.age, backup, unsafe",
        "clinic-20320101T000000Z.age, backup, unknown",
        "clinic-20319999T000000Z.age, backup, unknown"
    })
    void acceptsOnlyARecentCompleteBackupOfTheName(String file, String content, String result) throws IOException {
        Files.writeString(folder.resolve("clinic-20200101T000000Z.age"), "backup");
        Files.writeString(folder.resolve(file), content);

        assertThat(new BackupAgeCheck(folder, "clinic").run(NOW).result()).isEqualTo(result);
    }

    @Test
    void distinguishesNoBackupFromAWrongDirectoryOrName() throws IOException {
        assertThat(new BackupAgeCheck(folder, "clinic").run(NOW).result()).isEqualTo("unsafe");
        assertThat(new BackupAgeCheck(folder.resolve("missing"), "clinic")
                        .run(NOW)
                        .result())
                .isEqualTo("unknown");
        Files.writeString(folder.resolve("lab-20310504T020000Z.age"), "backup");
        assertThat(new BackupAgeCheck(folder, "clinic").run(NOW).detail()).contains("--backup-name: lab");
    }

    private CommandResult run(int status, JsonObject body, String options) {
        Vertx vertx = Vertx.vertx();
        try {
            int port = vertx.createHttpServer()
                    .requestHandler(request -> request.response()
                            .setStatusCode(request.uri().equals("/v1/consortium/status?security=true") ? status : 400)
                            .end(body.encode()))
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            return CommandResult.runAt(
                    folder, "status --security --token t --url http://127.0.0.1:" + port + " " + options);
        } finally {
            vertx.close().await();
        }
    }
}
