package health.countersign.clinical.term;

import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.auth.Caller;
import health.countersign.store.entry.ResourceRepository;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the {@link TermIndex} of one kind, and rebuilds it when a request finds it outdated. Imports therefore do no
 * work for suggestions, and an idle service does none either.
 */
final class TermIndexCache {
    /** An index stays fresh for this multiple of its build time, which bounds the share of time spent on building. */
    private static final int LIFETIME_FACTOR = 100;

    private static final Duration MIN_LIFETIME = Duration.ofSeconds(2);
    private static final Duration MAX_LIFETIME = Duration.ofHours(1);

    /** The time for which a request waits for a rebuild, before it uses the outdated index. */
    private static final long WAIT_MILLIS = 200;

    private static final Logger LOG = LoggerFactory.getLogger(TermIndexCache.class);

    private final TermKind kind;
    private final StoreExecutor store;
    private final InstantSource clock;

    private Optional<TermIndex> index = Optional.empty();
    private Instant expiry = Instant.MIN;
    private Future<TermIndex> build = Future.succeededFuture();

    TermIndexCache(TermKind kind, StoreExecutor store, InstantSource clock) {
        this.kind = kind;
        this.store = store;
        this.clock = clock;
    }

    /** Returns the index. The caller must be allowed to search all entries of the kind's types. */
    synchronized Future<TermIndex> get(Caller caller) {
        if (build.isComplete() && !clock.instant().isBefore(expiry)) {
            build = rebuild(caller);
            if (index.isPresent()) {
                return Future.any(build, store.delay(WAIT_MILLIS)).map(done -> latest());
            }
        }
        return index.isPresent() ? Future.succeededFuture(latest()) : build;
    }

    private synchronized TermIndex latest() {
        return index.orElseThrow();
    }

    private Future<TermIndex> rebuild(Caller caller) {
        Instant start = clock.instant();
        Promise<TermIndex> built = Promise.promise();
        readPages(new TermIndexBuilder(kind, caller), built);
        return built.future()
                .map(result -> replace(result, start))
                .onFailure(failure -> LOG.atWarn()
                        .addKeyValue("kind", kind)
                        .addKeyValue("cause", failure.getClass().getName())
                        .log("failed to build the index of terms; the next request tries again"));
    }

    /** Each page is a read of its own, so that a build holds neither a snapshot nor a worker thread for long. */
    private void readPages(TermIndexBuilder builder, Promise<TermIndex> built) {
        store.read(session -> builder.readPage(new ResourceRepository(session)))
                .onFailure(built::fail)
                .onSuccess(hasMore -> {
                    if (hasMore) {
                        readPages(builder, built);
                    } else {
                        store.compute(builder::build).onSuccess(built::complete).onFailure(built::fail);
                    }
                });
    }

    private synchronized TermIndex replace(TermIndex built, Instant start) {
        Instant now = clock.instant();
        long lifetime = Duration.between(start, now).toMillis() * LIFETIME_FACTOR;
        index = Optional.of(built);
        expiry = now.plusMillis(Math.max(MIN_LIFETIME.toMillis(), Math.min(lifetime, MAX_LIFETIME.toMillis())));
        return built;
    }
}
