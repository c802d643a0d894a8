package health.countersign.app.command.card;

import health.countersign.app.command.option.ArgumentCheck;
import health.countersign.app.command.option.CallerOptions;
import health.countersign.app.command.option.LedgerOptions;
import health.countersign.app.command.option.ServiceCommand;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.app.console.ProgressReporter;
import health.countersign.app.proof.AttachmentFetcher;
import health.countersign.app.proof.ContentFetcher;
import health.countersign.app.proof.PackExporter;
import health.countersign.app.proof.PackWriter;
import health.countersign.app.proof.SummaryExporter;
import health.countersign.app.verify.BlockScanner;
import health.countersign.client.ProblemException;
import health.countersign.domain.CardId;
import health.countersign.domain.Consortium;
import health.countersign.domain.MalformedException;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.Ed25519;
import health.countersign.ledger.LedgerException;
import health.countersign.ledger.tendermint.TendermintRpcClient;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code countersign export}: writes a pack that can be verified offline. */
@Command(
        name = "export",
        description = {
            "Writes a pack that can be verified without network access.",
            "A pack contains the consortium file, the ledger transactions of all lanes, and the contents"
                    + " of the given cards. It includes only content that the organization is allowed to read,"
                    + " and leaves out restricted content unless you pass --restricted."
                    + " Verify it with 'verify --pack' or with infra/verify/Verify.java.",
            "The contents of a pack are not encrypted. Protect the file like any other medical record."
        },
        footer = {
            "  countersign export --tendermint http://127.0.0.1:26657 --out cards.zip",
            "  countersign export --card 6f1c2f0e-… --out cards.zip",
            "  countersign export --card 6f1c2f0e-… --summary --out summary.zip",
            "  countersign export --out lanes.zip   all signatures, no contents",
            "  countersign export --card 6f1c2f0e-… --as insurer --out claim.zip"
        },
        exitCodeList = {
            "0:The pack was written.",
            "1:The organization has no such card or cannot export its summary, or the ledger contains none of the"
                    + " consortium's lanes.",
            "2:Invalid usage, or the file cannot be written.",
            "3:Cannot reach the service or the ledger."
        })
public final class ExportPackCommand extends ServiceCommand {
    @Mixin
    private LedgerOptions options;

    @Option(
            names = "--card",
            paramLabel = "ID",
            description = "Include the contents of this card and its linked cards. May be repeated.")
    private List<String> cards = List.of();

    @Option(
            names = "--restricted",
            description = "Also include the contents of restricted changes that the organization can read.")
    private boolean restricted;

