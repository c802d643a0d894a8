package health.countersign.containers;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.exception.NotFoundException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.testcontainers.DockerClientFactory;

/** Access to the local Docker engine, if there is one, and the names of the required images. */
final class DockerEngine {
    static final String KAFKA = "countersign/kafka:4.4.0";
    static final String POSTGRES = "countersign/postgres:15";
    static final String LEDGER = "countersign/bigchaindb:2.2.2";

    /** The startup timeout of a container. It is long enough for a machine that is busy with other containers. */
    static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(5);

    private DockerEngine() {}

    /** Returns an error message if Docker is unavailable or any of the images is missing, and empty otherwise. */
    static Optional<String> missing(List<String> images) {
        if (!DockerClientFactory.instance().isDockerAvailable()) {
            return Optional.of("no Docker engine answers: infra/images/engine start");
        }
        List<String> absent = images.stream().filter(image -> !hasImage(image)).toList();
        return absent.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the Docker engine lacks %s: infra/images/build all".formatted(String.join(", ", absent)));
    }

    static DockerClient client() {
        return DockerClientFactory.instance().client();
    }

    /** Returns the image name of a Countersign program. */
    static String image(String program) {
        return "countersign/%s:dev".formatted(program);
    }

    private static boolean hasImage(String image) {
        try {
            client().inspectImageCmd(image).exec();
            return true;
        } catch (NotFoundException absent) {
            return false;
        }
    }
}
