package health.countersign.store.content;

import health.countersign.domain.Bytes;
import health.countersign.domain.Epoch;
import health.countersign.domain.MalformedException;
import health.countersign.domain.ProtocolFeature;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Encodes and decodes the compressed form of a change's plaintext, which the protocol reference specifies. The
 * enabled protocol features determine the size to which that form may expand; see {@link #of}.
 */
public enum CompressedContentCodec {
    /** The codec of the protocol feature {@code compression}. */
    STANDARD(CompressedContentCodec.STANDARD_BYTES),

    /**
     * The codec of the protocol feature {@code large-claims}. The limit leaves room for the claim of a long stay with
     * its citations, for that claim's explanation of benefit, or for a Provenance with 22,000 targets.
     */
    LARGE_CLAIMS(4_000_000);

    /** Smaller changes gain little, because their signatures and headers take more space than their content. */
    private static final int MIN_BYTES = 8 * 1024;

    /** The size to which any compressed change may expand. A Kafka record holds about as much without compression. */
    static final int STANDARD_BYTES = 512 * 1024;

    /**
     * The maximum ratio of expanded size to plaintext size for larger content. Without it, a few small records could
     * exhaust a reader's memory. An author pads content that compresses better.
     */
    private static final int MAX_EXPANSION = 16;

    /** The plaintext is padded to a multiple of this size, so that its length tells less about the content. */
    private static final int PADDING_BYTES = 1024;

    private static final byte MARKER = 1;
    private static final int HEADER_BYTES = 1 + Integer.BYTES;
    private static final Bytes NO_BODY = Bytes.of(new byte[0]);

    private final int maxBytes;

    CompressedContentCodec(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns the codec for the changes of an epoch, or empty if the epoch does not allow compression. */
    public static Optional<CompressedContentCodec> of(Epoch epoch) {
        return epoch.allows(ProtocolFeature.COMPRESSION)
                ? Optional.of(epoch.allows(ProtocolFeature.LARGE_CLAIMS) ? LARGE_CLAIMS : STANDARD)
                : Optional.empty();
    }

    /** Returns the compressed plaintext, or empty if the content is too small, too large or not compressible. */
    public Optional<byte[]> encode(Content content) {
        long bodyBytes = content.entries().stream()
                .mapToLong(entry -> entry.body().length())
                .sum();
        long framedBytes = bodyBytes + (long) Integer.BYTES * content.entries().size();
        boolean countsCitations = this == LARGE_CLAIMS && !content.citations().isEmpty();
        if ((bodyBytes < MIN_BYTES && !countsCitations) || framedBytes > maxBytes) {
            return Optional.empty();
        }
        byte[] manifest = withBodies(content, entry -> NO_BODY).bytes();
        int size = Integer.BYTES + manifest.length + (int) framedBytes;
        if (size < MIN_BYTES || size > maxBytes) {
            return Optional.empty();
        }
        ByteBuffer parts = ByteBuffer.allocate(size);
        parts.putInt(manifest.length).put(manifest);
        content.entries()
                .forEach(entry ->
                        parts.putInt(entry.body().length()).put(entry.body().array()));
        return deflate(parts.array());
    }

    private static Optional<byte[]> deflate(byte[] parts) {
        Deflater deflater = new Deflater(Deflater.BEST_SPEED);
        try {
            deflater.setInput(parts);
            deflater.finish();
            ByteBuffer plain = ByteBuffer.allocate(parts.length).put(MARKER).putInt(parts.length);
            deflater.deflate(plain);
            int length = Math.max(plain.position(), minPlaintextBytes(parts.length));
            int padded = (length + PADDING_BYTES - 1) / PADDING_BYTES * PADDING_BYTES;
            return deflater.finished() ? Optional.of(Arrays.copyOf(plain.array(), padded)) : Optional.empty();
        } finally {
            deflater.end();
        }
    }

    private static int minPlaintextBytes(int size) {
        return size <= STANDARD_BYTES ? 0 : (size + MAX_EXPANSION - 1) / MAX_EXPANSION;
    }

    /** Returns whether a plaintext has the compressed form. The other form is JSON, which cannot start in this way. */
    public static boolean isCompressed(byte[] plain) {
        return plain.length > 0 && plain[0] == MARKER;
    }

    /**
     * Returns whether a plaintext has the compressed form, and declares an expanded size within this codec's limit.
     * Expands nothing. A plaintext that declares a wrong size fails when it is parsed.
     */
    public boolean accepts(byte[] plain) {
        if (!isCompressed(plain) || plain.length <= HEADER_BYTES) {
            return false;
        }
        int size = ByteBuffer.wrap(plain).getInt(1);
        return size >= 0 && size <= maxBytes && plain.length >= minPlaintextBytes(size);
    }

    /**
     * Parses a plaintext in the compressed form.
     *
     * @throws MalformedException if the plaintext is invalid, or expands beyond this codec's limits
     */
    Content decode(byte[] plain) {
        try {
            ByteBuffer parts = ByteBuffer.wrap(inflate(plain));
            Content manifest = Content.ofJson(nextPart(parts));
            Content content = withBodies(manifest, entry -> {
                require(entry.body().length() == 0);
                return Bytes.of(nextPart(parts));
            });
            require(!parts.hasRemaining());
            return content;
        } catch (BufferUnderflowException | DataFormatException e) {
            throw malformed();
        }
    }

    private byte[] inflate(byte[] plain) throws DataFormatException {
        require(accepts(plain));
        ByteBuffer input = ByteBuffer.wrap(plain).position(1);
        int size = input.getInt();
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(input);
            // The extra byte reveals a stream that is longer than declared.
            byte[] parts = new byte[size + 1];
            require(inflater.inflate(parts) == size && inflater.finished());
            while (input.hasRemaining()) {
                require(input.get() == 0);
            }
            return Arrays.copyOf(parts, size);
        } finally {
            inflater.end();
        }
    }

    private static byte[] nextPart(ByteBuffer parts) {
        int length = parts.getInt();
        require(length >= 0 && length <= parts.remaining());
        byte[] part = new byte[length];
        parts.get(part);
        return part;
    }

    /** Returns a copy of the content in which the function has replaced the body of each entry, in order. */
    private static Content withBodies(Content content, Function<Content.Entry, Bytes> body) {
        List<Content.Entry> entries = new ArrayList<>();
        content.entries().forEach(entry -> entries.add(new Content.Entry(entry.type(), entry.id(), body.apply(entry))));
        return new Content(content.seed(), content.reason(), entries, content.facts(), content.citations());
    }

    private static void require(boolean valid) {
        if (!valid) {
            throw malformed();
        }
    }

    private static MalformedException malformed() {
        return new MalformedException("", "the compressed content of the change is malformed");
    }
}
