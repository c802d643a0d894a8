package health.countersign.gateway.hl7v2.map;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.gateway.hl7v2.wire.Hl7Error;
import health.countersign.gateway.hl7v2.wire.InvalidMessageException;
import health.countersign.gateway.hl7v2.wire.Segment;
import health.countersign.gateway.hl7v2.wire.Value;
import health.countersign.gateway.write.FhirJsonBuilder;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Extracts the documents in OBX segments, which normally have the type ED. Senders with a size limit split a document
 * across several segments.
 */
final class EncapsulatedDataMapper {
    /**
     * The file signatures used to detect a document's content type. The key is the magic bytes at the start of a file,
     * and the value is the MIME type.
     */
    private static final Map<String, String> SIGNATURES = Map.of(
            "%PDF-", "application/pdf",
            "\u0089PNG", "image/png",
            "\u00FF\u00D8\u00FF\u00E0", "image/jpeg",
            "\u00FF\u00D8\u00FF\u00E1", "image/jpeg",
            "GIF8", "image/gif",
            "II*\0", "image/tiff",
            "MM\0*", "image/tiff",
            "{\\rtf", "application/rtf",
            "<?xml", "application/xml");

    private static final Map<String, String> TYPES =
            Map.of("ap", "application", "im", "image", "au", "audio", "tx", "text");
    private static final int SIGNATURE_CHARACTERS = 12;

    /** The start of a PDF file in base64. */
    private static final String BASE64_PDF = "JVBERi0";

    /** Replaces the data of an undecodable part. It is not base64, so the whole document becomes unreadable. */
    private static final String UNDECODABLE = "????";

    /** The parts of one document that have been collected so far. */
    private record DocumentParts(Segment obx, Value first, String subtype, StringBuilder data) {}

    private EncapsulatedDataMapper() {}

    /** Returns whether an OBX segment holds a document. Some senders declare another type than ED for a PDF file. */
    private static boolean isEncapsulated(Segment obx) {
        Value value = obx.peek(5);
        return obx.text(2).equalsIgnoreCase("ED")
                || (value.text(4).equalsIgnoreCase("Base64") && !value.part(5).isEmpty())
                || dataPart(value).raw().startsWith(BASE64_PDF);
    }

    /** Returns the component that holds the data. Some senders put a PDF file into another one than the fifth. */
    private static Value dataPart(Value value) {
        List<Value> parts = value.parts();
        return parts.stream()
                .filter(part -> parts.size() == 1 || part.raw().startsWith(BASE64_PDF))
                .findFirst()
                .orElseGet(() -> value.part(5));
    }

    /** Returns the OBX segments that hold documents, including lines of bare base64 that continue a PDF file. */
    static Set<Segment> documentSegments(List<Segment> segments) {
        Set<Segment> documents = new LinkedHashSet<>();
        Segment open = null;
        for (Segment obx : segments) {
            if (isEncapsulated(obx)) {
                documents.add(obx);
                open = obx.first(5).raw().startsWith(BASE64_PDF) ? obx : null;
            } else if (open != null
                    && open.text(2).equals(obx.text(2))
                    && open.peekCode(3).equals(obx.peekCode(3))
                    && obx.first(5).raw().strip().matches("[A-Za-z0-9+/=]++")) {
                documents.add(obx);
            } else {
                open = null;
            }
        }
        return documents;
    }

    /** Returns the readable documents that the sender does not delete, and warns about the unreadable ones. */
    static List<ObjectNode> current(
            DataTypeMapper types, List<Segment> segments, Consumer<InvalidMessageException> onUnreadable) {
        List<ObjectNode> attachments = new ArrayList<>();
        for (DocumentParts document : collect(segments, false)) {
            try {
                attachments.add(attachment(document));
            } catch (InvalidMessageException unreadable) {
                Hl7Error error = unreadable.error();
                types.warn(MappingWarning.notStored(
                        "DocumentReference",
                        new Hl7Error(error.code(), error.location(), error.text() + " The document was omitted.")));
                onUnreadable.accept(unreadable);
            }
        }
        return attachments;
    }

    /** Returns the documents that the sender deletes (OBX-11 D or W). A deletion does not have to repeat the data. */
    static List<ObjectNode> deleted(List<Segment> segments) {
        List<ObjectNode> attachments = new ArrayList<>();
        for (DocumentParts document : collect(segments, true)) {
            try {
                attachments.add(attachment(document));
            } catch (InvalidMessageException withoutData) {
                attachments.add(
                        FhirJsonBuilder.object("title", document.obx().first(3).text(2)));
            }
        }
        return attachments;
    }

    /**
     * Removes a deleted document from a list of attachments. Documents are compared by their data, or by their titles
     * if the data of one is not at hand.
     */
    static void remove(ObjectNode resource, String path, ObjectNode deleted) {
        FhirJsonBuilder.replace(
                resource,
                path,
                stored -> {
                    String element = stored.has("data") && deleted.has("data") ? "data" : "title";
                    return !deleted.has(element) || stored.path(element).equals(deleted.get(element));
                },
                List.of());
    }

