package health.countersign.platform.settings;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The key of a setting, which determines its path in the file and its environment variable name. */
record SettingKey(List<String> path) {
    static final String PREFIX = "COUNTERSIGN_";
    static final SettingKey ROOT = new SettingKey(List.of());

    SettingKey {
        path = List.copyOf(path);
    }

    /**
     * Returns the key of a setting that is nested under this one. The Java field name is converted to kebab case:
     * {@code brokerAddress} becomes {@code broker-address}.
     */
    SettingKey component(String name) {
        return child(name.replaceAll("([a-z0-9])([A-Z])", "$1-$2").toLowerCase(Locale.ROOT));
    }

    SettingKey child(String segment) {
        List<String> longer = new ArrayList<>(path);
        longer.add(segment);
        return new SettingKey(longer);
    }

    SettingKey suffixed(String suffix) {
        int last = path.size() - 1;
        return new SettingKey(path.subList(0, last)).child(path.get(last) + suffix);
    }

    String variable() {
        return PREFIX + String.join("_", path).toUpperCase(Locale.ROOT).replace('-', '_');
    }

    String inFile() {
        return String.join(".", path);
    }

    /** Returns the name that error messages use for this setting. */
    @Override
    public String toString() {
        return path.isEmpty() ? "the configuration" : "'" + inFile() + "' (" + variable() + ")";
    }
}
