package health.countersign.bigchaindb;

import de.bwaldvogel.mongo.backend.h2.H2Backend;
import de.bwaldvogel.mongo.bson.Document;
import io.netty.channel.Channel;
import java.util.Locale;
import java.util.Set;
import org.h2.mvstore.MVStore;

/**
 * A MongoDB storage backend that keeps all documents in one file. It commits each write command atomically, so
 * documents and indexes stay consistent even if the process is killed.
 */
final class FileBackedMongoBackend extends H2Backend {
    private static final Set<String> WRITE_COMMANDS =
            Set.of("insert", "update", "delete", "findandmodify", "create", "createindexes", "drop", "dropdatabase");

    private FileBackedMongoBackend(MVStore store) {
        super(store);
    }

    static FileBackedMongoBackend open(String file) {
        return new FileBackedMongoBackend(
                new MVStore.Builder().fileName(file).autoCommitDisabled().open());
    }

    @Override
    public Document handleCommand(Channel channel, String database, String command, Document query) {
        return WRITE_COMMANDS.contains(command.toLowerCase(Locale.ROOT))
                ? write(channel, database, command, query)
                : super.handleCommand(channel, database, command, query);
    }

    private synchronized Document write(Channel channel, String database, String command, Document query) {
        try {
            return super.handleCommand(channel, database, command, query);
        } finally {
            commit();
        }
    }
}
