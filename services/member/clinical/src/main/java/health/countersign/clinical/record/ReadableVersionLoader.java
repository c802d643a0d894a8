package health.countersign.clinical.record;

import health.countersign.chart.reconcile.RecordEntry;
import health.countersign.chart.reconcile.VersionLoader;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.fhir.value.ConfidentialityCodes;
import health.countersign.member.access.AuthoredEntry;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.resource.SiteTag;
import health.countersign.store.entry.VersionHeightFinder;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Loads the versions of an entry that a caller may read. A restricted version does not count for an entry that is no
 * longer restricted, because that entry can be passed on to anyone. An instance serves one request.
 */
public final class ReadableVersionLoader implements VersionLoader {
    private final ResourceAccessPolicy access;
    private final Map<CardId, Set<ChangeId>> restrictedChanges = new HashMap<>();

    public ReadableVersionLoader(ResourceAccessPolicy access) {
        this.access = access;
    }

    @Override
    public List<Version> of(RecordEntry<?> entry) {
        CardId card = new CardId(entry.card());
        String type = entry.resource().path("resourceType").asText();
        String id = entry.resource().path("id").asText();
        Set<ChangeId> hidden = ConfidentialityCodes.ofResource(entry.resource()).isPresent()
                ? Set.of()
                : restrictedChanges.computeIfAbsent(card, new RestrictedChangeTable(access.session())::of);
        return new VersionHeightFinder(access.session())
                .versions(card, type, id).stream()
                        .filter(each -> !hidden.contains(each.change()))
                        .filter(each -> access.allows(new AuthoredEntry(card, type, id, each.author(), each.body())))
                        .flatMap(each -> FhirJsonCodec.tryRead(each.body().array()).stream()
                                .map(resource -> new Version(
                                        each.change().hex(),
                                        each.height(),
                                        SiteTag.authorOf(each.author(), resource)
                                                .value(),
                                        resource,
                                        Optional.of(each.proposed()))))
                        .toList();
    }
}
