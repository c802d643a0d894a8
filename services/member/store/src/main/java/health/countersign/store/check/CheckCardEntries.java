package health.countersign.store.check;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.MalformedException;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import java.net.URL;
import java.util.List;
import java.util.Optional;

/**
 * Names and encodes the entries of a check's card. The entry at position 0 is the check, and the entry at any other
 * position is the assignment of that line.
 */
public final class CheckCardEntries {
    /** The FHIR type of all these entries. */
    public static final String TYPE = "PaymentReconciliation";

    private static final String URL = "https://countersign.health/check";

    private CheckCardEntries() {}

    /** Returns the id of the entry at a position. */
    public static String id(CardId card, int position) {
        return card + "." + position;
    }

    /** Returns the position of an entry, or empty if a check's card cannot have an entry with this name. */
    public static Optional<Integer> position(CardId card, String name) {
        String prefix = TYPE + "/" + card + ".";
        return Optional.of(name)
                .filter(text -> text.startsWith(prefix))
                .map(text -> text.substring(prefix.length()))
                .filter(digits -> digits.matches("0|[1-9]\\d{0,5}"))
                .map(Integer::valueOf);
    }

    /** Returns the committed version of the entry at a position. */
    public static Optional<EntryVersion> current(SqlSession session, CardId card, int position) {
        return new EntryTable(session).current(card, Optional.of(TYPE), id(card, position));
    }

    /** Returns whether the plaintext of a file is valid for the entry that refers to it. */
    public static boolean describes(CardId card, EntryVersion entry, byte[] plain) {
        try {
            if (entry.id().equals(id(card, 0))) {
                CheckFile.parse(plain, CheckEntry.parse(entry.body()));
            } else {
                AssignmentTarget.of(CheckFields.parse(plain));
            }
            return true;
        } catch (MalformedException invalid) {
            return false;
        }
    }

    static Content.Entry encode(CardId card, int position, ObjectNode fields, Optional<AttachmentReference> file) {
        ObjectNode resource =
                JsonNodeFactory.instance.objectNode().put("resourceType", TYPE).put("id", id(card, position));
        ArrayNode extensions = resource.putArray("extension");
        extensions.addObject().put("url", URL).put("valueString", fields.toString());
        file.ifPresent(reference -> extensions
                .addObject()
                .put("url", URL + "-file")
                .set(
                        "valueAttachment",
                        CheckFields.parse("{" + reference.field("url") + "}").json()));
        return new Content.Entry(TYPE, id(card, position), Bytes.of(FhirJsonCodec.bytes(resource)));
    }

    static CheckFields fields(Bytes body) {
        return CheckFields.parse(
                FhirJsonCodec.read(body).at("/extension/0/valueString").asText("{}"));
    }

    static Optional<AttachmentReference> file(Bytes body) {
        List<AttachmentReference.AttachmentField> files = AttachmentReference.findAll(body.array());
        if (files.size() > 1) {
            throw new MalformedException("/extension", "an entry of a check has at most one file");
        }
        return files.stream().findFirst().map(AttachmentReference.AttachmentField::attachment);
    }
}
