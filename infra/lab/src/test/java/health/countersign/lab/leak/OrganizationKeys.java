package health.countersign.lab.leak;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import health.countersign.app.consortium.ConsortiumDirectoryLayout;
import health.countersign.consortium.keys.PrivateWrappingKey;
import health.countersign.consortium.keys.SectionKeySet;
import health.countersign.domain.Base64Url;
import health.countersign.domain.Bytes;
import health.countersign.domain.Event;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Section;
import health.countersign.domain.Sha256;
import health.countersign.domain.Wrap;
import health.countersign.platform.log.EventCodec;
import health.countersign.platform.log.LogContents;
import health.countersign.platform.log.Topic;
import health.countersign.store.content.SectionKeyContentCipher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All content keys that an organization can obtain: those in its read model, and those that its private keys decrypt
 * among the wraps (encrypted keys) in Kafka. Decryption also tries the index keys that it can derive from them.
 */
public final class OrganizationKeys {
    private static final Pattern WRAPPING_KEY = Pattern.compile("\"algorithm\":\"X25519\",\"private\":\"([\\w-]+)\"");
    private static final String STORED_KEYS = """
            SELECT card, section, section_key AS secret FROM section_keys
            UNION SELECT card, section, index_key FROM section_keys
            UNION SELECT card, section, secret FROM restricted_keys JOIN proposals USING (change_id)""";

    private final Map<String, Set<Bytes>> bySection = new HashMap<>();
    private final Map<List<Object>, Optional<byte[]>> plaintexts = new HashMap<>();

    /**
     * Collects the keys of an organization.
     *
     * @param events the result of {@link #events}
     */
    public OrganizationKeys(ConsortiumDirectoryLayout files, OrganizationId organization, List<Event> events)
            throws IOException {
        List<PrivateWrappingKey> privateKeys = new ArrayList<>();
        try (Stream<Path> keyFiles = Files.list(files.keys(organization))) {
            for (Path file : keyFiles.toList()) {
                privateKeys.addAll(privateKeys(Files.readAllBytes(file)));
            }
        }
        for (Wrap wrap : events.stream().flatMap(OrganizationKeys::wraps).toList()) {
            privateKeys.stream()
                    .flatMap(key -> key.unwrap(wrap).stream())
                    .forEach(key ->
                            keys(wrap.card().value(), wrap.section().wire()).add(Bytes.of(key)));
        }
        for (Map<String, Object> row : new SqliteFile(files.view(organization).resolve("view.db")).rows(STORED_KEYS)) {
            keys((String) row.get("card"), (String) row.get("section")).add(Bytes.of((byte[]) row.get("secret")));
        }
    }

    /** Returns the events of the Kafka topics that carry changes and keys. */
    public static List<Event> events(Map<String, Object> kafkaClient) {
        return LogContents.records(kafkaClient, Set.of(Topic.PROPOSALS.wire(), Topic.KEYS.wire())::contains).stream()
                .flatMap(record -> EventCodec.decode(record.value()).stream())
                .toList();
    }

    /** Returns the private wrapping keys in the content of a file. */
    public static List<PrivateWrappingKey> privateKeys(byte[] file) {
        return WRAPPING_KEY
                .matcher(new String(file, ISO_8859_1))
                .results()
                .map(found -> PrivateWrappingKey.of(Base64Url.decode(found.group(1))))
                .toList();
    }

    /** Returns the wraps that an event carries. */
    public static Stream<Wrap> wraps(Event event) {
        if (event instanceof Event.KeysGiven given) {
            return Stream.of(given.index(), given.section());
        }
        if (event instanceof Event.RestrictedKeyGiven given) {
            return Stream.of(given.key());
        }
        return event instanceof Event.ProposalSubmitted submitted ? submitted.wraps().stream() : Stream.empty();
    }

    public Set<Bytes> all() {
        return bySection.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    /** Tries each key of the change's card and section, and each pair of them, on the ciphertext of a change. */
    public Optional<byte[]> decrypt(Header header, Bytes ciphertext) {
        return plaintexts.computeIfAbsent(List.of(header, ciphertext), change -> tryAllKeys(header, ciphertext));
    }

    private Optional<byte[]> tryAllKeys(Header header, Bytes ciphertext) {
        Set<Bytes> keys =
                new HashSet<>(keys(header.card().value(), header.section().wire()));
        if (header.relationship().isPresent()) {
            keys.addAll(deriveIndexKeys(header));
        }
        return Stream.concat(Stream.of(Optional.<Bytes>empty()), keys.stream().map(Optional::of))
                .flatMap(restricted -> keys.stream().map(key -> new SectionKeySet(key, key).contentKey(restricted)))
                .flatMap(key -> SectionKeyContentCipher.decrypt(key, header, ciphertext).stream())
                .findFirst();
    }

    /**
     * Derives the index key of a section that was never erased, as the protocol specifies for relationships. No wrap
     * carries that key, so without this step no claim could be decrypted, and a leaked claim key would go unnoticed.
     */
    private List<Bytes> deriveIndexKeys(Header header) {
        byte[] label = ("index|" + header.section().wire() + "|").getBytes(UTF_8);
        return keys(header.card().value(), Section.IDENTITY.wire()).stream()
                .map(identity -> Bytes.of(Sha256.hmac(identity.array(), label)))
                .toList();
    }

    /** Returns the plaintext of each change among the events that these keys decrypt. */
    public List<byte[]> decrypt(List<Event> events) {
        List<byte[]> contents = new ArrayList<>();
        for (Event event : events) {
            if (event instanceof Event.ProposalSubmitted change) {
                decrypt(change.proposal().header(), change.ciphertext()).ifPresent(contents::add);
            }
        }
        return contents;
    }

    private Set<Bytes> keys(String card, String section) {
        return bySection.computeIfAbsent(card + "/" + section, name -> new HashSet<>());
    }
}
