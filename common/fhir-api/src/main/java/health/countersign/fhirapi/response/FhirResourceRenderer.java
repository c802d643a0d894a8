package health.countersign.fhirapi.response;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.fhir.JsonEditor;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.access.ConsentEffect;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.rules.rule.ClaimReplacementFinder;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.ResourceRepository.Content;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Renders card entries as FHIR resources for clients. It sets the ids and versions that the entries have on this server
 * and rewrites references so that this server can resolve them. All other bytes stay exactly as they were signed.
 */
public final class FhirResourceRenderer {
    private static final String META = "meta";
    private static final String CLAIM = "Claim";
    /** The code system of the tags that report the state of an entry. */
    public static final String STATES = "https://countersign.health/states";

    private static final String REFERENCE = "reference";
    private static final String IDENTIFIER = "identifier";
    private static final String DISPLAY = "display";
    /** The identifier system for UUIDs. */
    private static final String UUIDS = "urn:ietf:rfc:4122";

    private final ResourceRepository resources;
    private final Map<CardId, ReferencedResourceLookup> links = new HashMap<>();
    private final Map<CardId, Map<String, String>> replaced = new HashMap<>();

    public FhirResourceRenderer(ResourceRepository resources) {
        this.resources = resources;
    }

    public ReferencedResourceLookup links(CardId card) {
        return links.computeIfAbsent(card, id -> new ReferencedResourceLookup(resources, id));
    }

    /** Renders the current version of a resource. */
    public RenderedResource render(CurrentResourceVersion resource) {
        return render(resource, resources.content(resource));
    }

    public RenderedResource render(CurrentResourceVersion resource, Content content) {
        byte[] body = content.body().array();
        byte[] rendered = FhirJsonCodec.tryRead(body)
                .map(tree -> edits(resource, content, tree).apply(body))
                .orElse(body);
        return new RenderedResource(
                resource.type(),
                resource.name(),
                resource.card(),
                content.change(),
                content.changed(),
                new String(rendered, StandardCharsets.UTF_8));
    }

    private JsonEditor edits(CurrentResourceVersion resource, Content content, JsonNode tree) {
        JsonEditor edits = new JsonEditor();

        if (!resource.name().equals(resource.id())) {
            edits.replace("/id", resource.name());
        }
        applyMeta(edits, tree.path(META), serverMeta(tree, resource, content));
        FoundReference.in(tree).forEach(found -> rewriteReference(edits, tree, found, links(resource.card())));
        return edits;
    }

    /** Returns the {@code meta} elements that this server sets for a version. */
    private ObjectNode serverMeta(JsonNode tree, CurrentResourceVersion resource, Content content) {
        JsonNode meta = tree.path(META);
        ObjectNode serverMeta = JsonNodeFactory.instance.objectNode();
        serverMeta.put("versionId", content.change().hex());
        serverMeta.put("lastUpdated", Instant.ofEpochMilli(content.changed()).toString());
        if (resource.type().equals(CLAIM)) {
            Optional.ofNullable(replacements(resource.card()).get(resource.id()))
                    .ifPresent(later -> addTag(
                            serverMeta,
                            meta,
                            "replaced",
                            "Replaced by " + CLAIM + "/" + logicalId(resource.card(), later)));
        } else if (resource.type().equals(PermittingConsent.TYPE)) {
            boolean enforced = resources.change(resource).equals(content.change())
                    && ConsentEffect.of(
                                    resources.session(),
                                    resource.card(),
                                    content.change(),
                                    tree,
                                    resources.latestAmendment())
                            .enforced();
            addTag(
                    serverMeta,
                    meta,
                    PermittingConsent.effect(enforced),
                    enforced ? "Enforced" : "Recorded, not enforced");
        }
        return serverMeta;
    }

    private static void addTag(ObjectNode serverMeta, JsonNode meta, String code, String display) {
        serverMeta
                .putArray("tag")
                .addAll(meta.path("tag").valueStream().toList())
                .addObject()
                .put("system", STATES)
                .put("code", code)
                .put("display", display);
    }

    private String logicalId(CardId card, String claim) {
        return resources
                .onCard(card, Optional.of(CLAIM), claim)
                .map(CurrentResourceVersion::name)
                .orElse(claim);
    }

    /**
     * Finds the Claims on a card that a newer Claim has replaced. The result maps the id of each replaced Claim to the
     * id of its replacement.
     */
    private Map<String, String> replacements(CardId card) {
        return replaced.computeIfAbsent(
                card,
                id -> ClaimReplacementFinder.findAll(resources.ofCard(id, CLAIM).stream()
                        .map(claim -> resources.content(claim).body().array())));
    }

    private static void applyMeta(JsonEditor edits, JsonNode meta, ObjectNode serverMeta) {
        if (!meta.isObject()) {
            edits.remove("/" + META).addJson("", META, serverMeta.toString());
            return;
        }
        serverMeta.properties().forEach(field -> {
            edits.remove("/" + META + "/" + field.getKey());
            edits.addJson("/" + META, field.getKey(), field.getValue().toString());
        });
    }

    private static void rewriteReference(
            JsonEditor edits, JsonNode tree, FoundReference found, ReferencedResourceLookup links) {
        FhirReference reference = found.reference();
        JsonNode holder = tree.at(JsonPointer.compile(found.pointer()));
        String text = holder.path(REFERENCE).asText();
        Optional<CurrentResourceVersion> target = links.find(text);
        if (target.isPresent()) {
            String localReference = target.get().type() + "/" + target.get().name();
            if (!localReference.equals(text)) {
                edits.replace(found.pointer() + "/" + REFERENCE, localReference);
            }
            return;
        }
        switch (reference.kind()) {
            case CONDITIONAL -> rewriteAsIdentifier(edits, found, holder, ReferencedResourceLookup.identifier(text));
            case LOCAL -> {
                if (reference.type().isEmpty()) {
                    rewriteAsIdentifier(edits, found, holder, Optional.of(UUIDS + "|" + reference.id()));
                } else if (links.isMisleading(reference)) {
                    rewriteAsIdentifier(edits, found, holder, Optional.of(reference.id()));
                }
            }
            default -> {}
        }
    }

    /**
     * Replaces a literal reference that no server could resolve with a FHIR logical reference, which names its target
     * by identifier.
     */
    private static void rewriteAsIdentifier(
            JsonEditor edits, FoundReference found, JsonNode holder, Optional<String> identifierToken) {
        String pointer = found.pointer();
        edits.remove(pointer + "/" + REFERENCE);
        if (!holder.has(IDENTIFIER)) {
            identifierToken.ifPresent(value -> edits.addJson(pointer, IDENTIFIER, identifierOf(value)));
        }
        if (identifierToken.isEmpty() && !holder.has(IDENTIFIER) && !holder.has(DISPLAY)) {
            edits.add(pointer, DISPLAY, holder.path(REFERENCE).asText());
        }
        if (!holder.has("type")) {
            found.reference().type().ifPresent(type -> edits.add(pointer, "type", type));
        }
    }

    private static String identifierOf(String token) {
        ObjectNode identifier = JsonNodeFactory.instance.objectNode();
        int bar = token.indexOf('|');
        if (bar > 0) {
            identifier.put("system", token.substring(0, bar));
        }
        return identifier.put("value", token.substring(bar + 1)).toString();
    }
}
