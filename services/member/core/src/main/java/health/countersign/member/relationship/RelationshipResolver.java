package health.countersign.member.relationship;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import health.countersign.domain.CardId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.MemberProfile;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.domain.Relationship;
import health.countersign.domain.Section;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.member.profile.OfficeFinder;
import health.countersign.member.profile.ProfileRepository;
import health.countersign.member.profile.SiteDirectory;
import health.countersign.rules.resource.Site;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.entry.VersionHistoryReader;
import health.countersign.store.ledger.SiteCardTable;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Resolves the provider, the payer and the billing offices of claims, for all interfaces and reviewers. It never
 * guesses a payer: a claim that names no member has none. An instance serves one request.
 *
 * <pre>{@code
 * RelationshipResolver resolver = new RelationshipResolver(epoch, session);
 * Relationship ofNewClaim = resolver.resolve(card, claim, author, () -> authorOfBilledVisit);
 * Optional<OrganizationId> ofStoredClaim = resolver.payerOf(entry, claim);
 * }</pre>
 */
public final class RelationshipResolver {
    private static final List<String> PROVIDER_ELEMENTS = List.of("issuer", "provider", "requestor", "owner");

    private final Epoch epoch;
    private final SqlSession session;
    private final ResourceRepository resources;
    private final ProfileRepository profiles;
    private final OfficeFinder offices;

    public RelationshipResolver(Epoch epoch, SqlSession session) {
        this.epoch = epoch;
        this.session = session;
        this.resources = new ResourceRepository(session);
        this.profiles = new ProfileRepository(epoch, session);
        this.offices = new OfficeFinder(epoch, session);
    }

    /**
     * Resolves a new claim, eligibility request or invoice. The provider is resolved with the author's profile, and
     * the payer with the provider's. In a site's session, the author is that site.
     *
     * @param visitAuthor supplies the first author of the billed visit, which is the provider unless one is named
     */
    public Relationship resolve(
            CardId card, JsonNode request, OrganizationId author, Supplier<Optional<OrganizationId>> visitAuthor) {
        Participant writer = new Participant(author, session.site());
        return withPayer(
                card,
                request,
                namedProvider(card, request, writer)
                        .or(() -> visitAuthor.get().map(Participant::of))
                        .orElse(writer));
    }

    /**
     * Returns the provider that a billing or insurance entry names, according to the profile of its author. A site
     * that names its host means itself.
     */
    public Optional<Participant> namedProvider(CardId card, JsonNode entry, Participant author) {
        return providerElement(card, entry)
                .flatMap(named -> matchProvider(card, named, author))
                .map(provider -> provider.equals(Participant.of(author.member())) ? author : provider);
    }

    /** Returns the card's sites that an entry names according to their own, possibly unaccepted, profiles. */
    List<Participant> sitesClaiming(CardId card, JsonNode entry) {
        return new SiteCardTable(session)
                .of(card).stream()
                        .map(row -> Participant.at(row.site()))
                        .filter(site -> providerElement(card, entry)
                                .flatMap(named -> matchProvider(card, named, site))
                                .equals(Optional.of(site)))
                        .toList();
    }

    /** Returns whether an entry names an organization by an NPI, and a site lists only other NPIs. */
    boolean namesOtherNpi(CardId card, JsonNode entry, Participant provider) {
        List<String> own = provider.site().isPresent() ? profiles.of(provider).npis() : List.of();
        return !own.isEmpty()
                && providerElement(card, entry)
                        .map(MemberMatcher::organizationNpis)
                        .filter(stated -> !stated.isEmpty() && Collections.disjoint(stated, own))
                        .isPresent();
    }

    private Optional<List<JsonNode>> providerElement(CardId card, JsonNode entry) {
        return PROVIDER_ELEMENTS.stream()
                .filter(entry::has)
                .findFirst()
                .map(element -> new ReferenceLoader(resources, card).withOrganization(entry, entry.get(element)));
    }

    /** A host and its sites need not accept each other's identifiers, so no site bills with another one's NPI. */
    private Optional<Participant> matchProvider(CardId card, List<JsonNode> named, Participant author) {
        Map<Participant, MemberProfile> known = new HashMap<>(profiles.acceptedBy(author));
        for (SiteCardTable.Row row : new SiteCardTable(session).of(card)) {
            Participant site = Participant.at(row.site());
            boolean isOwn = author.member().equals(site.member());
            known.putIfAbsent(site, isOwn ? profiles.of(site) : MemberProfile.EMPTY);
        }
        List<Site> sites = known.keySet().stream()
                .flatMap(participant -> participant.site().stream())
                .flatMap(site -> new SiteDirectory(session).find(site).stream())
                .toList();
        return new MemberMatcher(epoch, known).provider(named, sites);
    }

