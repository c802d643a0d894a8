package health.countersign.lab.canary;

import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.domain.Bytes;
import health.countersign.domain.Event;
import health.countersign.domain.Header;
import health.countersign.lab.leak.SqliteFile;
import health.countersign.platform.log.EventCodec;
import health.countersign.store.content.StoredBodyCodec;
import health.countersign.store.engine.JsonColumnCodec;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Reads every value in a database of a member service, and decompresses or decrypts it.
 *
 * @param name the name of the database in {@code tables.txt}
 * @param decryptor returns the plaintext of a change, if the database's owner has a key for it
 */
record DatabaseReader(String name, SqliteFile database, BiFunction<Header, Bytes, Optional<byte[]>> decryptor) {
    /**
     * Passes each value to the visitor, with the name of its column.
     *
     * @throws AssertionError if a table is not covered
     */
    void visit(BiConsumer<String, byte[]> visitor) {
        for (String table : database.tables()) {
            TableCoverage.Encoding encoding = TableCoverage.of(name, table);
            for (Map<String, Object> row : database.rows(query(table))) {
                row.forEach((column, value) -> {
                    String surface = "%s.%s.%s".formatted(name, table, column);
                    visitor.accept(surface, bytes(value));
                    if (value instanceof byte[] blob) {
                        decode(encoding, row, blob).forEach(plain -> visitor.accept(surface, plain));
                    }
                });
            }
        }
    }

    private static String query(String table) {
        return table.equals("escrow_changes")
                ? "SELECT e.*, s.header FROM escrow_changes e JOIN signed_proposals s USING (ord)"
                : "SELECT * FROM " + table;
    }

    /** Recognizes a header or a response, on which trying all keys would only take time. */
    private static boolean isJson(byte[] value) {
        String text = new String(value, UTF_8);
        return text.startsWith("{\"") && text.endsWith("}") && Arrays.equals(text.getBytes(UTF_8), value);
    }

    static byte[] bytes(Object value) {
        return value instanceof byte[] blob ? blob : String.valueOf(value).getBytes(UTF_8);
    }

    private Stream<byte[]> decode(TableCoverage.Encoding encoding, Map<String, Object> row, byte[] value) {
        return switch (encoding) {
            case PLAIN, JOURNAL -> Stream.empty();
            case BODY -> Stream.of(StoredBodyCodec.decode(value).array());
            case CHANGE ->
                isJson(value)
                        ? Stream.empty()
                        : decryptor
                                .apply(Header.of(JsonColumnCodec.read((byte[]) row.get("header"))), Bytes.of(value))
                                .stream();
            case EVENTS ->
                EventCodec.decode(value).stream()
                        .flatMap(event -> event instanceof Event.ProposalSubmitted change
                                ? decryptor.apply(change.proposal().header(), change.ciphertext()).stream()
                                : Stream.empty());
        };
    }
}
