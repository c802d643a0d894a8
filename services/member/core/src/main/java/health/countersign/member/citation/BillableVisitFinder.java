package health.countersign.member.citation;

import static health.countersign.fhir.value.FhirReference.urlDecode;
import static health.countersign.fhir.value.FieldPath.each;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Proposal;
import health.countersign.domain.Section;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FieldPath;
import health.countersign.member.billing.RestrictedCareBillingPolicy;
import health.countersign.member.billing.RestrictedCareFinder;
import health.countersign.member.card.PeerDisclosurePolicy;
import health.countersign.member.card.PeerHistoryAccessPolicy;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.EntryTable;
import health.countersign.store.entry.FhirIdAndSearchIndex;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.LookupKeyIndex;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.VisitMonthKeys;
import health.countersign.store.proposal.ProposalTable;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds a patient's billable Encounters in the local database. Use it only at an organization that is allowed to read
 * Encounters.
 */
public record BillableVisitFinder(LocalMember self, SqlSession session, Instant now) {
    private static final String ENCOUNTER = "Encounter";
    private static final Set<String> NO_CARE = Set.of("planned", "cancelled", "entered-in-error");
    private static final Set<String> PROVIDERS = Set.of("Organization", "Practitioner", "PractitionerRole", "Location");

    /**
     * The maximum number of FHIR references to follow from an Encounter to its provider. The first reference leads from
     * the Encounter to a role or location. The second leads from there to a practitioner or organization.
     */
    private static final int MAX_HOPS = 2;

    private static final int DATE_LENGTH = "2026-01-02".length();

    /** A visit that took place, with its first and last day. */
    private record PastVisit(CurrentResourceVersion resource, JsonNode tree, LocalDate first, LocalDate last) {
        private String reference() {
            return ENCOUNTER + "/" + FhirIdAndSearchIndex.globalId(resource.card(), ENCOUNTER, resource.id());
        }

        private boolean hasIdentifier(String number) {
            return reference().equals(number)
                    || each(tree.path("identifier"))
                            .anyMatch(identifier ->
                                    identifier.path("value").asText().equals(number));
        }
    }

    /**
     * Returns the visits that match the query's date range and one of the query's providers. If several visits match,
     * the result is narrowed down by these preferences, in order:
     *
     * <ol>
     *   <li>visits with the identifier given in the query
     *   <li>visits with the provider that comes earliest in the query's list
     *   <li>visits that span the whole date range
     * </ol>
     *
     * <p>Only its author and the billing office find a restricted visit.
     */
    public VisitSearchResult find(CardId card, OrganizationId requester, BillableVisitQuery query) {
        List<PastVisit> matches = bestMatches(card, requester, query);
        if (!self.epoch().allowsConfidentialClaims()
                && matches.stream().anyMatch(visit -> header(visit).audience().isPresent())) {
            return VisitSearchResult.withheld(
                    CitationProofIssuer.confidentialClaimsMissing().problem().detail());
        }
        if (matches.isEmpty() && isUnnamedOffice(card, requester)) {
            return VisitSearchResult.withheld("The visit may be restricted. To bill a restricted visit, " + requester
                    + " needs a Consent that names it as a reader of restricted entries, because it is not the card's"
                    + " only billing office.");
        }
        return new VisitSearchResult(
                matches.stream()
                        .map(visit -> new BillableVisit(
                                visit.reference(),
                                visit.tree.at("/period/start").asText()))
                        .sorted(Comparator.comparing(BillableVisit::start).thenComparing(BillableVisit::reference))
                        .toList(),
                Optional.empty());
    }

    /** The result depends only on headers, so it reveals nothing about the restricted entries. */
    private boolean isUnnamedOffice(CardId card, OrganizationId requester) {
        return self.document().writes(requester, Section.BILLING)
                && self.epoch().announcesWithheldEntries()
                && new RestrictedCareFinder(session)
                        .writtenBy(self.id(), card).values().stream().anyMatch(header -> !mayBill(requester, header));
    }

    private boolean mayBill(OrganizationId requester, Header restricted) {
        return RestrictedCareFinder.mayBill(new RestrictedCareBillingPolicy(self, session, now), requester, restricted);
    }

    private Header header(PastVisit visit) {
        return RestrictedEntryAccess.findHeader(session, new ResourceRepository(session).change(visit.resource))
                .orElseThrow();
    }

    private List<PastVisit> bestMatches(CardId card, OrganizationId requester, BillableVisitQuery query) {
        List<Predicate<PastVisit>> providers = Stream.concat(
                        query.providers().stream().map(this::namesProvider),
                        query.author().stream().map(this::isWrittenBy))
                .toList();
        PeerDisclosurePolicy disclosure = new PeerDisclosurePolicy(self, session, now);
        List<PastVisit> matches = new LinkedCardFinder(session)
                .of(card).stream()
                        .filter(joined -> self.shares(session, joined, requester))
                        .filter(joined -> requester.equals(self.id()) || !disclosure.isRestrictedFor(joined, requester))
                        .flatMap(joined -> candidates(joined, query))
                        .flatMap(visit -> toPastVisit(visit, query.zone()).stream())
                        .filter(visit -> !visit.first.isAfter(query.to()) && !visit.last.isBefore(query.from()))
                        .filter(visit -> providers.stream().anyMatch(provider -> provider.test(visit)))
                        .filter(visit -> isVisibleTo(visit.resource, requester))
                        .filter(visit -> new EntryTable(session)
                                .current(visit.resource.card(), Optional.of(ENCOUNTER), visit.resource.id())
                                .filter(entry -> disclosure.mayDisclose(entry) || mayBill(requester, header(visit)))
                                .isPresent())
                        .toList();
        matches = prefer(
                matches, visit -> query.number().filter(visit::hasIdentifier).isPresent());
        for (Predicate<PastVisit> provider : providers) {
            matches = prefer(matches, provider);
        }
        return prefer(matches, visit -> !visit.first.isAfter(query.from()) && !visit.last.isBefore(query.to()));
    }

