package health.countersign.store.engine;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.settings.Settings;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PostgresConnectionsTest {
    @Test
    void keepsWhatTheUrlStatesAndAddsNoDefaults() {
        String servers = "jdbc:postgresql://one.example:5433,two.example:5434/records";
        PostgresSettings settings = Settings.of(
                PostgresSettings.class,
                Map.of("url", servers + "?sslmode=verify-full&targetServerType=primary", "user", "clinic"));

        String url = new PostgresConnections(settings, Duration.ofSeconds(1))
                .migrator()
                .getUrl();

        assertThat(url)
                .startsWith(servers)
                .contains("sslmode=verify-full", "targetServerType=primary")
                .doesNotContain("prepareThreshold");
    }
}
