package health.countersign.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.client.CountersignClient;
import health.countersign.platform.ReleasedApiBaseline;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiClass;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks with japicmp that programs written for a released Java client still compile and link. */
class ReleasedClientTest {
    private static final String JAR = "client.jar";

    @TempDir
    private Path directory;

    @Test
    void clientIsSourceAndBinaryCompatibleWithThePreviousRelease() throws Exception {
        List<JApiClass> broken = incompatibleClasses(ReleasedApiBaseline.file(JAR), currentJar());

        assertThat(broken).withFailMessage(() -> describe(broken)).isEmpty();
    }

    @Test
    void reportsRemovedMethods() throws IOException {
        Path reduced = Files.copy(ReleasedApiBaseline.file(JAR), directory.resolve("reduced.jar"));
        try (FileSystem jar = FileSystems.newFileSystem(reduced)) {
            Files.delete(jar.getPath("health/countersign/client/EventStream.class"));
        }

        assertThat(describe(incompatibleClasses(ReleasedApiBaseline.file(JAR), reduced)))
                .contains("REMOVED METHOD");
    }

    private static List<JApiClass> incompatibleClasses(Path before, Path after) {
        return new JarArchiveComparator(new JarArchiveComparatorOptions())
                        .compare(
                                new JApiCmpArchive(before.toFile(), "before"),
                                new JApiCmpArchive(after.toFile(), "after"))
                        .stream()
                        .filter(type -> !type.isBinaryCompatible() || !type.isSourceCompatible())
                        .toList();
    }

    private static String describe(List<JApiClass> classes) {
        Options options = Options.newDefault();
        options.setOutputOnlyModifications(true);
        return new StdoutOutputGenerator(options, new ArrayList<>(classes)).generate();
    }

    /** Returns the client's JAR. Before Maven's package phase, the client is a directory, and the test packs it. */
    private Path currentJar() throws URISyntaxException {
        Path location = Path.of(CountersignClient.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        if (!Files.isDirectory(location)) {
            return location;
        }
        Path jar = directory.resolve(JAR);
        String[] arguments = {"-cf", jar.toString(), "-C", location.toString(), "health/countersign/client"};
        assertThat(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, arguments))
                .isZero();
        return jar;
    }
}
