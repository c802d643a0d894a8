package health.countersign.lab.simulation;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Plays random steps of competing payers and providers, and reconciles all members with the books after each step. */
public final class BillingSimulation {

    private static final AtomicInteger RUNS = new AtomicInteger();

    private final long seed;
    private final RandomChoices choices;
    private final List<String> log = new ArrayList<>();
    private final Books books;
    private final Set<String> findings = new TreeSet<>();
    private final ProviderSteps provider;
    private final List<StepKind<?>> kinds;
    private final Map<String, Integer> played = new HashMap<>();
    private final List<Supplier<List<String>>> reconcilers = new ArrayList<>();

    /** Prepares a run. Several runs can use one consortium, but only one after the other. */
    public BillingSimulation(ServiceConnection connection, long seed) {
        this.seed = seed;
        this.choices = new RandomChoices(new Random(seed));
        this.books = new Books(RUNS.incrementAndGet());
        ConsortiumDriver driver = new ConsortiumDriver(connection, log);
        this.provider = new ProviderSteps(books, choices, driver);
        this.kinds = Stream.of(
                        provider.kinds(),
                        new PayerSteps(books, choices, driver).kinds(),
                        new ConcurrentSteps(books, choices, driver).kinds(),
                        new CompetitorSteps(books, driver).kinds())
                .flatMap(List::stream)
                .toList();
        CheckReconciler checks =
                new CheckReconciler(books, driver, Instant.now().truncatedTo(ChronoUnit.MILLIS));
        for (String member : Relationship.MEMBERS) {
            reconcilers.add(() -> checks.storedDifferences(member));
            reconcilers.add(new AccountReconciler(books, driver, member)::differences);
        }
        Stream.of(Provider.values()).forEach(each -> reconcilers.add(() -> checks.remittanceDifferences(each.office)));
        reconcilers.add(new AuthorizationReconciler(books, driver)::differences);
    }

    /** Plays the steps. At the first difference, throws an {@link AssertionError} that lists all steps so far. */
    public void play(int steps) {
        provider.registerPatients();
        for (int step = 1; step <= steps; step++) {
            String prefix = step + ". ";
            StepKind<?> kind = nextKind();
            played.merge(kind.name(), 1, Integer::sum);
            try {
                kind.play(choices, description -> log.add(prefix + description));
                // The other members receive each change a moment after its author.
                Concurrency.mapAtOnce(reconcilers, differences -> Polling.until(differences::get, List::isEmpty));
                books.claims().forEach(claim -> findings.addAll(claim.findings()));
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError(
                        "-Dseed=%d -Dsteps=%d failed: %s%n%s"
                                .formatted(seed, step, failure.getMessage(), String.join("\n", log)),
                        failure);
            }
        }
    }

    /** Returns the names of the kinds of steps that have not been played. */
    public List<String> unplayedKinds() {
        return kinds.stream()
                .map(StepKind::name)
                .filter(name -> !played.containsKey(name))
                .toList();
    }

    /** Returns each hospital and insurer that a claim has had, such as {@code hospital-a/insurer}, in order. */
    public List<String> relationships() {
        return books.visits.stream()
                .flatMap(visit -> visit.claims.stream())
                .map(claim -> claim.provider().hospital + "/" + (claim.isSelfPay() ? "self-pay" : claim.payer.insurer))
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the codes of the findings that any bill has had after any step, in alphabetical order. */
    public List<String> findings() {
        return List.copyOf(findings);
    }

    /** Prefers the kinds that are behind their share, so that a short run plays all of them. */
    private StepKind<?> nextKind() {
        NavigableMap<Double, StepKind<?>> byTurn = new TreeMap<>();
        for (StepKind<?> kind : kinds) {
            double turn =
                    (played.getOrDefault(kind.name(), 0) + choices.random().nextDouble()) / kind.weight();
            if (kind.isPossible()) {
                byTurn.put(turn, kind);
            }
        }
        return byTurn.firstEntry().getValue();
    }
}
