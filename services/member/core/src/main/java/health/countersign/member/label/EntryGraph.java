package health.countersign.member.label;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Digest;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.fhir.value.OriginalLinks;
import health.countersign.rules.resource.SecurityLabels;
import health.countersign.store.content.AttachmentReference;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The entries of some cards as they will be after a request, and the references between them. */
final class EntryGraph {

    /** The identifier system in which a reconciliation decision names an entry as {@code card/Type/id}. */
    private static final String ENTRY_NAMES = "https://countersign.health/entry";

    private static final Set<String> FILE_TYPES = Set.of("Media", "DocumentReference");

    private final SqlSession session;
    private final Map<String, EntryNode> byName = new LinkedHashMap<>();
    private final Map<String, EntryNode> byUntypedId = new HashMap<>();
    private final Map<String, EntryNode> byGlobalId = new HashMap<>();
    private final Map<Digest, List<EntryNode>> fileHolders = new HashMap<>();
    private final Set<EntryNode> withHistory = new HashSet<>();
    private final Set<EntryNode> onceRestricted = new HashSet<>();
    private final Set<String> containedCopies = new HashSet<>();

    /**
     * Loads the graph.
     *
     * @param restricted the cards whose stored entries are loaded, each with its restricted versions
     */
    EntryGraph(SqlSession session, Map<CardId, List<EntryVersion>> restricted, Collection<EntryWrite> writes) {
        this.session = session;
        restricted.forEach(this::load);
        for (EntryWrite write : writes) {
            EntryNode node = nodeOf(write);
            node.write = Optional.of(write);
            node.level = node.isMedical() ? levelOf(write.resource()) : Confidentiality.NORMAL;
            if (!restricted.containsKey(node.card) && node.isProvider()) {
                node.stored = CompanionUpdate.latest(session, node.card, node.type, node.id);
            }
        }
        byName.values().forEach(this::link);
    }

    Collection<EntryNode> nodes() {
        return byName.values();
    }

    EntryNode nodeOf(EntryWrite write) {
        return node(write.card(), write.entry().type(), write.entry().id());
    }

    /** Returns whether someone has removed the label of a stored entry. */
    boolean wasUnlabeled(EntryNode node) {
        return node.storedLevel == Confidentiality.NORMAL && onceRestricted.contains(node);
    }

    /** Returns whether a restricted entry already contains a copy of a provider. */
    boolean hasContainedCopy(EntryNode provider) {
        return containedCopies.contains(ContainedCopy.idOf(provider.resource()));
    }

    /** Returns the committed versions of an entry, newest first. */
    List<ResourceRepository.Content> versions(EntryNode node) {
        ResourceRepository resources = new ResourceRepository(session);
        return node.stored
                .flatMap(any -> resources.onCard(node.card, Optional.of(node.type), node.id))
                .map(resources::versions)
                .orElse(List.of());
    }

    /**
     * Adds the links that matter only for a labeled entry: to the originals and parts of its earlier versions, and from
     * the entries that have one of its files.
     */
    void addHistory(EntryNode node) {
        if (!withHistory.add(node)) {
            return;
        }
        Stream.concat(
                        versions(node).stream().map(ResourceRepository.Content::body),
                        node.stored.stream().map(EntryVersion::body))
                .distinct()
                .filter(body -> !body.equals(node.body()))
                .forEach(body -> {
                    linkEarlierVersion(node, EntryNode.parse(body));
                    linkFileHolders(node, body);
                });
        linkFileHolders(node, node.body());
    }

    static Confidentiality levelOf(JsonNode resource) {
        return SecurityLabels.of(resource).orElse(Confidentiality.NORMAL);
    }

