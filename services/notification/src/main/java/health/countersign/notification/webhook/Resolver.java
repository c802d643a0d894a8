package health.countersign.notification.webhook;

import io.vertx.core.Future;
import java.net.InetAddress;
import java.util.List;

/** Finds the addresses of a host. */
public interface Resolver {
    /** All addresses of a name, or of an address without brackets; none if it is unknown. */
    Future<List<InetAddress>> resolve(String host);
}
