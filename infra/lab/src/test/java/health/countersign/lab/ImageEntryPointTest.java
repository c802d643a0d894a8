package health.countersign.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the entry point of the service images with a fake {@code java} that only prints its arguments. */
class ImageEntryPointTest {
    private static final String SILENT_CACHE = "-Xlog:aot*=off,cds*=off:stderr";

    @TempDir
    private Path home;

    @BeforeEach
    void install() throws IOException {
        Path bin = Files.createDirectory(home.resolve("bin"));
        Files.copy(Path.of("../../services/image/countersign"), bin.resolve("countersign"));
        Files.createFile(Files.createDirectory(home.resolve("cache")).resolve("medical.aot"));
        Path java = Files.writeString(bin.resolve("java"), """
                #!/bin/sh
                printf '%s\\n' "$@"
                """);
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void usesTheCacheOfItsServiceWithoutMachineCode() throws Exception {
        assertThat(arguments("medical", "-Da=b"))
                .contains("-XX:AOTCache=" + home.toRealPath().resolve("cache/medical.aot"), "-XX:-AOTAdapterCaching")
                .contains("-XX:+UseCompactObjectHeaders", "--sun-misc-unsafe-memory-access=allow", SILENT_CACHE)
                .containsSequence("-Da=b", "-jar")
                .endsWith("run", "medical");
    }

    @ParameterizedTest
    @CsvSource({"gateway, ''", "medical, -Xshare:off", "medical, -XX:SharedArchiveFile=own.jsa"})
    void omitsMissingOrConflictingCache(String service, String options) throws Exception {
        assertThat(arguments(service, options)).noneMatch(option -> option.startsWith("-XX:AOTCache"));
    }

    @Test
    void explainsUnusableCacheOnRequest() throws Exception {
        assertThat(arguments("medical", "-XX:AOTMode=on")).doesNotContain(SILENT_CACHE);
    }

    private List<String> arguments(String service, String options) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(home.resolve("bin/countersign").toString()).redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", home.resolve("bin") + ":" + System.getenv("PATH"));
        builder.environment().putAll(Map.of("SERVICE", service, "JAVA_OPTS", options));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