    private static List<DocumentParts> collect(List<Segment> segments, boolean deleted) {
        List<DocumentParts> documents = new ArrayList<>();
        for (Segment obx : documentSegments(segments)) {
            if (obx.peekCode(11).matches("[DW]") != deleted) {
                continue;
            }
            if (obx.peekCode(11).matches("[DWFC]")) {
                obx.first(11).part(1).markRead();
            }
            for (Value value : deleted && obx.values(5).isEmpty() ? obx.all(5) : obx.values(5)) {
                String data = data(IgnoreList.apply("ED", value));
                DocumentParts last = documents.isEmpty() ? null : documents.get(documents.size() - 1);
                if (last != null
                        && last.obx().peekCode(3).equals(obx.peekCode(3))
                        && hasSameType(value, last)
                        && continues(last, data)) {
                    last.data().append(data);
                    obx.first(3).markRepeated(last.obx().first(3));
                } else {
                    documents.add(new DocumentParts(obx, value, value.peek().text(3), new StringBuilder(data)));
                }
            }
        }
        return documents;
    }

    /**
     * Returns the data of an HL7 v2 encapsulated data (ED) value as base64. If the data is already base64, its '='
     * padding characters are kept, even those in the middle of the data.
     *
     * <p>If the value has only one component, that component is taken to be the data. Senders may use this short form
     * when they continue a document in further OBX segments.
     */
    private static String data(Value value) {
        String data = dataPart(value).text();
        String declared = value.text(4).toUpperCase(Locale.ROOT);
        String encoding = data.startsWith(BASE64_PDF) ? "BASE64" : declared;
        try {
            return switch (encoding) {
                case "A" -> Base64.getEncoder().encodeToString(data.getBytes(UTF_8));
                case "HEX" -> Base64.getEncoder().encodeToString(HexFormat.of().parseHex(data.replaceAll("\\s", "")));
                default -> data.replaceAll("\\s", "");
            };
        } catch (IllegalArgumentException noHex) {
            return UNDECODABLE;
        }
    }

    /**
     * Returns whether an OBX segment's data continues the previous embedded document. Data that starts with the magic
     * bytes of a known file type always begins a new document. Other data is treated as a continuation if either of
     * these conditions holds:
     *
     * <ul>
     *   <li>The previous document starts with the magic bytes of a known file type.
     *   <li>The previous document's base64 text is incomplete, because its length is not a multiple of four.
     * </ul>
     */
    private static boolean continues(DocumentParts last, String data) {
        return signature(data).isEmpty()
                && (last.data().length() % 4 != 0 || signature(last.data()).isPresent());
    }

    /** Returns whether a value declares the same subtype as the first part of a document, or none. */
    private static boolean hasSameType(Value next, DocumentParts document) {
        return next.part(3).isEmpty() || next.peek().text(3).equalsIgnoreCase(document.subtype());
    }

    private static Optional<String> signature(CharSequence data) {
        String start = data.subSequence(0, Math.min(SIGNATURE_CHARACTERS, data.length() / 4 * 4))
                .toString();
        if (!start.matches("[A-Za-z0-9+/]+")) {
            return Optional.empty();
        }
        String bytes = new String(Base64.getDecoder().decode(start), ISO_8859_1);
        return SIGNATURES.entrySet().stream()
                .filter(known -> bytes.startsWith(known.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    private static ObjectNode attachment(DocumentParts document) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            for (String run : document.data().toString().split("=++", -1)) {
                bytes.writeBytes(Base64.getDecoder().decode(run));
            }
        } catch (IllegalArgumentException noBase64) {
            throw unreadable(document.first());
        }
        if (bytes.size() == 0) {
            throw new InvalidMessageException(
                    Hl7Error.Code.MISSING,
                    document.first().location(),
                    "The encapsulated document has no data in OBX-5.5.");
        }
        return attachment(
                signature(document.data()).orElseGet(() -> declaredContentType(document.first())),
                bytes.toByteArray(),
                document.obx().first(3).text(2));
    }

    static ObjectNode attachment(String contentType, byte[] bytes, String title) {
        return FhirJsonBuilder.object(
                "contentType", contentType, "data", Base64.getEncoder().encodeToString(bytes), "title", title);
    }

    private static String declaredContentType(Value value) {
        String type = value.text(2).toLowerCase(Locale.ROOT);
        String subtype = value.text(3).toLowerCase(Locale.ROOT);
        String named = Stream.of(type, subtype)
                .filter(text -> text.contains("/"))
                .findFirst()
                .orElse(TYPES.getOrDefault(type, type) + "/"
                        + (subtype.isEmpty() && type.equals("text") ? "plain" : subtype));
        return named.matches("(application|image|audio|video|text|multipart)/[\\w.+-]+")
                ? named
                : "application/octet-stream";
    }

    private static InvalidMessageException unreadable(Value value) {
        return new InvalidMessageException(
                Hl7Error.Code.DATA_TYPE, value.location(), "The document data does not match its declared encoding.");
    }
}
