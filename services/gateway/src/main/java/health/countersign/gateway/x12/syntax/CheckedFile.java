package health.countersign.gateway.x12.syntax;

import health.countersign.gateway.x12.syntax.Envelope.Kind;
import health.countersign.gateway.x12.syntax.Interchange.EnvelopeError;
import health.countersign.gateway.x12.syntax.Interchange.Group;
import health.countersign.gateway.x12.syntax.Interchange.TransactionSet;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * An X12 file whose transaction sets have been checked and split into items, such as the claims of an 835.
 *
 * @param items the items of the accepted transaction sets, in order
 */
public record CheckedFile<T>(List<CheckedGroup> groups, List<T> items) {
    private static final int MAX_PROBLEMS = 20;

    /**
     * Reads a file.
     *
     * @param kinds the supported types of transaction sets
     * @param splitter returns the items of a transaction set, or rejects the set by throwing {@link X12Exception}
     * @throws X12Exception if the file is not X12
     */
    public static <T> CheckedFile<T> read(byte[] file, List<Kind> kinds, Function<Transaction, List<T>> splitter) {
        List<CheckedGroup> groups = new ArrayList<>();
        List<T> items = new ArrayList<>();
        for (Interchange interchange : InterchangeReader.read(file)) {
            for (Group group : interchange.groups()) {
                List<TransactionSet> sets = group.sets().stream()
                        .map(set -> new Transaction(interchange, group, set))
                        .map(transaction -> check(transaction, kinds, () -> items.addAll(splitter.apply(transaction))))
                        .toList();
                groups.add(new CheckedGroup(interchange, group, sets));
            }
        }
        return new CheckedFile<>(List.copyOf(groups), List.copyOf(items));
    }

    private static TransactionSet check(Transaction transaction, List<Kind> kinds, Runnable split) {
        TransactionSet set = transaction.set();
        List<EnvelopeError> errors = new ArrayList<>(set.errors());
        typeError(transaction, kinds).ifPresent(errors::add);
        if (errors.isEmpty() && transaction.group().errors().isEmpty()) {
            try {
                split.run();
            } catch (X12Exception invalid) {
                errors.add(new EnvelopeError("5", invalid.getMessage()));
            }
        }
        return new TransactionSet(set.header(), set.body(), List.copyOf(errors));
    }

    private static Optional<EnvelopeError> typeError(Transaction transaction, List<Kind> kinds) {
        Optional<Kind> kind = kinds.stream().filter(transaction::is).findFirst();
        if (kind.isEmpty()) {
            return Optional.of(new EnvelopeError(
                    "1",
                    "ST01 is '%s', but it must be %s."
                            .formatted(
                                    transaction.set().header().get(1),
                                    kinds.stream().map(Kind::set).collect(Collectors.joining(" or ")))));
        }
        return kind.map(Kind::baseGuide)
                .filter(guide -> !transaction.guide().startsWith(guide))
                .map(guide -> new EnvelopeError(
                        "I6",
                        "The X12 version of the transaction set is '%s', but only %s is supported."
                                .formatted(transaction.guide(), guide)));
    }

    /** Returns the first errors that reject a group or a transaction set. */
    public List<String> problems() {
        return groups.stream()
                .flatMap(CheckedGroup::problems)
                .limit(MAX_PROBLEMS)
                .toList();
    }

    /** Returns one 999 for each group. A group of acknowledgments is never acknowledged. */
    public String acknowledgment(LocalDateTime received, String seed) {
        return groups.stream()
                .filter(checked -> !checked.group().header().get(1).equals("FA"))
                .map(checked -> checked.acknowledgment(received, seed))
                .collect(Collectors.joining());
    }
}
