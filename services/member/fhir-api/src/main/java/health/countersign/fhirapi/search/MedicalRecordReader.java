package health.countersign.fhirapi.search;

import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Participant;
import health.countersign.fhirapi.response.RenderedResource;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.profile.SiteDirectory;
import health.countersign.rules.resource.ResourceSectionTable;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;

/** Reads the linked cards of one person for one caller, for an operation that assembles a document from them. */
public final class MedicalRecordReader {
    private final ResourceRepository resources;
    private final ResourceAccessPolicy access;
    private final OrganizationDataVisibility visibility;
    private final String baseUrl;
    private final CardId requested;
    private final SortedSet<CardId> cards;

    MedicalRecordReader(
            ResourceRepository resources,
            ResourceAccessPolicy access,
            OrganizationDataVisibility visibility,
            String baseUrl,
            CardId requested) {
        this.resources = resources;
        this.access = access;
        this.visibility = visibility;
        this.baseUrl = baseUrl;
        this.requested = requested;
        this.cards = new LinkedCardFinder(resources).of(requested);
    }

    /** Opens a card and its linked cards. The caller must have checked that the request may name this card. */
    public static MedicalRecordReader of(
            ResourceAccessPolicy access, OrganizationDataVisibility visibility, CardId card) {
        return new MedicalRecordReader(new ResourceRepository(access.session()), access, visibility, "", card);
    }

    public ResourceRepository resources() {
        return resources;
    }

    public ResourceAccessPolicy access() {
        return access;
    }

    public String baseUrl() {
        return baseUrl;
    }

    /** Returns the card of the Patient that the request named. */
    public CardId requestedCard() {
        return requested;
    }

    public SortedSet<CardId> cards() {
        return cards;
    }

    /** Returns the resources of a type that the caller may read. */
    public List<CurrentResourceVersion> find(String type) {
        return cards.stream()
                .flatMap(card -> resources.ofCard(card, type).stream())
                .filter(access::allows)
                .toList();
    }

    /** Returns the versions of a type that are proposed and may still be committed, if the caller may read them. */
    public List<CurrentResourceVersion> findUndecided(String type) {
        SearchWarningFinder finder = new SearchWarningFinder(resources.session(), access, visibility);
        return cards.stream()
                .flatMap(
                        card -> finder.undecided(card, ResourceSectionTable.r4().sectionOf(type)))
                .flatMap(pending -> pending.entry().stream())
                .filter(entry -> entry.type().equals(type) && access.allows(entry))
                .toList();
    }

    /** Returns whether the caller's scopes cover every resource of a type on these cards. */
    public boolean scopesCoverAll(String type) {
        return cards.stream().noneMatch(card -> access.isScopeLimited(type, card));
    }

    /** Returns the warnings that a search for these resource types would report. The set must not be empty. */
    public List<SearchWarning> warnings(Set<String> types) {
        return new SearchWarningFinder(resources.session(), access, visibility).of(cards, types);
    }

    /** Returns the Provenance of a change that wrote a resource that the caller may read. */
    public RenderedResource provenance(ChangeId change) {
        return new ProvenanceRenderer(resources.session(), access, visibility)
                .find("Provenance", change.hex())
                .orElseThrow();
    }

    /** Returns the Organization resource of a current or former member. */
    public ObjectNode member(OrganizationId member) {
        return new MemberOrganizationRenderer(visibility).resource(member);
    }

    /** Returns the display name of a current or former member. */
    public String nameOf(Participant author) {
        return new SiteDirectory(resources().session())
                .orMember(visibility.names())
                .apply(author.value());
    }
}
