package health.countersign.member.access;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.AdjustmentReferenceRedactor;
import health.countersign.domain.Bytes;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.fhir.search.IndexedSearchValues;
import health.countersign.member.billing.BillingEntryLoader;
import health.countersign.member.card.EvidenceEntryCodec;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScope;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.ProblemException;
import health.countersign.platform.http.Problems;
import health.countersign.rules.resource.DirectoryContentPolicy;
import health.countersign.rules.resource.HomeAddressDetector;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CardResourceStreams;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.DirectoryRepository;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CommittedChangeTable;
import health.countersign.store.ledger.LockedCardFinder;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.RestrictedChangeTable;
import health.countersign.store.ledger.SiteCardTable;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Decides which entries a caller of this organization may access with one permission. It combines the token's scopes,
 * the limits of a guardian, the locks on cards and the labels that were added later. An instance caches its lookups, so
 * it serves only one request.
 */
public final class ResourceAccessPolicy {
    private static final String LOCATION = "Location";
    private static final String CLAIM_RESPONSE = "ClaimResponse";

    private final ResourceRepository resources;
    private final Caller caller;
    private final SmartScopeOperation permission;
    private final Set<CardId> ownCards;
    private final ScopeMatcher scopes;
    private final CardLockFilter locks;
    private final LateLabelFilter labels;
    private final Optional<GuardianFilter> guardian;
    private final Map<CardId, Boolean> namesOtherPatients = new HashMap<>();

    private ResourceAccessPolicy(
            ResourceRepository resources,
            Caller caller,
            SmartScopeOperation permission,
            Function<Set<CardId>, List<CurrentResourceVersion>> billingEntries) {
        if (!resources.session().site().equals(caller.site())) {
            throw new IllegalStateException("the session must be limited to the caller's site");
        }
        Instant now = caller.requestTime();
        this.resources = resources;
        this.caller = caller;
        this.permission = permission;
        this.ownCards = new LinkedCardFinder(resources).ofPatients(caller.patients());
        this.scopes = new ScopeMatcher(caller.resourceScopes(permission), this::isInPatientScope);
        this.locks = new CardLockFilter(
                new LockedCardFinder(resources.session(), caller.organization(), now),
                caller.isPatientOrGuardian() ? ownCards : Set.of(),
                billingEntries);
        this.labels = new LateLabelFilter(resources.session(), caller.organization());
        this.guardian = caller.hasGuardianLimits()
                ? Optional.of(new GuardianFilter(resources.session(), caller.subject(), now))
                : Optional.empty();
    }

    /** Returns the policy for one request. The caller must belong to the organization that owns the store. */
    public static ResourceAccessPolicy of(ResourceRepository resources, Caller caller, SmartScopeOperation permission) {
        ResourceAccessPolicy policy = new ResourceAccessPolicy(
                resources, caller, permission, cards -> BillingEntryLoader.entriesOf(resources, cards));
        resources.session().meter().setReadableCards(policy::mayLearnSize);
        return policy;
    }

    /**
     * Returns a policy that makes the same decisions for some billing entries of one patient, but loads no others to do
     * so. On a locked card, it can hide other entries that this policy allows.
     *
     * @param entries billing entries, which must include all other entries of their accounts
     */
    public ResourceAccessPolicy limitedToAccounts(List<CurrentResourceVersion> entries) {
        return new ResourceAccessPolicy(resources, caller, permission, cards -> entries);
    }

    private boolean mayLearnSize(CardId card) {
        return (card.isDirectory() || scopes.coversMoreThanIdentity(card)) && lists(card);
    }

    private boolean isInPatientScope(String type, CardId card) {
        return ownCards.contains(card) || (card.isDirectory() && patientReadsDirectories(type));
    }

    private boolean patientReadsDirectories(String type) {
        return (permission == SmartScopeOperation.READ || permission == SmartScopeOperation.SEARCH)
                && DirectoryContentPolicy.allowsType(type);
    }

    public Caller caller() {
        return caller;
    }

    /** Returns the time at which restrictions, emergencies and Consents are evaluated. */
    public Instant now() {
        return caller.requestTime();
    }

    public SqlSession session() {
        return resources.session();
    }

    /** Returns the cards to which the token's {@code patient/} scopes apply. */
    public Set<CardId> ownCards() {
        return ownCards;
    }

    /** Throws a 403 problem if the caller is not allowed to read resources of this type at all. */
    public void require(String type) {
        if (!allows(type)) {
            throw Problems.forbidden("The access token does not have a scope that allows reading this resource type.");
        }
    }

