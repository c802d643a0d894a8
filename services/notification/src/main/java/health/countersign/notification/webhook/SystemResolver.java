package health.countersign.notification.webhook;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.vertx.core.Context;
import io.vertx.core.Future;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Resolves names with the operating system's blocking resolver. Each name uses at most one thread, and never a Vert.x
 * thread, so a slow name server delays only its own names. Confined to one Vert.x context.
 */
public final class SystemResolver implements Resolver {
    private final Context context;
    private final Map<String, Future<List<InetAddress>>> running = new HashMap<>();

    /**
     * The threads for blocking DNS lookups. The pool needs no shutdown, because idle threads terminate automatically.
     */
    private final ExecutorService threads =
            Executors.newCachedThreadPool(new DefaultThreadFactory("webhook-resolver", true));

    public SystemResolver(Context context) {
        this.context = context;
    }

    @Override
    public Future<List<InetAddress>> resolve(String host) {
        if (running.containsKey(host)) {
            return running.get(host);
        }
        Future<List<InetAddress>> found =
                Future.fromCompletionStage(CompletableFuture.supplyAsync(() -> lookUp(host), threads), context);
        running.put(host, found);
        return found.onComplete(done -> running.remove(host));
    }

    private static List<InetAddress> lookUp(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException unknown) {
            return List.of();
        }
    }
}
