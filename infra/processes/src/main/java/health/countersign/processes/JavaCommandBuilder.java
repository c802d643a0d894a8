package health.countersign.processes;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Builds commands that run a class from this JVM's class path with the same Java installation. */
public final class JavaCommandBuilder {
    /**
     * The JVM options that let libraries load native code and use {@code sun.misc.Unsafe}. Without them, the JVM prints
     * warnings and Netty avoids Unsafe. A class data archive fits only if it was created with the same options, so the
     * launcher's {@code launch.sh} has them too.
     */
    private static final List<String> LIBRARY_ACCESS_OPTIONS =
            List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow");

    private JavaCommandBuilder() {}

    /** Returns the command that runs a main class in a separate JVM. */
    public static List<String> command(String mainClass, List<String> jvmOptions, List<String> arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(LIBRARY_ACCESS_OPTIONS);
        command.addAll(inheritedOptions());
        command.addAll(jvmOptions);
        command.add("-cp");
        command.add(classPath());
        command.add(mainClass);
        command.addAll(arguments);
        return command;
    }

    /**
     * Returns the options of this JVM that a child shares. The class data archive fits because the class path is the
     * same, and the temporary directory holds the reservations of ports.
     */
    private static List<String> inheritedOptions() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(option -> option.startsWith("-XX:SharedArchiveFile=") || option.startsWith("-Djava.io.tmpdir="))
                .toList();
    }

    /** Returns the class path with absolute entries, so that it works from any directory. */
    private static String classPath() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }
}
