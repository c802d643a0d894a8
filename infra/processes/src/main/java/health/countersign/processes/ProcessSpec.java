package health.countersign.processes;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Describes a process to start.
 *
 * @param name a name that is unique within the directory; the log is written there as {@code NAME.log}
 * @param command the program and its arguments
 * @param environment variables to set in addition to the inherited environment
 * @param directory the working directory; created if missing
 */
public record ProcessSpec(String name, List<String> command, Map<String, String> environment, Path directory) {
    public ProcessSpec {
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
        directory = directory.toAbsolutePath().normalize();
        if (name.isBlank() || name.contains("/")) {
            throw new IllegalArgumentException("a process name must not be blank or contain '/'");
        }
        if (command.isEmpty()) {
            throw new IllegalArgumentException("the command that starts a process must not be empty");
        }
    }
}
