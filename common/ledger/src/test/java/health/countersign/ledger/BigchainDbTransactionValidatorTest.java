package health.countersign.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BigchainDbTransactionValidatorTest {
    private static final Ed25519 ED25519 = Ed25519.preferred();

    @ParameterizedTest
    @MethodSource("vectors")
    void matchesResultOfRealNode(TransactionTestVector vector) {
        String error = verdict(vector);

        if (vector.haltsLedger()) {
            assertThat(error).isEqualTo("InvalidHash");
        } else {
            assertThat(error).isEqualTo(vector.error().orElse("taken"));
        }
    }

    @ParameterizedTest
    @MethodSource("taken")
    void acceptedTransactionRoundTrips(TransactionTestVector vector) {
        Transaction tx = Transaction.of(vector.json());

        assertThat(Transaction.of(tx.bytes())).isEqualTo(tx);
    }

    private static String verdict(TransactionTestVector vector) {
        InMemoryChain chain = InMemoryChain.of(vector.committed());
        List<Transaction> block = vector.block().stream().map(Transaction::of).toList();
        InvalidTransactionException refused = catchThrowableOfType(
                InvalidTransactionException.class,
                () -> new BigchainDbTransactionValidator(chain, ED25519).check(Transaction.of(vector.json()), block));
        return refused == null ? "taken" : refused.error().wireName();
    }

    static Stream<TransactionTestVector> vectors() {
        assertThat(TransactionTestVector.all()).hasSize(56);
        return TransactionTestVector.all();
    }

    static Stream<TransactionTestVector> taken() {
        return TransactionTestVector.all().filter(v -> v.error().isEmpty() && !v.haltsLedger());
    }
}
