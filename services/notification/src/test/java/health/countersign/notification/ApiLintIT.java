package health.countersign.notification;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.platform.http.ApiLinter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiLintIT {
    @TempDir
    Path directory;

    @Test
    void theDocumentHasNoFaultThatALinterKnows() throws Exception {
        assertThat(ApiLinter.faults(NotificationApi.document(), directory)).isEmpty();
    }
}
