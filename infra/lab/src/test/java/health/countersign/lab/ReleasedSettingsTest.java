package health.countersign.lab;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.command.topics.OperatorSettings;
import health.countersign.gateway.GatewaySettings;
import health.countersign.lab.run.BrokerProgramSettings;
import health.countersign.lab.run.LedgerProgramSettings;
import health.countersign.notification.NotificationSettings;
import health.countersign.platform.ReleasedApiBaseline;
import health.countersign.platform.settings.SettingKeyLister;
import health.countersign.server.MemberSettings;
import health.countersign.validator.ValidatorSettings;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReleasedSettingsTest {
    private static final String LIST = "settings.txt";

    private static final Map<String, Class<?>> PROGRAMS = Map.of(
            "organization", MemberSettings.class,
            "validator", ValidatorSettings.class,
            "notification", NotificationSettings.class,
            "gateway", GatewaySettings.class,
            "broker", BrokerProgramSettings.class,
            "ledger", LedgerProgramSettings.class,
            "topics", OperatorSettings.class);

    private final SortedMap<String, String> current = new TreeMap<>();

    @BeforeEach
    void read() {
        PROGRAMS.forEach((program, type) -> SettingKeyLister.descriptions(type)
                .forEach((key, description) -> current.put(program + " " + key, description)));
    }

    @Test
    void everySettingOfAReleasedVersionStillWorksAndHasItsDefault() throws Exception {
        assertThat(released().entrySet())
                .filteredOn(setting -> !isCompatible(setting.getKey(), setting.getValue()))
                .isEmpty();
        ReleasedApiBaseline.write(
                LIST,
                current.entrySet().stream()
                        .map(setting -> (setting.getKey() + " " + setting.getValue()).strip())
                        .toList());
    }

    @Test
    void noFileOfAReleasedVersionLacksASettingThatIsNowRequired() throws Exception {
        Set<String> known = released().keySet();

        assertThat(current.keySet())
                .filteredOn(key -> isNewlyRequired(key, known))
                .isEmpty();
    }

    /**
     * Returns the released settings. The key is the program followed by the setting's name, and the value
     * is the setting's description.
     */
    private static SortedMap<String, String> released() throws IOException {
        SortedMap<String, String> settings = new TreeMap<>();
        for (String item : ReleasedApiBaseline.items(LIST)) {
            String[] words = item.split(" ", 3);
            settings.put(words[0] + " " + words[1], words.length == 3 ? words[2] : "");
        }
        return settings;
    }

    private boolean isCompatible(String key, String description) {
        String now = current.get(key);
        if (now == null || description.startsWith("=")) {
            return description.equals(now);
        }
        return description.startsWith(SettingKeyLister.REQUIRED) || !now.startsWith(SettingKeyLister.REQUIRED);
    }

    /**
     * Returns whether a required setting has been added since the earlier release. Settings inside a new, optional
     * group are ignored, because old settings files do not contain that group.
     */
    private boolean isNewlyRequired(String key, Set<String> released) {
        String now = current.get(key);
        String program = key.substring(0, key.indexOf(' ') + 1);
        String group = program + now.replaceFirst(SettingKeyLister.REQUIRED + "( in )?", "");
        return now.startsWith(SettingKeyLister.REQUIRED)
                && !released.contains(key)
                && released.stream().anyMatch(known -> known.startsWith(group));
    }
}
