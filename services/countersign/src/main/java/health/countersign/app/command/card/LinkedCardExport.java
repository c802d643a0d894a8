package health.countersign.app.command.card;

import health.countersign.app.console.Console;
import health.countersign.app.proof.ContentFetcher.FetchedContents;
import health.countersign.client.ProblemException;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Citation;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.apache.commons.io.function.IOBiConsumer;

/**
 * Exports the requested cards to a pack, together with any linked cards of the same patients and the directory
 * entries that they name. Prints a warning for each card that has to be omitted.
 *
 * @param fetch reads the selected contents of a card, or throws {@link ProblemException}
 * @param write adds the contents of a card to the pack
 */
record LinkedCardExport(
        Console console,
        BiFunction<CardId, Predicate<ChangeId>, FetchedContents> fetch,
        IOBiConsumer<CardId, FetchedContents> write) {
    private static final Set<Integer> NOT_AVAILABLE = Set.of(403, 404);

    /**
     * Exports each card once. A linked card that this organization cannot read is reported and skipped.
     *
     * @throws ProblemException if a requested card cannot be read, or if the service fails
     */
    void export(SortedSet<CardId> requested) throws IOException {
        Deque<CardId> pending = new ArrayDeque<>(requested);
        Set<CardId> seen = new HashSet<>(requested);
        Map<ChangeId, CardId> directoryChanges = new HashMap<>();
        while (!pending.isEmpty()) {
            CardId card = pending.remove();
            Optional<FetchedContents> contents =
                    requested.contains(card) ? Optional.of(fetch.apply(card, any -> true)) : fetchLinked(card);
            if (contents.isPresent()) {
                write.accept(card, contents.get());
                report(card, contents.get());
                contents.get().linked().stream().filter(seen::add).forEach(pending::add);
                directoryChanges.putAll(contents.get().directoryChanges());
            }
        }
        for (CardId directory : new TreeSet<>(directoryChanges.values())) {
            if (seen.add(directory)) {
                FetchedContents contents = fetch.apply(directory, directoryChanges::containsKey);
                write.accept(directory, contents);
                console.line("provider directory %s: %,d changes exported with content"
                        .formatted(directory, contents.contents().size()));
            }
        }
    }

    private Optional<FetchedContents> fetchLinked(CardId card) {
        try {
            return Optional.of(fetch.apply(card, any -> true));
        } catch (ProblemException refused) {
            if (!NOT_AVAILABLE.contains(refused.problem().status())) {
                throw refused;
            }
            console.line(("warning: the pack omits linked card %s, which is not available to this organization."
                            + " Ask one of that card's parties to export it.")
                    .formatted(card));
            return Optional.empty();
        }
    }

    private void report(CardId card, FetchedContents contents) {
        console.line("card %s: %,d changes exported with content, %,d not readable by this organization"
                .formatted(card, contents.contents().size(), contents.closed()));
        if (contents.restricted() > 0) {
            console.line("  restricted changes exported without content: %,d. To include it, pass --restricted"
                    .formatted(contents.restricted()));
        }
        long masked = contents.contents().stream()
                .mapToLong(content -> content.masked().size() / Citation.LEAVES_PER_ENTRY)
                .sum();
        if (masked > 0) {
            console.line("  entries masked because they are withheld from this organization: %,d".formatted(masked));
        }
        contents.linked().forEach(other -> console.line("  linked with card " + other));
        contents.warnings().forEach(warning -> console.line("  warning: " + warning));
    }
}
