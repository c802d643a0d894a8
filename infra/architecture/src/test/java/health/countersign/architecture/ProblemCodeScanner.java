package health.countersign.architecture;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the codes and HTTP statuses of the errors that the services create. It reads the source code, because each
 * error is created where it occurs and the code has no list of them.
 */
final class ProblemCodeScanner {
    /** Stands for a status that is not a literal at the place where the code is named. */
    static final String COMPUTED_STATUS = "computed";

    private static final String PACKAGE = "health.countersign.platform.";
    private static final Pattern CREATION =
            Pattern.compile("(?:new Problem(?:Exception)?|\\bProblem\\.of)\\(\\s*([^,;]+),\\s*([^,;]+),");
    private static final Pattern FACTORY_CALL =
            Pattern.compile("throw (?:conflict|problem|new RefusedException)\\(\\s*\"([a-z-]+)\",");
    private static final Pattern CONSTANT = Pattern.compile("String ([A-Z_]+) =\\s*\"([^\"]+)\";");
    private static final Pattern STATUS = Pattern.compile("\\b[45]\\d\\d\\b");

    private final Map<String, String> constants = new HashMap<>();
    private final Map<String, Set<String>> statuses = new TreeMap<>();
    private final Set<String> forwardingClasses = new TreeSet<>();

    ProblemCodeScanner() throws IOException {
        Map<Path, String> sources = sources();
        sources.forEach((file, source) -> CONSTANT.matcher(source)
                .results()
                .forEach(constant -> constants.put(className(file) + "." + constant.group(1), constant.group(2))));
        sources.forEach((file, source) -> scan(className(file), source));
    }

    /** Returns the HTTP statuses of each code. */
    Map<String, Set<String>> statuses() {
        return statuses;
    }

    /** Returns the simple names of the classes that create an error whose code is neither a literal nor a constant. */
    Set<String> forwardingClasses() {
        return forwardingClasses;
    }

    private void scan(String type, String source) {
        FACTORY_CALL.matcher(source).results().forEach(call -> add(call.group(1), COMPUTED_STATUS));
        CREATION.matcher(source)
                .results()
                .forEach(creation -> valueOf(type, creation.group(2).strip())
                        .ifPresentOrElse(code -> add(code, creation.group(1)), () -> forwardingClasses.add(type)));
    }

    private Optional<String> valueOf(String type, String expression) {
        return expression.startsWith("\"")
                ? Optional.of(expression.replace("\"", ""))
                : Optional.ofNullable(constants.get(expression.contains(".") ? expression : type + "." + expression));
    }

    private void add(String code, String statusExpression) {
        Set<String> known = statuses.computeIfAbsent(code, _ -> new TreeSet<>());
        STATUS.matcher(statusExpression).results().map(MatchResult::group).forEach(known::add);
        if (!STATUS.matcher(statusExpression).find()) {
            known.add(COMPUTED_STATUS);
        }
    }

    /** Returns the product's files that use the platform. The client and the commands only receive errors. */
    private static Map<Path, String> sources() throws IOException {
        Map<Path, String> sources = new HashMap<>();
        for (Path module : MavenModuleFinder.withClasses()) {
            if (module.getParent().endsWith("infra") || module.endsWith("services/countersign")) {
                continue;
            }
            try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
                for (Path file :
                        files.filter(path -> path.toString().endsWith(".java")).toList()) {
                    sources.put(file, Files.readString(file));
                }
            }
        }
        sources.values().removeIf(source -> !source.contains(PACKAGE));
        return sources;
    }

    private static String className(Path file) {
        return file.getFileName().toString().replace(".java", "");
    }
}
