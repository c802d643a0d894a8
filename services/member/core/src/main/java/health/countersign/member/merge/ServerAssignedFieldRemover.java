package health.countersign.member.merge;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.merge.Stamp;
import health.countersign.domain.CardId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.label.ContainedCopy;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import java.util.List;

/** Normalizes a resource for comparison by removing the fields that servers assign: id, version, time and stamp. */
public final class ServerAssignedFieldRemover {
    private static final String META = "meta";
    private static final List<String> SERVER_FIELDS = List.of("versionId", "lastUpdated");

    private ServerAssignedFieldRemover() {}

    /** Returns a normalized copy, which may share nodes with the resource. */
    public static ObjectNode of(JsonNode stamped) {
        JsonNode resource = SiteTag.removeFrom(Stamp.removeFrom(stamped));
        ObjectNode content = ((ObjectNode) resource).objectNode();
        content.setAll((ObjectNode) resource);
        content.remove("id");
        if (content.findValue("_data") != null) {
            content = withoutFiles(content.deepCopy());
        }
        if (resource.path(META) instanceof ObjectNode meta) {
            ObjectNode others = meta.objectNode();
            others.setAll(meta);
            others.remove(SERVER_FIELDS);
            if (others.isEmpty()) {
                content.remove(META);
            } else {
                content.set(META, others);
            }
        }
        return content;
    }

    /**
     * Prepares a resource for comparison by replacing each reference to an attachment file with a hash of its content.
     * Attachments with the same bytes then compare equal, even if they are stored in different files.
     */
    private static ObjectNode withoutFiles(ObjectNode content) {
        for (JsonNode holder : content.findParents("_data")) {
            AttachmentReference.of(holder.at("/_data/extension/0/valueString").asText())
                    .ifPresent(attachment -> ((ObjectNode) holder)
                            .put("_data", attachment.plain().hex()));
        }
        return content;
    }

    /**
     * Returns a resource normalized for comparison. This method converts card-local ids in references to
     * consortium-wide ids, so that two references to the same target compare equal. Both forms occur, because some
     * organizations know only the consortium-wide id.
     */
    public static ObjectNode onCard(CardId card, JsonNode resource) {
        ObjectNode content = of(resource).deepCopy();
        FoundReference.in(content)
                .filter(found -> found.reference().isLocal()
                        && found.reference().type().isPresent()
                        && !FhirReference.isGloballyUnique(found.reference().id()))
                .toList()
                .forEach(found -> {
                    String type = found.reference().type().orElseThrow();
                    String name = FhirIdAndSearchIndex.globalId(
                            card, type, found.reference().id());
                    ((ObjectNode) content.at(JsonPointer.compile(found.pointer()))).put("reference", type + "/" + name);
                });
        return content;
    }

    /**
     * Removes {@code meta.source}, so that comparisons ignore it. The client did not necessarily send this field: older
     * Countersign releases added it whenever they gave a resource a new id.
     */
    static JsonNode withoutSource(ObjectNode content) {
        if (content.get(META) instanceof ObjectNode meta && meta.remove("source") != null && meta.isEmpty()) {
            content.remove(META);
        }
        return content;
    }

    /**
     * Returns the normalized resource, with {@code meta.source} and all references removed. These values differ from
     * server to server.
     */
    public static JsonNode withoutReferences(JsonNode resource) {
        JsonNode content = withoutSource(of(resource).deepCopy());
        if (content.get("contained") instanceof ArrayNode contained
                && contained.removeIf(each -> isCopy(each.path("id").asText())).isEmpty()) {
            ((ObjectNode) content).remove("contained");
        }
        FoundReference.in(content)
                .toList()
                .forEach(found -> ((ObjectNode) content.at(JsonPointer.compile(found.pointer())))
                        .remove(isProvider(found) ? List.of("reference", "identifier") : List.of("reference")));
        return content;
    }

    /** The server adds an identifier to a reference whose target is in a directory. */
    private static boolean isProvider(FoundReference found) {
        return isCopy(found.reference().id())
                || found.reference()
                        .type()
                        .filter(DirectoryContentPolicy::allowsType)
                        .isPresent();
    }

    /** Returns whether an id is that of a provider which the server has copied into a restricted entry. */
    private static boolean isCopy(String id) {
        return id.startsWith(ContainedCopy.ID_PREFIX);
    }
}
