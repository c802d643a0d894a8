package health.countersign.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.apache.commons.io.file.PathUtils;
import org.apache.commons.io.function.Uncheck;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Base class for tests that share a consortium. Subclasses that run one after another in a JVM use the same one. Every
 * member knows the addresses of all others.
 *
 * <p>A subclass uses only its own patients, with random ids and identifiers. Extend {@link MemberApiTestBase} instead
 * if a test stops a service, amends the consortium, reads its files or its log, or asserts on a list, a total or a
 * search that covers other patients.
 */
abstract class SharedConsortiumTestBase extends MemberApiTestBase {
    @RegisterExtension
    static final DiscardAfterFailure DISCARD_AFTER_FAILURE = new DiscardAfterFailure();

    private static EmbeddedConsortium shared;
    private static Path sharedDirectory;

    static {
        // Failsafe runs each class on its own, so that no JUnit store or callback lasts until the last class has run.
        Runtime.getRuntime()
                .addShutdownHook(new Thread(() -> Uncheck.run(SharedConsortiumTestBase::discard), "close-consortium"));
    }

    private Set<MemberVerticle> members;

    @BeforeAll
    @Override
    void start() throws Exception {
        if (shared == null) {
            sharedDirectory = Files.createTempDirectory("shared-consortium");
            shared = new EmbeddedConsortium(sharedDirectory);
            shared.reservePorts();
            shared.start();
        }
        consortium = shared;
        members = shared.runningMembers();
    }

    @AfterAll
    @Override
    void stop() {
        if (consortium != null) {
            consortium = null;
            assertThat(shared.runningMembers())
                    .as("a test that stops or starts a member must extend MemberApiTestBase")
                    .isEqualTo(members);
        }
    }

    /** Closes the shared consortium, if there is one, and only then deletes its files. */
    static synchronized void discard() throws IOException {
        try {
            if (shared != null) {
                shared.close();
            }
        } finally {
            shared = null;
            if (sharedDirectory != null) {
                PathUtils.deleteDirectory(sharedDirectory);
                sharedDirectory = null;
            }
        }
    }

    /** Discards the consortium after a class with any failure, so that later classes and retries start clean. */
    static final class DiscardAfterFailure implements AfterEachCallback, AfterAllCallback {
        private boolean failed;

        @Override
        public void afterEach(ExtensionContext context) {
            failed |= context.getExecutionException().isPresent();
        }

        @Override
        public void afterAll(ExtensionContext context) throws IOException {
            if (failed || context.getExecutionException().isPresent()) {
                failed = false;
                discard();
            }
        }
    }
}
