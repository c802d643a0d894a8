package health.countersign.member.label;

import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Confidentiality;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.ConsentAccessEvaluator;
import health.countersign.member.card.PeerHistoryAccessPolicy;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.label.EntryNode.Link;
import health.countersign.member.repeat.LabelInheritance;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the notices for the entries of a request. A notice names only resources that the caller may read. A guardian,
 * and a caller who may not read the written entry, get no notices.
 */
final class LabelNoticeBuilder {

    private static final int MAX_NAMES = 20;

    private final LocalMember self;
    private final EntryGraph graph;
    private final ResourceAccessPolicy reads;
    private final EditPermission permission;
    private final Map<EntryNode, List<EntryNode>> sharedCopies;
    private final Map<EntryNode, List<EntryNode>> blockedByCause = new HashMap<>();
    private final Map<EntryNode, Optional<String>> names = new HashMap<>();
    private final Map<EntryNode, Set<String>> earlierReaders = new HashMap<>();
    private final Map<EntryNode, List<EntryNode>> sharedReferrers = new HashMap<>();

    /**
     * Creates a builder for one request.
     *
     * @param blocked the entries that could not be labeled, each with the written entries that it reveals
     * @param sharedCopies the shared entries that state the same fact as a written entry
     */
    LabelNoticeBuilder(
            LocalMember self,
            EntryGraph graph,
            ResourceAccessPolicy reads,
            EditPermission permission,
            Map<EntryNode, Set<EntryNode>> blocked,
            Map<EntryNode, List<EntryNode>> sharedCopies) {
        this.sharedCopies = sharedCopies;
        this.self = self;
        this.graph = graph;
        this.reads = reads;
        this.permission = permission;
        blocked.forEach((node, causes) -> causes.forEach(cause ->
                blockedByCause.computeIfAbsent(cause, key -> new ArrayList<>()).add(node)));
    }

    /**
     * Returns the notices for a written entry.
     *
     * @param affected the other entries that change because of this entry's label
     */
    List<LabelNotice> of(EntryNode entry, List<EntryNode> affected) {
        if (reads.caller().hasGuardianLimits() || !reads.allows(entry.type, entry.card)) {
            return List.of();
        }
        List<LabelNotice> notices = new ArrayList<>();
        if (entry.edit.addsLabel() && !entry.storedLevel.includes(entry.level) && !entry.isOriginal) {
            notices.add(plain(
                    LabelInheritance.CODE,
                    ("This entry got the label %s, because it belongs to a restricted entry or repeats one. Other"
                                    + " organizations cannot read it. To share it, remove the label in an update that"
                                    + " names the current version.")
                            .formatted(entry.level.code())));
        }
        if (entry.edit.removesDisplay()) {
            notices.add(
                    plain("label-display-removed", "The display of each reference to a restricted entry was removed."));
        }
        if (entry.isRestricted()) {
            retroactive(entry, affected).ifPresent(notices::add);
            extended(affected).ifPresent(notices::add);
            incomplete(entry, affected).ifPresent(notices::add);
        }
        remaining(entry).ifPresent(notices::add);
        return notices.isEmpty() || name(entry).isPresent() ? notices : List.of();
    }

    private static LabelNotice plain(String code, String message) {
        return new LabelNotice(code, message, List.of(), List.of());
    }

    private Optional<LabelNotice> retroactive(EntryNode entry, List<EntryNode> affected) {
        Set<String> ofEntry = earlierReaders(entry);
        Set<String> ofOthers = new TreeSet<>();
        affected.stream()
                .filter(node -> node.edit.isNeeded() && name(node).isPresent())
                .forEach(node -> ofOthers.addAll(earlierReaders(node)));
        ofOthers.removeAll(ofEntry);
        List<String> sentences = new ArrayList<>();
        if (!ofEntry.isEmpty()) {
            sentences.add("These organizations already have an earlier version of this entry, and keep it, but stop"
                    + " showing it: " + String.join(", ", ofEntry) + ".");
        }
        if (!ofOthers.isEmpty()) {
            sentences.add("These organizations already have an earlier version of a resource that belongs to this"
                    + " entry, and keep it, but stop showing it: " + String.join(", ", ofOthers) + ".");
        }
        List<String> all =
                Stream.concat(ofEntry.stream(), ofOthers.stream()).sorted().toList();
        return all.isEmpty()
                ? Optional.empty()
                : Optional.of(new LabelNotice("label-not-retroactive", String.join(" ", sentences), all, List.of()));
    }

