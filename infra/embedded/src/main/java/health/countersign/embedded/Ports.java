package health.countersign.embedded;

import health.countersign.processes.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;

/** Chooses a port on the loopback address before the server that needs to know it is configured. */
public final class Ports {
    public static final String LOOPBACK = "127.0.0.1";

    private Ports() {}

    /**
     * The port to listen on.
     *
     * @param wanted     1..65535, or 0 for "the one of last time, else any free one"
     * @param remembered the port of last time, or 0
     * @throws EmbeddedStartException if {@code wanted} is not 0 and taken
     */
    public static int choose(int wanted, int remembered) {
        if (wanted != 0) {
            if (!isFree(wanted)) {
                throw new EmbeddedStartException("port " + wanted + " on " + LOOPBACK
                        + " is in use: stop the program that uses it, or choose another port");
            }
            return wanted;
        }
        return remembered != 0 && isFree(remembered) ? remembered : anyFree();
    }

    /** A free port that is not the other one: the remembered one if possible. */
    public static int chooseBeside(int remembered, int other) {
        int port = choose(0, remembered);
        while (port == other) {
            port = anyFree();
        }
        return port;
    }

    private static int anyFree() {
        return FreePorts.take(1).get(0);
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            // A port in TIME_WAIT after a kill is free for a server.
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getAllByName(LOOPBACK)[0], port), 1);
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
