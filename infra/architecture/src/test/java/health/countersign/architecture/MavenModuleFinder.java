package health.countersign.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the Maven modules on disk, so that the architecture rules cover a new module automatically. */
final class MavenModuleFinder {
    private static final Path ROOT = Path.of("").toAbsolutePath().getParent().getParent();
    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
    private static final Map<String, String> PACKAGES = Map.of("countersign", "app", "core", "member");

    private MavenModuleFinder() {}

    /**
     * Returns the module directories, such as {@code common/domain}, that are listed in the root POM and contain at
     * least one class.
     */
    static List<Path> withClasses() throws IOException {
        return MODULE.matcher(Files.readString(ROOT.resolve("pom.xml")))
                .results()
                .map(module -> ROOT.resolve(module.group(1)))
                .filter(MavenModuleFinder::hasClasses)
                .toList();
    }

    /**
     * Returns the Java package of a module. The package is named after the module's directory, with any hyphens
     * removed. The exceptions are {@code countersign}, whose package is {@code app}, and {@code member/core}.
     */
    static String packageOf(Path module) {
        String name = module.getFileName().toString();
        return "health.countersign." + PACKAGES.getOrDefault(name, name.replace("-", ""));
    }

    private static boolean hasClasses(Path module) {
        Path sources = module.resolve("src/main/java");
        if (!Files.isDirectory(sources)) {
            return false;
        }
        try (Stream<Path> files = Files.walk(sources)) {
            return files.map(file -> file.getFileName().toString())
                    .anyMatch(name -> name.endsWith(".java") && !name.equals("package-info.java"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
