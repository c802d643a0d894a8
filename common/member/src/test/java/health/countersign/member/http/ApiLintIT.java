package health.countersign.member.http;

import health.countersign.platform.http.ApiLinter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiLintIT {
    @TempDir
    Path directory;

    @Test
    void theDocumentHasNoFaultThatALinterKnows() throws Exception {
        ApiLinter.assertFaultless(MemberApi.document(), directory);
    }
}
