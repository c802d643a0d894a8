package health.countersign.member.answer;

import health.countersign.member.PostgresViews;
import health.countersign.member.Village;
import health.countersign.member.store.engine.StoreSettings;
import health.countersign.processes.LongCampaign;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The same with read models on PostgreSQL, which are made once: each test has a card of its own. */
@LongCampaign
class ReviewerPostgresIT extends ReviewerTest {
    private static PostgresViews views;
    private static Village village;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        views = PostgresViews.start();
        village = new Village(directory, id -> StoreSettings.postgres(views.fresh()));
    }

    @AfterAll
    static void stop() {
        if (village != null) {
            village.close();
        }
        if (views != null) {
            views.close();
        }
    }

    @Override
    Village village() {
        return village;
    }

    @Override
    void leave(Village left) {
        // The next test goes on in it.
    }
}
