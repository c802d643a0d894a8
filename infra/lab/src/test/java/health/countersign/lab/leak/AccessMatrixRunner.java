package health.countersign.lab.leak;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import health.countersign.domain.OrganizationId;
import health.countersign.lab.leak.TestCaller.Kind;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.client.WebClient;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends the request of each access control test case. It checks that the response has the expected status and contains
 * only data that the caller may read.
 */
public final class AccessMatrixRunner implements AutoCloseable {
    private static final int CONCURRENCY = 64;
    private static final int MIN_ERROR_STATUS = 400;

    private final WebClient client;
    private final CanaryRegistry canaries;
    private final CanaryScanner any;
    private final Map<OrganizationId, CanaryScanner> forbiddenByReader = new HashMap<>();
    private int caseCount;

    public AccessMatrixRunner(Vertx vertx, CanaryRegistry canaries) {
        this.client = WebClient.create(vertx);
        this.canaries = canaries;
        this.any = canaries.scanner();
    }

    void all(List<AccessMatrixCase> cases) {
        List<AccessMatrixCase.CaseResponse> all = new ArrayList<>();
        for (int from = 0; from < cases.size(); from += CONCURRENCY) {
            List<Future<AccessMatrixCase.CaseResponse>> responses =
                    cases.subList(from, Math.min(cases.size(), from + CONCURRENCY)).stream()
                            .map(matrixCase -> matrixCase.send(client))
                            .toList();
            all.addAll(Future.all(responses).await().<AccessMatrixCase.CaseResponse>list());
        }
        assertAll(all.stream().map(response -> () -> verify(response)));
        caseCount += cases.size();
    }

    /** Returns the number of cases run so far. */
    public int caseCount() {
        return caseCount;
    }

    private void verify(AccessMatrixCase.CaseResponse response) {
        AccessMatrixCase matrixCase = response.cell();
        assertThat(response.status()).as("%s%n%s", matrixCase, response.body()).isEqualTo(matrixCase.status());
        boolean mayKnow =
                response.status() < MIN_ERROR_STATUS && matrixCase.caller().kind() == Kind.MEMBER;
        CanaryScanner forbidden = mayKnow
                ? forbiddenByReader.computeIfAbsent(matrixCase.caller().organization(), canaries::forbiddenTo)
                : any;
        for (Buffer part : List.of(response.headers(), response.body())) {
            assertThat(forbidden.find(withoutPath(part, matrixCase)))
                    .as("a text in the answer to %s%n%s", matrixCase, response.body())
                    .isEmpty();
        }
    }

    /**
     * Removes the request path from a response before it is scanned for leaks. Error responses echo the path, so a
     * value that the caller itself sent would otherwise look like a leak.
     */
    private static byte[] withoutPath(Buffer response, AccessMatrixCase matrixCase) {
        return response.toString(ISO_8859_1)
                .replace(URI.create(matrixCase.address()).getRawPath(), "")
                .getBytes(ISO_8859_1);
    }

    @Override
    public void close() {
        client.close();
    }
}
