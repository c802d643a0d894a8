package health.countersign.lab.demo;

import health.countersign.app.console.Console;
import health.countersign.app.records.FhirFileReader;
import health.countersign.app.submit.EntryResult;
import health.countersign.lab.attack.ConsortiumClients;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.util.List;

/** Imports one bundle in the same way as the demo. */
public final class DemoBundleImporter {
    private static final int CONCURRENCY = 8;

    private DemoBundleImporter() {}

    /** Imports the bundle and returns the entries that were not committed. */
    public static List<String> importBundle(ConsortiumClients clients, byte[] bundle) throws IOException {
        PrintWriter discard = new PrintWriter(Writer.nullWriter());
        Console console = new Console(discard, discard, false);
        return DemoRun.newImport(clients, CONCURRENCY, console.progress("entries", 0), console.stalls())
                .run(FhirFileReader.readFile("patient.json", new ByteArrayInputStream(bundle)))
                .results()
                .stream()
                .filter(result -> !result.isOnCard())
                .map(EntryResult::toString)
                .toList();
    }
}
