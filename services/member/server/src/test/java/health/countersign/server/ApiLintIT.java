package health.countersign.server;

import health.countersign.platform.http.ApiLinter;
import health.countersign.restapi.MemberApiRouter;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiLintIT {
    @TempDir
    Path directory;

    @Test
    void apiDocumentPassesLinter() throws Exception {
        ApiLinter.assertValid(MemberApiRouter.document(), directory);
    }
}
