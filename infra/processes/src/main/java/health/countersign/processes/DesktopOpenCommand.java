package health.countersign.processes;

import java.util.List;
import java.util.Map;

/** Finds the command that opens a file in its default application on the user's desktop. */
public final class DesktopOpenCommand {
    private DesktopOpenCommand() {}

    /** Returns the command without the file's path. The list is empty if the user has no desktop on this machine. */
    public static List<String> find() {
        return find(System.getProperty("os.name"), System.getenv());
    }

    static List<String> find(String operatingSystem, Map<String, String> environment) {
        if (operatingSystem.startsWith("Mac")) {
            return environment.containsKey("SSH_CONNECTION") ? List.of() : List.of("open");
        }
        String display = environment.getOrDefault("DISPLAY", "") + environment.getOrDefault("WAYLAND_DISPLAY", "");
        // Without its own session, a newly started browser would also receive the Ctrl-C that stops the consortium.
        return display.isEmpty() ? List.of() : List.of("setsid", "xdg-open");
    }
}
