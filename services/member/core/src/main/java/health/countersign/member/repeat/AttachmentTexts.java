package health.countersign.member.repeat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Digest;
import health.countersign.member.attachment.AttachmentFileService;
import health.countersign.platform.SequentialFutures;
import health.countersign.store.content.AttachmentReference;
import io.vertx.core.Future;
import java.io.ByteArrayOutputStream;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the attachments that one request must search for restricted facts. Files cannot be read within a database
 * transaction. A search therefore only notes the files that it needs, and is repeated after they have been loaded.
 */
public final class AttachmentTexts {
    /** The total size of the stored files that one request reads. */
    private static final long MAX_FILE_BYTES = 32L << 20;

    private static final Pattern TEXT_TYPE = Pattern.compile("(?i)^$|^text/|xml|json|hl7|rtf");

    private final Map<Digest, byte[]> loaded = new ConcurrentHashMap<>();
    private final Set<AttachmentReference> missing = ConcurrentHashMap.newKeySet();
    private long remainingBytes = MAX_FILE_BYTES;

    /**
     * Runs a search, and runs it again if it has asked for files. The future fails if a file is unavailable, because
     * a document that was not searched must not be shared.
     */
    public static <T> Future<T> search(AttachmentFileService files, Function<AttachmentTexts, Future<T>> search) {
        AttachmentTexts texts = new AttachmentTexts();
        return search.apply(texts)
                .compose(first -> texts.missing.isEmpty()
                        ? Future.succeededFuture(first)
                        : SequentialFutures.each(List.copyOf(texts.missing), file -> texts.load(files, file))
                                .compose(done -> search.apply(texts)));
    }

    private Future<Void> load(AttachmentFileService files, AttachmentReference file) {
        if (file.size() > remainingBytes) {
            return Future.succeededFuture();
        }
        remainingBytes -= file.size();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        return files.read(file, chunk -> {
                    bytes.writeBytes(chunk);
                    return Future.succeededFuture();
                })
                .onSuccess(done -> loaded.put(file.file(), bytes.toByteArray()));
    }

    /** Returns the SHA-256 hash of each attachment of a resource, whether it is inline or in a file. */
    static Stream<String> hashes(JsonNode resource) {
        return attachments(resource)
                .flatMap(attachment -> inline(attachment)
                        .map(bytes -> Digest.of(bytes))
                        .or(() -> file(attachment).map(AttachmentReference::plain))
                        .stream())
                .map(Digest::hex);
    }

    /** Returns the content of each attachment that is a text, and not an image or a PDF file, for example. */
    public Stream<String> of(JsonNode resource) {
        return attachments(resource)
                .filter(attachment -> TEXT_TYPE
                        .matcher(attachment.path("contentType").asText())
                        .find())
                .flatMap(attachment ->
                        inline(attachment).or(() -> file(attachment).flatMap(this::read)).stream())
                .map(AttachmentTexts::decode);
    }

    private Optional<byte[]> read(AttachmentReference file) {
        if (!loaded.containsKey(file.file())) {
            missing.add(file);
        }
        return Optional.ofNullable(loaded.get(file.file()));
    }

    private static Stream<JsonNode> attachments(JsonNode resource) {
        return Stream.of("data", "_data", "_url")
                .flatMap(field -> resource.findParents(field).stream())
                .filter(holder -> !holder.has("dimensions"));
    }

    private static Optional<byte[]> inline(JsonNode attachment) {
        try {
            return Optional.of(Base64.getMimeDecoder()
                            .decode(attachment.path("data").asText()))
                    .filter(bytes -> bytes.length > 0);
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    private static Optional<AttachmentReference> file(JsonNode attachment) {
        return Stream.of("/_data", "/_url")
                .map(field -> attachment.at(field + "/extension/0/valueString").asText())
                .flatMap(text -> AttachmentReference.of(text).stream())
                .findFirst();
    }

    /** Senders often state no character set, or a wrong one, so the bytes decide. */
    private static String decode(byte[] bytes) {
        if (bytes.length > 1 && (bytes[0] == 0 || bytes[0] == (byte) 0xFE || bytes[0] == (byte) 0xFF)) {
            return new String(bytes, UTF_16);
        }
        String text = new String(bytes, bytes.length > 1 && bytes[1] == 0 ? UTF_16LE : UTF_8);
        return text.indexOf('\uFFFD') < 0 ? text : new String(bytes, ISO_8859_1);
    }
}
