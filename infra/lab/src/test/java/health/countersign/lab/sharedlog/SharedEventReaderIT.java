package health.countersign.lab.sharedlog;

import health.countersign.platform.log.EventReaderIT;
import health.countersign.platform.log.LogFixture;
import java.nio.file.Path;

class SharedEventReaderIT extends EventReaderIT {
    @Override
    protected LogFixture createFixture(Path directory) {
        return LogFixture.withNeighbor(directory, new SharedEventLogFactory());
    }
}
