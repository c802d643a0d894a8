package health.countersign.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class DesktopOpenCommandTest {
    @Test
    void needsDesktop() {
        assertThat(DesktopOpenCommand.find("Linux", Map.of())).isEmpty();
        assertThat(DesktopOpenCommand.find("Linux", Map.of("DISPLAY", ":0"))).contains("xdg-open");
        assertThat(DesktopOpenCommand.find("Mac OS X", Map.of())).containsExactly("open");
        assertThat(DesktopOpenCommand.find("Mac OS X", Map.of("SSH_CONNECTION", "remote")))
                .isEmpty();
    }
}
