package health.countersign.gateway.journal;

import health.countersign.fhir.value.Identifier;
import health.countersign.gateway.subject.MessagePart;
import health.countersign.gateway.subject.SplitMessage;
import io.vertx.core.buffer.Buffer;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stores the keyed hashes by which messages are found. Not thread-safe. */
record SearchKeyRepository(JournalDatabase file, JournalCipher key) {

    /** Adds a message's control numbers, its patient identifiers with and without their system, and its claims. */
    void add(JournalEntry message, SensitiveMessageDetails details) {
        insert(
                message,
                Stream.concat(details.numbers().stream(), details.patients().stream())
                        .flatMap(name ->
                                Stream.of(name, Identifier.ofSearch(name).value())));
        addClaims(message, details.entries());
    }

    /** Adds the patients that the bytes of a message name, even if the message is invalid. */
    void add(JournalEntry message, Buffer content) {
        for (MessagePart part : SplitMessage.of(content.getBytes()).parts()) {
            if (!part.isMention()) {
                insert(message, part.subject().searchKeys().stream());
                insert(message, part.subject().identifiers().stream().flatMap(SearchKeyRepository::forms));
            }
        }
    }

    /** Adds the Claims and ClaimResponses among the versions that a message has written, as {@code Type/id}. */
    void addClaims(JournalEntry message, List<String> entries) {
        insert(
                message,
                entries.stream()
                        .filter(entry -> entry.startsWith("Claim"))
                        .map(entry -> entry.replaceFirst("/_history/.*", "")));
    }

    /** Returns the hashes of search keys as a JSON array, for SQLite's {@code json_each}. */
    String hashes(Collection<String> names) {
        return names.stream().map(name -> '"' + key.hash(name) + '"').collect(Collectors.joining(",", "[", "]"));
    }

    private static Stream<String> forms(Identifier identifier) {
        return identifier.system().isEmpty()
                ? Stream.of(identifier.value())
                : Stream.of(identifier.value(), identifier.system() + "|" + identifier.value());
    }

    private void insert(JournalEntry message, Stream<String> names) {
        names.distinct()
                .forEach(name ->
                        file.update("INSERT OR IGNORE INTO names VALUES (?, ?)", key.hash(name), message.position()));
    }
}
