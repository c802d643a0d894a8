package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Section;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.access.ConsentEffect;
import health.countersign.member.access.EntryAuthorFinder;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.report.ChangeFactsCache.ChangeFacts;
import health.countersign.rules.resource.ConsentRefusal;
import health.countersign.rules.resource.DerivedConsent;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.rules.resource.RestrictingConsent;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentEntryPager;
import health.countersign.store.entry.EntryTable.EntryKey;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.proposal.ProposalTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Renders the committed entries of one card that the caller may read, as they were at the card's read point. */
final class CommittedEntryRenderer {
    private static final int PAGE_SIZE = 100;

    private final LocalMember self;
    private final CardReadPoint point;
    private final CardId card;
    private final ApprovalRemarkRenderer remarks;
    private final ChangeFactsCache changes;
    private final Map<ChangeId, String> levels;
    private final Map<String, ObjectNode> additions;

    /**
     * Creates a renderer in the snapshot of the read point.
     *
     * @param additions the fields that capabilities add to entries, by {@code Type/id}
     */
    CommittedEntryRenderer(
            LocalMember self,
            SqlSession session,
            CardReadPoint point,
            ApprovalRemarkRenderer remarks,
            Map<String, ObjectNode> additions) {
        this.self = self;
        this.point = point;
        this.card = point.card();
        this.remarks = remarks;
        this.changes = new ChangeFactsCache(remarks);
        this.levels = restrictionLevels(session, card);
        this.additions = additions;
    }

    /** Returns the elements of a section's array {@code entries}. */
    CardDocument.Fragment entriesOf(Section section) {
        return new SectionFragment(section);
    }

    private final class SectionFragment implements CardDocument.Fragment {
        private final Section section;
        private Optional<EntryKey> last = Optional.empty();

        SectionFragment(Section section) {
            this.section = section;
        }

        @Override
        public boolean write(ResourceAccessPolicy access, JsonPartWriter writer) {
            boolean hasMore = access.lists(card);
            while (hasMore && !writer.isFull()) {
                List<EntryVersion> page = new CurrentEntryPager(access.session(), card).page(section, last, PAGE_SIZE);
                writePage(access, page, writer);
                page.forEach(entry -> writer.countExamined(entry.body().length()));
                hasMore = page.size() == PAGE_SIZE;
                last = hasMore ? Optional.of(page.getLast().key()) : last;
            }
            return !hasMore;
        }
    }

    private void writePage(ResourceAccessPolicy access, List<EntryVersion> current, JsonPartWriter writer) {
        Map<String, Boolean> allowsWholeType = new HashMap<>();
        List<EntryVersion> entries = atReadPoint(access.session(), current).stream()
                .filter(entry -> allowsWholeType.computeIfAbsent(entry.type(), type -> access.allowsAll(type, card))
                        || allows(access, card, entry))
                .toList();
        render(access, entries).forEach(writer::element);
    }

    /** Renders entries that the caller may read. Their resources are raw values. */
    List<ObjectNode> render(ResourceAccessPolicy access, List<EntryVersion> entries) {
        Map<ChangeId, ChangeFacts> facts = changes.of(access.session(), entries);
        EntryAuthorFinder authors = new EntryAuthorFinder(
                access, card, entries.stream().map(EntryVersion::id).distinct().toList());
        return entries.stream()
                .map(entry -> render(access, entry, facts.get(entry.change()), authors))
                .toList();
    }

    boolean isRestricted(EntryVersion entry) {
        return levels.containsKey(entry.change());
    }

    /** Replaces each version that was committed after the read point with the version that was current then, if any. */
    private List<EntryVersion> atReadPoint(SqlSession session, List<EntryVersion> current) {
        Map<ChangeId, ChangeFacts> facts = changes.of(session, current);
        Predicate<EntryVersion> isLater = entry -> facts.get(entry.change())
                .receipt()
                .filter(receipt -> receipt.position().seq() > point.seq())
                .isPresent();
        return current.stream()
                .flatMap(entry -> isLater.test(entry)
                        ? new CurrentEntryPager(session, card).versionAt(entry.key(), point.seq()).stream()
                        : Stream.of(entry))
                .toList();
    }

