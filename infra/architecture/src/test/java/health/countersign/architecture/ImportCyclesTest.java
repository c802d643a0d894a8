package health.countersign.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.library.cycle_detection.CycleDetector;
import com.tngtech.archunit.library.cycle_detection.Edge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks the import statements for package cycles. {@link ArchitectureRules#NO_CYCLES} reads bytecode, so it misses a
 * dependency on a constant, which the compiler inlines.
 */
class ImportCyclesTest {
    private static final Pattern PACKAGE_NAME =
            Pattern.compile("(?:package|import|import static) (health\\.countersign(?:\\.[a-z]\\w*)*)");

    @Test
    void packagesDoNotImportEachOther() throws IOException {
        List<String> sources = new ArrayList<>();
        for (Path module : MavenModuleFinder.withClasses()) {
            sources.addAll(readSources(module));
        }

        assertThat(sources).isNotEmpty();
        assertThat(findCycles(sources))
                .as("package cycles; move the shared class to a package that depends on none of its users")
                .isEmpty();
    }

    @Test
    void detectsCycleThroughConstant() {
        String api = "package health.countersign.api;\nimport health.countersign.audit.Auditor;";
        String audit = "package health.countersign.audit;\nimport static health.countersign.api.Scopes.READ;";

        assertThat(findCycles(List.of(api))).isEmpty();
        assertThat(findCycles(List.of(api, audit))).hasSize(1);
    }

    private static List<String> readSources(Path module) throws IOException {
        List<String> sources = new ArrayList<>();
        try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".java")).toList()) {
                sources.add(Files.readString(file));
            }
        }
        return sources;
    }

    /** Returns the packages of each cycle. */
    private static List<List<String>> findCycles(List<String> sources) {
        Set<String> packages = new HashSet<>();
        Set<Edge<String>> imports = new HashSet<>();
        for (String source : sources) {
            // The first name is the file's own package.
            List<String> names = source.lines()
                    .map(PACKAGE_NAME::matcher)
                    .filter(Matcher::lookingAt)
                    .map(match -> match.group(1))
                    .distinct()
                    .toList();
            packages.addAll(names);
            names.stream().skip(1).forEach(imported -> imports.add(Edge.create(names.get(0), imported)));
        }
        return CycleDetector.detectCycles(packages, imports).stream()
                .map(cycle -> cycle.getEdges().stream().map(Edge::getOrigin).toList())
                .toList();
    }
}
