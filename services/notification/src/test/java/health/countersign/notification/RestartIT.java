package health.countersign.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.platform.log.Topic;
import health.countersign.processes.LongCampaign;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new process reads what the latest notifications need, and older ones when somebody asks for them. */
@LongCampaign
class RestartIT {
    /** Of a change that two organizations approve: submitted, approved twice, decided, sealed, committed. */
    private static final int STEPS = 6;

    private static final int LATER = 170;

    @TempDir
    Path directory;

    private Stage stage;
    private Play play;
    private List<String> early;

    @BeforeEach
    void forgetAnEarlyChangeInASmallWindow() throws IOException {
        stage = Stage.start(directory, 1_000, Stage.USUAL);
        play = new Play(stage.cast(), 1);
        Listener listener = listen("?own=true");
        commit(1);
        await().until(() -> listener.ids().size() == STEPS);
        early = List.copyOf(listener.ids());
        for (int changes = 0; changes < LATER; changes += 34) {
            commit(34);
        }
        await().until(() -> listener.ids().size() == STEPS * (1 + LATER));
        listener.close();
    }

    @AfterEach
    void stop() {
        stage.close();
    }

    @Test
    void onlyWhoWantsTheOldestReadsIt() {
        stage.restart(20_000, Stage.USUAL);

        Listener recent = listen("?cursor=recent");
        Listener all = listen("?cursor=start");

        await().atMost(120, TimeUnit.SECONDS).until(() -> all.ids().size() >= STEPS * (1 + LATER));
        assertThat(all.ids()).containsSubsequence(early).doesNotHaveDuplicates();
        await().until(() -> recent.ids().size() >= 1_000);
        assertThat(recent.ids()).doesNotContainAnyElementsOf(early).doesNotHaveDuplicates();
    }

    @Test
    void theOldestIsWhatTheLogStillHas() throws Exception {
        stage.restart(20_000, Stage.USUAL);
        for (int lane = 0; lane < Cast.LANES; lane++) {
            stage.forget(Topic.ANSWERS, lane);
        }

        Listener all = listen("?cursor=start");

        await().atMost(120, TimeUnit.SECONDS).until(() -> all.ids().contains(early.get(0)));
    }

    @Test
    void aDamagedNoteOnlyCostsTime() throws Exception {
        stage.restart(20_000, Stage.USUAL);
        Path note = directory.resolve("position-of-streams");
        assertThat(note).exists();

        stage.restart(20_000, Stage.USUAL, () -> Files.writeString(note, "damaged"));

        Listener recent = listen("?cursor=recent");
        await().atMost(120, TimeUnit.SECONDS).until(() -> recent.ids().containsAll(early));
    }

    private Listener listen(String query) {
        return Listener.of(stage, stage.token(Cast.RIVERSIDE), query);
    }

    private void commit(int changes) {
        List<Proposal> proposals = new ArrayList<>();
        for (int i = 0; i < changes; i++) {
            proposals.add(play.propose(play.card(1), Section.MEDICAL, Cast.RIVERSIDE));
        }
        stage.commit(play, proposals, Cast.ST_MARY, Cast.NORTHSTAR);
    }
}