    private ObjectNode render(
            ResourceAccessPolicy access, EntryVersion entry, ChangeFacts change, EntryAuthorFinder authors) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("type", entry.type()).put("id", entry.id());
        node.put("version", entry.change().hex());
        ProposalStatusRenderer.putTime(node, change.time());
        change.receipt()
                .ifPresent(receipt -> node.put("author", receipt.author().value())
                        .set("receipt", ProposalStatusRenderer.receipt(receipt.position())));
        if (levels.containsKey(entry.change())) {
            node.put("restricted", levels.get(entry.change()));
        }
        change.receipt().ifPresent(receipt -> {
            node.set("remarks", remarks.render(access, card, receipt.approvals(), entry.position()));
            addAuthors(node, entry, SiteTag.authorOf(receipt.author(), entry.body()), authors);
        });
        Optional.ofNullable(additions.get(entry.name())).ifPresent(node::setAll);
        if (entry.type().equals(PermittingConsent.TYPE)) {
            addEffect(node, effectOf(entry, access), access.session());
            DerivedConsent.sourceOf(FhirJsonCodec.read(entry.body()))
                    .ifPresent(source -> node.put("derivedFrom", source));
        }
        return node.putRawValue("resource", CardJsonRenderer.raw(entry.body()));
    }

    private static void addAuthors(ObjectNode node, EntryVersion entry, Participant author, EntryAuthorFinder authors) {
        author.site().ifPresent(site -> node.put("site", site.value()));
        Participant first = authors.authorsOf(entry.type(), entry.id(), entry.change(), author)
                .getFirst();
        if (!first.equals(author)) {
            node.put("firstAuthor", first.value());
        }
    }

    /** Returns whether the caller may read a committed version of an entry. */
    static boolean allows(ResourceAccessPolicy access, CardId card, EntryVersion entry) {
        if (access.allowsAll(entry.type(), card)) {
            return true;
        }
        return access.allows(entry.type(), card)
                && new ProposalTable(access.session())
                        .summary(entry.change())
                        .filter(change -> access.allows(
                                new AuthoredEntry(card, entry.type(), entry.id(), change.author(), entry.body())))
                        .isPresent();
    }

    private static Map<ChangeId, String> restrictionLevels(SqlSession session, CardId card) {
        Map<ChangeId, String> levels = new HashMap<>();
        for (ChangeId change : new RestrictedChangeTable(session).of(card)) {
            RestrictedEntryAccess.findHeader(session, change)
                    .flatMap(Header::audience)
                    .ifPresent(audience -> levels.put(change, audience.level().code()));
        }
        return levels;
    }

    private ConsentEffect effectOf(EntryVersion consent, ResourceAccessPolicy access) {
        return ConsentEffect.of(
                access.session(),
                card,
                consent.change(),
                FhirJsonCodec.read(consent.body()),
                self.epoch(),
                access.now());
    }

    private static void addEffect(ObjectNode node, ConsentEffect effect, SqlSession session) {
        node.put("effect", PermittingConsent.effect(effect.enforced()));
        effect.readers()
                .ifPresent(ids -> ids.stream().map(OrganizationId::value).forEach(node.putArray("readers")::add));
        effect.excluded()
                .ifPresent(ids -> ids.stream().map(OrganizationId::value).forEach(node.putArray("excluded")::add));
        if (!effect.refusal().isEmpty()) {
            addRefusal(node.putObject("refusal"), effect.refusal(), session);
        }
    }

    private static void addRefusal(ObjectNode node, ConsentRefusal refusal, SqlSession session) {
        node.put("stricter", refusal.stricter());
        refusal.guardians().forEach(node.putArray("guardians")::add);
        refusal.sites().forEach(site -> CardJsonRenderer.addSite(node, session, site));
        ArrayNode restrictions = node.putArray("restrictions");
        for (RestrictingConsent restriction : refusal.restrictions()) {
            ObjectNode item = restrictions.addObject();
            restriction.excluded().stream().map(OrganizationId::value).forEach(item.putArray("excluded")::add);
            restriction.start().ifPresent(time -> item.put("from", time.toString()));
            restriction.end().ifPresent(time -> item.put("until", time.toString()));
        }
    }
}
