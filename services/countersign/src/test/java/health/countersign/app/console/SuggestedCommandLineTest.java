package health.countersign.app.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SuggestedCommandLineTest {
    @Test
    void quotedArgumentsSurviveShellParsing() throws Exception {
        SuggestedCommandLine line = SuggestedCommandLine.of("up", "--dir", "it's my $HOME/*", "", "a-b_c.d");

        Process shell = new ProcessBuilder("sh", "-c", "countersign() { printf '<%s>' \"$@\"; }\n" + line).start();

        assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8))
                .isEqualTo("<up><--dir><it's my $HOME/*><><a-b_c.d>");
    }
}
