package health.countersign.faults.invariant;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.tools.ToolProvider;
import org.apache.commons.io.IOUtils;

/**
 * Checks invariant I1: everything on the ledger has the required signatures. The standalone verifier {@code
 * infra/verify/Verify.java} does the check in a separate process. The verifier's input is the pack (a single-file
 * export of the ledger) that the test exported. If the test exported no pack, this class builds one from the saved
 * ledger transactions, without the contents of the changes. See docs/proof/reference.md.
 */
public final class LedgerSignatureInvariantChecker {
    /**
     * The security provider configuration for the verifier's JVM. It puts a native Ed25519 provider first, which is
     * about twelve times as fast as the JDK's.
     */
    private static final String PROVIDERS = """
            security.provider.1=%s
            security.provider.2=SUN
            security.provider.3=SunEC
            """.formatted(AmazonCorrettoCryptoProvider.class.getName());

    private LedgerSignatureInvariantChecker() {}

    /** Returns the violations that the verifier finds on the ledger, or an empty list if everything is valid. */
    public static List<Violation> check(Path folder) throws IOException, InterruptedException {
        Path pack = folder.resolve("pack.zip");
        if (Files.notExists(pack)) {
            pack = folder.resolve("lanes.zip");
            writePack(folder, pack);
        }
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        Path verdict = folder.resolve("verdict.txt");
        Path providers = Files.writeString(folder.resolve("providers.properties"), PROVIDERS);
        Path corretto = Path.of(AmazonCorrettoCryptoProvider.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath());
        List<String> command = List.of(
                java.toString(),
                // Disable the C2 compiler, because the process is too short-lived for it to pay off.
                "-XX:TieredStopAtLevel=1",
                "-Djava.security.properties=" + providers,
                "--class-path",
                compile(folder.resolve("verifier")) + File.pathSeparator + corretto,
                "Verify",
                pack.toString());
        int exit = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(verdict.toFile())
                .start()
                .waitFor();
        return exit == 0 ? List.of() : violations(exit, Files.readAllLines(verdict));
    }

    private static List<Violation> violations(int exit, List<String> lines) {
        List<Violation> violations = new ArrayList<>();
        lines.stream()
                .filter(line -> line.startsWith(" "))
                .forEach(line -> violations.add(new Violation("I1", line.strip())));
        if (violations.isEmpty()) {
            violations.add(new Violation(
                    "I1", "the verifier failed without listing a violation (exit code %d): %s".formatted(exit, lines)));
        }
        return violations;
    }

    private static void writePack(Path folder, Path pack) throws IOException {
        List<Path> lanes = JsonLinesReader.listFiles(folder.resolve("lanes"));
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(pack))) {
            String contents =
                    "{\"cards\":[],\"kind\":\"countersign-pack\",\"lanes\":%d,\"v\":1}".formatted(lanes.size());
            add(zip, "pack.json", contents.getBytes(StandardCharsets.UTF_8));
            add(zip, "consortium.json", Files.readAllBytes(folder.resolve("consortium.json")));
            for (Path lane : lanes) {
                zip.putNextEntry(new ZipEntry("lanes/" + lane.getFileName()));
                for (JsonNode transaction : JsonLinesReader.read(lane)) {
                    zip.write(JsonLinesReader.canonical(transaction));
                    zip.write('\n');
                }
                zip.closeEntry();
            }
        }
    }

    private static void add(ZipOutputStream zip, String name, byte[] bytes) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(bytes);
        zip.closeEntry();
    }

    /**
     * Compiles {@code Verify.java} in this JVM. That is faster than running {@code java Verify.java}, which spends
     * seconds on compilation each time.
     */
    private static Path compile(Path directory) throws IOException {
        Files.createDirectories(directory);
        Path verifier = directory.resolve("Verify.java");
        Files.write(verifier, IOUtils.resourceToByteArray("/Verify.java"));
        if (ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", verifier.toString()) != 0) {
            throw new IllegalStateException("failed to compile " + verifier);
        }
        return directory;
    }
}