    /** Returns the other organizations that have received a version which this request hides. */
    private Set<String> earlierReaders(EntryNode entry) {
        return earlierReaders.computeIfAbsent(entry, node -> {
            List<ResourceRepository.Content> versions = graph.versions(node);
            Set<ChangeId> changes = new LinkedHashSet<>();
            if (!versions.isEmpty()
                    && (!node.isRestricted() || !isAtLevel(versions.get(0).change(), node.level))) {
                versions.forEach(version -> changes.add(version.change()));
            }
            node.stored.ifPresent(latest -> changes.add(latest.change()));
            return changes.stream()
                    .filter(change -> !node.isRestricted() || !isAtLevel(change, node.level))
                    .flatMap(change -> readers(node.card, change))
                    .collect(Collectors.toCollection(TreeSet::new));
        });
    }

    private boolean isAtLevel(ChangeId change, Confidentiality level) {
        return RestrictedEntryAccess.findHeader(reads.session(), change)
                .flatMap(Header::audience)
                .filter(audience -> audience.level().includes(level))
                .isPresent();
    }

    private Stream<String> readers(CardId card, ChangeId change) {
        Header header =
                RestrictedEntryAccess.findHeader(reads.session(), change).orElseThrow();
        Set<OrganizationId> recipients = new HashSet<>(header.readers());
        recipients.addAll(
                self.epoch().at(header.consortium()).orElse(self.epoch()).members(header.parties()));
        recipients.addAll(new PeerHistoryAccessPolicy(self, reads.session(), card).recipients(change));
        Set<OrganizationId> named = header.audience()
                .map(audience -> new ConsentAccessEvaluator(self, reads.session(), card)
                        .named(audience.level(), reads.now())
                        .keySet())
                .orElse(Set.of());
        return recipients.stream()
                .filter(other -> !other.equals(self.id()))
                .filter(other -> self.epoch().all().stream()
                        .filter(epoch -> epoch.version() >= header.consortium().version())
                        .anyMatch(epoch -> epoch.document().reads(other, header.section())))
                .filter(other -> !header.isWithheldFrom(other) || named.contains(other))
                .map(OrganizationId::value);
    }

    private Optional<LabelNotice> extended(List<EntryNode> affected) {
        Message message = new Message();
        message.add("Labeled with this entry: %s.", affected.stream().filter(node -> node.edit.addsLabel()));
        message.add(
                "Moved into this entry as a contained resource: %s.",
                affected.stream().filter(node -> node.isContained));
        message.add(
                "The display of the reference to restricted data was removed from: %s.",
                affected.stream().filter(node -> node.edit.removesDisplay()));
        return message.toNotice("label-extended");
    }

    private Optional<LabelNotice> incomplete(EntryNode entry, List<EntryNode> affected) {
        List<EntryNode> blocked = blockedByCause.getOrDefault(entry, List.of());
        List<EntryNode> labeled = Stream.concat(
                        Stream.of(entry), affected.stream().filter(node -> node.edit.addsLabel() && !node.isOriginal))
                .toList();
        Message message = new Message();
        message.add(
                "Not labeled, because another organization wrote it: %s.",
                blocked.stream().filter(permission::isForeign));
        message.add(
                "Not labeled, because it is on a linked card that does not accept your changes: %s.",
                blocked.stream().filter(node -> !node.card.equals(entry.card) && !permission.isWritable(node.card)));
        message.add("Not labeled, because your token may not update it: %s.", blocked.stream());
        message.add(
                "Still shared, because it is not used by restricted entries alone: %s.",
                labeled.stream()
                        .flatMap(node -> node.outgoing.stream())
                        .filter(LabelNoticeBuilder::leadsToSharedPart)
                        .map(Link::target));
        message.add(
                "Still shared, and refers to restricted data. Check whether it reveals the fact: %s.",
                labeled.stream().flatMap(node -> sharedReferrers(node).stream()));
        if (entry.hasOmittedReferrers || affected.stream().anyMatch(node -> node.hasOmittedReferrers)) {
            message.sentences.add("Further shared entries refer to restricted data. They are too many to list.");
        }
        message.add(
                "Still shared, and states the same fact. If that fact is confidential, label this copy too: %s.",
                sharedCopies.getOrDefault(entry, List.of()).stream());
        return message.toNotice("label-incomplete");
    }

