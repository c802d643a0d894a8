package health.countersign.app.proof;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.CanonicalJson;
import health.countersign.ledger.FoundingFeaturesFixture;
import health.countersign.ledger.LedgerConsortiumFixture;
import health.countersign.ledger.TestLaneBuilder;
import health.countersign.ledger.Transaction;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the CLI verifier and the standalone verifier agree on protocol features in a founding document. */
class FoundingFeaturesPackTest {
    @TempDir
    private static Path directory;

    private static IndependentVerifier independent;

    @BeforeAll
    static void setUp() throws Exception {
        independent = IndependentVerifier.load();
    }

    @Test
    void bothVerifiersApplyTheFeaturesOfTheFoundingDocument() throws Exception {
        List<String> lines = independent
                .verifyWithBoth(packOf(FoundingFeaturesFixture.lane()))
                .lines();

        assertThat(lines).anyMatch(line -> line.startsWith("amendment to version 2"));
        assertThat(lines)
                .filteredOn(line -> line.matches(" .*: (metadata|numbers|amendment|form|parties), .*"))
                .satisfiesExactly(
                        unnumbered -> assertThat(unnumbered).contains(": numbers, "),
                        dropping -> assertThat(dropping).contains(": amendment, "));
    }

    @Test
    void bothVerifiersRejectAFoundingDocumentWithAnUnknownFeature() throws Exception {
        Path pack = packOf(new TestLaneBuilder(FoundingFeaturesFixture.UNKNOWN, 0));

        assertThat(independent.verifyWithBoth(pack).lines()).doesNotContain("verified");
    }

    private static Path packOf(TestLaneBuilder first) throws IOException {
        Path pack = directory.resolve("founded.zip");
        try (PackWriter writer = new PackWriter(pack, LedgerConsortiumFixture.LANES)) {
            for (Transaction tx : first.transactions()) {
                writer.add(0, tx);
            }
            for (int other = 1; other < LedgerConsortiumFixture.LANES; other++) {
                writer.add(other, first.epoch().fixture().genesis(other));
            }
            writer.finish(CanonicalJson.bytes(first.epoch().consortium().tree()));
        }
        return pack;
    }
}
