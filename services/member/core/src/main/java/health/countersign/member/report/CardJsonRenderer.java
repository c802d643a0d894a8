package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.access.ConsentEffect;
import health.countersign.member.access.EntryAuthorFinder;
import health.countersign.member.access.FilteredPager;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.ConsentAccessEvaluator;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.link.IdentityWarningFinder;
import health.countersign.rules.resource.ConsentRefusal;
import health.countersign.rules.resource.DerivedConsent;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.PermittingConsent;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.rules.resource.RestrictingConsent;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.EntryTable.EntryVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.PatientIdOrIdentifierKey;
import health.countersign.store.entry.PatientIndex;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.CommittedChange;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.proposal.ProposalState;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Renders a card and its history as JSON, limited to the data that the caller may see. The history names the
 * author and the signers of every version.
 */
public record CardJsonRenderer(LocalMember self, ProposalStatusRenderer proposals, EntryFieldSource entryFields) {
    /**
     * The maximum number of cards that one person is assumed to have. A patient search that matches this many cards has
     * probably matched several people. Its result is then not extended with linked cards. Such a search can occur if
     * many Patients share an id, or if it uses an identifier without a system.
     */
    private static final int MAX_CARDS_PER_PERSON = 100;

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    /**
     * Returns a card as JSON, with the entries that the caller is allowed to read. Each committed entry is
     * shown with its version and ledger position. Proposed entries are listed separately as unconfirmed. If the card's
     * creation is still pending, all its entries are unconfirmed.
     */
    public Optional<ObjectNode> card(ResourceAccessPolicy access, CardId card) {
        SqlSession session = access.session();
        UnconfirmedEntryRenderer unconfirmed = new UnconfirmedEntryRenderer(self, session, proposals, card);
        Optional<Parties> parties = self.visibleParties(session, card).or(unconfirmed::parties);
        if (parties.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode body = head(access, card, parties.get());
        ObjectNode sections = body.putObject("sections");
        ApprovalRemarkRenderer remarks = proposals.remarks(session, card);
        unconfirmed.addTo(addSections(sections, access, card), card, remarks, access);
        addCommitted(sections, access, card, remarks);
        if (access.isScopeLimited(card)) {
            // A remark can describe another entry, such as an allergy to a prescribed drug.
            sections.findParents("remarks").forEach(entry -> ((ObjectNode) entry).putArray("remarks"));
        }
        new DirectoryEntryRenderer(access).addTo(body);
        return Optional.of(body);
    }

    private void addCommitted(
            ObjectNode sections, ResourceAccessPolicy access, CardId card, ApprovalRemarkRenderer remarks) {
        SqlSession session = access.session();
        CommittedChangeTable changes = new CommittedChangeTable(session);
        Map<ChangeId, CommittedChangeTable.Receipt> receipts = changes.receipts(card);
        Map<ChangeId, Instant> times = new ProposalTable(session).appendTimes(card);
        List<EntryVersion> entries = allowedEntries(access, card);
        Map<ChangeId, ObjectNode> changeFields = new HashMap<>();
        Map<ChangeId, String> levels = restrictionLevels(session, card);
        Map<String, ObjectNode> additions = entryFields.fields(access, card, entries);
        EntryAuthorFinder authors = new EntryAuthorFinder(access, card);
        for (EntryVersion entry : entries) {
            ObjectNode node = ((ArrayNode) sections.path(entry.section().wire()).path("entries")).addObject();
            node.put("type", entry.type());
            node.put("id", entry.id());
            CommittedChangeTable.Receipt receipt = receipts.get(entry.change());
            node.setAll(changeFields.computeIfAbsent(
                    entry.change(),
                    change -> changeFields(
                            change, Optional.ofNullable(times.get(change)), Optional.ofNullable(receipt))));
            if (levels.containsKey(entry.change())) {
                node.put("restricted", levels.get(entry.change()));
            }
            if (receipt != null) {
                Supplier<Header> header = () ->
                        changes.find(entry.change()).orElseThrow().evidence().header();
                node.set("remarks", remarks.of(entry.change(), header, receipt.approvals(), entry.position()));
                addFirstAuthor(node, entry, receipt.author(), authors);
            }
            node.setAll(additions.getOrDefault(entry.type() + "/" + entry.id(), JSON.objectNode()));
            if (entry.type().equals(PermittingConsent.TYPE)) {
                addEffect(node, effectOf(entry, access, card));
                DerivedConsent.sourceOf(FhirJsonCodec.read(entry.body()))
                        .ifPresent(source -> node.put("derivedFrom", source));
            }
            node.putRawValue("resource", raw(entry.body()));
        }
    }

    private static void addFirstAuthor(
            ObjectNode node, EntryVersion entry, OrganizationId author, EntryAuthorFinder authors) {
        OrganizationId first = authors.authorsOf(entry.type(), entry.id(), entry.change(), author)
                .get(0);
        if (!first.equals(author)) {
            node.put("firstAuthor", first.value());
        }
    }

    /** Returns the fields that all entries of a change have in common. The entries share them to save memory. */
    private static ObjectNode changeFields(
            ChangeId change, Optional<Instant> time, Optional<CommittedChangeTable.Receipt> receipt) {
        ObjectNode fields = JSON.objectNode().put("version", change.hex());
        ProposalStatusRenderer.putTime(fields, time);
        receipt.ifPresent(committed -> fields.put("author", committed.author().value())
                .set("receipt", ProposalStatusRenderer.receipt(committed.position())));
        return fields;
    }

    private static List<EntryVersion> allowedEntries(ResourceAccessPolicy access, CardId card) {
        Map<String, Boolean> allowsWholeType = new HashMap<>();
        return new EntryTable(access.session())
                .current(card).stream()
                        .filter(entry ->
                                allowsWholeType.computeIfAbsent(entry.type(), type -> access.allowsAll(type, card))
                                        || allows(access, card, entry))
                        .toList();
    }

    private static boolean allows(ResourceAccessPolicy access, CardId card, EntryVersion entry) {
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

    private ConsentEffect effectOf(EntryVersion consent, ResourceAccessPolicy access, CardId card) {
        return ConsentEffect.of(
                access.session(),
                card,
                consent.change(),
                FhirJsonCodec.read(consent.body()),
                self.epoch(),
                access.now());
    }

    private static void addEffect(ObjectNode node, ConsentEffect effect) {
        node.put("effect", PermittingConsent.effect(effect.enforced()));
        effect.readers()
                .ifPresent(ids -> ids.stream().map(OrganizationId::value).forEach(node.putArray("readers")::add));
        effect.excluded()
                .ifPresent(ids -> ids.stream().map(OrganizationId::value).forEach(node.putArray("excluded")::add));
        if (!effect.refusal().isEmpty()) {
            addRefusal(node.putObject("refusal"), effect.refusal());
        }
    }

    private static void addRefusal(ObjectNode node, ConsentRefusal refusal) {
        node.put("stricter", refusal.stricter());
        refusal.guardians().forEach(node.putArray("guardians")::add);
        ArrayNode restrictions = node.putArray("restrictions");
        for (RestrictingConsent restriction : refusal.restrictions()) {
            ObjectNode item = restrictions.addObject();
            restriction.excluded().stream().map(OrganizationId::value).forEach(item.putArray("excluded")::add);
            restriction.start().ifPresent(time -> item.put("from", time.toString()));
            restriction.end().ifPresent(time -> item.put("until", time.toString()));
        }
    }

    /**
     * Adds one JSON object to {@code sections} for each section of a card. The objects contain no entries yet.
     *
     * @return each section's {@code unconfirmed} array, which the caller fills with the uncommitted entries
     */
    private Map<Section, ArrayNode> addSections(ObjectNode sections, ResourceAccessPolicy access, CardId card) {
        Map<Section, ArrayNode> unconfirmed = new EnumMap<>(Section.class);
        for (Section section : Section.values()) {
            ObjectNode node = sections.putObject(section.wire());
            node.put("readable", self.reads(section) && isInScope(access, card, section));
            node.putArray("entries");
            unconfirmed.put(section, node.putArray("unconfirmed"));
        }
        return unconfirmed;
    }

    private static boolean isInScope(ResourceAccessPolicy access, CardId card, Section section) {
        ResourceSectionTable table = ResourceSectionTable.r4();
        return !access.isScopeLimited(card)
                || table.types().stream()
                        .anyMatch(type -> table.sectionOf(type) == section && access.allows(type, card));
    }

    /** Returns all changes of a card in ledger order, together with its pending and failed proposals. */
    public Optional<ObjectNode> history(ResourceAccessPolicy access, CardId card) {
        SqlSession session = access.session();
        ChangeReportFilter filter = new ChangeReportFilter(self, access);
        Optional<Parties> parties = self.visibleParties(session, card);
        if (parties.isEmpty()) {
            return Optional.empty();
        }
        ObjectNode body = head(access, card, parties.get());
        ArrayNode changes = body.putArray("changes");
        for (CommittedChange change : new CommittedChangeTable(session).ofCard(card)) {
            filter.apply(change(session, change)).ifPresent(report -> changes.add(report.body()));
        }
        ArrayNode open = body.putArray("proposals");
        for (StoredProposal.Summary summary : new ProposalTable(session).ofCard(card)) {
            if (summary.state() != ProposalState.COMMITTED && filter.lists(summary.change())) {
                ObjectNode node = open.addObject()
                        .put("change", summary.change().hex())
                        .put("section", summary.section().wire())
                        .put("author", summary.author().value())
                        .put("state", summary.state().wire());
                ProposalStatusRenderer.putTime(node, summary.appended());
            }
        }
        new DirectoryEntryRenderer(access).addTo(body);
        return Optional.of(body);
    }

    /** Returns the reports of all pending and failed proposals of a card, in order of arrival. */
    public Optional<ObjectNode> proposals(ResourceAccessPolicy access, CardId card) {
        SqlSession session = access.session();
        ChangeReportFilter filter = new ChangeReportFilter(self, access);
        Optional<Parties> parties = self.visibleParties(session, card)
                .or(new UnconfirmedEntryRenderer(self, session, proposals, card)::parties);
        return parties.map(cardParties -> {
            ObjectNode body = head(access, card, cardParties);
            ArrayNode list = body.putArray("proposals");
            new ProposalTable(session)
                    .ofCard(card).stream()
                            .filter(summary -> summary.state() != ProposalState.COMMITTED)
                            .flatMap(summary -> proposals.withEntries(session, summary.change()).stream())
                            .filter(report -> self.isInvolved(report.header()))
                            .flatMap(report -> filter.apply(report).stream())
                            .forEach(report -> list.add(report.body()));
            return body;
        });
    }

    private ProposalStatusRenderer.Report change(SqlSession session, CommittedChange change) {
        ChangeId id = change.evidence().id();
        ProposalStatusRenderer.Report report = proposals.onLedger(session, change);
        ObjectNode node = report.body();
        ArrayNode sealedBy = node.putArray("sealedBy");
        new CommittedChangeTable(session)
                .sealedBy(change.position().transaction())
                .forEach(sealedBy::add);
        node.set("entries", ChangeEntryReader.list(new ChangeEntryReader(self, session).stored(id)));
        return report;
    }

    private ObjectNode head(ResourceAccessPolicy access, CardId card, Parties parties) {
        SqlSession session = access.session();
        ObjectNode body = JSON.objectNode();
        body.put("card", card.value());
        body.put("organization", self.id().value());
        ArrayNode listed = body.putArray("parties");
        self.epoch().members(parties).stream().map(OrganizationId::value).forEach(listed::add);
        new ConsentAccessEvaluator(self, session, card)
                .permitted(access.now()).entrySet().stream()
                        .filter(permit -> allowsConsents(access, card, permit.getValue()))
                        .map(Map.Entry::getKey)
                        .filter(reader -> !self.epoch().isParty(parties, reader))
                        .map(OrganizationId::value)
                        .forEach(body.putArray("readers")::add);
        ArrayNode joined = body.putArray("joined");
        Set<CardId> linked = new LinkedCardFinder(session).of(card);
        linked.stream()
                .filter(each -> each.equals(card) || (access.lists(card) && access.lists(each)))
                .forEach(each -> joined.add(each.value()));
        body.set("flags", new CardFlagRenderer(self, access).render(card, linked));
        return body;
    }

    /** Returns whether the caller may read the Consents that a change wrote, and so may learn whom they name. */
    private static boolean allowsConsents(ResourceAccessPolicy access, CardId card, ChangeId change) {
        return new EntryTable(access.session()).of(change).stream().allMatch(entry -> allows(access, card, entry));
    }

    /**
     * Returns the identity warnings for the given cards as JSON. They tell the reader, for example, that the patient
     * may have another card.
     */
    public static ArrayNode identityFlags(SqlSession session, List<CardId> cards) {
        ArrayNode flags = JSON.arrayNode();
        new IdentityWarningFinder(session)
                .of(cards)
                .forEach(
                        warning -> flags.addObject().put("code", warning.code()).put("message", warning.message()));
        return flags;
    }

    /**
     * Returns a JSON warning for each committed change whose content this organization cannot read. Without the
     * warning, a client could wrongly conclude that the data does not exist.
     */
    public static ArrayNode flags(List<MissingContentTable.MissingContent> contents) {
        ArrayNode flags = JSON.arrayNode();
        contents.forEach(missing -> flags.addObject()
                .put("code", "content-" + missing.reason().wire())
                .put("change", missing.change().hex())
                .put("card", missing.card().value()));
        return flags;
    }

    static RawValue raw(Bytes resource) {
        return new RawValue(new String(resource.array(), StandardCharsets.UTF_8));
    }

    /**
     * Returns a page of one patient's cards that this organization may see. It includes linked cards, and cards whose
     * creation is not committed yet.
     */
    public List<CardId> page(
            ResourceAccessPolicy access, PatientIdOrIdentifierKey person, Optional<CardId> after, int limit) {
        SqlSession session = access.session();
        if (!self.reads(Section.IDENTITY)) {
            return List.of();
        }
        PatientIndex patients = new PatientIndex(session);
        List<CardId> matches = patients.all(person, Optional.empty(), MAX_CARDS_PER_PERSON);
        if (matches.size() == MAX_CARDS_PER_PERSON) {
            return FilteredPager.fill(last -> patients.all(person, last, limit), access::allowsPatientOf, after, limit);
        }
        LinkedCardFinder joined = new LinkedCardFinder(session);
        return matches.stream()
                .filter(access::allowsPatientOf)
                .flatMap(card -> joined.of(card).stream())
                .distinct()
                .filter(access::lists)
                .sorted()
                .filter(card -> after.map(last -> last.compareTo(card) < 0).orElse(true))
                .limit(limit)
                .toList();
    }

    /** Returns a page of the patients' committed cards that this organization may see. */
    public List<CardId> page(ResourceAccessPolicy access, Optional<CardId> after, int limit) {
        SqlSession session = access.session();
        return FilteredPager.fill(
                last -> new CardTable(session).page(last, limit),
                card -> !card.isDirectory()
                        && self.visibleParties(session, card).isPresent()
                        && access.lists(card),
                after,
                limit);
    }
}
