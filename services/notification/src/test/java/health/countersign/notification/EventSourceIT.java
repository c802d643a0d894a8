package health.countersign.notification;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.notification.EventSource.Message;
import health.countersign.notification.NotificationSettings.StreamSettings;
import health.countersign.platform.log.Topic;
import health.countersign.platform.settings.Settings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EventSourceIT {
    private static final StreamSettings ONE_STREAM =
            Settings.of(StreamSettings.class, Map.of("session", "1h", "connections", 1));

    @TempDir
    static Path directory;

    @AutoClose
    private static NotificationFixture fixture;

    private static EventFactory eventFactory;

    @BeforeAll
    static void start() throws IOException {
        fixture = NotificationFixture.start(directory, 10_000, ONE_STREAM);
        eventFactory = new EventFactory(fixture.members(), 23);
    }

    @Test
    void reconnectsWithTicketAfterRestartWithoutLoss() throws Exception {
        try (EventSource source = EventSource.open(
                fixture, "/v1/events?types=submitted&ticket=" + fixture.ticket(TestMembers.RIVERSIDE))) {
            until(() -> source.openCount() == 1 && fixture.sseStreams() == 1);
            Proposal before = submit();
            until(() -> source.data("notification").size() == 1);

            restart();
            Proposal after = submit();

            until(() -> source.data("notification").size() == 2 || source.rejectedStatus() != 0);
            assertThat(source.rejectedStatus()).isZero();
            assertThat(source.data("notification"))
                    .extracting(data -> new JsonObject(data).getString("proposalid"))
                    .containsExactly(before.id().hex(), after.id().hex());
        }
        restart();
    }

    @Test
    void loggedUrlCannotOpenAnotherStream() throws Exception {
        String address = "/v1/events?cursor=now&ticket=" + fixture.ticket(TestMembers.RIVERSIDE);
        String visibleId;
        try (EventSource source = EventSource.open(fixture, address)) {
            until(() -> fixture.sseStreams() == 1);
            submit();
            until(() -> !source.data("notification").isEmpty());
            visibleId = source.messages().stream()
                    .filter(message -> message.type().equals("notification"))
                    .map(Message::lastEventId)
                    .findFirst()
                    .orElseThrow();
        }

        assertThat(ContractCheckingHttpClient.get(fixture, address, null).statusCode())
                .isEqualTo(401);
        assertThat(get(address + "&cursor=" + visibleId, "now").statusCode()).isEqualTo(401);
        assertThat(get("/v1/events?ticket=" + fixture.ticket(TestMembers.RIVERSIDE) + "x", visibleId)
                        .statusCode())
                .isEqualTo(401);
        restart();
    }

    @Test
    void asksToRetryLaterAtConnectionLimit() throws Exception {
        String address = "/v1/events?ticket=" + fixture.ticket(TestMembers.RIVERSIDE);
        String lastId;
        try (EventSource source = EventSource.open(fixture, address)) {
            until(() -> !source.messages().isEmpty());
            lastId = source.messages().get(0).lastEventId();
        }
        restart();
        try (EventSource other =
                EventSource.open(fixture, "/v1/events?ticket=" + fixture.ticket(TestMembers.RIVERSIDE))) {
            until(() -> other.openCount() == 1 && fixture.sseStreams() == 1);

            HttpResponse<String> response = get(address, lastId);

            assertThat(response.statusCode()).isEqualTo(200);
            assertThat(response.body()).isEqualTo("retry: 5000\n\n");
        }
        restart();
    }

    /** Restarts the service. This also closes all streams, so that none counts toward the connection limit. */
    private static void restart() {
        fixture.restart(10_000, ONE_STREAM);
    }

    private static Proposal submit() {
        Proposal proposal = eventFactory.propose(eventFactory.card(), Section.MEDICAL, TestMembers.RIVERSIDE);
        fixture.append(
                Topic.PROPOSALS, proposal.header().card().lane(TestMembers.LANES), eventFactory.submitted(proposal));
        return proposal;
    }

    private static HttpResponse<String> get(String path, String lastEventId) throws Exception {
        HttpRequest request = ContractCheckingHttpClient.request(fixture, path, null)
                .header("last-event-id", lastEventId)
                .build();
        return ContractCheckingHttpClient.client().send(request, HttpResponse.BodyHandlers.ofString());
    }
}
