package health.countersign.app.command;

import health.countersign.app.command.option.ConsoleCommand;
import health.countersign.app.command.option.DirectoryOption;
import health.countersign.app.console.CommandFailure;
import health.countersign.app.console.Console;
import health.countersign.app.console.ExitCode;
import health.countersign.chart.substance.RxNormInstaller;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code countersign install-rxnorm}: installs the drug names of RxNorm for the clinical warnings. */
@Command(
        name = "install-rxnorm",
        description = {
            "Installs RxNorm, so that warnings know more drugs.",
            "Reads the archive Current Prescribable Content of the US National Library of Medicine (NLM), checks it,"
                    + " and then replaces the installed files. Services read them when they start."
        },
        footer = {
            "  countersign install-rxnorm           download it for 'countersign up'",
            "  countersign install-rxnorm rxnorm.zip --into /var/lib/countersign/rxnorm"
        },
        exitCodeList = {
            "0:RxNorm was installed.",
            "2:Invalid usage, or the file is not RxNorm's archive.",
            "3:Cannot read the archive or write the files."
        })
public final class InstallRxNormCommand extends ConsoleCommand {
    private static final String NLM = "https://download.nlm.nih.gov/rxnorm/RxNorm_full_prescribe_current.zip";
    private static final int TIMEOUT_MILLIS = 60_000;

    @Parameters(
            arity = "0..1",
            paramLabel = "ARCHIVE",
            description = "File or URL of the ZIP archive (default: NLM's current release).")
    private String archive = NLM;

    @Option(
            names = "--into",
            paramLabel = "DIR",
            description = "Directory that the setting fhir.rxnorm-directory names. Default: the one that 'countersign"
                    + " up' uses with the same --dir.")
    private Path into;

    @Mixin
    private DirectoryOption directory;

    @Override
    protected int run(Console console) {
        if (into != null && spec.commandLine().getParseResult().hasMatchedOption("--dir")) {
            throw CommandFailure.usage("--into and --dir cannot be used together");
        }
        Path target = into == null ? directory.files().rxNorm() : into;
        console.note("reading " + archive);
        try (InputStream zip = open()) {
            RxNormInstaller.install(zip, target);
        } catch (IllegalArgumentException invalid) {
            throw CommandFailure.usage("cannot install " + archive + ": " + invalid.getMessage(), invalid);
        } catch (IOException failure) {
            throw CommandFailure.unreachable("cannot install " + archive + " in " + target + ": " + failure, failure);
        }
        console.line("installed RxNorm in " + target);
        console.line(
                into == null
                        ? "'countersign up' uses it from its next start"
                        : "set fhir.rxnorm-directory to this directory, and restart the service");
        return ExitCode.OK;
    }

    private InputStream open() throws IOException {
        if (!archive.matches("https?://.*")) {
            return Files.newInputStream(Path.of(archive));
        }
        // The JDK applies the proxy and the authorities that CountersignMain has installed.
        HttpURLConnection connection =
                (HttpURLConnection) URI.create(archive).toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MILLIS);
        connection.setReadTimeout(TIMEOUT_MILLIS);
        // The JDK does not follow a redirect between HTTP and HTTPS.
        if (connection.getResponseCode() / 100 == 3) {
            String location = connection.getHeaderField("Location");
            connection.disconnect();
            throw CommandFailure.usage(archive + " redirects to " + location + ". Use that URL if you trust it");
        }
        return connection.getInputStream();
    }
}