    private void load(CardId card, List<EntryVersion> restricted) {
        EntryTable entries = new EntryTable(session);
        Stream.concat(entries.current(card).stream(), entries.proposed(card, true).stream())
                .forEach(version -> node(card, version.type(), version.id()).stored = Optional.of(version));
        for (EntryVersion version : restricted) {
            EntryNode node = byName.get(card.value() + "/" + version.name());
            if (node != null) {
                onceRestricted.add(node);
                if (node.stored.orElseThrow().change().equals(version.change())) {
                    JsonNode resource = EntryNode.parse(version.body());
                    node.storedLevel = levelOf(resource);
                    node.level = node.storedLevel;
                    resource.path("contained")
                            .forEach(copy -> containedCopies.add(copy.path("id").asText()));
                }
            }
        }
    }

    private EntryNode node(CardId card, String type, String id) {
        return byName.computeIfAbsent(card.value() + "/" + type + "/" + id, name -> {
            EntryNode node = new EntryNode(card, type, id);
            byUntypedId.put(card.value() + "/" + id, node);
            byGlobalId.put(FhirIdAndSearchIndex.globalId(card, type, id), node);
            return node;
        });
    }

    private void link(EntryNode node) {
        JsonNode resource = node.resource();
        node.isOriginal |= OriginalLinks.isOriginal(resource);
        FoundReference.in(resource)
                .forEach(found -> resolve(node, found.reference()).ifPresent(target -> {
                    JsonNode holder = resource.at(found.pointer());
                    LinkKind kind = LinkKind.of(resource, found.pointer());
                    target.isOriginal |= kind == LinkKind.ORIGINAL;
                    node.linkTo(target, kind, holder.path("reference").asText(), holder.has("display"));
                }));
        resource.findValuesAsText("url").stream()
                .flatMap(url -> resolve(node, FhirReference.of(url)).stream())
                .filter(target -> FILE_TYPES.contains(target.type))
                .forEach(target -> node.linkTo(target, LinkKind.USE, "", false));
        if (node.type.equals("DetectedIssue")) {
            linkDecision(node, resource);
        }
        files(node.body())
                .forEach(file -> fileHolders
                        .computeIfAbsent(file, key -> new ArrayList<>())
                        .add(node));
    }

    private void linkDecision(EntryNode decision, JsonNode resource) {
        resource.findValues("identifier").stream()
                .filter(identifier -> identifier.path("system").asText().equals(ENTRY_NAMES))
                .map(identifier -> Stream.of(identifier.path("value").asText().split("/", -1))
                        .limit(3)
                        .collect(Collectors.joining("/")))
                .flatMap(name -> Stream.ofNullable(byName.get(name)))
                .forEach(subject -> decision.linkTo(subject, LinkKind.RESTATEMENT, "", false));
    }

    private void linkEarlierVersion(EntryNode node, JsonNode version) {
        FoundReference.in(version).forEach(found -> {
            LinkKind kind = LinkKind.of(version, found.pointer());
            resolve(node, found.reference())
                    .filter(target -> kind == LinkKind.ORIGINAL || target.isPartThrough(kind))
                    .ifPresent(target -> {
                        target.isOriginal |= kind == LinkKind.ORIGINAL;
                        node.linkTo(target, kind, "", false);
                    });
        });
    }

    private void linkFileHolders(EntryNode node, Bytes body) {
        files(body)
                .flatMap(file -> Stream.ofNullable(fileHolders.remove(file)))
                .flatMap(List::stream)
                .forEach(holder -> holder.linkTo(
                        node, FILE_TYPES.contains(holder.type) ? LinkKind.RESTATEMENT : LinkKind.LISTING, "", false));
    }

    private static Stream<Digest> files(Bytes body) {
        return AttachmentReference.findAll(body.array()).stream()
                .map(field -> field.attachment().plain());
    }

    private Optional<EntryNode> resolve(EntryNode source, FhirReference reference) {
        if (!reference.isLocal()) {
            return Optional.empty();
        }
        String card = source.card.value() + "/";
        return Optional.ofNullable(
                        reference.type().isPresent()
                                ? byName.get(card + reference.text())
                                : byUntypedId.get(card + reference.id()))
                .or(() -> Optional.ofNullable(byGlobalId.get(reference.id())));
    }
}
