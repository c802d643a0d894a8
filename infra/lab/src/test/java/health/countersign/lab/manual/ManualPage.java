package health.countersign.lab.manual;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.function.Uncheck;

/** A page of the manual. A code block that tests run is preceded by the comment {@code <!-- ci: name -->}. */
enum ManualPage {
    CONSORTIUM("docs/consortium/guide.md"),
    LEDGER_NODES("docs/ledger/guide.md"),
    KAFKA("infra/kafka/README.md");

    private final String path;

    ManualPage(String path) {
        this.path = path;
    }

    /** Returns the commands of a marked block. */
    String block(String name) {
        String page = Uncheck.get(() -> Files.readString(Path.of("../..").resolve(path)));
        Matcher block = Pattern.compile("<!-- ci: " + name + " -->\\s*```sh\\n(.*?)\\n *```", Pattern.DOTALL)
                .matcher(page);
        if (!block.find()) {
            throw new IllegalArgumentException("%s has no block marked 'ci: %s'".formatted(path, name));
        }
        return block.group(1).stripIndent();
    }
}
