package health.countersign.app.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import health.countersign.app.console.ExitCode;
import health.countersign.chart.reading.CodedName;
import health.countersign.chart.substance.RxNormInstaller;
import health.countersign.chart.substance.Substance;
import health.countersign.chart.substance.SubstanceCatalog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs small archives that have the folders and the columns of NLM's. Their brand and their ids are invented. */
class InstallRxNormCommandTest {
    private static final String CONCEPTS = """
            1|ENG||||||11|11|1||RXNORM|IN|1|amoxicillin||N|4096|
            1|ENG||||||12||||MTHSPL|SU|804826J2HU|AMOXICILLIN||N|4096|
            2|ENG||||||13|13|2||RXNORM|BN|2|Quorvex||N|4096|
            """;
    private static final String RELATIONS = """
            1||CUI|RN|2||CUI|tradename_of|21||RXNORM|||||4096|
            2||CUI|RB|1||CUI|has_tradename|22||RXNORM|||||4096|
            """;

    @TempDir
    private Path directory;

    @Test
    void installsFileForUp() throws IOException {
        Files.write(directory.resolve("rxnorm.zip"), archive(RELATIONS));

        run("@rxnorm.zip --dir @data").is(ExitCode.OK, "installed RxNorm");

        assertKnowsBrand("data/rxnorm");
        assertThat(directory.resolve("data/rxnorm/rrf").toFile().list())
                .containsExactlyInAnyOrder("RXNCONSO.RRF", "RXNREL.RRF");
    }

    @Test
    void downloadsArchiveAndReportsMissingOne() throws IOException {
        byte[] archive = archive(RELATIONS);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/current.zip", exchange -> {
            exchange.sendResponseHeaders(200, archive.length);
            exchange.getResponseBody().write(archive);
            exchange.close();
        });
        server.createContext("/moved.zip", exchange -> {
            exchange.getResponseHeaders()
                    .set("Location", "https://127.0.0.1:" + server.getAddress().getPort() + "/current.zip");
            exchange.sendResponseHeaders(301, -1);
            exchange.close();
        });
        server.start();
        try {
            String base = "http://127.0.0.1:" + server.getAddress().getPort();

            run(base + "/other.zip --into @drugs").is(ExitCode.UNREACHABLE, "cannot install");
            run(base + "/moved.zip --into @drugs").is(ExitCode.USAGE, "redirects to https://");
            run(base + "/current.zip --into @drugs").is(ExitCode.OK, "fhir.rxnorm-directory");
        } finally {
            server.stop(0);
        }
        assertKnowsBrand("drugs");
    }

    @Test
    void keepsInstalledFilesIfArchiveIsInvalid() throws IOException {
        byte[] archive = archive(RELATIONS);
        Files.write(directory.resolve("good.zip"), archive);
        Files.write(directory.resolve("malformed.zip"), archive("1||CUI|"));
        Files.write(directory.resolve("cut.zip"), Arrays.copyOf(archive, 160));
        Files.writeString(directory.resolve("page.zip"), "<html>Sign in</html>");
        run("@good.zip --into @drugs").ok();

        run("@malformed.zip --into @drugs").is(ExitCode.USAGE, "3 columns instead of 16");
        run("@malformed.zip --into @drugs").is(ExitCode.USAGE, "malformed.zip: the RxNorm file RXNREL.RRF");
        run("@cut.zip --into @drugs").is(ExitCode.UNREACHABLE, "cannot install");
        run("@page.zip --into @drugs").is(ExitCode.USAGE, "rrf/RXNCONSO.RRF");
        run("@good.zip --into @drugs --dir @data").is(ExitCode.USAGE, "cannot be used together");

        assertKnowsBrand("drugs");
        assertThat(directory.resolve("drugs").toFile().list()).containsExactly("rrf");
    }

    @Test
    void recoversFromInterruptedInstall() throws IOException {
        Path drugs = directory.resolve("drugs");
        for (String folder : List.of("rrf", ".rxnorm-unpacking1/rrf")) {
            Files.writeString(Files.createDirectories(drugs.resolve(folder)).resolve("RXNCONSO.RRF"), "1|ENG|");
        }
        Files.write(directory.resolve("good.zip"), archive(RELATIONS));
        assertThat(RxNormInstaller.isInstalled(drugs)).isFalse();

        run("@good.zip --into @drugs").ok();

        assertThat(RxNormInstaller.isInstalled(drugs)).isTrue();
        assertKnowsBrand("drugs");
        assertThat(drugs.toFile().list()).containsExactly("rrf");
    }

    private CommandResult run(String arguments) {
        return CommandResult.runAt(directory, "install-rxnorm " + arguments);
    }

    private void assertKnowsBrand(String folder) {
        Substance brand =
                SubstanceCatalog.withRxNorm(directory.resolve(folder)).resolveAll(List.of(CodedName.ofText("Quorvex")));
        assertThat(brand.activeKeys()).containsExactly("amoxicillin");
    }

    private static byte[] archive(String relations) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            add(zip, "rrf/", "");
            add(zip, "rrf/RXNCONSO.RRF", CONCEPTS);
            add(zip, "rrf/RXNREL.RRF", relations);
            add(zip, "rrf/RXNSAT.RRF", "1|||11|AUI|1|||RXN_HUMAN_DRUG|RXNORM|US|N|4096|\n");
            add(zip, "scripts/mysql/Table_scripts_mysql_rxn.sql", "DROP TABLE IF EXISTS RXNCONSO;\n");
            add(zip, "Readme_Full_Prescribe_10062025.txt", "README\n");
        }
        return bytes.toByteArray();
    }

    private static void add(ZipOutputStream zip, String name, String content) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(content.getBytes(UTF_8));
    }
}
