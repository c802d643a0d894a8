package health.countersign.store.content;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.Citation;
import health.countersign.domain.MalformedException;
import health.countersign.rules.resource.FhirJsonCodec;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The content of a change in which some entries are replaced by the hashes of their Merkle leaves. It still matches the
 * commitment in the change's header, so the remaining entries can be verified, cited and passed on.
 *
 * <p>It has neither the change's reason nor its citations, which can describe a masked entry. It has no seed either,
 * because the salts of a masked entry would allow a guess of its code to be confirmed.
 */
public record RedactedContent(List<Part> parts) {
    private static final byte MARKER = 2;
    private static final int HASH_BYTES = 32;
    private static final int MAX_BODY_BYTES = 4_000_000;

    public RedactedContent {
        parts = List.copyOf(parts);
    }

    /**
     * One entry of the change.
     *
     * @param entry the entry, or empty if it is masked
     * @param leaves for each of the entry's Merkle leaves, the salt if the entry is present, and otherwise the hash
     */
    public record Part(Optional<Content.Entry> entry, List<Bytes> leaves) {
        public Part {
            leaves = List.copyOf(leaves);
        }
    }

    /** Returns the entries that are not masked, by their positions in the change. */
    public NavigableMap<Integer, Content.Entry> entries() {
        NavigableMap<Integer, Content.Entry> entries = new TreeMap<>();
        for (int position = 0; position < parts.size(); position++) {
            Optional<Content.Entry> entry = parts.get(position).entry();
            if (entry.isPresent()) {
                entries.put(position, entry.get());
            }
        }
        return entries;
    }

    /** Returns whether a plaintext has the form that {@link #bytes} writes. */
    public static boolean isRedacted(byte[] plain) {
        return plain.length > 0 && plain[0] == MARKER;
    }

    /** Returns the plaintext to encrypt. See "Redacted content" in {@code docs/reference/protocol.md}. */
    public byte[] bytes() {
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        plain.write(MARKER);
        try (DataOutputStream out = new DataOutputStream(new DeflaterOutputStream(plain))) {
            out.writeInt(parts.size());
            for (Part part : parts) {
                byte[] body = part.entry().map(entry -> entry.body().array()).orElseGet(() -> new byte[0]);
                out.writeInt(body.length);
                out.write(body);
                for (Bytes leaf : part.leaves()) {
                    out.write(leaf.array());
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("failed to compress redacted content in memory", e);
        }
        return plain.toByteArray();
    }

    /**
     * Parses the result of {@link #bytes}.
     *
     * @throws MalformedException if the plaintext has another structure, or breaks the rules for entries
     */
    public static RedactedContent of(byte[] plain) {
        try (DataInputStream in =
                new DataInputStream(new InflaterInputStream(new ByteArrayInputStream(plain, 1, plain.length - 1)))) {
            int count = in.readInt();
            require(count > 0 && count <= Content.MAX_ENTRIES);
            List<Part> parts = new ArrayList<>();
            int remaining = MAX_BODY_BYTES;
            while (parts.size() < count) {
                int length = in.readInt();
                require(length >= 0 && length <= remaining);
                remaining -= length;
                Optional<Content.Entry> entry = length == 0 ? Optional.empty() : Optional.of(entry(read(in, length)));
                List<Bytes> leaves = new ArrayList<>();
                while (leaves.size() < Citation.LEAVES_PER_ENTRY) {
                    leaves.add(read(in, HASH_BYTES));
                }
                parts.add(new Part(entry, leaves));
            }
            require(in.read() < 0);
            RedactedContent content = new RedactedContent(parts);
            Collection<Content.Entry> entries = content.entries().values();
            require(entries.stream().map(Content.Entry::name).distinct().count() == entries.size());
            return content;
        } catch (IOException e) {
            throw malformed();
        }
    }

    private static Content.Entry entry(Bytes body) {
        JsonNode resource = FhirJsonCodec.read(body.array());
        try {
            return new Content.Entry(
                    Content.Entry.requireStorable(resource.path("resourceType").asText()),
                    Content.Entry.requireStorable(resource.path("id").asText()),
                    body);
        } catch (IllegalArgumentException unstorable) {
            throw malformed();
        }
    }

    private static Bytes read(DataInputStream in, int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return Bytes.of(bytes);
    }

    private static void require(boolean condition) {
        if (!condition) {
            throw malformed();
        }
    }

    private static MalformedException malformed() {
        return new MalformedException("", "the redacted content of the change is malformed");
    }
}
