package health.countersign.processes;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Has pyx12, an independent validator, check the X12 files that a test class produces. It runs only where external
 * programs are required, as in CI.
 */
public final class Pyx12Extension implements AfterAllCallback {
    private static final Pattern INTERCHANGE = Pattern.compile("(?ms)^ISA.*?^IEA[^\n]*\n");

    private final Set<String> interchanges = ConcurrentHashMap.newKeySet();

    /** Queues each X12 interchange in a text for validation, and returns the text. */
    public String add(String text) {
        INTERCHANGE.matcher(text).results().map(MatchResult::group).forEach(interchanges::add);
        return text;
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        if (TestPrerequisiteCheck.areRequired()) {
            Path work = Files.createTempDirectory(Path.of("target"), "pyx12").toAbsolutePath();
            Path files = Files.createDirectory(work.resolve("files"));
            for (String interchange : interchanges) {
                Files.writeString(Files.createTempFile(files, "", ".x12"), interchange);
            }
            ThirdPartyScriptRunner.python(extractScripts(work)).run("validate.py", files.toString());
        }
        interchanges.clear();
    }

    /** Other modules load this class from a jar, from which Python cannot run a script. */
    private static Path extractScripts(Path work) throws IOException {
        Path scripts = Files.createDirectory(work.resolve("pyx12"));
        for (String name : List.of("requirements.txt", "validate.py")) {
            try (InputStream resource = Pyx12Extension.class.getResourceAsStream("/clients/pyx12/" + name)) {
                Files.copy(resource, scripts.resolve(name));
            }
        }
        return scripts;
    }
}
