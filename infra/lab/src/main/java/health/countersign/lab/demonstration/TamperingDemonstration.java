package health.countersign.lab.demonstration;

import static health.countersign.lab.demonstration.DemonstrationContext.OTHER_HOSPITAL;

import health.countersign.app.command.option.LedgerOptions;
import health.countersign.app.console.SuggestedCommandLine;
import health.countersign.app.proof.ContentFetcher;
import health.countersign.app.proof.PackExporter;
import health.countersign.app.proof.PackReader;
import health.countersign.app.proof.PackVerificationReport;
import health.countersign.app.proof.PackVerifier;
import health.countersign.app.proof.PackWriter;
import health.countersign.app.verify.BlockScanner;
import health.countersign.domain.CardId;
import health.countersign.lab.demonstration.DemonstrationStep.Fact;
import health.countersign.lab.demonstration.DemonstrationStep.State;
import health.countersign.ledger.BigchainDbLedger;
import health.countersign.ledger.Ed25519;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Exports the patient's record as a pack, alters the allergy in a copy, and verifies both packs with the code of {@code
 * countersign verify}. The packs of the latest run stay in the consortium's directory, for the user's own checks.
 */
record TamperingDemonstration(DemonstrationContext context) implements Demonstration {
    private static final String GENUINE = "Anaphylaxis";
    private static final String FORGED = "Mild rash";

    @Override
    public DemonstrationResult run(Consumer<DemonstrationStep> steps) throws IOException, TimeoutException {
        Path folder =
                Files.createDirectories(context.local().files().directory().resolve("demonstrations"));
        // Concurrent runs have their own files. Temporary files are also readable only by their owner.
        Path original = Files.createTempFile(folder, "original-", ".zip");
        Path forged = Files.createTempFile(folder, "forged-", ".zip");
        try {
            return compare(original, forged, steps)
                    .withLink(
                            "Open the genuine chart at " + context.nameOf(OTHER_HOSPITAL),
                            context.chart(OTHER_HOSPITAL, "summary"))
                    .withCommands(retain(original, "original.zip"), retain(forged, "forged.zip"));
        } finally {
            Files.deleteIfExists(original);
            Files.deleteIfExists(forged);
        }
    }

    private DemonstrationResult compare(Path original, Path forged, Consumer<DemonstrationStep> steps)
            throws IOException, TimeoutException {
        String exports = context.nameOf(OTHER_HOSPITAL) + " exports the record";
        steps.accept(new DemonstrationStep("export", State.WAITING, exports, ""));
        export(original);
        String size = String.format(
                Locale.US, "One file of %,d bytes has the entries and their signatures.", Files.size(original));
        steps.accept(new DemonstrationStep("export", State.ACTION, exports, size));
        boolean originalIsValid = verify(original, "The original", steps);
        PackForger.forge(original, forged, GENUINE, FORGED);
        steps.accept(new DemonstrationStep("forge", State.ACTION, "A forger edits the penicillin allergy in a copy", "")
                .withFacts(List.of(new Fact("Signed reaction", GENUINE), new Fact("Forged reaction", FORGED))));
        boolean copyIsValid = verify(forged, "The copy", steps);
        if (!originalIsValid || copyIsValid) {
            return DemonstrationResult.unexpected("The original should pass verification, and the copy should fail.");
        }
        return DemonstrationResult.success(
                "The forgery is detected",
                "The altered entry no longer matches the hash that the organizations signed. The verifier needs only"
                        + " the file and their public keys, and no server. The shared record was not touched.");
    }

    private void export(Path target) throws IOException, TimeoutException {
        CardId card = new CardId(context.patient().card());
        List<String> lanes = context.local().running().consortium().lanes();
        BigchainDbLedger ledger =
                LedgerOptions.open(context.vertx(), context.local().addresses().ledger());
        try (PackWriter pack = new PackWriter(target, lanes.size())) {
            PackExporter exporter = new PackExporter(pack);
            ContentFetcher fetcher = new ContentFetcher(context.members().of(OTHER_HOSPITAL), false);
            // The contents come first, so that the lanes include the transaction of each content.
            exporter.addCard(card, fetcher.fetch(card, change -> true).contents(), (attachment, file) -> false);
            BlockScanner.Range range = context.await(new BlockScanner(ledger).range(lanes))
                    .orElseThrow(() -> new IOException("the ledger contains none of the consortium's lanes"));
            exporter.addLanes(lanes, ledger, range, blocks -> {});
            pack.finish(Files.readAllBytes(context.local().files().consortium()));
        } finally {
            ledger.close();
        }
    }

    /** Verifies a pack, and reports the verifier's lines about the card and its verdict. */
    private boolean verify(Path file, String name, Consumer<DemonstrationStep> steps) throws IOException {
        steps.accept(new DemonstrationStep(name, State.WAITING, name + " is being verified", ""));
        try (PackReader pack = PackReader.open(file)) {
            PackVerificationReport report = new PackVerifier(pack, Ed25519.preferred(), Optional.empty())
                    .run(Optional.of(context.local().running().consortium()), () -> {});
            List<String> lines = report.lines().stream()
                    .filter(line -> Stream.of("amendment ", "evidence ").noneMatch(line::startsWith))
                    .filter(line -> !line.startsWith("consortium ")
                            || !report.consortium().isValid())
                    .toList();
            DemonstrationStep step = report.isValid()
                    ? new DemonstrationStep(name, State.PASSED, name + " passes verification", "")
                    : new DemonstrationStep(name, State.FAILED, name + " fails verification", "");
            steps.accept(step.withOutput(lines));
            return report.isValid();
        }
    }

    /** Gives a pack its permanent name, and returns the command that verifies it. */
    private SuggestedCommandLine retain(Path pack, String name) throws IOException {
        Path target = Files.move(pack, pack.resolveSibling(name), StandardCopyOption.ATOMIC_MOVE);
        return SuggestedCommandLine.of(
                "verify",
                "--pack",
                target,
                "--consortium",
                context.local().files().consortium());
    }
}
