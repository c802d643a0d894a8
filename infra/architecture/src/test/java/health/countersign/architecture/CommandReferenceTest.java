package health.countersign.architecture;

import static health.countersign.architecture.ManualSection.codeSpans;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.CountersignMain;
import health.countersign.app.console.ExitCode;
import health.countersign.lab.LabMain;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Checks the reference of the commands against picocli's model. The page lists the options of only a few commands. For
 * the others, it refers to {@code --help}, which picocli generates.
 */
class CommandReferenceTest {
    private static final ManualSection PAGE = ManualSection.page("docs/reference/commands.md");
    private static final CommandLine PRODUCT = CountersignMain.commandLine();
    private static final Pattern OPTION = Pattern.compile("(?<![\\w-])--[a-z][a-z-]*");

    @Test
    void listsExactlyTheCommandsOfTheProduct() {
        List<String> listed = PAGE.rows("Task").stream()
                .flatMap(row -> codeSpans(row.get(1)).stream())
                .filter(span -> !span.contains("--"))
                .toList();

        assertThat(listed)
                .containsExactlyInAnyOrderElementsOf(all(PRODUCT)
                        .filter(command -> command.subcommands().isEmpty())
                        .map(command -> command.qualifiedName().replaceFirst("countersign ", ""))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"submit, #import-records-from-files", "card, #read-a-record"})
    void listsExactlyTheOptionsOfACommandWithTheirDefaults(String name, String link) {
        CommandSpec command = PRODUCT.getSubcommands().get(name).getCommandSpec();
        Map<String, String> effects = new TreeMap<>();
        Stream.of("#common-options", link)
                .flatMap(section -> PAGE.follow(section).rows("Option").stream())
                .forEach(row -> codeSpans(row.get(0)).forEach(option -> effects.put(option, row.get(1))));

        assertThat(command.options()).map(OptionSpec::longestName).hasSameElementsAs(effects.keySet());
        assertThat(command.options())
                .filteredOn(option ->
                        option.defaultValue() != null && !option.defaultValue().isEmpty())
                .allSatisfy(option ->
                        assertThat(codeSpans(effects.get(option.longestName()))).contains(option.defaultValue()));
    }

    @Test
    void mentionsNoUnknownOption() {
        List<String> known = all(LabMain.commandLine())
                .flatMap(command -> command.optionsMap().keySet().stream())
                .toList();

        assertThat(OPTION.matcher(PAGE.text()).results().map(MatchResult::group))
                .isNotEmpty()
                .isSubsetOf(known);
    }

    @Test
    void listsExactlyTheExitCodes() throws IllegalAccessException {
        List<String> codes = new ArrayList<>();
        for (Field constant : ExitCode.class.getFields()) {
            codes.add(constant.get(null).toString());
        }

        assertThat(PAGE.rows("Exit code")).map(row -> row.get(0)).containsExactlyInAnyOrderElementsOf(codes);
    }

    private static Stream<CommandSpec> all(CommandLine command) {
        return Stream.concat(
                Stream.of(command.getCommandSpec()),
                command.getSubcommands().values().stream().flatMap(CommandReferenceTest::all));
    }
}
