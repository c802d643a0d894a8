package health.countersign.lab;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.client.CountersignClient;
import health.countersign.processes.ExecutableLocator;
import health.countersign.processes.TestPrerequisiteCheck;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A standalone Maven project, generated from the example in the Java client's README. The project builds without
 * network access. The Java client's artifact is placed in the project's own local Maven repository, as if by {@code mvn
 * install}. All other artifacts come from the Maven repository of the main build.
 */
record ClientExampleProject(Path directory) {
    private static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();
    private static final long TIMEOUT_MINUTES = 5;

    private static final String POM = """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>org.example</groupId>
              <artifactId>partner</artifactId>
              <version>1</version>
              <properties>
                <maven.compiler.release>25</maven.compiler.release>
              </properties>
            %s
            </project>
            """;

    private static final String SETTINGS = """
            <settings>
              <localRepository>%s</localRepository>
              <mirrors>
                <mirror>
                  <id>build</id>
                  <mirrorOf>*</mirrorOf>
                  <url>%s</url>
                </mirror>
              </mirrors>
            </settings>
            """;

    /** Writes the project and compiles it with Maven. */
    static ClientExampleProject build(Path directory) throws IOException, InterruptedException, URISyntaxException {
        ClientExampleProject project = new ClientExampleProject(directory);
        String readme = Files.readString(ROOT.resolve("common/client/README.md"));
        Path sources = Files.createDirectories(directory.resolve("src/main/java"));
        Files.writeString(sources.resolve("Example.java"), block(readme, "java"));
        Files.writeString(directory.resolve("pom.xml"), POM.formatted(block(readme, "xml")));
        project.install();
        project.compile();
        return project;
    }

    private static String block(String readme, String language) {
        Matcher block =
                Pattern.compile("```" + language + "\n(.*?)```", Pattern.DOTALL).matcher(readme);
        assertThat(block.find()).as(language).isTrue();
        return block.group(1);
    }

    private void install() throws IOException, URISyntaxException {
        Path jar = Path.of(CountersignClient.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toURI());
        assertThat(jar).as("the client as Maven packages it").isRegularFile();
        install("countersign-client", ROOT.resolve("common/client/pom.xml"), "pom");
        install("countersign-client", jar, "jar");
        install("countersign-parent", ROOT.resolve("pom.xml"), "pom");
    }

    private void install(String artifact, Path file, String type) throws IOException {
        String version = CountersignClient.class.getPackage().getImplementationVersion();
        Path folder =
                repository().resolve("health/countersign").resolve(artifact).resolve(version);
        Files.createDirectories(folder);
        Files.copy(file, folder.resolve("%s-%s.%s".formatted(artifact, version, type)));
    }

    private Path repository() {
        return directory.resolve("repository");
    }

    private void compile() throws IOException, InterruptedException {
        TestPrerequisiteCheck.require(() -> ExecutableLocator.require("mvn", "Maven 3.10 or newer"));
        Path buildRepository = Path.of(System.getProperty(
                "localRepository",
                Path.of(System.getProperty("user.home"), ".m2/repository").toString()));
        Files.writeString(directory.resolve("settings.xml"), SETTINGS.formatted(repository(), buildRepository.toUri()));
        run(List.of(
                "mvn",
                "-B",
                "-ntp",
                "-s",
                "settings.xml",
                plugin("maven-compiler-plugin") + ":compile",
                plugin("maven-dependency-plugin") + ":build-classpath",
                "-Dmdep.outputFile=classpath"));
    }

    /**
     * Returns a Maven plugin's coordinates, with the version that the main build uses. That version has already been
     * downloaded, so the plugin can be used offline.
     */
    private static String plugin(String name) throws IOException {
        Matcher version = Pattern.compile("<artifactId>" + name + "</artifactId>\\s*<version>(.+?)</version>")
                .matcher(Files.readString(ROOT.resolve("pom.xml")));
        assertThat(version.find()).as(name).isTrue();
        return "org.apache.maven.plugins:%s:%s".formatted(name, version.group(1));
    }

    /** Returns the file names of the libraries that Maven resolved for the project. */
    List<String> libraries() throws IOException {
        return Stream.of(classPath().split(File.pathSeparator))
                .map(library -> Path.of(library).getFileName().toString())
                .toList();
    }

    private String classPath() throws IOException {
        return Files.readString(directory.resolve("classpath")).strip();
    }

    /** Runs the example with only the client's own dependencies, and returns its output. */
    String run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-cp",
                directory.resolve("target/classes") + File.pathSeparator + classPath(),
                "Example"));
        command.addAll(List.of(arguments));
        return run(command);
    }

    private String run(List<String> command) throws IOException, InterruptedException {
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean ended = process.waitFor(TIMEOUT_MINUTES, TimeUnit.MINUTES);
            String printed = Files.readString(output);
            assertThat(ended).as(printed).isTrue();
            assertThat(process.exitValue()).as(printed).isZero();
            return printed;
        } finally {
            process.destroyForcibly();
        }
    }
}
