package health.countersign.fhirapi.plan;

import static health.countersign.fhirapi.plan.BundleRequest.parseJson;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.chart.merge.Stamp;
import health.countersign.domain.Bytes;
import health.countersign.domain.ChangeId;
import health.countersign.fhir.JsonEditor;
import health.countersign.fhir.ResourceSubsetter;
import health.countersign.fhir.StructureValidator;
import health.countersign.fhir.ValidationIssue;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhirapi.person.CardRelativeReferenceRewriter;
import health.countersign.fhirapi.plan.BundleRequest.Entry;
import health.countersign.fhirapi.plan.BundleRequest.Sender;
import health.countersign.fhirapi.response.FhirResourceRenderer;
import health.countersign.fhirapi.response.OperationOutcomeIssue;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.GuardianRestrictionMark;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CommittedChangeTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Converts a resource that a client sent to the form in which it is stored on a card. It sets the resource's id on the
 * card, rewrites its references, and removes the version metadata that this server added. All other bytes are
 * preserved.
 */
final class ResourceToEntryConverter {
    private static final Pattern CHANGE_ID = Pattern.compile("[0-9a-f]{64}");
    private static final String EXTENSION = "extension";
    private static final String META = "meta";
    private static final String REFERENCE = "reference";
    private static final String TAG = "tag";
    private static final Set<String> VERSION_FIELDS = Set.of("versionId", "lastUpdated");

    private final CommittedChangeTable changes;
    private final Sender sender;

    ResourceToEntryConverter(SqlSession session, Sender sender) {
        this.changes = new CommittedChangeTable(session);
        this.sender = sender;
    }

    /** A resource as the client sent it, except that its absolute references to this server have been made relative. */
    record ReceivedResource(String type, JsonNode tree, Bytes body) {}

    /**
     * Parses a resource and validates its FHIR structure.
     *
     * @param links rewrites references that point to entries of the same Bundle
     */
    ReceivedResource read(Entry entry, UnaryOperator<String> links) {
        byte[] body = entry.body();
        JsonNode tree = parseJson(body);
        if (!tree.path("resourceType").asText("").equals(entry.type())) {
            throw Problems.malformed("The resourceType in the body must be " + entry.type() + ", to match the URL.");
        }
        if (entry.isUpdate()
                && entry.condition().isEmpty()
                && !tree.path("id").asText("").equals(entry.urlId())) {
            throw Problems.malformed("The id in the body differs from the id in the URL.");
        }
        if (ResourceSubsetter.isSubsetted(tree)) {
            throw new ProblemException(
                    422,
                    "subsetted",
                    "Incomplete resource",
                    "The resource is incomplete because it was read with _summary or _elements. Saving"
                            + " it would delete the omitted elements. Read the full resource first, or use PATCH.");
        }
        List<ValidationIssue> issues =
                sender.lenient() ? List.of() : StructureValidator.r4().check(tree);
        if (!issues.isEmpty()) {
            throw OperationOutcomeIssue.invalid(
                            issues.stream().map(OperationOutcomeIssue::of).toList())
                    .exception();
        }
        JsonEditor edits = new JsonEditor();
        rewriteReferences(tree, edits, text -> {
            String resolved = links.apply(text);
            return resolved.startsWith(sender.baseUrl() + "/")
                    ? resolved.substring(sender.baseUrl().length() + 1)
                    : resolved;
        });
        byte[] relative = edits.apply(body);
        return new ReceivedResource(entry.type(), tree, Bytes.of(relative));
    }

    /** Rewrites the references in the tree, and records the same edits for the resource's bytes. */
    private static void rewriteReferences(JsonNode tree, JsonEditor edits, UnaryOperator<String> rewrite) {
        FoundReference.in(tree).forEach(found -> {
            ObjectNode holder = (ObjectNode) tree.at(found.pointer());
            String text = holder.path(REFERENCE).asText();
            String other = rewrite.apply(text);
            if (!other.equals(text)) {
                edits.replace(found.pointer() + "/" + REFERENCE, other);
                holder.put(REFERENCE, other);
            }
        });
    }

