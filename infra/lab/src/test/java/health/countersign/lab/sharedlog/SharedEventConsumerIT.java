package health.countersign.lab.sharedlog;

import health.countersign.platform.log.EventConsumerIT;
import health.countersign.platform.log.LogFixture;
import java.nio.file.Path;

class SharedEventConsumerIT extends EventConsumerIT {
    @Override
    protected LogFixture createFixture(Path directory) {
        return LogFixture.withNeighbor(directory, new SharedEventLogFactory());
    }
}
