package health.countersign.app.command.option;

import health.countersign.app.console.CommandFailure;
import health.countersign.domain.Consortium;
import health.countersign.domain.MalformedException;
import health.countersign.domain.SignatureVerifier;
import health.countersign.json.MalformedJsonException;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.BigchainDbSettings;
import health.countersign.ledger.ConsortiumFile;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Option;

/**
 * The options {@code --consortium} and {@code --ledger}. They override the consortium file and the ledger address that
 * are stored in the {@code --dir} directory.
 */
public final class LedgerOptions {
    @Option(names = "--consortium", paramLabel = "FILE", description = "Consortium file. Default: the one in --dir.")
    private Path consortium;

    @Option(
            names = "--ledger",
            paramLabel = "URL",
            description = "API URL of a ledger node. Default: the URL recorded in --dir.")
    private URI ledger;

    public boolean hasConsortium() {
        return consortium != null;
    }

    public boolean hasLedger() {
        return ledger != null;
    }

    /** Reads and verifies the consortium file. An invalid file fails the command. */
    public Consortium consortium(DirectoryOption directory, SignatureVerifier signatures) {
        Path file = file(directory);
        try {
            return ConsortiumFile.of(bytes(directory), signatures);
        } catch (MalformedException | MalformedJsonException | IllegalArgumentException damaged) {
            throw CommandFailure.usage(
                    "%s is not a valid consortium file: %s".formatted(file, damaged.getMessage()), damaged);
        }
    }

    /** Returns the raw bytes of the consortium file. */
    public byte[] bytes(DirectoryOption directory) {
        Path file = file(directory);
        try {
            return Files.readAllBytes(file);
        } catch (IOException missing) {
            throw CommandFailure.usage("cannot read the consortium file " + file, missing);
        }
    }

    /** Returns the address of the ledger's API. */
    public URI ledger(DirectoryOption directory) {
        return ledger == null ? directory.addresses().ledger() : ledger;
    }

    /** Opens the ledger at the given address for reading. */
    public static BigchainDbLedger open(Vertx vertx, URI api) {
        return new BigchainDbLedger(vertx, BigchainDbSettings.of(new BigchainDbSettings.Node(api, api)));
    }

    private Path file(DirectoryOption directory) {
        return consortium == null ? directory.files().consortium() : consortium;
    }
}
