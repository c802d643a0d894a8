package health.countersign.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.LoggerFactory;

/** Collects the text of each SQL statement that a store in this JVM prepares, from the trace log of the sessions. */
final class SqlStatementRecorder extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger logger = (Logger) LoggerFactory.getLogger("health.countersign.store.engine.StatementExecutor");
    private final Set<String> statements = ConcurrentHashMap.newKeySet();

    SqlStatementRecorder() {
        start();
        logger.setAdditive(false);
        logger.addAppender(this);
        logger.setLevel(Level.TRACE);
    }

    @Override
    protected void append(ILoggingEvent event) {
        event.getKeyValuePairs().forEach(pair -> statements.add(pair.value.toString()));
    }

    Set<String> statements() {
        return Set.copyOf(statements);
    }

    @Override
    public void close() {
        logger.setLevel(null);
        logger.detachAppender(this);
        logger.setAdditive(true);
    }
}
