package health.countersign.lab.years;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import health.countersign.app.console.LogConfigurator;
import health.countersign.client.Change;
import health.countersign.lab.attack.FhirSamples;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.lab.years.MemberApiDriver.Card;
import health.countersign.lab.years.MemberApiDriver.ServiceResponse;
import health.countersign.processes.LongRunning;
import java.nio.file.Path;
import java.time.Duration;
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
    private static final int CLIENTS = 64;
    private static final Duration PHASE = Duration.ofSeconds(Integer.getInteger("seconds", 20));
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
        List<Integer> committed = inParallel(client -> write(author, cards.get(client), start));
        double rate = 1e9 * committed.stream().mapToInt(Integer::intValue).sum() / (System.nanoTime() - start);
        System.out.printf(Locale.ROOT, "throughput: %s, %.0f changes/s%n", phase, rate);
        return rate;
    }

    /**
     * Commits one change after another until the phase ends, and returns their number. It neither polls nor issues a
     * token for each request, because that cost would hide the cost of signing.
     */
    private static int write(MemberApiDriver author, Card card, long start) {
        String token = author.token();
        int committed = 0;
        while (System.nanoTime() - start < PHASE.toNanos()) {
            Change change = Change.of("seen")
                    .entry(FhirSamples.observation(UUID.randomUUID().toString(), card.patient(), 70));
            ServiceResponse response = author.submit(card.path() + "/changes", change, token);
            if (response.status() == 503) {
                response = await().pollInterval(Duration.ofSeconds(1))
                        .atMost(MultiHostConsortium.TIMEOUT)
                        .until(
                                () -> author.submit(card.path() + "/changes", change, token),
                                next -> next.status() != 503);
            }
            assertThat(response.status()).as(response.body()).isEqualTo(202);
            author.awaitCommitted(response.json().getString("change"), token);
            committed++;
        }
        return committed;
    }

    private <T> List<T> inParallel(IntFunction<T> work) {
        List<CompletableFuture<T>> running = IntStream.range(0, CLIENTS)
                .mapToObj(client -> CompletableFuture.supplyAsync(() -> work.apply(client), clients))
                .toList();
        return running.stream().map(CompletableFuture::join).toList();
    }
}
