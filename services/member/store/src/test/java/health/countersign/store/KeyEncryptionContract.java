package health.countersign.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Section;
import health.countersign.store.backup.StoreSnapshot;
import health.countersign.store.engine.KeyCipher;
import health.countersign.store.engine.KeyColumn;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.engine.StorePart;
import health.countersign.store.entry.ObservationSeriesContract;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.ledger.SectionKeyTable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Contract tests for the encryption of the secret keys in a store. */
public abstract class KeyEncryptionContract extends ObservationSeriesContract {
    private final KeyCipher cipher = new KeyCipher(Optional.of(Bytes.random(32)));
    private final CardId keyedCard = CardId.random();
    private final SectionKeySet keys = new SectionKeySet(Bytes.random(32), Bytes.random(32));

    @Test
    void encryptsOldAndNewKeysAndBacksThemUpDecrypted() throws Exception {
        run(session -> addKeys(session, Section.MEDICAL, change(1)));
        run(session -> IntStream.range(3, 1_100)
                .forEach(n -> new RestrictedChangeTable(session).addKey(change(n), keys.section())));
        reopenWith(cipher);
        run(session -> addKeys(session, Section.BILLING, change(2)));

        run(session -> {
            SectionKeyTable table = new SectionKeyTable(session);
            assertThat(table.of(keyedCard, Section.MEDICAL, change(1))
                            .orElseThrow()
                            .keys())
                    .isEqualTo(keys);
            assertThat(table.find(keyedCard, Section.BILLING, keys.sectionKeyId())
                            .orElseThrow()
                            .keys())
                    .isEqualTo(keys);
            assertThat(new RestrictedChangeTable(session).key(change(2))).contains(keys.section());
            for (KeyColumn column : KeyColumn.values()) {
                assertThat(session.list("SELECT * FROM " + column.table(), row -> row.getBytes(column.column()).length))
                        .containsOnly(KeyCipher.ENCRYPTED_BYTES);
            }
        });
        String index = Base64.getEncoder().encodeToString(keys.index().array());
        String section = Base64.getEncoder().encodeToString(keys.section().array());
        assertThat(backUp("section_keys", cipher)).contains(index, section);
        assertThat(backUp("index_keys", cipher)).contains(index);
        assertThat(backUp("restricted_keys", cipher)).contains(section);
        assertThat(backUp("meta", cipher)).doesNotContain(KeyCipher.METADATA_NAME);
        assertThatThrownBy(() -> backUp("section_keys", KeyCipher.NONE)).hasMessageContaining("database.key");
    }

    @Test
    void encryptedKeyNeedsItsRowAndItsDataKey() throws Exception {
        reopenWith(cipher);
        run(session -> addKeys(session, Section.MEDICAL, change(1)));
        run(session -> session.update(
                "UPDATE restricted_keys SET change_id = ?", change(2).hex()));

        assertThatThrownBy(() -> database.read(session -> new RestrictedChangeTable(session).key(change(2))))
                .hasMessageContaining("cannot decrypt");
        for (KeyCipher other : List.of(KeyCipher.NONE, new KeyCipher(Optional.of(Bytes.random(32))))) {
            assertThatThrownBy(() -> reopenWith(other)).hasMessageContaining("lacks the matching database.key");
        }
    }

    private void addKeys(SqlSession session, Section section, ChangeId change) {
        new SectionKeyTable(session).add(keyedCard, section, new SectionKeyTable.SectionKeyRow(change, keys));
        new SectionKeyTable(session).addIndex(keyedCard, section, change, keys.index());
        new RestrictedChangeTable(session).addKey(change, keys.section());
    }

    private void reopenWith(KeyCipher keyCipher) throws Exception {
        database.close();
        database = Database.open(settings(), Duration.ofSeconds(30), keyCipher);
    }

    private String backUp(String table, KeyCipher keyCipher) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (StoreSnapshot snapshot = StoreSnapshot.open(settings())) {
            snapshot.writeTable(StorePart.READ_MODEL, table, keyCipher, out);
        }
        return out.toString(StandardCharsets.UTF_8);
    }
}
