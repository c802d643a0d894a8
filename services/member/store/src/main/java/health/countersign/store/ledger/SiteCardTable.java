package health.countersign.store.ledger;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Proposal;
import health.countersign.domain.SiteId;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.SiteAdmission;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.engine.SqlSession;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Indexes the cards that the sites of all members have created, or have received by a {@link SiteAdmission}. */
public record SiteCardTable(SqlSession session) {
    private static final String INSERT = "INSERT INTO site_cards (site, card, cause, active, height)";

    /**
     * A site's relation to a card.
     *
     * @param cause the site's own card of the patient, unless the site has created this card
     */
    public record Row(SiteId site, Optional<CardId> cause, boolean active) {}

    /** Returns the value of the column {@code proposals.author_site}, which is an empty string for a member itself. */
    public static String column(Optional<SiteId> site) {
        return site.map(SiteId::value).orElse("");
    }

    /** Returns the sites that have or had a card. */
    public List<Row> of(CardId card) {
        return session.listRepeated(
                "SELECT site, cause, active FROM site_cards WHERE card = ? AND site > '' ORDER BY site",
                row -> new Row(
                        SiteId.parse(row.getString(1)).orElseThrow(),
                        Optional.of(row.getString(2))
                                .filter(id -> !id.isEmpty())
                                .map(CardId::new),
                        row.getInt(3) == 1),
                card.value());
    }

    public Optional<Row> find(SiteId site, CardId card) {
        return of(card).stream().filter(row -> row.site().equals(site)).findFirst();
    }

    /** Returns whether one of a member's sites has or had a card. The character '0' follows '/'. */
    public boolean isHost(OrganizationId member) {
        return session.oneRepeated(
                        "SELECT 1 FROM site_cards WHERE site > ? AND site < ? LIMIT 1",
                        _ -> true,
                        member + "/",
                        member + "0")
                .isPresent();
    }

    public boolean isAdmitted(SiteId site, CardId card) {
        return find(site, card).filter(Row::active).isPresent();
    }

    /**
     * Returns whether the reader is the host itself, and one of its sites has created the card. The host's searches and
     * registrations skip such a card. Otherwise the site would get the host's entries without an admission.
     */
    public boolean isHostedBy(OrganizationId member, CardId card) {
        return session.site().isEmpty()
                && isHost(member)
                && creatorAt(member, card).isPresent();
    }

    private Optional<SiteId> creatorAt(OrganizationId host, CardId card) {
        return of(card).stream()
                .filter(row -> row.cause().isEmpty() && row.site().host().equals(host))
                .map(Row::site)
                .findFirst();
    }

    /** Returns the participant that has created a committed card. */
    public Optional<Participant> opener(CardId card) {
        return new CardTable(session).opener(card).map(member -> new Participant(member, creatorAt(member, card)));
    }

    /** Returns the site for which the author has signed a change. */
    public Optional<SiteId> siteOf(ChangeId change) {
        return siteIn("SELECT author_site FROM proposals WHERE change_id = ?", change);
    }

    /** Returns the site that has written a change, or to whose claim it belongs. It needs the change's content. */
    public Optional<SiteId> ownerOf(ChangeId change) {
        return siteIn("SELECT site FROM proposals WHERE change_id = ?", change);
    }

    private Optional<SiteId> siteIn(String query, ChangeId change) {
        return session.oneRepeated(query, row -> row.getString(1), change.hex()).flatMap(SiteId::parse);
    }

    /** Returns a member, followed by those of its sites that have or had a card. */
    public List<Participant> withSites(OrganizationId member, CardId card) {
        return Stream.concat(
                        Stream.of(Participant.of(member)), of(card).stream().map(row -> Participant.at(row.site())))
                .filter(participant -> participant.member().equals(member))
                .toList();
    }

    /** Removes a host's sites from a card, so that they do not return if the host is added for another site. */
    public void onHostRemoved(OrganizationId host, Header handover) {
        session.update(
                "UPDATE site_cards SET active = 0, height = (SELECT height FROM changes WHERE change_id = ?)"
                        + " WHERE card = ? AND site LIKE ?",
                ChangeId.of(handover).hex(),
                handover.card().value(),
                host + "/%");
    }

    List<CardId> revoked(SiteId site) {
        return session.list(
                "SELECT card FROM site_cards WHERE site = ? AND active = 0",
                row -> new CardId(row.getString(1)),
                site.value());
    }

    /** Records the site of a change. A site has the card that it creates at once, so that it can follow the change. */
    public void onProposed(Proposal change, Bytes firstEntry) {
        Header header = change.header();
        SiteTag.ownerOf(header, firstEntry).site().ifPresent(site -> {
            session.update(
                    "UPDATE proposals SET site = ?, author_site = ? WHERE change_id = ?",
                    site.value(),
                    column(SiteTag.authorOf(header.author(), firstEntry).site()),
                    change.id().hex());
            if (header.opensCard() && !header.card().isDirectory()) {
                add(site.value(), header.card());
            }
        });
    }

    /** Lets all sites read a provider directory. */
    void addDirectory(CardId directory) {
        add("", directory);
    }

    /** Indexes the directories in stored data, and those that a replica of the previous release has added. */
    public void addMissingDirectories() {
        session.update(INSERT + " SELECT '', card, '', 1, 0 FROM cards WHERE card > '00000000-' AND card < '00000001'"
                + " AND card LIKE '00000000-____-8%' ON CONFLICT DO NOTHING");
    }

    private void add(String site, CardId card) {
        session.update(INSERT + " VALUES (?, ?, '', 1, 0) ON CONFLICT DO NOTHING", site, card.value());
    }

    /** Applies a committed change with one entry, if that entry is a host's admission of its own site. */
    public void onCommitted(Proposal change, Bytes entry) {
        Participant author = SiteTag.authorOf(change.header().author(), entry);
        FhirJsonCodec.tryRead(entry.array())
                .flatMap(SiteAdmission::of)
                .filter(admission ->
                        author.equals(Participant.of(admission.site().id().host())))
                .ifPresent(admission -> put(change, admission));
    }

    /** The content of changes can arrive in any order. A site remains the creator of its card. */
    private void put(Proposal change, SiteAdmission admission) {
        session.update(
                INSERT + " SELECT ?, card, ?, ?, height FROM changes WHERE change_id = ?"
                        + " ON CONFLICT (site, card) DO UPDATE SET active = excluded.active, height = excluded.height,"
                        + " cause = CASE WHEN site_cards.cause = '' THEN '' ELSE excluded.cause END"
                        + " WHERE site_cards.height <= excluded.height",
                admission.site().id().value(),
                admission.cause().value(),
                admission.active() ? 1 : 0,
                change.id().hex());
    }
}
