package health.countersign.member.relationship;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Role;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.ledger.CardTable;
import health.countersign.store.ledger.SiteCardTable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the provider of an entry that continues no other entry. */
public record ProviderFinder(Epoch epoch, SqlSession session, RelationshipResolver resolver, CardId card) {
    /**
     * Returns the member or site that the entry names, or else the one that has recorded the billed visit. A practice
     * that names neither bills for itself. Returns empty if several providers may have recorded the visit, or if an
     * office has named another site.
     *
     * @param cited looks up the header of the cited version of a visit
     */
    public Optional<Participant> find(
            JsonNode entry, Participant author, Function<FhirReference, Optional<Header>> cited) {
        return resolver.namedProvider(card, entry, author)
                .or(() -> infer(entry, author, cited)
                        .filter(provider -> treatsPatients(author.member()) || !contradicts(entry, provider)));
    }

    /** An NPI that an office has not accepted selects no site, but rules out that the entry belongs to another one. */
    private boolean contradicts(JsonNode entry, Participant provider) {
        List<Participant> named = resolver.sitesClaiming(card, entry);
        return named.isEmpty() ? resolver.namesOtherNpi(card, entry, provider) : !named.contains(provider);
    }

    private Optional<Participant> infer(
            JsonNode entry, Participant author, Function<FhirReference, Optional<Header>> cited) {
        Set<Participant> recorders = recordersOfVisit(entry, cited);
        Optional<Participant> served =
                MemberMatcher.only(recorders.stream().filter(recorder -> resolver.billsFor(author, recorder)));
        if (served.isPresent() || treatsPatients(author.member())) {
            return served.or(() -> Optional.of(author));
        }
        return recorders.isEmpty() ? onlyClientOrSelf(author) : MemberMatcher.only(recorders.stream());
    }

    private Set<Participant> recordersOfVisit(JsonNode entry, Function<FhirReference, Optional<Header>> cited) {
        return Stream.of("item.encounter", "context")
                .flatMap(path -> FoundReference.at(entry, path))
                .map(FoundReference::reference)
                .filter(FhirReference::isLocal)
                .findFirst()
                .map(visit -> new FirstAuthorFinder(session).candidatesOfVisit(card, visit.id(), cited.apply(visit)))
                .orElse(Set.of());
    }

    /** Returns the only party or site of the card that an office bills for. Among sites, it must name one. */
    private Optional<Participant> onlyClientOrSelf(Participant office) {
        List<Participant> clients = new CardTable(session)
                .expectedParties(card).stream()
                        .flatMap(parties -> epoch.members(parties).stream())
                        .filter(this::treatsPatients)
                        .flatMap(party -> new SiteCardTable(session).withSites(party, card).stream())
                        .filter(provider -> resolver.billsFor(office, provider))
                        .toList();
        return MemberMatcher.only(clients.stream())
                .or(() -> Optional.of(office)
                        .filter(_ -> clients.stream()
                                .allMatch(client -> client.site().isEmpty())));
    }

    private boolean treatsPatients(OrganizationId member) {
        return epoch.currentOrFormerMember(member)
                .filter(found -> found.roles().contains(Role.MEDICAL))
                .isPresent();
    }
}
