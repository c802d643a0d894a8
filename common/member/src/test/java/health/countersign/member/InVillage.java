package health.countersign.member;

import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Each test has a {@link Village} of its own. */
public abstract class InVillage {
    @TempDir
    protected Path directory;

    @AutoClose
    protected Village village;

    /** That of hospital-a. */
    protected Village.House hospital;

    @BeforeEach
    protected final void foundVillage() throws Exception {
        village = newVillage();
        hospital = village.house("hospital-a");
    }

    protected Village newVillage() throws Exception {
        return new Village(directory);
    }
}
