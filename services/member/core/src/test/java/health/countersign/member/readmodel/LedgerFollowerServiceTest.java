package health.countersign.member.readmodel;

import static health.countersign.processes.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.consortium.keys.LocalConsortiumCreator;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.InMemoryLedger;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.runtime.MemberServiceDependencies;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.platform.tracing.Tracer;
import health.countersign.store.ledger.LaneHeadTable;
import health.countersign.store.ledger.LaneHeadTable.Head;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests a service that applies a lane's first batch after the ledger has reported that lane as empty. */
class LedgerFollowerServiceTest extends InMemoryConsortiumTestBase {
    private final Vertx vertx = Vertx.vertx();
    private LedgerFollowerService follower;

    @BeforeEach
    void createEmptyLanes() throws IOException {
        InMemoryLedger ledger = new InMemoryLedger(Ed25519.preferred());
        new LocalConsortiumCreator(directory.resolve("consortium"), Ed25519.preferred())
                .genesis(hospital.self().consortium())
                .forEach(genesis -> await(ledger.post(genesis)));
        StoreExecutor store = new StoreExecutor(vertx, "hospital", hospital.database());
        MemberServiceDependencies dependencies =
                new MemberServiceDependencies(vertx, store, null, ledger, null, InstantSource.system(), Tracer.OFF);
        follower = new LedgerFollowerService(hospital.self(), dependencies, null, null);
    }

    @AfterEach
    void stop() {
        await(vertx.close());
    }

    @Test
    void startupCompletesAfterEmptyLaneHasAdvanced() {
        assertThat(await(follower.isCaughtUp())).isFalse();

        advanceFirstLane();

        assertThat(await(follower.isCaughtUp())).isTrue();
    }

    @Test
    void catchUpCompletesAfterEmptyLaneHasAdvanced() {
        advanceFirstLane();

        assertThat(await(follower.catchUp(0).map(true).otherwise(false))).isTrue();
    }

    private void advanceFirstLane() {
        List<String> lanes = hospital.self().consortium().lanes();
        hospital.run(session -> {
            LaneHeadTable heads = new LaneHeadTable(session);
            for (int lane = 0; lane < lanes.size(); lane++) {
                heads.begin(lane, new Head(lanes.get(lane), 0, 0));
            }
            heads.advance(0, heads.head(0).orElseThrow(), new Head("a".repeat(64), 1, 1));
        });
    }
}
