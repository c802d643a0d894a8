package health.countersign.app.command.consortium;

import health.countersign.app.console.CommandFailure;
import health.countersign.consortium.founding.AgreementFileReader;
import health.countersign.consortium.keys.FoundingTerms;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The option that sets the number of lanes in the default terms of a new consortium. */
final class LanesOption {

    @Option(
            names = "--lanes",
            paramLabel = "N",
            description = "Number of lanes, which cannot be changed later. Plan one for every 50 members that you"
                    + " expect. Default: one for every 50 founders.")
    private Integer lanes;

    /**
     * Returns the custom terms, or else the default terms with the chosen number of lanes.
     *
     * @param agreement the file with custom terms, or null
     * @param reader reads that file
     */
    FoundingTerms terms(Path agreement, Function<Path, FoundingTerms> reader, Supplier<FoundingTerms> defaults) {
        if (lanes == null) {
            return agreement == null ? defaults.get() : reader.apply(agreement);
        }
        if (agreement != null) {
            throw CommandFailure.usage("--lanes cannot be used with --consortium; set 'lanes' in that file instead");
        }
        if (lanes < 1 || lanes > AgreementFileReader.MAX_LANES) {
            throw CommandFailure.usage("--lanes must be a number from 1 to " + AgreementFileReader.MAX_LANES);
        }
        return defaults.get().withLanes(lanes);
    }
}