    private static boolean leadsToSharedPart(Link link) {
        EntryNode target = link.target();
        return !target.isRestricted()
                && !target.isContained
                && !target.card.isDirectory()
                && (target.isPartThrough(link.kind()) || target.type.equals(ContainedCopy.LOCATION));
    }

    private List<EntryNode> sharedReferrers(EntryNode entry) {
        return sharedReferrers.computeIfAbsent(
                entry,
                node -> node.incoming()
                        .filter(link -> link.kind() != LinkKind.ORIGINAL)
                        .map(Link::source)
                        .filter(source -> source.isMedical() && !source.isRestricted())
                        .toList());
    }

    /** Reports the resources that the readers of an entry cannot read, although they belong to it. */
    private Optional<LabelNotice> remaining(EntryNode entry) {
        Stream<EntryNode> related = entry.level.includes(entry.storedLevel)
                ? entry.outgoing.stream()
                        .filter(link -> link.kind().needsTarget())
                        .map(Link::target)
                : entry.neighbors();
        Message message = new Message();
        message.add(
                "Not all readers of this entry can read the following, which stays restricted. To share it, remove its"
                        + " label in an update that names its current version: %s.",
                related.filter(node -> entry.isMedical() && !entry.level.includes(node.level)));
        message.add(
                "The content of the following place has moved into a restricted entry. To share it, send it again"
                        + " together with this entry: %s.",
                entry.outgoing.stream()
                        .map(Link::target)
                        .filter(node -> !entry.isRestricted() && node.write.isEmpty() && node.isEmptied()));
        return message.toNotice("label-remains");
    }

    /** Returns the FHIR name of an entry, or empty if the caller may not read the entry. */
    private Optional<String> name(EntryNode entry) {
        return names.computeIfAbsent(entry, node -> {
            OrganizationId author = permission.author(node).orElse(self.id());
            return reads.allows(new AuthoredEntry(node.card, node.type, node.id, author, node.body()))
                    ? Optional.of(node.type + "/"
                            + new ResourceRepository(reads.session())
                                    .onCard(node.card, Optional.of(node.type), node.id)
                                    .map(CurrentResourceVersion::name)
                                    .orElse(node.id))
                    : Optional.empty();
        });
    }

    private String describe(EntryNode node, String name) {
        return node.holdsFile() && graph.isOriginal(node) ? "the original " + name : name;
    }

    /** Collects the sentences of one notice. Each resource appears only in the first sentence that applies to it. */
    private final class Message {

        private final List<String> sentences = new ArrayList<>();
        private final Set<EntryNode> listed = new LinkedHashSet<>();

        /** Adds a sentence in which {@code %s} stands for the list of resources, unless that list is empty. */
        void add(String template, Stream<EntryNode> nodes) {
            List<EntryNode> added = nodes.filter(listed::add).toList();
            List<String> readable = added.stream()
                    .flatMap(node -> name(node).map(name -> describe(node, name)).stream())
                    .toList();
            List<String> items = new ArrayList<>(readable.subList(0, Math.min(readable.size(), MAX_NAMES)));
            if (readable.size() > MAX_NAMES) {
                items.add((readable.size() - MAX_NAMES) + " more");
            }
            if (readable.size() < added.size()) {
                items.add("data that your token cannot read");
            }
            if (!items.isEmpty()) {
                sentences.add(template.replace("%s", String.join(", ", items)));
            }
        }

        Optional<LabelNotice> toNotice(String code) {
            List<String> resources =
                    listed.stream().flatMap(node -> name(node).stream()).toList();
            return sentences.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new LabelNotice(code, String.join(" ", sentences), List.of(), resources));
        }
    }
}
