package health.countersign.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Recreates the files that a pod finds in {@code /etc/countersign}. It assembles them from the rendered objects of a
 * Helm release, as a Kubernetes node would.
 */
record PodFolder(KubernetesObject program, List<KubernetesObject> release) {
    static final String MOUNT_PATH = "/etc/countersign/";

    /** Dummy content for mounted files that come from outside the chart, such as the keys in an operator's Secrets. */
    private static final String PLACEHOLDER = "0123456789abcdef0123456789abcdef\n";

    /** The environment variables that the image sets. */
    private static final Map<String, String> IMAGE_ENVIRONMENT =
            Map.of("COUNTERSIGN_MANAGEMENT_HOST", "0.0.0.0", "COUNTERSIGN_LOGS_FORMAT", "json");

    Path writeTo(Path directory) throws IOException {
        for (JsonNode volume : program.pod().orElseThrow().at("/spec/volumes")) {
            for (JsonNode source : volume.at("/projected/sources")) {
                write(directory, source.path("configMap"));
                write(directory, source.path("secret"));
                writeToken(directory, source.path("serviceAccountToken"));
            }
        }
        return directory;
    }

    /** Returns the pod's environment variables, with their paths moved into the directory that holds its files. */
    Map<String, String> environment(Path directory) {
        Map<String, String> environment = new HashMap<>(IMAGE_ENVIRONMENT);
        program.environment()
                .forEach((name, value) -> environment.put(name, value.replace(MOUNT_PATH, directory + "/")));
        return environment;
    }

    private void write(Path directory, JsonNode source) throws IOException {
        for (JsonNode item : source.path("items")) {
            write(directory.resolve(item.path("path").asText()), PLACEHOLDER);
        }
        if (source.isObject() && !source.has("items")) {
            for (Map.Entry<String, JsonNode> entry : data(source.path("name").asText())) {
                write(directory.resolve(entry.getKey()), entry.getValue().asText());
            }
        }
    }

    private static void writeToken(Path directory, JsonNode source) throws IOException {
        if (source.isObject()) {
            write(directory.resolve(source.path("path").asText()), PLACEHOLDER);
        }
    }

    private Iterable<Map.Entry<String, JsonNode>> data(String configMap) {
        return HelmChartRenderer.ofKind(release, "ConfigMap")
                .filter(object -> object.name().equals(configMap))
                .findAny()
                .orElseThrow()
                .tree()
                .path("data")
                .properties();
    }

    private static void write(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }
}
