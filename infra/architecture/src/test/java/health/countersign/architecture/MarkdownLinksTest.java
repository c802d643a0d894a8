package health.countersign.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MarkdownLinksTest {
    private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    private final MarkdownLinks repository = new MarkdownLinks(ROOT);

    @Test
    void allLinksAndAnchorsResolve() throws IOException {
        assertThat(repository.pages()).contains(ROOT.resolve("README.md"));
        assertThat(repository.broken()).isEmpty();
    }

    @Test
    void indexesListEveryPageOfTheManual() throws IOException {
        Path index = ROOT.resolve("docs/README.md");
        Path decisions = ROOT.resolve("docs/adr/README.md");
        List<Path> pages = repository.pages().stream()
                .filter(page -> page.startsWith(index.getParent()) && !page.equals(index))
                .toList();

        assertThat(pages).isNotEmpty().allSatisfy(page -> {
            boolean isDecision = page.startsWith(decisions.getParent()) && !page.equals(decisions);
            assertThat(repository.targets(isDecision ? decisions : index)).contains(page);
        });
    }

    @Test
    void reportsMissingFilesAndAnchors(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("b.md"), "## 1. Run `up`, then wait\n\n```\n# Not a heading\n```\n");
        Files.writeString(folder.resolve("a.md"), """
                # Title

                [valid](b.md#1-run-up-then-wait), [same page](#title), [external](https://example.org/x), `[code](x.md)`

                | link |
                |---|
                | [broken](b.md#not-a-heading) |

                ![image](missing.png) [outside](..) [reference][old]

                [old]: #renamed
                """);

        assertThat(new MarkdownLinks(folder).broken())
                .containsExactly(
                        "a.md: #renamed: no such anchor",
                        "a.md: ..: no such file",
                        "a.md: b.md#not-a-heading: no such anchor",
                        "a.md: missing.png: no such file");
    }
}