    /**
     * Throws a 403 problem if the caller is not allowed to write a resource to a card.
     *
     * @param replaced the stored resource that the write would replace. The caller must be allowed to write it too.
     */
    public void requireWrite(String type, CardId card, JsonNode resource, Optional<CurrentResourceVersion> replaced) {
        if (!allows(type, card)) {
            throw Problems.forbidden("The access token does not have a scope that allows writing this resource type.");
        }
        if (!scopes.covers(type, card, () -> IndexedSearchValues.of(resource))
                || !replaced.stream().allMatch(stored -> scopes.covers(type, card, stored::search))) {
            throw Problems.forbidden("The resource, or the version that it replaces, does not match the search"
                    + " parameters in the scopes of the access token.");
        }
        if (guardian.isPresent()
                && (GuardianFilter.isLabeledConsent(resource)
                        || replaced.filter(this::isReservedForPatient).isPresent())) {
            throw forbiddenForGuardian(
                    "A guardian cannot write a Consent with a securityLabel, or change a resource that"
                            + " the patient has not shared with that guardian.");
        }
    }

    /** Returns a 403 problem for a guardian's limit, which also explains why the limit applies to other callers. */
    ProblemException forbiddenForGuardian(String detail) {
        return Problems.forbidden(
                caller.isGuardian()
                        ? detail
                        : detail
                                + " The access token has a guardian's limits, because it has no claim"
                                + " 'fhirUser' that names a Patient or a Practitioner."
                                + " Add that claim at the identity provider.");
    }

    private boolean isReservedForPatient(CurrentResourceVersion stored) {
        AuthoredEntry entry = AuthoredEntry.of(stored, resources.content(stored));
        return GuardianFilter.isLabeledConsent(AuthoredEntry.parse(entry.body()))
                || !guardian.orElseThrow().allows(entry);
    }

    /** Returns whether the scopes cover at least some resources of a type. */
    public boolean allows(String type) {
        return switch (scopes.level(type)) {
            case ALL -> true;
            case PATIENT -> !ownCards.isEmpty();
            case NONE -> false;
        };
    }

    /** Returns whether the scopes cover at least some resources of a type on a card. */
    public boolean allows(String type, CardId card) {
        return scopes.coversSome(type, card);
    }

    /** Returns whether the scopes cover a resource with the given search values, regardless of any lock. */
    public boolean isInScope(String type, CardId card, IndexedSearchValues values) {
        return scopes.covers(type, card, () -> values);
    }

    /** Returns whether the caller may access the current version of a resource. */
    public boolean allows(CurrentResourceVersion resource) {
        return scopes.covers(resource.type(), resource.card(), resource::search) && isVisible(resource);
    }

    /** Returns whether the caller may access a version. The scopes must also cover the entry's current version. */
    public boolean allows(AuthoredEntry entry) {
        String type = entry.type();
        CardId card = entry.card();
        if (EvidenceEntryCodec.isEvidence(type, entry.id())) {
            // Evidence belongs to a Claim, so a scope for the type that it borrows must not disclose it.
            return scopes.coversAll("Claim", card) && isVisible(entry);
        }
        boolean inScope = scopes.coversAll(type, card)
                || (scopes.covers(type, card, () -> IndexedSearchValues.of(AuthoredEntry.parse(entry.body())))
                        && resources.onCard(card, Optional.of(type), entry.id()).stream()
                                .allMatch(current -> scopes.covers(type, card, current::search)));
        return inScope && isVisible(entry) && !(redactsAdjustments(type) && namesOtherPatient(entry.body()));
    }

    /**
     * Returns whether the caller must not see the references of provider-level adjustments in resources of a type.
     * Release 0.4.0 stored references that can name another patient. A patient or a guardian gets such a response only
     * in redacted form, and never as a signed version.
     */
    public boolean redactsAdjustments(String type) {
        return !caller.isStaff() && (type.equals(CLAIM_RESPONSE) || type.equals(SmartScope.ANY));
    }

    private boolean namesOtherPatient(CardId card) {
        return namesOtherPatients.computeIfAbsent(
                card,
                id -> resources.ofCard(id, CLAIM_RESPONSE).stream()
                        .anyMatch(response ->
                                namesOtherPatient(resources.content(response).body())));
    }

    private static boolean namesOtherPatient(Bytes response) {
        return !new AdjustmentReferenceRedactor(AuthoredEntry.parse(response))
                .redactions()
                .isEmpty();
    }

    /** Returns whether the locks and a guardian's limits allow a resource, regardless of the scopes. */
    public boolean isVisible(CurrentResourceVersion resource) {
        if (resource.isInDirectory()) {
            return !hidesHomes(resource.type(), resource.card())
                    || !new DirectoryRepository(resources).isHome(resource);
        }
        return (guardian.isEmpty() && locks.servesAll(resource.type(), resource.card()))
                || isVisible(AuthoredEntry.of(resource, resources.content(resource)));
    }

    /** Returns whether the locks, later labels and a guardian's limits allow a version, regardless of the scopes. */
    public boolean isVisible(AuthoredEntry entry) {
        return locks.allows(entry)
                && !labels.hides(entry)
                && !(hidesHomes(entry.type(), entry.card())
                        && HomeAddressDetector.isHome(AuthoredEntry.parse(entry.body())))
                && guardian.map(filter -> filter.allows(entry)).orElse(true);
    }

