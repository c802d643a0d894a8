package health.countersign.member.submit;

import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.SiteId;
import health.countersign.member.party.TreatingSiteFinder;
import health.countersign.member.profile.SiteDirectory;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.Site;
import health.countersign.rules.resource.SiteAdmission;
import health.countersign.store.content.Content;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.EntryTable;
import java.time.Duration;
import java.util.Optional;

/** Creates the changes by which a host admits its sites to a card, and revokes an admission for another patient. */
public record SiteAdmissionPlanner(SqlSession session, CardId card) {
    private static final Duration DEADLINE = Duration.ofDays(1);

    /**
     * Returns the change that admits a site. The caller has checked the match and the patient's restrictions.
     *
     * @param cause the site's own card of the patient
     */
    public Submission admit(SiteId site, CardId cause, String reason) {
        return submission(site, cause, true, reason);
    }

    /** Returns the change that removes one of a host's sites, if a person has decided that its patient is another. */
    public Optional<Submission> nextRevocation(OrganizationId host) {
        return new TreatingSiteFinder(session, card)
                .admittedForAnother(host)
                .filter(row -> !isPending(row.site()))
                .findFirst()
                .map(row -> submission(
                        row.site(),
                        row.cause().orElseThrow(),
                        false,
                        row.site() + " was admitted for another patient"));
    }

    /** Returns whether an admission or a revocation of a site awaits its approval. */
    public boolean isPending(SiteId site) {
        return !new EntryTable(session)
                .proposedBy(Participant.of(site.host()), card, Site.TYPE, SiteAdmission.entryId(site))
                .isEmpty();
    }

    private Submission submission(SiteId id, CardId cause, boolean active, String reason) {
        Site site = new Site(id, new SiteDirectory(session).nameOf(id));
        Bytes body = Bytes.of(FhirJsonCodec.bytes(new SiteAdmission(site, cause, active).resource()));
        return Submission.of(
                card,
                reason,
                new Content.Entry(Site.TYPE, SiteAdmission.entryId(id), body),
                DEADLINE,
                Optional.empty());
    }
}
