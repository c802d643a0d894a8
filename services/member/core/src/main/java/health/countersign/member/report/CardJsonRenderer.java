package health.countersign.member.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Parties;
import health.countersign.domain.Section;
import health.countersign.domain.SiteId;
import health.countersign.member.access.FilteredPager;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.ConsentAccessEvaluator;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.link.IdentityWarningFinder;
import health.countersign.member.profile.SiteDirectory;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.engine.ReadMeter;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentEntryPager;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.PatientIdOrIdentifierKey;
import health.countersign.store.entry.PatientIndex;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.SiteCardTable;
import health.countersign.store.ledger.SiteExclusionFinder;
import health.countersign.store.proposal.ProposalTable;
import health.countersign.store.proposal.StoredProposal;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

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
    public Optional<CardDocument> card(ResourceAccessPolicy access, CardId card) {
        SqlSession session = access.session();
        UnconfirmedEntryRenderer unconfirmed = new UnconfirmedEntryRenderer(self, session, proposals, card);
        Optional<Parties> parties = self.visibleParties(session, card).or(unconfirmed::parties);
        if (parties.isEmpty()) {
            return Optional.empty();
        }
        CardReadPoint point = new CardReadPoint(self, access, card);
        boolean isLarge = reportSize(access, card) || reportUncommittedSize(access, card);
        CardDocument document = open(access, point, parties.get(), isLarge);
        List<UnconfirmedEntryRenderer.ListedProposal> proposed = unconfirmed.proposals(session);
        CommittedEntryRenderer committed =
                new CommittedEntryRenderer(self, session, point, proposals.remarks(), entryFields.fields(access, card));
        String separator = ",\"sections\":{";
        for (Section section : Section.values()) {
            document.addText(
                    separator + "\"" + section.wire() + "\":{\"readable\":" + isReadable(access, card, section));
            document.addArray("entries", committed.entriesOf(section));
            document.addProposals(
                    "unconfirmed",
                    proposed.stream()
                            .filter(listed -> listed.section() == section)
                            .toList(),
                    UnconfirmedEntryRenderer.ListedProposal::change,
                    unconfirmed::render);
            separator = "},";
        }
        document.addText("}}");
        document.addDirectory(access);
        return Optional.of(document);
    }

    /**
     * Returns a card like {@link #card}, with its revision, but without committed entries until the caller adds some.
     *
     * @param includesRestricted false to leave out the restricted entries, and the notice that some are withheld
     */
    public Optional<CardExcerpt> excerpt(ResourceAccessPolicy access, CardId card, boolean includesRestricted) {
        SqlSession session = access.session();
        UnconfirmedEntryRenderer unconfirmed = new UnconfirmedEntryRenderer(self, session, proposals, card);
        return self.visibleParties(session, card).or(unconfirmed::parties).map(parties -> {
            Set<CardId> linked = new LinkedCardFinder(session).of(card);
            ObjectNode body = head(access, card, parties, linked);
            body.put("revision", new CardRevisionCalculator(self, access).of(card));
            body.set("flags", new CardFlagRenderer(self, access).render(card, linked));
            ObjectNode sections = body.putObject("sections");
            Map<Section, ArrayNode> proposed = new EnumMap<>(Section.class);
            for (Section section : Section.values()) {
                ObjectNode node = sections.putObject(section.wire()).put("readable", isReadable(access, card, section));
                node.putArray("entries");
                proposed.put(section, node.putArray("unconfirmed"));
            }
            unconfirmed
                    .proposals(session)
                    .forEach(listed ->
                            unconfirmed.render(access, listed).forEachOrdered(proposed.get(listed.section())::add));
            CardReadPoint point = new CardReadPoint(self, access, card);
            CommittedEntryRenderer committed =
                    new CommittedEntryRenderer(self, session, point, proposals.remarks(), Map.of());
            return new CardExcerpt(access, card, body, committed, includesRestricted);
        });
    }

    /**
     * Returns whether a card is large, and if so tells the read's meter. A card of which the caller may read nothing is
     * never treated as large, so that the response does not reveal its size.
     */
    static boolean reportSize(ResourceAccessPolicy access, CardId card) {
        CurrentEntryPager committed = new CurrentEntryPager(access.session(), card);
        return reportIfLarge(access, card, committed::hasMoreThan);
    }

    /** Works like {@link #reportSize} for the uncommitted entries. */
    private static boolean reportUncommittedSize(ResourceAccessPolicy access, CardId card) {
        ProposalTable table = new ProposalTable(access.session());
        return reportIfLarge(access, card, count -> table.hasMoreUncommittedEntriesThan(card, count));
    }

    private static boolean reportIfLarge(ResourceAccessPolicy access, CardId card, IntPredicate hasMoreThan) {
        boolean isLarge = access.lists(card) && hasMoreThan.test(ReadMeter.MAX_ORDINARY_ENTRIES);
        if (isLarge) {
            access.session().meter().onLargeCard(card);
        }
        return isLarge;
    }

    private boolean isReadable(ResourceAccessPolicy access, CardId card, Section section) {
        return self.reads(section) && isInScope(access, card, section);
    }

    private static boolean isInScope(ResourceAccessPolicy access, CardId card, Section section) {
        ResourceSectionTable table = ResourceSectionTable.r4();
        return !access.isScopeLimited(card)
                || table.types().stream()
                        .anyMatch(type -> table.sectionOf(type) == section && access.allows(type, card));
    }

    /** Returns all changes of a card in ledger order, together with its pending and failed proposals. */
    public Optional<CardDocument> history(ResourceAccessPolicy access, CardId card) {
        return self.visibleParties(access.session(), card).map(parties -> {
            CardReadPoint point = new CardReadPoint(self, access, card);
            CardDocument document = open(access, point, parties, reportSize(access, card));
            document.addArray("changes", new ChangeHistoryRenderer(self, proposals, point));
            document.addProposals(
                    "proposals", uncommitted(access, card), StoredProposal.Summary::change, this::proposalSummary);
            document.addDirectory(access);
            return document;
        });
    }

    private static List<StoredProposal.Summary> uncommitted(ResourceAccessPolicy access, CardId card) {
        return new ProposalTable(access.session()).uncommittedSummaries(card);
    }

    private Stream<ObjectNode> proposalSummary(ResourceAccessPolicy access, StoredProposal.Summary summary) {
        if (!new ChangeReportFilter(self, access).lists(summary.change())) {
            return Stream.empty();
        }
        ObjectNode node = JSON.objectNode()
                .put("change", summary.change().hex())
                .put("section", summary.section().wire())
                .put("author", summary.author().value())
                .put("state", summary.state().wire());
        ProposalStatusRenderer.putTime(node, summary.appended());
        return Stream.of(node);
    }

    /** Returns the reports of all pending and failed proposals of a card, in order of arrival. */
    public Optional<CardDocument> proposals(ResourceAccessPolicy access, CardId card) {
        SqlSession session = access.session();
        return self.visibleParties(session, card)
                .or(() -> new UnconfirmedEntryRenderer(self, session, proposals, card).parties())
                .map(parties -> {
                    boolean isLarge = reportUncommittedSize(access, card);
                    CardDocument document = open(access, new CardReadPoint(self, access, card), parties, isLarge);
                    document.addProposals(
                            "proposals",
                            uncommitted(access, card),
                            StoredProposal.Summary::change,
                            this::proposalReport);
                    return document;
                });
    }

    private Stream<ObjectNode> proposalReport(ResourceAccessPolicy access, StoredProposal.Summary summary) {
        return proposals
                .withEntries(access.session(), summary.change())
                .filter(found -> self.isInvolved(found.header()))
                .flatMap(new ChangeReportFilter(self, access)::apply)
                .map(ProposalStatusRenderer.Report::body)
                .stream();
    }

    private CardDocument open(ResourceAccessPolicy access, CardReadPoint point, Parties parties, boolean isLarge) {
        CardId card = point.card();
        Set<CardId> linked = new LinkedCardFinder(access.session()).of(card);
        return new CardDocument(
                point,
                isLarge,
                head(access, card, parties, linked),
                new CardFlagRenderer(self, access).render(card, linked));
    }

    private ObjectNode head(ResourceAccessPolicy access, CardId card, Parties parties, Set<CardId> linked) {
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
        if (access.lock(card).isEmpty()) {
            addSites(body, access, card, parties);
        }
        ArrayNode joined = body.putArray("joined");
        linked.stream()
                .filter(each -> each.equals(card) || (access.lists(card) && access.lists(each)))
                .forEach(each -> joined.add(each.value()));
        return body;
    }

    private void addSites(ObjectNode body, ResourceAccessPolicy access, CardId card, Parties parties) {
        SqlSession session = access.session();
        new SiteCardTable(session)
                .of(card).stream()
                        .filter(SiteCardTable.Row::active)
                        .map(SiteCardTable.Row::site)
                        .filter(site -> self.epoch().isParty(parties, site.host()))
                        .filter(site -> !new SiteExclusionFinder(session, access.now()).excludes(card, site))
                        .forEach(site -> addSite(body, session, site));
    }

    /** Adds a site's id and name to the list of sites in a JSON object. */
    static void addSite(ObjectNode node, SqlSession session, SiteId site) {
        node.withArrayProperty("sites")
                .addObject()
                .put("id", site.value())
                .put("name", new SiteDirectory(session).nameOf(site));
    }

    /** Returns whether the caller may read the Consents that a change wrote, and so may learn whom they name. */
    private static boolean allowsConsents(ResourceAccessPolicy access, CardId card, ChangeId change) {
        return new EntryTable(access.session())
                .of(change).stream().allMatch(entry -> CommittedEntryRenderer.allows(access, card, entry));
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
