package health.countersign.consortium.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.consortium.keys.LocalConsortiumCreator.FoundingResult;
import health.countersign.domain.Consortium;
import health.countersign.domain.MalformedException;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.ledger.ConsortiumFile;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.LedgerVerifier;
import health.countersign.ledger.Transaction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalConsortiumCreatorTest {
    @TempDir
    Path directory;

    private final Ed25519 ed25519 = Ed25519.preferred();
    private LocalConsortiumCreator founding;
    private FoundingResult result;

    @BeforeEach
    void found() throws Exception {
        founding = new LocalConsortiumCreator(directory, ed25519);
        result = founding.found(FoundingTerms.localExample().withLanes(4));
    }

    @Test
    void writesFileSignedByEveryMember() throws Exception {
        Consortium read = ConsortiumFile.read(founding.file(), ed25519);

        assertThat(read.tree()).isEqualTo(result.consortium().tree());
        assertThat(read.document().organizations()).hasSize(5);
    }

    @Test
    void genesisOfEveryLaneVerifies() {
        LedgerVerifier verifier = new LedgerVerifier(result.consortium(), ed25519);

        for (int lane = 0; lane < 4; lane++) {
            assertThat(verifier.verifyGenesis(result.genesis().get(lane), lane).violation())
                    .isEmpty();
        }
    }

    @Test
    void rebuildsIdenticalGenesisTransactions() throws Exception {
        List<Transaction> rebuilt = founding.genesis(result.consortium());

        assertThat(rebuilt.stream().map(Transaction::id))
                .isEqualTo(result.consortium().lanes());
    }

    @Test
    void rejectsTamperedFile() throws Exception {
        String text = Files.readString(founding.file());
        Files.writeString(founding.file(), text.replace("Hospital A", "Hospital Z"));

        assertThatThrownBy(() -> ConsortiumFile.read(founding.file(), ed25519)).isInstanceOf(MalformedException.class);
    }

    @Test
    void defaultReadersAndWritersMatchArchitecture() {
        var document = result.consortium().document();
        OrganizationId insurer = new OrganizationId("insurer");
        OrganizationId clinic = new OrganizationId("clinic");

        assertThat(document.reads(insurer, Section.MEDICAL)).isFalse();
        assertThat(document.reads(clinic, Section.BILLING)).isTrue();
        assertThat(document.writes(clinic, Section.BILLING)).isFalse();
        assertThat(document.writes(insurer, Section.INSURANCE)).isTrue();
    }
}
