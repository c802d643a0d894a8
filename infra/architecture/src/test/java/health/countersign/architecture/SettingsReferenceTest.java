package health.countersign.architecture;

import static health.countersign.architecture.ManualSection.codeSpans;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.topics.OperatorSettings;
import health.countersign.gateway.GatewaySettings;
import health.countersign.lab.run.BrokerProgramSettings;
import health.countersign.lab.run.LedgerProgramSettings;
import health.countersign.notification.NotificationSettings;
import health.countersign.platform.settings.SettingKeyLister;
import health.countersign.server.MemberSettings;
import health.countersign.validator.ValidatorSettings;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the reference of the settings against the records from which each program reads them. The page's table of
 * programs links to the sections that apply to each program. The row of a group, such as {@code fhir}, can link to a
 * table on another page, which is then checked too.
 */
class SettingsReferenceTest {
    private static final ManualSection PAGE = ManualSection.page("docs/reference/settings.md");

    /** The settings records, by the first name in each row of the table of programs. */
    private static final Map<String, Class<?>> PROGRAMS = Map.of(
            "medical", MemberSettings.class,
            "validator", ValidatorSettings.class,
            "notification", NotificationSettings.class,
            "gateway", GatewaySettings.class,
            "broker", BrokerProgramSettings.class,
            "ledger", LedgerProgramSettings.class,
            "topics create", OperatorSettings.class);

    static Set<String> programs() {
        return PROGRAMS.keySet();
    }

    @ParameterizedTest
    @MethodSource("programs")
    void listsExactlyTheSettingsOfTheProgram(String program) {
        DocumentedSettings documented = new DocumentedSettings(program);

        assertThat(documented.unknown).as("rows without a setting in the code").isEmpty();
        assertThat(documented.code.keySet())
                .filteredOn(key -> !documented.defaults.containsKey(key))
                .as("settings without a row")
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("programs")
    void statesTheDefaultsOfTheCode(String program) {
        DocumentedSettings documented = new DocumentedSettings(program);

        assertThat(documented.defaults).isNotEmpty().allSatisfy((key, cell) -> {
            String description = documented.code.get(key);
            assertThat(agrees(cell, description))
                    .as("%s is '%s' in the code, and '%s' in the manual", key, description, cell)
                    .isTrue();
        });
    }

    /** Compares a cell of the column "Default" with a description from {@link SettingKeyLister#descriptions}. */
    private static boolean agrees(String cell, String description) {
        if (description.startsWith("= ")) {
            return cell.startsWith("See [")
                    || Stream.concat(Stream.of(cell), codeSpans(cell).stream())
                            .map(value -> value.replaceAll("[\\[\\] ]", ""))
                            .anyMatch(description.substring(2).replace(" ", "")::equals);
        }
        return !description.equals(SettingKeyLister.REQUIRED) || cell.isEmpty() || cell.contains("Required");
    }

    /** The rows of the manual for one program, matched with the keys in its code. */
    private static final class DocumentedSettings {
        private final Map<String, String> code;
        private final Map<String, String> defaults = new TreeMap<>();
        private final List<String> unknown = new ArrayList<>();
        private final Set<ManualSection> visited = new HashSet<>();

        DocumentedSettings(String program) {
            code = SettingKeyLister.descriptions(PROGRAMS.get(program));
            PAGE.rows("Program").stream()
                    .filter(row -> codeSpans(row.get(0)).get(0).equals(program))
                    .flatMap(row -> PAGE.linkedFrom(row.get(1)).stream())
                    .forEach(section -> read(section, ""));
        }

        private void read(ManualSection section, String group) {
            if (!visited.add(section)) {
                return;
            }
            for (List<String> row : section.rows("Setting")) {
                String scope = group;
                for (String name : codeSpans(row.get(0))) {
                    Optional<String> key = resolve(scope, name);
                    if (key.isEmpty()) {
                        unknown.add(name + " in " + section.page());
                    } else if (code.containsKey(key.get())) {
                        defaults.merge(key.get(), row.get(1), (first, later) -> later.isEmpty() ? first : later);
                    } else {
                        readGroup(section, key.get(), row.get(2));
                    }
                    // In a row such as "`mllp.<name>.host`, `.port`", a later name is a sibling of the earlier one.
                    scope = key.map(DocumentedSettings::parent).orElse(scope);
                }
            }
        }

        /** Reads the description of a group, which names the group's keys or links to a table of them. */
        private void readGroup(ManualSection section, String group, String description) {
            codeSpans(description).stream()
                    .flatMap(name -> resolve(group, name).stream())
                    .filter(key -> key.startsWith(group + ".") && code.containsKey(key))
                    .forEach(key -> defaults.putIfAbsent(key, ""));
            section.linkedFrom(description).forEach(linked -> read(linked, group));
        }

        /** Returns the key or group that a name denotes, within the given group or else within an enclosing one. */
        private Optional<String> resolve(String group, String name) {
            String path = name.replaceAll("<[^>]+>", "*").replaceAll("^\\.|\\.\\*$", "");
            String prefix = group.isEmpty() ? "" : group + ".";
            return Stream.of(prefix + path, prefix + "*." + path, prefix + path.replaceFirst("-file$", ""))
                    .filter(key -> code.keySet().stream().anyMatch(known -> (known + ".").startsWith(key + ".")))
                    .findFirst()
                    .or(() -> group.isEmpty() ? Optional.empty() : resolve(parent(group), name));
        }

        private static String parent(String key) {
            return key.substring(0, Math.max(0, key.lastIndexOf('.')));
        }
    }
}
