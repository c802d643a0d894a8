package health.countersign.faults.harness;

import health.countersign.faults.agent.FaultHookJarWriter;
import health.countersign.processes.JavaCommandBuilder;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * Prepares the class path of the programs under test. The class path starts with a JAR of classes that have fault hooks
 * inserted, followed by the project's JARs.
 *
 * <p>This class also creates a class data sharing archive, because frequently restarted programs spend most of their
 * time loading classes. The JVM ignores any part of the archive that it cannot use. See Application Class Data Sharing
 * in the documentation of the java command.
 *
 * <p>Both files are stored next to this module's JAR, and are recreated whenever the module is rebuilt.
 */
public final class ProgramClassPathBuilder {
    private static final String CLASS_PATH = "java.class.path";

    /** The classes that the programs load, as listed for the container images. */
    private static final String CLASS_LIST = "/classes.gz";

    private final Path jar = jar();
    private final Path directory = jar.resolveSibling("program-classes").toAbsolutePath();
    private final Path woven = directory.resolve("woven.jar");
    private final Path archive = directory.resolve("classes.jsa");

    /**
     * Returns the JAR from which this class was loaded.
     *
     * @throws IllegalStateException if it was not loaded from a JAR
     */
    public static Path jar() {
        try {
            Path jar = Path.of(ProgramClassPathBuilder.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            if (!Files.isRegularFile(jar)) {
                throw new IllegalStateException(
                        "run 'mvn package' for infra/faults first: the fault tests need that module's JAR, but"
                                + " its classes were loaded from " + jar);
            }
            return jar;
        } catch (URISyntaxException e) {
            throw new IllegalStateException("cannot determine the location of the infra/faults JAR", e);
        }
    }

    /**
     * Creates two files if they are missing or outdated: the JAR that contains the fault hooks, and the class data
     * sharing archive. Creating them takes about half a minute. Programs that are started afterward use both files.
     */
    public void prepare() throws IOException, InterruptedException {
        Files.createDirectories(directory);
        boolean fresh = isFresh();
        if (!fresh) {
            Path draft = Files.createTempFile(directory, "woven", ".jar");
            FaultHookJarWriter.write(draft, libraries());
            Files.move(draft, woven, StandardCopyOption.ATOMIC_MOVE);
        }
        // Child programs inherit their class path from this property.
        System.setProperty(CLASS_PATH, woven + File.pathSeparator + System.getProperty(CLASS_PATH));
        if (!fresh) {
            createArchive();
        }
    }

    /** Returns the JVM option that enables the class data sharing archive. */
    String option() {
        return "-XX:SharedArchiveFile=" + archive;
    }

    private List<Path> libraries() throws IOException {
        try (Stream<Path> files = Files.list(jar.resolveSibling("lib"))) {
            return files.toList();
        }
    }

    private boolean isFresh() throws IOException {
        if (Files.notExists(archive)) {
            return false;
        }
        FileTime created = Files.getLastModifiedTime(archive);
        for (Path each : Stream.concat(Stream.of(jar), libraries().stream()).toList()) {
            if (Files.getLastModifiedTime(each).compareTo(created) > 0) {
                return false;
            }
        }
        return true;
    }

    private void createArchive() throws IOException, InterruptedException {
        Path work = Files.createTempDirectory(directory, "making-");
        Path classes = work.resolve("classes");
        try (InputStream list = new GZIPInputStream(ProgramClassPathBuilder.class.getResourceAsStream(CLASS_LIST))) {
            Files.copy(list, classes);
        }
        Path draft = work.resolve("classes.jsa");
        List<String> options = List.of(
                "-XX:TieredStopAtLevel=1",
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + classes,
                "-XX:SharedArchiveFile=" + draft);
        new ProcessBuilder(JavaCommandBuilder.command("-version", options, List.of()))
                .redirectErrorStream(true)
                .redirectOutput(work.resolve("log").toFile())
                .start()
                .waitFor();
        if (Files.notExists(draft)) {
            throw new IllegalStateException(
                    "the JVM did not create the class data sharing archive; see its output in " + work);
        }
        Files.move(draft, archive, StandardCopyOption.ATOMIC_MOVE);
    }
}