    /** Returns the Encounters of a card that can be in the query's date range. */
    private Stream<CurrentResourceVersion> candidates(CardId card, BillableVisitQuery query) {
        ResourceRepository resources = new ResourceRepository(session);
        return new LookupKeyIndex(session, card)
                .find(ENCOUNTER, VisitMonthKeys.overlapping(query.from(), query.to())).stream()
                        .flatMap(visit -> resources.onCard(card, Optional.of(ENCOUNTER), visit.id()).stream());
    }

    private static List<PastVisit> prefer(List<PastVisit> visits, Predicate<PastVisit> better) {
        List<PastVisit> preferred = visits.stream().filter(better).toList();
        return preferred.isEmpty() ? visits : preferred;
    }

    private Optional<PastVisit> toPastVisit(CurrentResourceVersion visit, ZoneId zone) {
        JsonNode tree = new ResourceRepository(session).tree(visit);
        String status = tree.path("status").asText();
        return day(tree.at("/period/start").asText(), zone)
                .filter(first -> !NO_CARE.contains(status))
                .map(first -> new PastVisit(
                        visit,
                        tree,
                        first,
                        day(tree.at("/period/end").asText(), zone)
                                .orElse(VisitMonthKeys.ONGOING.contains(status) ? LocalDate.MAX : first)));
    }

    /**
     * Returns the local date of a timestamp. A UTC timestamp is converted to {@code zone}. For any other offset, the
     * date is taken as written.
     */
    private static Optional<LocalDate> day(String time, ZoneId zone) {
        try {
            return Optional.of(
                    time.endsWith("Z") || time.endsWith("+00:00")
                            ? LocalDate.ofInstant(Instant.parse(time), zone)
                            : LocalDate.parse(time.substring(0, Math.min(DATE_LENGTH, time.length()))));
        } catch (DateTimeException invalid) {
            return Optional.empty();
        }
    }

    /**
     * Returns whether the requester is allowed to see the visit. A visit that was recorded before the requester became
     * a party of the card is hidden, unless the card's history was shared with the requester.
     */
    private boolean isVisibleTo(CurrentResourceVersion visit, OrganizationId requester) {
        Proposal proposal = new ProposalTable(session)
                .proposal(new ResourceRepository(session).change(visit))
                .orElseThrow();
        return requester.equals(self.id())
                || new PeerHistoryAccessPolicy(self, session, visit.card()).grantsAccess(proposal, requester);
    }

    private Predicate<PastVisit> isWrittenBy(OrganizationId author) {
        return visit -> new ResourceRepository(session)
                .versions(visit.resource).stream()
                        .anyMatch(version -> version.author().equals(author)
                                && (session.site().isEmpty()
                                        || version.writtenBy().site().equals(session.site())));
    }

    private Predicate<PastVisit> namesProvider(String provider) {
        return visit -> Stream.of(
                        Stream.of(visit.tree.path("serviceProvider")),
                        each(visit.tree.path("participant")).map(participant -> participant.path("individual")),
                        each(visit.tree.path("location")).map(location -> location.path("location")))
                .flatMap(references -> references)
                .anyMatch(reference -> leadsTo(provider, reference, visit, MAX_HOPS));
    }

    private boolean leadsTo(String provider, JsonNode reference, PastVisit visit, int hops) {
        String text = reference.path("reference").asText();
        return has(provider, reference)
                || text.endsWith("?identifier=" + provider)
                || urlDecode(text).endsWith("?identifier=" + provider)
                || (hops > 0
                        && target(FhirReference.of(text), visit)
                                .filter(target -> has(provider, target)
                                        || Stream.of("practitioner", "organization", "managingOrganization", "partOf")
                                                .anyMatch(field ->
                                                        leadsTo(provider, target.path(field), visit, hops - 1)))
                                .isPresent());
    }

    private Optional<JsonNode> target(FhirReference reference, PastVisit visit) {
        if (reference.kind() == FhirReference.Kind.FRAGMENT) {
            return FieldPath.contained(visit.tree, reference.id());
        }
        return new ResourceRepository(session)
                .onCard(visit.resource.card(), reference.type(), reference.id())
                .or(() -> reference
                        .type()
                        .filter(type -> FhirReference.isGloballyUnique(reference.id()))
                        .flatMap(type -> new ResourceRepository(session).find(type, reference.id())))
                .filter(found -> PROVIDERS.contains(found.type()))
                .map(new ResourceRepository(session)::tree);
    }

    private static boolean has(String provider, JsonNode holder) {
        return each(holder.path("identifier"))
                .anyMatch(
                        identifier -> provider.equals(identifier.path("system").asText() + "|"
                                + identifier.path("value").asText()));
    }
}