    /** Resolves the payer that an entry names, according to the provider's profile. */
    public Relationship withPayer(CardId card, JsonNode entry, Participant provider) {
        return new Relationship(
                provider.member(), payer(new ReferenceLoader(resources, card), entry, matcherOf(provider)));
    }

    private Optional<OrganizationId> payer(ReferenceLoader loader, JsonNode request, MemberMatcher matcher) {
        PayerStatement statement = PayerStatement.of(request);
        if (statement.isMarkedOutside()) {
            return Optional.empty();
        }
        if (statement.x12PayerId().isPresent() && statement.memberId().isEmpty()) {
            return matcher.payer(List.of(JsonNodeFactory.instance
                    .objectNode()
                    .set("identifier", statement.insurer().get("identifier"))));
        }
        return statement.insurer().isEmpty()
                ? payerOfCoverage(loader, request, statement.coverage(), matcher)
                : matcher.payer(loader.withOrganization(request, statement.insurer()));
    }

    private Optional<OrganizationId> payerOfCoverage(
            ReferenceLoader loader, JsonNode request, JsonNode reference, MemberMatcher matcher) {
        Optional<CurrentResourceVersion> stored = loader.coverage(reference);
        if (stored.isEmpty()) {
            // The identifier of a Coverage is the patient's member id, so only its name can identify a payer.
            JsonNode name = JsonNodeFactory.instance
                    .objectNode()
                    .put("display", reference.path("display").asText());
            return matcher.payer(ReferenceLoader.contained(request, reference)
                    .or(() -> loader.proposedCoverage(reference))
                    .map(coverage -> loader.withOrganization(request, coverage.at("/payor/0")))
                    .orElse(List.of(name)));
        }
        ResourceRepository.Content content = resources.content(stored.get());
        JsonNode coverage = content.tree();
        Optional<OrganizationId> payor = coverage.has("payor")
                ? matcher.payer(new ReferenceLoader(resources, stored.get().card())
                        .withOrganization(coverage, coverage.at("/payor/0")))
                : Optional.of(content.author());
        return payor.filter(new PayerAudience(epoch)::isInsurer);
    }

    /** Returns the insurer that a Coverage names as its payor, according to the profile of the Coverage's author. */
    public Optional<OrganizationId> payorOf(CardId card, JsonNode coverage, Participant author) {
        return matcherOf(author)
                .payer(new ReferenceLoader(resources, card).withOrganization(coverage, coverage.at("/payor/0")))
                .filter(new PayerAudience(epoch)::isInsurer);
    }

    private MemberMatcher matcherOf(Participant owner) {
        return new MemberMatcher(epoch, profiles.acceptedBy(owner));
    }

    /** Returns the payer of a committed claim. A later profile or handover does not change the result. */
    public Optional<OrganizationId> payerOf(CurrentResourceVersion entry, JsonNode claim) {
        return payerOf(
                entry.card(),
                claim,
                () -> new VersionHistoryReader(session)
                        .upTo(entry).stream()
                                .flatMap(version ->
                                        RestrictedEntryAccess.findHeader(
                                                session, version.content().change())
                                                .stream())
                                .toList());
    }

    /**
     * Returns the payer of a signed claim, which need not be committed.
     *
     * @param headers supplies the headers of the claim's first and latest versions, oldest first
     */
    public Optional<OrganizationId> payerOf(CardId card, JsonNode claim, Supplier<List<Header>> headers) {
        Optional<Relationship> signed = epoch.hasRelationships(Section.BILLING)
                ? headers.get().stream()
                        .flatMap(header -> header.relationship().stream())
                        .findFirst()
                : Optional.empty();
        if (signed.isPresent()) {
            return signed.get().payer();
        }
        PayerStatement statement = PayerStatement.of(claim);
        if (statement.isMarkedOutside()) {
            return Optional.empty();
        }
        return statement
                .memberId()
                .flatMap(_ -> new MemberMatcher(epoch, Map.of()).payer(List.of(statement.insurer())))
                .or(() ->
                        new StoredPayerFinder(epoch, new ReferenceLoader(resources, card)).find(claim, headers.get()));
    }

    /** Returns the finder of the providers' billing offices. */
    public OfficeFinder offices() {
        return offices;
    }

    /**
     * Returns whether an author is the provider, its host or one of its billing offices. A site bills only for itself.
     */
    public boolean billsFor(Participant author, Participant provider) {
        return author.site().isPresent()
                ? author.equals(provider)
                : author.member().equals(provider.member())
                        || !offices.officesOf(provider, List.of(author.member()))
                                .isEmpty();
    }
}
