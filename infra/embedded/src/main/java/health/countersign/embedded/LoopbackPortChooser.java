package health.countersign.embedded;

import health.countersign.processes.FreePortAllocator;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** Chooses a loopback port in advance, for servers that need the port in their configuration. */
public final class LoopbackPortChooser {
    public static final String LOOPBACK = "127.0.0.1";

    private LoopbackPortChooser() {}

    /**
     * Returns the port to listen on.
     *
     * @param wanted a port from 1 to 65535, or 0 to choose automatically. The automatic choice is {@code previous} if
     *     that port is free, and otherwise any free port.
     * @param previous the port that the server used when it last ran, or 0
     * @throws EmbeddedStartException if {@code wanted} is not 0 and is in use
     */
    public static int choose(int wanted, int previous) {
        if (wanted != 0) {
            if (!isFree(wanted)) {
                throw new EmbeddedStartException("port " + wanted + " on " + LOOPBACK
                        + " is in use: stop the program that uses it, or choose another port");
            }
            return wanted;
        }
        return previous != 0 && isFree(previous) ? previous : anyFree();
    }

    /**
     * Returns a free port other than {@code other}. Prefers {@code previous}, the port that the server used when it
     * last ran.
     */
    public static int chooseOtherThan(int previous, int other) {
        int port = choose(0, previous);
        while (port == other) {
            port = anyFree();
        }
        return port;
    }

    private static int anyFree() {
        return FreePortAllocator.take(1).get(0);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            // Treat a port in the TIME_WAIT state as free, because a server can bind to it. A killed process leaves its
            // ports in that state.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getAllByName(LOOPBACK)[0], port), 1);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
