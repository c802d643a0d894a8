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

/** Allocates free loopback ports for programs whose port number must be known before they start. */
public final class FreePortAllocator {
    /**
     * The lowest port that this class allocates. All allocated ports are below the ephemeral port range. Otherwise, an
     * outgoing connection could take an allocated port before the intended server starts listening on it.
     */
    private static final int FIRST = 20_000;

    private static final int END = 32_000;
    private static final int ATTEMPTS = 10_000;

    private static final Set<Integer> TRIED = new HashSet<>();
    private static final Set<Integer> RESERVED = new HashSet<>();

    /**
     * The lock file that processes share to reserve ports. A process reserves port n by locking byte n of the file, and
     * holds the lock until it exits. The port therefore stays reserved even while no server listens on it, for example
     * while the server is starting or after it was killed.
     */
    private static final Optional<FileChannel> RESERVATIONS = reservations();

    private FreePortAllocator() {}

    /**
     * Returns the given number of distinct free ports. Ports that another running program of the same operating system
     * user has reserved are skipped.
     *
     * @throws IllegalStateException if there are not enough free ports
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

    /**
     * Takes a port that {@link #take} returned earlier, usually in a process that has ended.
     *
     * @return false if the port is in use, is reserved by another program, or is not in the range of this class
     */
    public static synchronized boolean takeAgain(int port) {
        if (port < FIRST || port >= END) {
            return false;
        }
        TRIED.add(port);
        return (RESERVED.contains(port) || reserve(port)) && isFree(port);
    }

    private static Optional<FileChannel> reservations() {
        Path file =
                Path.of(System.getProperty("java.io.tmpdir"), "countersign-ports-" + System.getProperty("user.name"));
        try {
            return Optional.of(FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS));
        } catch (IOException readOnly) {
            // The lock file cannot be opened, so continue without it. Other processes then cannot see which ports this
            // process has allocated. This typically happens in a container with a read-only temporary directory, where
            // it is harmless because the container does not share its ports.
            return Optional.empty();
        }
    }

    private static boolean reserve(int port) {
        try {
            return RESERVATIONS.isEmpty() || (RESERVATIONS.get().tryLock(port, 1, false) != null && RESERVED.add(port));
        } catch (IOException locksUnsupported) {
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