    /** Earlier releases put some homes in directories. Only the owner's staff see them, in order to remove them. */
    private boolean hidesHomes(String type, CardId card) {
        return type.equals(LOCATION)
                && card.isDirectory()
                && (!caller.isStaff() || !card.equals(CardId.directoryOf(caller.organization())));
    }

    /**
     * Returns whether every current resource of a type on a card is allowed, so that none has to be checked.
     *
     * @param type a resource type, or {@link SmartScope#ANY}
     */
    public boolean allowsAll(String type, CardId card) {
        return guardian.isEmpty()
                && scopes.coversAll(type, card)
                && locks.servesAll(type, card)
                && !hidesHomes(type, card)
                && !(redactsAdjustments(type) && namesOtherPatient(card));
    }

    /** Returns whether every stored version on a card is allowed, including the replaced and the rejected ones. */
    public boolean allowsAllVersions(CardId card) {
        return allowsAll(SmartScope.ANY, card) && !labels.mayHide(card);
    }

    /** Returns the number of allowed resources of a type, or empty if each resource would have to be checked. */
    public OptionalLong count(String type) {
        if (!scopes.coversAllOnEveryCard(type)) {
            return OptionalLong.empty();
        }
        List<CardId> directories = type.equals(LOCATION) ? new DirectoryRepository(resources).cards() : List.of();
        long hidden = Stream.concat(locks.lockedCards().stream(), directories.stream())
                .mapToLong(card -> countHidden(type, card))
                .sum();
        return OptionalLong.of(resources.count(type) - hidden);
    }

    private long countHidden(String type, CardId card) {
        return lists(card)
                ? new CardResourceStreams(session())
                        .ofType(card, type)
                        .filter(resource -> !isVisible(resource))
                        .count()
                : resources.count(card, type);
    }

    /**
     * Returns the cards on which a caller with patient-level access can find a type: the patients' own cards and, for
     * providers, the directories. Returns empty for any other caller.
     */
    public Optional<Set<CardId>> allowedCards(String type) {
        if (scopes.level(type) != FhirPermissionExtent.PATIENT) {
            return Optional.empty();
        }
        Set<CardId> cards = new HashSet<>(ownCards);
        if (patientReadsDirectories(type)) {
            cards.addAll(new DirectoryRepository(resources).cards());
        }
        return Optional.of(cards);
    }

    /** Returns whether the scopes cover only some types or resources of a card. */
    public boolean isScopeLimited(CardId card) {
        return isScopeLimited(SmartScope.ANY, card);
    }

    /** Returns whether the scopes cover none or only some of a card's resources of a type. */
    public boolean isScopeLimited(String type, CardId card) {
        return !scopes.coversAll(type, card);
    }

    /** Returns why a card is locked for this caller, or empty if it is not. */
    public Optional<LockedCardFinder.Cause> lock(CardId card) {
        return locks.cause(card);
    }

    /** Returns whether a billing entry is on a locked card, and cannot affect a claim that this organization serves. */
    public boolean isUnrelatedToServedClaims(CurrentResourceVersion entry) {
        return locks.isUnrelated(entry);
    }

    /** Returns whether a card appears in lists. A locked card with nothing to serve does not. */
    public boolean lists(CardId card) {
        return locks.servesAnything(card);
    }

    /** Returns whether a search for a person, which names no card, may find a Patient. */
    public boolean isSearched(CurrentResourceVersion patient) {
        return !new SiteCardTable(session()).isHostedBy(caller.organization(), patient.card());
    }

    /** Returns whether the caller may learn whose card this is. */
    public boolean allowsPatientOf(CardId card) {
        return allowsAll("Patient", card)
                || resources.ofCard(card, "Patient").stream().anyMatch(this::allows);
    }

    /** Returns whether a change is restricted, and this organization is not allowed to read it. */
    public boolean isWithheld(Header header) {
        return (header.isWithheldFrom(caller.organization())
                        || (caller.site().isPresent() && header.audience().isPresent()))
                && new RestrictedChangeTable(session()).key(ChangeId.of(header)).isEmpty();
    }

    /** Returns whether the caller may be told that restricted entries are withheld from this organization. */
    public boolean announcesWithheldEntries() {
        return guardian.isEmpty()
                && resources.latestEpoch().map(Epoch::announcesWithheldEntries).orElse(true);
    }

    /** Returns whether a change is restricted, and the caller must not be told that it exists. */
    public boolean conceals(Header header) {
        return isWithheld(header)
                ? !announcesWithheldEntries()
                : header.audience()
                        .filter(audience -> !header.isPayerRestricted())
                        .flatMap(audience -> guardian.filter(filter -> !filter.allows(header.card(), audience.level())))
                        .isPresent();
    }

    /** Returns whether to warn the caller about missing content. Withheld content is not missing. */
    public boolean reports(MissingContentTable.MissingContent missing) {
        return new CommittedChangeTable(session())
                .find(missing.change())
                .map(change -> change.evidence().header())
                .filter(header -> !header.isPayerRestricted() && (isWithheld(header) || conceals(header)))
                .isEmpty();
    }
}
