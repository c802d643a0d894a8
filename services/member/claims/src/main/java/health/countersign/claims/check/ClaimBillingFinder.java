package health.countersign.claims.check;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Relationship;
import health.countersign.domain.Role;
import health.countersign.domain.SiteId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.billing.CitedVisitFinder;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.erased.ErasedPaymentMatcher;
import health.countersign.store.ledger.SiteCardTable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the claims that a payer's check is about, and the members that billed them. An instance serves one request. */
final class ClaimBillingFinder {
    private static final String CLAIM = "Claim";
    private static final int MAX_RECENT_CLAIMS = 1_000;

    /**
     * The members behind a claim or an earlier check.
     *
     * @param provider the treating organization; empty if the claim of a billing office identifies none
     * @param office the member that bills
     * @param site the provider's site that has treated the patient, if any
     */
    record Billing(Optional<OrganizationId> provider, OrganizationId office, Optional<SiteId> site) {
        Billing(Optional<OrganizationId> provider, OrganizationId office) {
            this(provider, office, Optional.empty());
        }
    }

    private final LocalMember self;
    private final SqlSession session;
    private final ResourceRepository resources;
    private final CitedVisitFinder citedVisits;

    ClaimBillingFinder(LocalMember self, SqlSession session) {
        this.self = self;
        this.session = session;
        this.resources = new ResourceRepository(session);
        this.citedVisits = new CitedVisitFinder(self, session);
    }

    /** Returns the billing of the claims that a line names. A number needs a matching patient or NPI. */
    List<Billing> ofLine(JsonNode details, String npi) {
        Optional<CurrentResourceVersion> answered = resources
                .find("ClaimResponse", details.path("response").asText())
                .filter(response -> resources.content(response).author().equals(self.id()))
                .flatMap(response -> resolve(response, resources.tree(response).path("request")));
        Stream<CurrentResourceVersion> claims = answered.isPresent()
                ? answered.stream()
                : withNumber(details, npi).filter(this::isForThisPayer);
        return claims.map(this::billing).toList();
    }

    /** Returns the claims to any payer that have a line's number, and its patient or else the NPI. */
    Stream<CurrentResourceVersion> withNumber(JsonNode details, String npi) {
        String number = details.path("number").asText();
        String family = normalize(details.at("/patient/family").asText());
        return number.isBlank()
                ? Stream.empty()
                : resources.findByIdentifier(CLAIM, number).stream()
                        .filter(claim -> family.isEmpty() ? hasNpi(claim, npi) : hasPatient(claim.card(), family));
    }

    /** Returns the billing of those of the latest claims that have the NPI. */
    Stream<Billing> ofRecentClaims(String npi) {
        return resources
                .changedBefore(CLAIM, Long.MAX_VALUE, new CurrentResourceVersion.Version(0, 0), MAX_RECENT_CLAIMS)
                .stream()
                .filter(claim -> hasNpi(claim, npi) && isForThisPayer(claim))
                .map(this::billing);
    }

    private boolean isForThisPayer(CurrentResourceVersion claim) {
        return new RelationshipResolver(self.epoch(), session)
                .payerOf(claim, resources.tree(claim)).stream().allMatch(self.id()::equals);
    }

    private boolean hasPatient(CardId card, String family) {
        return resources.ofCard(card, "Patient").stream()
                .flatMap(patient -> resources.tree(patient).path("name").valueStream())
                .anyMatch(name -> normalize(name.path("family").asText()).equals(family));
    }

    private static String normalize(String name) {
        return String.join("", ErasedPaymentMatcher.words(name));
    }

    private boolean hasNpi(CurrentResourceVersion claim, String npi) {
        JsonNode tree = resources.tree(claim);
        JsonNode provider = tree.path("provider");
        Stream<JsonNode> contained = tree.path("contained")
                .valueStream()
                .filter(resource -> provider.path("reference")
                        .asText()
                        .equals("#" + resource.path("id").asText()));
        return !npi.isEmpty()
                && Stream.of(Stream.of(provider), contained, resolve(claim, provider).map(resources::tree).stream())
                        .flatMap(holders -> holders)
                        .anyMatch(holder -> holder.path("identifier")
                                .findValuesAsText("value")
                                .contains(npi));
    }

    private Optional<CurrentResourceVersion> resolve(CurrentResourceVersion source, JsonNode reference) {
        return Optional.of(FhirReference.of(reference.path("reference").asText()))
                .filter(FhirReference::isLocal)
                .flatMap(target -> resources
                        .onCard(source.card(), target.type(), target.id())
                        .or(() -> target.type()
                                .filter(type -> target.mayReferToAnotherCard())
                                .flatMap(type -> resources.find(type, target.id()))));
    }

    private Billing billing(CurrentResourceVersion claim) {
        ResourceRepository.Content content = resources.content(claim);
        Optional<Header> header = RestrictedEntryAccess.findHeader(session, content.change())
                .filter(signed -> signed.relationship().isPresent());
        if (header.isPresent()) {
            return inRelationship(header.get());
        }
        if (treatsPatients(content.author())) {
            return new Billing(Optional.of(content.author()), content.author());
        }
        Map<String, OrganizationId> visits = citedVisits.authors(content.change());
        List<OrganizationId> providers = FoundReference.in(content.tree())
                .map(found -> visits.get(found.reference().id()))
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        return new Billing(providers.size() == 1 ? Optional.of(providers.get(0)) : Optional.empty(), content.author());
    }

    /** The provider's only office posts the payments, even if the provider has written the claim itself. */
    private Billing inRelationship(Header claim) {
        Relationship relationship = claim.relationship().orElseThrow();
        List<OrganizationId> offices = claim.audience().orElseThrow().members().stream()
                .filter(member -> !relationship.sides().contains(member))
                .toList();
        return new Billing(
                Optional.of(relationship.provider()).filter(this::treatsPatients),
                offices.size() == 1 ? offices.getFirst() : claim.author(),
                new SiteCardTable(session).ownerOf(ChangeId.of(claim)));
    }

    boolean treatsPatients(OrganizationId member) {
        return self.epoch()
                .currentOrFormerMember(member)
                .filter(found -> found.roles().contains(Role.MEDICAL))
                .isPresent();
    }
}
