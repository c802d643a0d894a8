package health.countersign.lab.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BrowserLauncherTest {
    private static final URI LINK = URI.create("http://127.0.0.1:1/#secret");

    @TempDir
    private Path directory;

    @Test
    void passesTheLinkInPrivateFile() throws Exception {
        Path redirect = Files.writeString(directory.resolve("start.html"), "the link of an earlier run");

        assertThat(new BrowserLauncher(List.of("grep", "-q", "url=" + LINK)).open(LINK, redirect))
                .isTrue();

        assertThat(redirect).content().contains("url=" + LINK).doesNotContain("earlier");
        assertThat(Files.getPosixFilePermissions(redirect)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void reportsMissingBrowser() throws Exception {
        Path redirect = directory.resolve("start.html");

        assertThat(new BrowserLauncher(List.of()).open(LINK, redirect)).isFalse();
        assertThat(new BrowserLauncher(List.of(directory.resolve("missing").toString())).open(LINK, redirect))
                .isFalse();
    }
}
