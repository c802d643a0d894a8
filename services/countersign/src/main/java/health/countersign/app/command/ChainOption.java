package health.countersign.app.command;

import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Exit;
import health.countersign.domain.LedgerChain;
import health.countersign.ledger.tendermint.TendermintNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** {@code --chain}: who commits the ledger's blocks. */
final class ChainOption {
    @Option(
            names = "--chain",
            paramLabel = "FILE",
            description = "Tendermint's genesis.json of the ledger. All members sign the chain and validators in it, "
                    + "and packs then need a proof of each transaction. Default: none, as on the embedded ledger.")
    private Path chain;

    Optional<LedgerChain> read() {
        if (chain == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(TendermintNode.chain(Files.readAllBytes(chain)));
        } catch (IOException | RuntimeException none) {
            throw new CommandFailure(Exit.USAGE, chain + " is not a genesis.json of Tendermint", none);
        }
    }
}
