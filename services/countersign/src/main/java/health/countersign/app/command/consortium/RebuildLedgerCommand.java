package health.countersign.app.command.consortium;

import health.countersign.app.command.option.LedgerOptions;
import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.ProgressReporter;
import health.countersign.app.consortium.TransactionCommitter;
import health.countersign.app.rebuild.LedgerCopyReader;
import health.countersign.app.rebuild.LedgerRebuilder;
import health.countersign.app.rebuild.LedgerRebuilder.LaneResult;
import health.countersign.app.rebuild.LedgerRebuilder.Result;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.LedgerException;
import health.countersign.ledger.Transaction;
import io.vertx.core.Vertx;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code countersign consortium rebuild-ledger}: appends a member's copy of the signed transactions to a ledger. */
@Command(
        name = "rebuild-ledger",
        description = {
            "Rebuilds a lost ledger from your service's copy of the signed transactions.",
            "The command appends the transactions that the ledger lacks, and fails if the ledger contradicts your"
                    + " copy. It needs no key and is safe to repeat. Every member must run it, one after the other,"
                    + " before a validator service uses the rebuilt ledger."
        },
        footer = {
            "  countersign consortium rebuild-ledger --dir data --check",
            "  countersign consortium rebuild-ledger --dir data --ledger http://new:9984"
        },
        exitCodeList = {
            "0:The ledger has every transaction that your service saw committed.",
            "1:The ledger contradicts your copy, your copy is damaged, or the service rejected the request.",
            "2:Invalid usage.",
            "3:Cannot reach the service or the ledger.",
            "4:The ledger still lacks transactions. With --check, also if your copy is incomplete."
        })
final class RebuildLedgerCommand extends ServiceCommand {
    /** The timeout for a lagging ledger node to commit a transaction that the service has already stored. */
    private static final Duration MAX_NODE_LAG = Duration.ofSeconds(3);

    @Mixin
    private LedgerOptions options;

    @Option(names = "--check", description = "Only compare your copy with the ledger, and write nothing.")
    private boolean check;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "Maximum time to wait for the commit of one block (default: ${DEFAULT-VALUE}).")
    private int seconds = 60;

    @Override
    protected int run(Console console) {
        List<String> lanes =
                options.consortium(caller.directory(), Ed25519.preferred()).lanes();
        URI api = options.ledger(caller.directory());
        LedgerCopyReader copy = new LedgerCopyReader(lanes.size(), this::fetchPage);
        Vertx vertx = Vertx.vertx();
        BigchainDbLedger ledger = LedgerOptions.open(vertx, api);
        Result result;
        try (ProgressReporter progress = console.progress("transactions", 0)) {
            LedgerRebuilder rebuilder = new LedgerRebuilder(lanes, ledger, check ? MAX_NODE_LAG : Duration.ZERO);
            result = check
                    ? rebuilder.compare(copy, progress)
                    : rebuilder.rebuild(
                            copy, progress, block -> commit(new TransactionCommitter(vertx, ledger), block));
        } catch (LedgerException failed) {
            throw CommandFailure.unreachable(
                    "cannot use the ledger at %s: %s. Run the command again to resume"
                            .formatted(api, failed.getMessage()),
                    failed);
        } finally {
            ledger.close();
            vertx.close().await();
        }
        return report(console, result);
    }

    private byte[] fetchPage(int lane, long from) {
        return caller.call(api -> api.get("/v1/consortium/transactions?lane=%d&from=%d".formatted(lane, from)))
                .body()
                .getBytes();
    }

    private void commit(TransactionCommitter committer, List<Transaction> block) {
        try {
            committer.commit(block).await(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException timedOut) {
            throw CommandFailure.unreachable(
                    "the ledger did not commit a block within %d s; run the command again to resume".formatted(seconds),
                    timedOut);
        }
    }

    private int report(Console console, Result result) {
        for (int lane = 0; lane < result.lanes().size(); lane++) {
            LaneResult each = result.lanes().get(lane);
            console.line("lane %d: %,d transactions in your copy, %,d found on the ledger, %,d %s"
                    .formatted(lane, each.copied(), each.found(), each.missing(), check ? "missing" : "appended"));
        }
        if (result.reordered() > 0) {
            console.line(("warning: on the ledger, %,d transactions do not follow all earlier transactions of other"
                            + " lanes, as they do in your copy")
                    .formatted(result.reordered()));
        }
        if (result.withoutBytes() > 0) {
            console.line(("your copy is incomplete: it has only the ids of %,d transactions. Your service fetches them"
                            + " from the ledger in the background")
                    .formatted(result.withoutBytes()));
        }
        if (check && result.missing() > 0) {
            console.line(
                    "the ledger lacks %,d transactions that your service saw committed".formatted(result.missing()));
            return ExitCode.NOT_YET;
        }
        console.line("the ledger has every transaction that your service saw committed");
        return check && result.withoutBytes() > 0 ? ExitCode.NOT_YET : ExitCode.OK;
    }
}
