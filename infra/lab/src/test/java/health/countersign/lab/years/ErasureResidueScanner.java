package health.countersign.lab.years;

import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.consortium.keys.PrivateWrappingKey;
import health.countersign.domain.Event;
import health.countersign.domain.Section;
import health.countersign.domain.Wrap;
import health.countersign.lab.leak.CanaryScanner;
import health.countersign.lab.leak.LiveFiles;
import health.countersign.lab.leak.OrganizationKeys;
import health.countersign.lab.run.LabProgramKind;
import health.countersign.lab.years.MemberApiDriver.Card;
import health.countersign.platform.log.EventCodec;
import health.countersign.platform.log.LogContents;
import health.countersign.platform.log.Topic;
import health.countersign.platform.settings.Settings;
import health.countersign.server.MemberSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Searches for leftover data from a card's medical section. It simulates an attacker who can read every disk of the
 * running consortium.
 */
final class ErasureResidueScanner {
    private static final long MAX_KEY_FILE_BYTES = 100_000;
    private static final byte[] ZEROS = new byte[4096];

    private final MultiHostConsortium consortium;
    private final String party;
    private final Card card;

    /**
     * Creates a scanner for one card.
     *
     * @param party the organization that the scanner acts as. The scanner reads the card's keys from this
     *     organization's database, and reads Kafka with this organization's credentials.
     */
    ErasureResidueScanner(MultiHostConsortium consortium, String party, Card card) {
        this.consortium = consortium;
        this.party = party;
        this.card = card;
    }

    /**
     * Returns the secret keys of the card's medical section from the database of {@code party}. The result includes
     * both the encryption keys and the keys for hashing entry names.
     */
    List<byte[]> keys() throws SQLException {
        Path view = consortium.path("%1$s/organizations/%1$s/view/view.db".formatted(party));
        List<byte[]> keys = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:file:%s?mode=ro".formatted(view));
                PreparedStatement query = connection.prepareStatement(
                        "SELECT section_key FROM section_keys WHERE card = ?1 AND section = 'medical'"
                                + " UNION SELECT index_key FROM section_keys"
                                + " WHERE card = ?1 AND section = 'medical'")) {
            query.setString(1, card.id());
            try (ResultSet rows = query.executeQuery()) {
                while (rows.next()) {
                    keys.add(rows.getBytes(1));
                }
            }
        }
        return keys;
    }

    /**
     * Returns the files in which at least one of the scanners finds a match. Searches the given folder of the
     * consortium's directory.
     */
    List<Path> files(String folder, CanaryScanner... scanners) throws IOException {
        return LiveFiles.list(consortium.path(folder), Long.MAX_VALUE).stream()
                .filter(file -> {
                    byte[] bytes = trimZeros(LiveFiles.read(file));
                    return Stream.of(scanners)
                            .anyMatch(scanner -> scanner.find(bytes).isPresent());
                })
                .toList();
    }

    /** Removes trailing zero bytes, because Kafka's preallocated index files end with megabytes of zeros. */
    private static byte[] trimZeros(byte[] bytes) {
        int end = bytes.length;
        while (end >= ZEROS.length && Arrays.equals(bytes, end - ZEROS.length, end, ZEROS, 0, ZEROS.length)) {
            end -= ZEROS.length;
        }
        return Arrays.copyOf(bytes, Math.min(bytes.length, end + ZEROS.length));
    }

    /**
     * Returns the wraps (encrypted section keys) that Kafka holds for the card's medical section. The result includes
     * both the wraps that were sent with changes and those that were reissued later.
     */
    List<Wrap> wraps() {
        return events().stream()
                .flatMap(OrganizationKeys::wraps)
                .filter(wrap -> wrap.card().value().equals(card.id()) && wrap.section() == Section.MEDICAL)
                .toList();
    }

    /**
     * Returns the wraps (encrypted section keys) that can still be decrypted with at least one of the private keys
     * found in the consortium's files.
     */
    List<Wrap> decryptable(List<Wrap> wraps) throws IOException {
        List<PrivateWrappingKey> keys = LiveFiles.list(consortium.path(""), MAX_KEY_FILE_BYTES).stream()
                .flatMap(file -> OrganizationKeys.privateKeys(LiveFiles.read(file)).stream())
                .toList();
        assertThat(keys).as("wrapping keys to try").isNotEmpty();
        return wraps.stream()
                .filter(wrap -> keys.stream().anyMatch(key -> key.unwrap(wrap).isPresent()))
                .toList();
    }

    private List<Event> events() {
        Path file = consortium.settings(party, LabProgramKind.MEDICAL);
        Map<String, Object> settings = Settings.read(MemberSettings.class, Optional.of(file), Map.of())
                .kafka()
                .common();
        return LogContents.records(settings, Set.of(Topic.PROPOSALS.wire(), Topic.KEYS.wire())::contains).stream()
                .flatMap(record -> events(record.value()).stream())
                .toList();
    }

    private List<Event> events(byte[] record) {
        return record != null && new String(record, StandardCharsets.UTF_8).contains(card.id())
                ? EventCodec.decode(record)
                : List.of();
    }
}
