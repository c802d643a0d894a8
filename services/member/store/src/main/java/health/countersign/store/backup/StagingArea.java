package health.countersign.store.backup;

import health.countersign.store.engine.StorePart;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** The place where a restore builds a database. The service cannot see that database until it is published. */
interface StagingArea {

    /** Describes a part's existing data, such as its file. The result is empty if the part has no data. */
    Optional<String> findExisting(StorePart part) throws SQLException;

    /** Creates the empty tables of a part, and removes anything that an interrupted restore has left of it. */
    void create(StorePart part, int version) throws IOException, SQLException;

    /** Returns the connection to a part that has been created. It is in a transaction. */
    Connection connection(StorePart part) throws SQLException;

    /** Commits the created parts, and moves them to where the service expects them. */
    void publish() throws IOException, SQLException;

    /** Closes the connections, and removes the parts that have not been published. */
    void discard() throws IOException, SQLException;
}
