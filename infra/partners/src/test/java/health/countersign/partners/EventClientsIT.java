package health.countersign.partners;

import health.countersign.platform.RunningService;
import health.countersign.processes.LongRunning;
import health.countersign.processes.ThirdPartyScriptRunner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Validates the events of a real change with the official CloudEvents, Standard Webhooks and AsyncAPI libraries. */
@ExtendWith(ProxiedConsortiumExtension.class)
@LongRunning
class EventClientsIT {
    private static final String ORGANIZATION = "clinic";

    @Test
    void librariesFromNpmAcceptEventsAndTheirDocuments(ProxiedConsortiumFixture organizations) {
        ThirdPartyScriptRunner kit = ThirdPartyScriptRunner.javascript("events");
        RunningService notification = organizations.startNotification();
        try {
            kit.run(
                    "events.js",
                    organizations.notificationUrl(),
                    organizations.notificationToken(ORGANIZATION),
                    organizations.url(ORGANIZATION),
                    organizations.token(ORGANIZATION));

        } finally {
            notification.stop().await();
        }
    }
}
