package health.countersign.member;

import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Base class that gives each test its own {@link InMemoryConsortium}. */
public abstract class InMemoryConsortiumTestBase {
    @TempDir
    protected Path directory;

    @AutoClose
    protected InMemoryConsortium consortium;

    /** The organization hospital-a in the test consortium. */
    protected InMemoryConsortium.MemberNode hospital;

    @BeforeEach
    protected final void createConsortium() throws Exception {
        consortium = newConsortium();
        hospital = consortium.member("hospital-a");
    }

    protected InMemoryConsortium newConsortium() throws Exception {
        return new InMemoryConsortium(directory);
    }
}
