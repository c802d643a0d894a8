package health.countersign.containers;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.bigchaindb.LedgerNodeContract;
import health.countersign.bigchaindb.LedgerUnderTest;
import health.countersign.ledger.BigchainDbSettings.Node;
import health.countersign.processes.LongRunning;
import health.countersign.processes.TestPrerequisiteCheck;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Runs the ledger contract tests against the containerized node. */
@LongRunning
class ContainerNodeIT extends LedgerNodeContract {
    private static LedgerContainer container;

    @BeforeAll
    static void start() {
        TestPrerequisiteCheck.require(DockerEngine.missing(List.of(DockerEngine.LEDGER)));
        container = new LedgerContainer();
        container.start();
    }

    @AfterAll
    static void stop() {
        if (container != null) {
            container.stop();
        }
    }

    @Override
    protected LedgerUnderTest underTest() {
        return new OneContainer();
    }

    @Test
    void imageUsesDebianSecurityRepository() throws Exception {
        assertThat(container.execInContainer("cat", "/etc/apt/sources.list").getStdout())
                .contains("debian-security bookworm-security main");
    }

    private static final class OneContainer implements LedgerUnderTest {

        @Override
        public List<Node> nodes() {
            return List.of(container.node());
        }

        @Override
        public Optional<URI> rpc() {
            return Optional.of(container.rpc());
        }

        @Override
        public void stop(int howMany) {
            if (howMany > 0) {
                container.kill();
            }
        }

        @Override
        public void restoreOne() {
            container.restart();
        }

        @Override
        public void restore() {
            if (!container.isAlive()) {
                restoreOne();
            }
        }
    }
}
