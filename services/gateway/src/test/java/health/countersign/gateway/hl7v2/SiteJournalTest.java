package health.countersign.gateway.hl7v2;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteJournalTest {
    private GatewayFixture gateway;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        gateway = new GatewayFixture(directory);
    }

    @AfterEach
    void stop() {
        gateway.vertx.close().await();
    }

    @Test
    void siteCannotOpenTheMessagesOfItsHost() throws IOException {
        gateway.deliver(GatewayFixture.message("ADT^A04", "1"));
        gateway.stop();

        assertThatThrownBy(() -> gateway.start(Map.of("site", "south"))).hasMessageContaining("belongs to hospital-a,");
    }

    @Test
    void onlyTheSameSiteOpensItsJournalAgain() {
        gateway.stop();
        gateway.start(Map.of("site", "south"));
        gateway.stop();

        assertThatThrownBy(() -> gateway.start(Map.of("site", "east"))).hasMessageContaining("hospital-a/south");
        assertThatThrownBy(() -> gateway.start(Map.of())).hasMessageContaining("hospital-a/south");
        gateway.start(Map.of("site", "south"));
    }
}
