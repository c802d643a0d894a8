package health.countersign.embedded.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CanonicalJson;
import health.countersign.ledger.Transaction;
import health.countersign.ledger.TransactionTestVector;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks over HTTP that the embedded node returns the same results as a real BigchainDB 2.2.2 node. */
class LedgerVectorsTest {
    private static final Set<String> UNHANDLED = Set.of("Error", "IndexError", "RecursionError");

    @RegisterExtension
    final NodeExtension running = new NodeExtension();

    static Stream<TransactionTestVector> overHttp() {
        return TransactionTestVector.all().filter(vector -> vector.block().isEmpty());
    }

    static Stream<TransactionTestVector> inOneBlock() {
        return TransactionTestVector.all().filter(vector -> !vector.block().isEmpty());
    }

    @ParameterizedTest
    @MethodSource("overHttp")
    void matchesResultOfRealNode(TransactionTestVector vector) throws Exception {
        commitPrecedingTransactions(vector);

        HttpResponse<Buffer> response = running.client().post(vector.json(), "commit");

        if (vector.haltsLedger()) {
            assertThat(response.statusCode()).as(response.bodyAsString()).isEqualTo(400);
        } else if (vector.error().isEmpty()) {
            assertThat(response.statusCode()).as(response.bodyAsString()).isEqualTo(202);
            JsonObject posted = new JsonObject(Buffer.buffer(vector.json()));
            assertThat(response.bodyAsJsonObject()).isEqualTo(posted);
            assertThat(running.client().object("/api/v1/transactions/" + posted.getString("id")))
                    .isEqualTo(posted);
        } else {
            assertRefused(response, vector.error().get());
        }
    }

    private static void assertRefused(HttpResponse<Buffer> response, String error) {
        String message = response.bodyAsJsonObject().getString("message");
        if (UNHANDLED.contains(error)) {
            assertThat(response.statusCode()).isEqualTo(500);
            assertThat(message).isEqualTo("Internal Server Error");
        } else {
            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.bodyAsJsonObject().getInteger("status")).isEqualTo(400);
            assertThat(message)
                    .startsWith(
                            "SchemaValidationError".equals(error)
                                    ? "Invalid transaction schema: "
                                    : "Invalid transaction (" + error + "): ");
        }
    }

    @ParameterizedTest
    @MethodSource("inOneBlock")
    void matchesResultOfRealNodeWithinBlock(TransactionTestVector vector) throws Exception {
        commitPrecedingTransactions(vector);
        List<Transaction> block = new ArrayList<>();
        vector.block().forEach(tree -> block.add(Transaction.of(tree)));
        block.add(Transaction.of(vector.json()));
        long height = running.node().height() + 1;

        List<PendingTransaction> pending = running.node().submitBlock(block);

        CommitOutcome last = pending.get(pending.size() - 1).outcome().get(120, TimeUnit.SECONDS);
        if (vector.error().isEmpty()) {
            assertThat(last).isEqualTo(new CommitOutcome.Committed(height));
        } else {
            assertThat(last)
                    .isInstanceOfSatisfying(
                            CommitOutcome.Refused.class,
                            refused -> assertThat(refused.exception().error().wireName())
                                    .isEqualTo(vector.error().get()));
        }
        assertThat(pending.get(0).outcome().get(120, TimeUnit.SECONDS)).isEqualTo(new CommitOutcome.Committed(height));
    }

    private void commitPrecedingTransactions(TransactionTestVector vector) throws Exception {
        for (Object tree : vector.committed()) {
            HttpResponse<Buffer> response = running.client().post(CanonicalJson.bytes(tree), "commit");
            assertThat(response.statusCode()).as(response.bodyAsString()).isEqualTo(202);
        }
    }
}
