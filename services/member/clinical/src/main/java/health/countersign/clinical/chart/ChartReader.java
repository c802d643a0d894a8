package health.countersign.clinical.chart;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.chart.document.ChartRenderer;
import health.countersign.clinical.record.ReadableVersionLoader;
import health.countersign.clinical.record.RecordEntryLoader;
import health.countersign.clinical.record.RestrictedEntryDetector;
import health.countersign.domain.CardId;
import health.countersign.fhirapi.search.MedicalRecordReader;
import health.countersign.fhirapi.search.OrganizationDataVisibility;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.profile.SiteDirectory;
import health.countersign.member.report.CardExcerpt;
import health.countersign.member.report.CardJsonRenderer;
import health.countersign.member.report.EntryFieldSource;
import health.countersign.member.report.ProposalStatusRenderer;
import health.countersign.platform.http.Problems;
import java.util.List;
import java.util.stream.Stream;

/** Opens the chart of a card and its linked cards for one caller. */
record ChartReader(LocalMember self, ProposalStatusRenderer reports) {
    /**
     * Returns the pager of a query, or throws a 404 problem. The caller must have checked that the request may name the
     * card.
     *
     * @param isBehind whether the read model may lag behind the ledger
     */
    ChartPager open(ResourceAccessPolicy access, ChartQuery query, boolean isBehind) {
        ChartCards cards = new ChartCards(openCards(access, query));
        if (isBehind) {
            cards.all()
                    .forEach(card ->
                            card.json().withArrayProperty("flags").addObject().put("code", "view-behind"));
        }
        OrganizationDataVisibility visibility = OrganizationDataVisibility.of(self, isBehind);
        ChartRenderer renderer = new ChartRenderer(
                access.now(),
                query.zone(),
                new SiteDirectory(access.session()).orMember(visibility.names()),
                new ReadableVersionLoader(access));
        return new ChartPager(cards, renderer, query, () -> {
            MedicalRecordReader record = MedicalRecordReader.of(access, visibility, query.card());
            RestrictedEntryDetector restricted = new RestrictedEntryDetector(record.resources());
            return new RecordEntryLoader(
                    record,
                    entry -> cards.find(entry.card().value()).isPresent()
                            && access.allows(entry)
                            && (query.includesRestricted() || !restricted.isRestricted(entry)),
                    renderer.context(),
                    cards.isOnePerson());
        });
    }

    private List<CardExcerpt> openCards(ResourceAccessPolicy access, ChartQuery query) {
        CardJsonRenderer renderer = new CardJsonRenderer(self, reports, EntryFieldSource.NONE);
        CardExcerpt requested = renderer.excerpt(access, query.card(), query.includesRestricted())
                .orElseThrow(Problems::notFound);
        Stream<CardExcerpt> linked = requested
                .json()
                .path("joined")
                .valueStream()
                .map(JsonNode::asText)
                .map(CardId::new)
                .filter(card -> !card.equals(query.card()))
                .flatMap(card -> renderer.excerpt(access, card, query.includesRestricted()).stream());
        return Stream.concat(Stream.of(requested), linked).toList();
    }
}
