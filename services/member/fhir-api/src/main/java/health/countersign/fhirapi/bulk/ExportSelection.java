package health.countersign.fhirapi.bulk;

import health.countersign.domain.CardId;
import health.countersign.fhir.search.IndexedSearchValues;
import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.store.bulk.CardAccessChangeTable;
import health.countersign.store.bulk.ExportJob;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.PartialCardTable;
import health.countersign.store.proposal.RestrictionTable;
import java.util.stream.Stream;

/** Decides which cards and resources a job exports to a caller. An instance serves one snapshot of the store. */
final class ExportSelection {
    private final ResourceRepository resources;
    private final ResourceAccessPolicy access;
    private final OrganizationDataVisibility visibility;
    private final ExportJob job;
    private final ExportRequest request;

    ExportSelection(SqlSession session, ExportClient client, ExportJob job) {
        this.resources = new ResourceRepository(session);
        this.access = client.access(session);
        this.visibility = client.visibility();
        this.job = job;
        this.request = ExportRequest.of(job);
    }

    ResourceAccessPolicy access() {
        return access;
    }

    ExportRequest request() {
        return request;
    }

    /**
     * Returns whether this organization has a card only through a patient's consent or an emergency. Both permit
     * access for treatment only, so no export includes such a card.
     */
    boolean isTreatmentOnly(CardId card) {
        return !card.isDirectory()
                && new PartialCardTable(resources.session()).of(card).contains(PartialCardTable.Cause.READER_ONLY);
    }

    /**
     * Returns whether a lock on a card may have begun or ended since the job's {@code _since}, or this organization has
     * become a party of a card that it could already read. No arrival time shows these events.
     */
    boolean hasAccessChanged(CardId card) {
        long since = request.since();
        return since != ExportRequest.BEGINNING
                && (new CardAccessChangeTable(resources.session())
                                .last(card)
                                .filter(time -> time >= since)
                                .isPresent()
                        || new RestrictionTable(resources.session())
                                .current(card).stream()
                                        .map(RestrictionTable.StoredRestriction::terms)
                                        .filter(terms ->
                                                terms.appliesTo(access.caller().organization()))
                                        .flatMap(terms -> Stream.of(terms.from(), terms.until()))
                                        .anyMatch(time -> time.toEpochMilli() >= since && !time.isAfter(access.now())));
    }

    /** Returns whether the job asks for a type, and the caller's scopes cover a resource with these search values. */
    boolean isRequested(String type, CardId card, IndexedSearchValues values) {
        return job.kickOff().types().contains(type) && visibility.reads(type) && access.isInScope(type, card, values);
    }

    /** Returns whether the caller may read a resource, regardless of what the job asks for. */
    boolean isReadable(CurrentResourceVersion resource) {
        return visibility.reads(resource.type()) && access.allows(resource);
    }

    /** Returns whether the job asks for a resource, and the caller may read it. */
    boolean includes(CurrentResourceVersion resource) {
        return job.kickOff().types().contains(resource.type())
                && request.matchesFilters(resource)
                && isReadable(resource)
                && !isNewSinceKickOff(resource);
    }

    /**
     * Returns whether a resource was created after the kick-off. A resource that was only updated since then is
     * exported in its current version. Omitting it would drop it from the export, and its old version may be wrong.
     */
    private boolean isNewSinceKickOff(CurrentResourceVersion resource) {
        return resource.changed() > job.started()
                && resources.versions(resource).size() == 1;
    }
}
