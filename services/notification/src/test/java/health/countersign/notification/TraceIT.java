package health.countersign.notification;

import static health.countersign.platform.http.JsonText.objects;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.platform.log.Topic;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who was told of a change, and which member has fallen silent. */
class TraceIT {
    @TempDir
    static Path directory;

    @AutoClose
    private static Stage stage;

    private final Play play = new Play(stage.cast(), System.identityHashCode(this));

    @BeforeAll
    static void start() throws IOException {
        stage = Stage.start(directory, 1_000, Stage.USUAL);
    }

    @Test
    void aChangeAndItsTransactionLeadToEachStepAndWhoHeardOfIt() throws Exception {
        Proposal proposal = play.medical(0);
        Listener listener =
                stage.listen(Cast.LAKESIDE, "?cards=" + proposal.header().card());
        stage.commit(play, List.of(proposal), Cast.ST_MARY, Cast.NORTHSTAR);
        until(() -> listener.ids().size() == 6);

        JsonArray steps = trace(Cast.RIVERSIDE, proposal.id().hex());

        assertThat(events(steps)).extracting(event -> event.getString("id")).isEqualTo(listener.ids());
        assertThat(steps).allSatisfy(step -> {
            JsonArray told = ((JsonObject) step).getJsonArray("told");
            assertThat(told).hasSize(1);
            assertThat(told.getJsonObject(0).getString("organization")).isEqualTo("lakeside");
            assertThat(told.getJsonObject(0).getInstant("at")).isBeforeOrEqualTo(Instant.now());
        });
        String transaction = events(steps).get(5).getString("txid");
        assertThat(trace(Cast.RIVERSIDE, transaction)).isEqualTo(steps);
        assertThat(trace(Cast.RIVERSIDE, "R-2026-117")).isEmpty();
    }

    @Test
    void withoutItsSettingAServiceSaysThatWebhooksAreOff() throws Exception {
        JsonObject problem = new Hooks(stage, Cast.RIVERSIDE).send("GET", Hooks.ALL, null, 501);

        assertThat(problem.getString("detail")).contains("webhooks.organization", "topics create --rights");
    }

    @Test
    void whoMayNotHearOfAChangeDoesNotTraceItEither() throws Exception {
        Parties parties = Parties.of(List.of(Cast.RIVERSIDE, Cast.LAKESIDE, Cast.MERIDIAN));
        Proposal proposal = play.propose(play.card(0), Section.MEDICAL, Cast.RIVERSIDE, parties);
        stage.append(Topic.PROPOSALS, 0, play.submitted(proposal));
        until(() -> !trace(Cast.LAKESIDE, proposal.id().hex()).isEmpty());

        assertThat(trace(Cast.NORTHSTAR, proposal.id().hex())).isEmpty();
        assertThat(Http.get(stage, "/v1/trace/x", null).statusCode()).isEqualTo(401);
    }

    @Test
    void aStreamBeginsAtATime() throws Exception {
        Proposal before = play.medical(1);
        Proposal after = play.medical(1);
        stage.append(Topic.PROPOSALS, 1, play.submitted(before));
        until(() -> !trace(Cast.RIVERSIDE, before.id().hex()).isEmpty());
        Instant first = events(trace(Cast.RIVERSIDE, before.id().hex())).get(0).getInstant("time");
        until(() -> Instant.now().isAfter(first.plusMillis(5)));
        stage.append(Topic.PROPOSALS, 1, play.submitted(after));

        String cards =
                "&cards=%s,%s".formatted(before.header().card(), after.header().card());
        Listener listener = stage.listen(Cast.RIVERSIDE, "?cursor=" + first.plusMillis(1) + cards);
        until(() -> !listener.ids().isEmpty());
        assertThat(listener.ids()).containsExactly(after.id().hex() + "/submitted");
        until(() -> listener.messages("heartbeat").stream().anyMatch(message -> message.getBoolean("caughtUp", false)));

        Listener exactly = stage.listen(Cast.RIVERSIDE, "?cursor=" + first + cards);
        until(() -> exactly.ids().size() == 2);
        assertThat(exactly.ids()).startsWith(before.id().hex() + "/submitted");
    }

    @Test
    void eachMemberHasTheTimeWhenItWasLastHeard() throws Exception {
        Proposal proposal = play.medical(2);
        stage.append(Topic.PROPOSALS, 2, play.submitted(proposal));
        stage.append(Topic.ANSWERS, 2, play.approved(proposal, Cast.NORTHSTAR));

        until(() -> trace(Cast.RIVERSIDE, proposal.id().hex()).size() == 2);

        JsonArray steps = trace(Cast.RIVERSIDE, proposal.id().hex());
        assertThat(heard("northstar"))
                .isAfterOrEqualTo(events(steps).get(1).getInstant("time"))
                .isAfterOrEqualTo(heard("riverside"));
    }

    private static Instant heard(String organization) throws Exception {
        return objects(stage.read(Cast.RIVERSIDE, "/v1/consortium"), "/organizations").stream()
                .filter(member -> member.getString("id").equals(organization))
                .findFirst()
                .orElseThrow()
                .getInstant("lastHeard");
    }

    private static JsonArray trace(OrganizationId organization, String id) throws Exception {
        return stage.read(organization, "/v1/trace/" + id).getJsonArray("steps");
    }

    private static List<JsonObject> events(JsonArray steps) {
        return steps.stream()
                .map(step -> ((JsonObject) step).getJsonObject("event"))
                .toList();
    }
}
