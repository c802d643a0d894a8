package health.countersign.clinical.term;

import health.countersign.chart.reading.CodedTerm;
import health.countersign.domain.CardId;
import health.countersign.domain.Digest;
import health.countersign.fhir.search.SearchValueSyntax;
import health.countersign.platform.auth.Caller;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.CurrentResourceVersion.Version;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Builds a {@link TermIndex} from the most recently changed entries, one page at a time. Its limits bound time and
 * memory, whatever the size of the store. Only one thread may use it at a time.
 */
final class TermIndexBuilder {
    /** The number of index rows of each resource type that are examined. */
    private static final int MAX_EXAMINED = 200_000;

    /** The number of entries of each resource type that are parsed. */
    private static final int MAX_PARSED = 30_000;

    private static final int MAX_TERMS = 20_000;
    private static final int PAGE_SIZE = 250;

    /** The categories of Observations that are not tests. */
    private static final Set<String> OTHER_CATEGORIES = Set.of("vital-signs", "survey", "social-history");

    private final TermKind kind;
    private final Caller caller;
    private final Deque<Scan> scans = new ArrayDeque<>();
    private final Map<CodedTerm, TermTally> tallies = new HashMap<>();
    private final Map<CardId, TermTally.Person> persons = new HashMap<>();

    /** The progress through the entries of one resource type. */
    private static final class Scan {
        private final String type;

        /** Hashes of the cards and codes that are counted. A repetition, such as a daily test, is not parsed. */
        private final Set<Digest> counted = new HashSet<>();

        private long changed = Long.MAX_VALUE;
        private Version version = new Version(0, 0);
        private int examined;
        private int parsed;

        private Scan(String type) {
            this.type = type;
        }
    }

    TermIndexBuilder(TermKind kind, Caller caller) {
        this.kind = kind;
        this.caller = caller;
        kind.entryTypes().forEach(type -> scans.add(new Scan(type)));
    }

    /** Reads the next page, and returns whether another one follows. */
    boolean readPage(ResourceRepository resources) {
        Scan scan = scans.element();
        TermUseReader reader = new TermUseReader(resources, caller, kind);
        List<CurrentResourceVersion> page = resources.changedBefore(scan.type, scan.changed, scan.version, PAGE_SIZE);
        for (CurrentResourceVersion entry : page) {
            scan.changed = entry.changed();
            scan.version = entry.version();
            scan.examined++;
            if (!isOtherObservation(entry)) {
                count(scan, entry, reader, resources);
            }
        }
        if (page.size() < PAGE_SIZE || scan.examined >= MAX_EXAMINED || scan.parsed >= MAX_PARSED) {
            scans.remove();
        }
        return !scans.isEmpty();
    }

    private boolean isOtherObservation(CurrentResourceVersion entry) {
        return kind == TermKind.TEST
                && entry.search().of("category").stream()
                        .anyMatch(token -> OTHER_CATEGORIES.contains(token.split("\t", 2)[0]));
    }

    private void count(Scan scan, CurrentResourceVersion entry, TermUseReader reader, ResourceRepository resources) {
        List<String> codes = entry.search().of("code");
        Digest key = Digest.of((entry.card() + " " + codes).getBytes(StandardCharsets.UTF_8));
        if (scan.counted.contains(key)) {
            return;
        }
        scan.parsed++;
        TermUseReader.Use use = reader.read(entry);
        if (!codes.isEmpty() && !use.terms().isEmpty()) {
            scan.counted.add(key);
        }
        for (CodedTerm term : use.terms()) {
            if (tallies.size() < MAX_TERMS || tallies.containsKey(term)) {
                tallies.computeIfAbsent(term, TermTally::new).add(entry, use.unit(), card -> person(resources, card));
            }
        }
    }

    private TermTally.Person person(ResourceRepository resources, CardId card) {
        return persons.computeIfAbsent(
                card,
                any -> new TermTally.Person(
                        new LinkedCardFinder(resources).of(card).first(),
                        resources.ofCard(card, "Patient").stream()
                                .flatMap(patient -> patient.search().of("birthdate").stream())
                                .toList()));
    }

    /**
     * Returns the index. Within a code system, it has only the most used display of each code and the most used code of
     * each display, so that a sender's wrong pair does not spread.
     */
    TermIndex build() {
        List<TermTally> ranked = tallies.values().stream()
                .filter(TermTally::isShared)
                .sorted(Comparator.comparingInt(TermTally::cardCount)
                        .reversed()
                        .thenComparing(tally -> tally.term().display())
                        .thenComparing(tally -> tally.term().code()))
                .toList();
        Set<String> codes = new HashSet<>();
        Set<String> displays = new HashSet<>();
        List<TermIndex.IndexedTerm> terms = new ArrayList<>();
        for (TermTally tally : ranked) {
            CodedTerm term = tally.term();
            boolean isNewCode = codes.add(term.system() + " " + term.code());
            boolean isNewDisplay = displays.add(term.system() + " " + SearchValueSyntax.fold(term.display()));
            if (isNewCode && isNewDisplay) {
                terms.add(tally.toIndexedTerm());
            }
        }
        return new TermIndex(List.copyOf(terms));
    }
}
