package health.countersign.kafka;

import health.countersign.processes.FreePortAllocator;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.commons.io.function.Uncheck;
import org.apache.kafka.common.Uuid;

/**
 * The metadata stored in a cluster's directory, so that a restart brings up the same cluster.
 *
 * @param id the cluster id in Kafka's format
 * @param heap the heap size of each broker in MiB
 */
record SavedClusterMetadata(String id, int heap, List<Node> nodes) {
    private static final String FILE = "cluster.properties";

    /** One Kafka node and its three listener ports: for clients, for other brokers, and for controller traffic. */
    record Node(int id, int clients, int brokers, int controller) {
        static Node of(int id, List<Integer> ports) {
            return new Node(id, ports.get(0), ports.get(1), ports.get(2));
        }

        String name() {
            return "broker-" + id;
        }
    }

    SavedClusterMetadata {
        nodes = List.copyOf(nodes);
    }

    static Optional<SavedClusterMetadata> read(Path directory) {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Properties properties = new Properties();
        Uncheck.run(() -> properties.load(new StringReader(Files.readString(file))));
        int brokers = Integer.parseInt(properties.getProperty("brokers"));
        List<Node> nodes = IntStream.rangeClosed(1, brokers)
                .mapToObj(id -> Node.of(id, ports(properties.getProperty("broker." + id))))
                .toList();
        return Optional.of(new SavedClusterMetadata(
                properties.getProperty("id"), Integer.parseInt(properties.getProperty("heap")), nodes));
    }

    /** Generates the metadata for a new cluster. */
    static SavedClusterMetadata generate(ClusterSettings settings) {
        List<Integer> free = FreePortAllocator.take(3 * settings.brokers());
        List<Node> nodes = new ArrayList<>();
        for (int i = 0; i < settings.brokers(); i++) {
            int clients = settings.ports().isEmpty()
                    ? free.get(3 * i)
                    : settings.ports().get(i);
            nodes.add(new Node(i + 1, clients, free.get(3 * i + 1), free.get(3 * i + 2)));
        }
        return new SavedClusterMetadata(Uuid.randomUuid().toString(), settings.heap(), nodes);
    }

    void write(Path directory) {
        Properties properties = new Properties();
        properties.setProperty("id", id);
        properties.setProperty("heap", String.valueOf(heap));
        properties.setProperty("brokers", String.valueOf(nodes.size()));
        for (Node node : nodes) {
            properties.setProperty(
                    "broker." + node.id(), node.clients() + " " + node.brokers() + " " + node.controller());
        }
        StringWriter text = new StringWriter();
        Uncheck.run(() -> {
            properties.store(text, null);
            PrivateFileWriter.createDirectory(directory);
            PrivateFileWriter.write(directory.resolve(FILE), text.toString());
        });
    }

    private static List<Integer> ports(String text) {
        return Arrays.stream(text.split(" ")).map(Integer::valueOf).toList();
    }
}
