package health.countersign.member.keyrecovery;

import static health.countersign.member.InMemoryConsortium.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import health.countersign.member.InMemoryConsortiumTestBase;
import health.countersign.member.runtime.StoreExecutor;
import health.countersign.store.entry.MissingDataRepository;
import health.countersign.store.ledger.MissingContentTable;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.InstantSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class MissingDataMonitorTest extends InMemoryConsortiumTestBase {
    @Test
    void firstCheckReportsOnlyDataThatIsAlreadyOverdue(Vertx vertx) {
        StoreExecutor store = new StoreExecutor(vertx, "monitor", hospital.database());
        InstantSource later = InstantSource.fixed(NOW.plusSeconds(60));
        hospital.run(session ->
                new MissingContentTable(session).add(new ChangeId("ab".repeat(32)), CardId.random(), Section.MEDICAL));
        new MissingDataMonitor(store, later).check().await();

        hospital.run(session -> new MissingDataRepository(session, NOW).noticeChanges());
        store.check(session -> {}).await();
        MissingDataMonitor restarted = new MissingDataMonitor(store, later);

        assertThatThrownBy(() -> restarted.check().await()).hasMessageContaining("missing-data");
        assertThat(restarted.overdue()).isOne();
    }
}