    @Option(
            names = "--summary",
            description = "Also include the patient's International Patient Summary, whose entries 'verify' checks."
                    + " Requires exactly one --card. The pack still contains the whole card.")
    private boolean summary;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            defaultValue = "countersign-pack.zip",
            description = "File to write (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Option(
            names = "--tendermint",
            paramLabel = "URL",
            description = "Tendermint RPC address of a ledger node, usually on port 26657. With this option, the"
                    + " pack includes proof that the nodes committed each transaction."
                    + " Required if the consortium file specifies a Tendermint chain.")
    private URI tendermint;

    @Override
    protected int run(Console console) throws Exception {
        NavigableSet<CardId> requested = requestedCards();
        Consortium consortium = options.consortium(caller.directory(), Ed25519.preferred());
        byte[] file = options.bytes(caller.directory());
        URI api = options.ledger(caller.directory());
        checkChain(consortium);
        Path folder = out.toAbsolutePath().getParent();
        if (Files.isDirectory(out) || !Files.isDirectory(folder)) {
            throw CommandFailure.usage("cannot write %s; choose a file in an existing directory".formatted(out));
        }
        if (Files.isRegularFile(out) && !PackWriter.canReplace(out)) {
            throw CommandFailure.usage("%s exists and is not a pack: choose another file".formatted(out));
        }
        Vertx vertx = Vertx.vertx();
        try (PackWriter pack = new PackWriter(out, consortium.lanes().size())) {
            exportContents(vertx, pack, requested);
            exportLanes(vertx, new PackExporter(pack), consortium, api);
            pack.finish(file);
        } catch (IOException unwritable) {
            throw CommandFailure.usage("cannot write the pack %s".formatted(out), unwritable);
        } finally {
            vertx.close().await();
        }
        console.line("%s: %,d bytes".formatted(out, Files.size(out)));
        return ExitCode.OK;
    }

    private void checkChain(Consortium consortium) {
        if (tendermint != null && consortium.chain().isEmpty()) {
            throw CommandFailure.usage(
                    "cannot add ledger proofs, because the consortium file does not identify a Tendermint"
                            + " chain to check them against; omit --tendermint");
        }
        if (tendermint == null && consortium.chain().isPresent()) {
            Console.of(spec)
                    .note("without --tendermint, the pack will fail verification because it lacks proof"
                            + " that the ledger nodes committed its transactions");
        }
    }

    private NavigableSet<CardId> requestedCards() {
        if (summary && cards.size() != 1) {
            throw CommandFailure.usage("--summary describes one patient; pass exactly one --card");
        }
        return cards.stream().map(ArgumentCheck::card).collect(Collectors.toCollection(TreeSet::new));
    }

    /**
     * Adds the patient data of the given cards to the pack. Call this method before exporting the ledger transactions.
     * Otherwise, if a change is committed between the two steps, the pack could contain the change's data without its
     * ledger transaction.
     */
    private void exportContents(Vertx vertx, PackWriter pack, NavigableSet<CardId> requested) throws IOException {
        if (requested.isEmpty()) {
            return;
        }
        Console console = Console.of(spec);
        URI service = caller.service();
        ContentFetcher fetcher = new ContentFetcher(CallerOptions.client(vertx, service, caller.token()), restricted);
        PackExporter export = new PackExporter(pack);
        Optional<SummaryExporter> summaryExport =
                summary ? Optional.of(new SummaryExporter(fetcher)) : Optional.empty();
        AttachmentFetcher attachments = new AttachmentFetcher(service, caller.token());
        // Pass 0 (unknown) as the progress total. The number of cards is not known in advance, because the export
        // discovers further cards of the same patients while it runs.
        try (ProgressReporter progress = console.progress("cards read", 0)) {
            new LinkedCardExport(
                            console,
                            (card, wanted) -> CallerOptions.callOrFail(service, () -> fetcher.fetch(card, wanted)),
                            (card, fetchedContents) -> {
                                warnIfOmitted(
                                        card, export.addCard(card, fetchedContents.contents(), attachments::fetch));
                                summaryExport.ifPresent(exporter -> exporter.addCard(card, fetchedContents.contents()));
                                progress.step();
                            })
                    .export(requested);
            if (summaryExport.isPresent()) {
                exportSummary(summaryExport.get(), pack, requested.first());
            }
        } catch (ProblemException refused) {
            throw new CommandFailure(ExitCode.NO, refused.getMessage(), refused);
        } catch (MalformedException malformed) {
            throw CommandFailure.unreachable(
                    "%s did not return a valid Countersign response: %s".formatted(service, malformed.getMessage()),
                    malformed);
        }
    }

    private void warnIfOmitted(CardId card, int attachments) {
        if (attachments > 0) {
            Console.of(spec)
                    .line(("warning: the pack omits %,d attachments of card %s. The service withholds a file if its"
                                    + " entry was restricted later.")
                            .formatted(attachments, card));
        }
    }

    private void exportSummary(SummaryExporter exporter, PackWriter pack, CardId card) throws IOException {
        byte[] bundle = CallerOptions.callOrFail(caller.service(), () -> exporter.fetch(card));
        long entries = exporter.addTo(pack, bundle)
                .orElseThrow(() -> CommandFailure.no("the summary does not match the exported contents, probably"
                        + " because the record changed during the export; run the command again"));
        Console console = Console.of(spec);
        console.line("summary.json: %,d signed entries".formatted(entries));
        console.line("  The pack proves these entries. It does not prove that no entry was left out of the summary.");
        console.line("  warning: the pack contains whole changes of the card, so it reveals more than the summary");
    }

    private void exportLanes(Vertx vertx, PackExporter export, Consortium consortium, URI api) throws IOException {
        BigchainDbLedger ledger = LedgerOptions.open(vertx, api);
        try {
            if (tendermint != null) {
                export.enableProofs(new TendermintRpcClient(vertx, tendermint));
            }
            BlockScanner.Range range = new BlockScanner(ledger)
                    .range(consortium.lanes())
                    .await()
                    .orElseThrow(() -> CommandFailure.no(
                            "the ledger at %s contains none of the consortium's lanes".formatted(api)));
            try (ProgressReporter progress = Console.of(spec).progress("blocks read", range.blocks())) {
                long transactions = export.addLanes(consortium.lanes(), ledger, range, progress::stepTo);
                Console.of(spec)
                        .line("%,d lanes: %,d transactions"
                                .formatted(consortium.lanes().size(), transactions));
            }
        } catch (LedgerException unreachable) {
            throw CommandFailure.unreachable(
                    "cannot read the ledger at %s: %s".formatted(api, unreachable.getMessage()), unreachable);
        } finally {
            ledger.close();
        }
    }
}
