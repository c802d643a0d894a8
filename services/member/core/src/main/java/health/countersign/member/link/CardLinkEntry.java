package health.countersign.member.link;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.member.submit.Submission;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * A Patient entry that links one card to another card of the same patient. It is a separate resource, because the next
 * import would overwrite a link in the Patient itself.
 *
 * @param card the card to which the entry is written
 */
public record CardLinkEntry(CardId card, Content.Entry entry) {
    private static final String PATIENT = "Patient";
    private static final Duration DEADLINE = Duration.ofDays(1);

    /**
     * Builds the entry that links to {@code target}. It also links to {@code source}, so that reviewers can see that it
     * describes the card's existing patient.
     *
     * @param identifier an identifier of the target, to add to the reference
     */
    public static CardLinkEntry of(
            CurrentResourceVersion source, CurrentResourceVersion target, Optional<? extends JsonNode> identifier) {
        String id = UUID.nameUUIDFromBytes(
                        (source.card() + " is also " + target.card()).getBytes(StandardCharsets.UTF_8))
                .toString();
        ObjectNode patient = JsonNodeFactory.instance.objectNode();
        patient.put("resourceType", PATIENT).put("id", id);
        ArrayNode links = patient.putArray("link");
        add(links, PATIENT + "/" + source.id());
        ObjectNode other =
                add(links, PATIENT + "/" + FhirIdAndSearchIndex.globalId(target.card(), PATIENT, target.id()));
        identifier.ifPresent(value -> other.set("identifier", value));
        return new CardLinkEntry(source.card(), new Content.Entry(PATIENT, id, Bytes.of(FhirJsonCodec.bytes(patient))));
    }

    private static ObjectNode add(ArrayNode links, String reference) {
        ObjectNode link = links.addObject();
        ObjectNode other = link.putObject("other").put("reference", reference);
        link.put("type", "seealso");
        return other;
    }

    /** Returns whether the entry was never proposed. A link that someone has removed is not restored. */
    public boolean isNew(SqlSession session) {
        return !new EntryTable(session).exists(card, PATIENT, entry.id());
    }

    public Submission submission() {
        return Submission.of(card, "", entry, DEADLINE, Optional.empty());
    }
}
