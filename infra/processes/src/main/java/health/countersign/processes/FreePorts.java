package health.countersign.processes;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** Ports of the loopback address where nobody listens, for programs that must be told theirs. */
public final class FreePorts {
    /** Below those that systems take for outgoing connections, which would take ours before their program starts. */
    private static final int FIRST = 20_000;

    private static final int END = 32_000;
    private static final int ATTEMPTS = 10_000;

    private static final Set<Integer> TRIED = new HashSet<>();

    /**
     * A lock on its n-th byte keeps port n for this program until it ends, also while whoever is to listen there is
     * starting, or was killed. The file stays empty.
     */
    private static final Optional<FileChannel> RESERVATIONS = reservations();

    private FreePorts() {}

    /**
     * So many different ports, and none that was given before to a program of this user that still runs.
     *
     * @throws IllegalStateException if there are not enough
     */
    public static synchronized List<Integer> take(int count) {
        List<Integer> ports = new ArrayList<>();
        for (int attempt = 0; ports.size() < count; attempt++) {
            if (attempt == ATTEMPTS) {
                throw new IllegalStateException("no free ports between %d and %d".formatted(FIRST, END));
            }
            int port = ThreadLocalRandom.current().nextInt(FIRST, END);
            if (TRIED.add(port) && reserve(port) && isFree(port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    private static Optional<FileChannel> reservations() {
        Path file =
                Path.of(System.getProperty("java.io.tmpdir"), "countersign-ports-" + System.getProperty("user.name"));
        try {
            return Optional.of(FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS));
        } catch (IOException readOnly) { // as in a container, whose ports are its own
            return Optional.empty();
        }
    }

    private static boolean reserve(int port) {
        try {
            return RESERVATIONS.isEmpty() || RESERVATIONS.get().tryLock(port, 1, false) != null;
        } catch (IOException noLocksOnThisDisk) {
            return true;
        }
    }

    private static boolean isFree(int port) {
        try (ServerSocket probe = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return probe.isBound();
        } catch (IOException taken) {
            return false;
        }
    }
}
