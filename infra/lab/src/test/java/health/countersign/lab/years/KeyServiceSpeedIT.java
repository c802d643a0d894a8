package health.countersign.lab.years;

import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.app.console.LogConfigurator;
import health.countersign.client.Change;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.lab.years.MemberApiDriver.Card;
import health.countersign.lab.years.MemberApiDriver.ServiceResponse;
import health.countersign.processes.LongRunning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints the throughput with key files (A) and with Vault (B), in the order A B A B. The author of all changes and
 * their only reviewer both rotate their keys between the phases. The test asserts nothing about time.
 */
@LongRunning
class KeyServiceSpeedIT {
    private static final int CLIENTS = 16;
    private static final int CHANGES_PER_CLIENT = Integer.getInteger("changes", 2_400) / CLIENTS;
    private static final List<String> PARTIES = List.of("clinic", "ward");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path root;

    @AutoClose("shutdownNow")
    private final ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);

    @Test
    void comparesThroughput() throws Exception {
        LogConfigurator.quiet(false);
        try (VaultServer vault = new VaultServer(root.resolve("vault"));
                ScenarioInfrastructure infrastructure = new EmbeddedScenarioInfrastructure();
                MultiHostConsortium consortium = new MultiHostConsortium(root, infrastructure)) {
            consortium.found();
            for (String id : PARTIES) {
                consortium.service(id).process().terminate(MultiHostConsortium.TIMEOUT);
                vault.connect(consortium.settings(id, LabProgramKind.MEDICAL));
                consortium.service(id).restart();
            }
            PARTIES.forEach(id -> consortium.service(id).awaitReady());
            consortium.amend("ward", "", "clinic", "lab");

            measure(consortium, "warm-up", vault.option());
            double withFiles = 0;
            double withVault = 0;
            for (int round = 0; round < 2; round++) {
                withFiles += measure(consortium, "key files", "");
                withVault += measure(consortium, "Vault", vault.option());
            }
            System.out.printf(
                    Locale.ROOT, "throughput: Vault reaches %.0f%% of key files%n", 100 * withVault / withFiles);
        }
    }

    private double measure(MultiHostConsortium consortium, String phase, String option) {
        PARTIES.forEach(id -> consortium.amend(id, "--new-keys" + option, "lab"));
        consortium.awaitVersion("clinic");
        MemberApiDriver author = consortium.driver("clinic");
        List<Card> cards = inParallel(client -> author.open(PARTIES.toArray(String[]::new)));

        long start = System.nanoTime();
        List<List<String>> changes = inParallel(client -> write(author, cards.get(client)));
        changes.forEach(own -> author.awaitCommitted(own.get(own.size() - 1)));
        double rate = 1e9 * CLIENTS * CHANGES_PER_CLIENT / (System.nanoTime() - start);
        System.out.printf(Locale.ROOT, "throughput: %s, %.0f changes/s%n", phase, rate);
        return rate;
    }

    /** Uses one token for all requests, because the cost of issuing tokens would hide the cost of signing. */
    private static List<String> write(MemberApiDriver author, Card card) {
        String token = author.token();
        List<String> changes = new ArrayList<>();
        while (changes.size() < CHANGES_PER_CLIENT) {
            Change change = Change.of("seen")
                    .entry(FhirSamples.observation(UUID.randomUUID().toString(), card.patient(), 70));
            ServiceResponse response = author.submit(card.path() + "/changes", change, token);
            if (response.status() == 503) {
                response = until(
                        () -> author.submit(card.path() + "/changes", change, token), next -> next.status() != 503);
            }
            assertThat(response.status()).as(response.body()).isEqualTo(202);
            changes.add(response.json().getString("change"));
        }
        return changes;
    }

    private <T> List<T> inParallel(IntFunction<T> work) {
        List<CompletableFuture<T>> running = IntStream.range(0, CLIENTS)
                .mapToObj(client -> CompletableFuture.supplyAsync(() -> work.apply(client), clients))
                .toList();
        return running.stream().map(CompletableFuture::join).toList();
    }
}