    /**
     * Returns the entry as it will be stored on its card.
     *
     * @param id the id on the card
     * @param keptLabel a confidentiality code that replaces the one in the received resource
     */
    RequestedResourceWrite write(
            ReceivedResource receivedResource,
            EntryDecision decision,
            String id,
            CardRelativeReferenceRewriter references,
            Optional<String> keptLabel) {
        JsonEditor edits = new JsonEditor();
        if (!id.equals(receivedResource.tree().path("id").textValue())) {
            edits.remove("/id").add("", "id", id);
        }
        editMeta(edits, receivedResource.tree(), keptLabel);
        references.edit(edits, receivedResource.tree());
        Content.Entry entry = new Content.Entry(
                receivedResource.type(),
                id,
                Bytes.of(edits.apply(receivedResource.body().array())));
        JsonNode tree = edits.isEmpty() ? receivedResource.tree() : entry.resource();
        if (entry.type().equals(PermittingConsent.TYPE)) {
            entry = withGuardianMark(entry, tree);
            tree = entry.resource();
        }
        return new RequestedResourceWrite(
                decision.card().orElseThrow(), decision.opens(), entry, tree, decision.base());
    }

    /** Sets or removes the mark of a guardian's restriction. The token decides, whatever the client has sent. */
    private Content.Entry withGuardianMark(Content.Entry consent, JsonNode tree) {
        JsonNode extensions = GuardianRestrictionMark.apply(
                        tree, sender.caller().isGuardian())
                .path(EXTENSION);
        if (extensions.equals(tree.path(EXTENSION))) {
            return consent;
        }
        JsonEditor edits = new JsonEditor().remove("/" + EXTENSION);
        if (!extensions.isMissingNode()) {
            edits.addJson("", EXTENSION, extensions.toString());
        }
        return new Content.Entry(
                consent.type(),
                consent.id(),
                Bytes.of(edits.apply(consent.body().array())));
    }

    /**
     * Removes the {@code meta} fields that this server added, and any stamp. Version metadata from the source system is
     * preserved, so that the server can recognize an outdated version that arrives after a newer one.
     */
    private void editMeta(JsonEditor edits, JsonNode resource, Optional<String> keptLabel) {
        JsonNode meta = resource.path(META);
        if (!meta.isObject() && keptLabel.isEmpty()) {
            return;
        }
        ObjectNode remaining = SiteTag.removeFrom(Stamp.removeFrom(resource)).path(META) instanceof ObjectNode sent
                ? sent.deepCopy()
                : JsonNodeFactory.instance.objectNode();
        keptLabel.ifPresent(code -> setLabel(remaining, code));
        if (isOurs(meta.path("versionId").asText())) {
            remaining.remove(VERSION_FIELDS);
        }
        if (remaining.get(TAG) instanceof ArrayNode tags) {
            tags.removeIf(tag -> tag.path("system").asText().equals(FhirResourceRenderer.STATES));
            if (tags.isEmpty()) {
                remaining.remove(TAG);
            }
        }
        if (!remaining.equals(meta)) {
            edits.remove("/" + META);
            if (!remaining.isEmpty()) {
                edits.addJson("", META, remaining.toString());
            }
        }
    }

    private static void setLabel(ObjectNode meta, String code) {
        List<JsonNode> others = meta.path("security")
                .valueStream()
                .filter(label -> !label.path("system").asText().equals(ConfidentialityCodes.SYSTEM))
                .toList();
        meta.putArray("security")
                .addAll(others)
                .addObject()
                .put("system", ConfidentialityCodes.SYSTEM)
                .put("code", code);
    }

    private boolean isOurs(String version) {
        return CHANGE_ID.matcher(version).matches() && changes.isCommitted(new ChangeId(version));
    }
}
