package health.countersign.store.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.platform.settings.Settings;
import health.countersign.platform.settings.SettingsException;
import health.countersign.processes.RepositoryFiles;
import health.countersign.store.Database;
import health.countersign.store.engine.PostgresSettings.Timeouts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReadModelDatabaseSettingsTest {
    private static final String URL = "jdbc:postgresql://db.example/view?sslmode=verify-full";

    @TempDir
    Path directory;

    private record Program(ReadModelDatabaseSettings store) {}

    @Test
    void sqliteDefaultsToFullDurability() {
        ReadModelDatabaseSettings settings = read(Map.of("COUNTERSIGN_STORE_SQLITE_FILE", "/var/lib/view.db"));

        assertThat(settings).isEqualTo(ReadModelDatabaseSettings.sqlite(Path.of("/var/lib/view.db"), Durability.FULL));
    }

    @ParameterizedTest
    @CsvSource({
        "view/view.db, reads-of-view.db",
        "new/view/clinic.db, new/reads-of-clinic.db",
        "data/view.db, data/reads-of-view.db"
    })
    void storesAuditLogOutsideViewDirectory(Path view, Path reads) throws Exception {
        ReadModelDatabaseSettings settings =
                ReadModelDatabaseSettings.sqlite(directory.resolve(view), Durability.PROCESS);

        Database.open(settings).close();

        assertThat(settings.sqlite().orElseThrow().auditLogFile()).isEqualTo(directory.resolve(reads));
        assertThat(directory.resolve(reads)).exists();
    }

    @Test
    void shortensAuditSchemaNameForLongSchema() {
        String reads = read(Map.of(
                        "COUNTERSIGN_STORE_POSTGRES_URL",
                        URL,
                        "COUNTERSIGN_STORE_POSTGRES_USER",
                        "clinic",
                        "COUNTERSIGN_STORE_POSTGRES_SCHEMA",
                        "x".repeat(63)))
                .postgres()
                .orElseThrow()
                .auditSchema();

        assertThat(reads).hasSizeLessThanOrEqualTo(63).startsWith("xxx").endsWith("_reads");
    }

    @Test
    void parsesDocumentedSettings() throws Exception {
        String document = Files.readString(RepositoryFiles.resolve("docs/operations/guide.md"));
        Matcher yaml = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL).matcher(document);
        assertThat(yaml.find()).isTrue();
        Path secret = Files.writeString(directory.resolve("secret"), "a secret");
        Path file = Files.writeString(
                directory.resolve("settings.yaml"), yaml.group(1).replaceAll("/run/secrets/.*", secret.toString()));

        PostgresSettings settings = Settings.read(Program.class, Optional.of(file), Map.of())
                .store()
                .postgres()
                .orElseThrow();

        assertThat(settings.migrator().orElseThrow().password().orElseThrow().reveal())
                .isEqualTo("a secret");
        assertThat(settings.schema()).isEqualTo("countersign");
        assertThat(settings.timeouts()).isEqualTo(Settings.of(Timeouts.class, Map.of()));
        assertThat(settings.toString()).doesNotContain("a secret");
    }

    @Test
    void readsSettingsFromEnvironment() {
        PostgresSettings settings = read(Map.of(
                        "COUNTERSIGN_STORE_POSTGRES_URL", URL,
                        "COUNTERSIGN_STORE_POSTGRES_USER", "clinic",
                        "COUNTERSIGN_STORE_POSTGRES_READERS", "9",
                        "COUNTERSIGN_STORE_POSTGRES_TIMEOUTS_IDLE_IN_TRANSACTION", "2m"))
                .postgres()
                .orElseThrow();

        assertThat(settings.readers()).isEqualTo(9);
        assertThat(settings.timeouts().idleInTransaction()).isEqualTo(Duration.ofMinutes(2));
        assertThat(settings.password()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "localhost/v",
                "127.0.0.1:5433,[::1]:5433/v",
                "db/v?sslmode=disable",
                "db/v?sslmode=require",
                "db/v?ssl=true"
            })
    void acceptsLoopbackServerOrExplicitTlsMode(String address) {
        Map<String, String> environment = Map.of(
                "COUNTERSIGN_STORE_POSTGRES_URL",
                "jdbc:postgresql://" + address,
                "COUNTERSIGN_STORE_POSTGRES_USER",
                "clinic");

        assertThat(read(environment).postgres()).isPresent();
    }

    @Test
    void requiresExactlyOneDatabase() {
        assertThatThrownBy(() -> read(Map.of()))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("exactly one of 'sqlite' and 'postgres' must be set");
        assertThatThrownBy(() -> read(Map.of(
                        "COUNTERSIGN_STORE_SQLITE_FILE", "/var/lib/view.db",
                        "COUNTERSIGN_STORE_POSTGRES_URL", URL,
                        "COUNTERSIGN_STORE_POSTGRES_USER", "clinic")))
                .hasMessageContaining("exactly one of 'sqlite' and 'postgres' must be set");
    }

    @ParameterizedTest
    @CsvSource({
        "URL, jdbc:mysql://db.example/view, must begin with jdbc:postgresql://",
        "URL, jdbc:postgresql://db.example/v?password=secret, must not contain a user or a password",
        "URL, jdbc:postgresql://db.example/v, sslmode=verify-full",
        "URL, jdbc:postgresql://db.example/v?sslmode=prefer, sslmode=verify-full",
        "URL, jdbc:postgresql://db.example/v?sslmode=ALLOW&ssl=true, sslmode=verify-full",
        "URL, jdbc:postgresql://db.example/v?sslMode=verify-full, sslmode=verify-full",
        "URL, 'jdbc:postgresql://localhost,db.example/v', sslmode=verify-full",
        "URL, jdbc:postgresql://localhost/v?host=db.example, sslmode=verify-full",
        "URL, jdbc:postgresql://db.example/v?sslmode=full, unknown 'sslmode'",
        "SCHEMA, Clinic; DROP, must contain only lowercase letters",
        "READERS, 0, must be between 1 and 100",
        "TIMEOUTS_LOCK, 10ms, every database timeout must be at least 1s",
        "TIMEOUTS_SOCKET, 30s, must be longer than the 'statement' and 'lock' timeouts",
        "MIGRATOR_USER, clinic, name a different database user than 'user'"
    })
    void rejectsInvalidValueWithoutEchoingIt(String setting, String value, String message) {
        Map<String, String> environment = new HashMap<>(
                Map.of("COUNTERSIGN_STORE_POSTGRES_URL", URL, "COUNTERSIGN_STORE_POSTGRES_USER", "clinic"));
        environment.put("COUNTERSIGN_STORE_POSTGRES_" + setting, value);

        assertThatThrownBy(() -> read(environment))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
    }

    private static ReadModelDatabaseSettings read(Map<String, String> environment) {
        return Settings.read(Program.class, Optional.empty(), environment).store();
    }
}
