package health.countersign.member.api;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.member.access.ApiScopes;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.report.CardJsonRenderer;
import health.countersign.platform.auth.Caller;
import health.countersign.platform.auth.FhirPermissionExtent;
import health.countersign.platform.auth.SmartScope;
import health.countersign.platform.auth.SmartScopeOperation;
import health.countersign.platform.http.BearerAuthHandler;
import health.countersign.platform.http.Problems;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.CardTable;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decides who may read cards. The organization's staff may read all of them, and patients and guardians only their own.
 */
public record CardReadPolicy(Caller caller) {

    /** Returns the policy for the caller. Rejects tokens that cannot read all resource types. */
    public static CardReadPolicy of(RoutingContext context, OrganizationId self) {
        Caller caller = BearerAuthHandler.caller(context);
        boolean patient = caller.organization().equals(self)
                && !caller.hasScope(ApiScopes.READ)
                && caller.access(SmartScopeOperation.READ, SmartScope.ANY) == FhirPermissionExtent.PATIENT;
        return new CardReadPolicy(patient ? caller : BearerAuthHandler.ownCaller(context, ApiScopes.READ, self));
    }

    /**
     * Returns the policy for a route that filters its response with {@link #entries}. Such a route also accepts a token
     * that can search only some resources.
     */
    public static CardReadPolicy ofFilteredRoute(RoutingContext context, OrganizationId self) {
        Caller caller = BearerAuthHandler.caller(context);
        return caller.resourceScopes(SmartScopeOperation.SEARCH).isEmpty()
                ? of(context, self)
                : new CardReadPolicy(BearerAuthHandler.ownCaller(caller, self));
    }

    /** Returns the policy for a filtered route that patients and guardians cannot use. */
    public static CardReadPolicy ofFilteredStaffRoute(RoutingContext context, OrganizationId self) {
        return new CardReadPolicy(BearerAuthHandler.caller(context)).readsAllCards()
                ? ofFilteredRoute(context, self)
                : new CardReadPolicy(BearerAuthHandler.ownCaller(context, ApiScopes.READ, self));
    }

    /** Returns the policy for single entries. Listing a card's entries is a search, like {@code $everything}. */
    public ResourceAccessPolicy entries(SqlSession session) {
        return ResourceAccessPolicy.of(new ResourceRepository(session), caller, permission());
    }

    /**
     * Fails with 404 if a patient or a site requests a card that is not one of its own.
     */
    public void require(SqlSession session, CardId card) {
        boolean isOutsideSite = caller.site().isPresent()
                && new CardTable(session).expectedParties(card).isEmpty();
        if (isOutsideSite || (!readsAllCards() && !ownCards(session).contains(card))) {
            throw Problems.notFound();
        }
    }

    /** Returns a page of the cards that this caller may read, ordered by id. */
    public List<CardId> page(SqlSession session, CardJsonRenderer cards, Optional<CardId> after, int limit) {
        ResourceAccessPolicy access = entries(session);
        return readsAllCards()
                ? cards.page(access, after, limit)
                : access.ownCards().stream()
                        .filter(card ->
                                after.map(last -> last.compareTo(card) < 0).orElse(true))
                        .filter(access::lists)
                        .sorted()
                        .limit(limit)
                        .toList();
    }

    /** Returns whether the caller reads through {@code patient/} scopes, as a clinician's app can too. */
    public boolean isPatientScoped() {
        return !caller.hasScope(ApiScopes.READ);
    }

    /**
     * Returns whether the token reaches the cards of all patients. A token for one patient stays limited to that
     * patient, even if it also has scopes such as {@code user/Practitioner.rs}.
     */
    public boolean readsAllCards() {
        return caller.hasScope(ApiScopes.READ) || !caller.isForPatients();
    }

    private SmartScopeOperation permission() {
        return caller.access(SmartScopeOperation.READ, SmartScope.ANY) == FhirPermissionExtent.PATIENT
                        && caller.access(SmartScopeOperation.SEARCH, SmartScope.ANY) == FhirPermissionExtent.NONE
                ? SmartScopeOperation.READ
                : SmartScopeOperation.SEARCH;
    }

    private Set<CardId> ownCards(SqlSession session) {
        return new LinkedCardFinder(session).ofPatients(caller.patients());
    }

    /** Throws a 403 problem unless the caller may search for any patient. */
    public void requirePatientSearch() {
        if (!readsAllCards()
                || caller.partialAccess(SmartScopeOperation.SEARCH, "Patient") != FhirPermissionExtent.ALL) {
            throw Problems.forbidden(
                    "A search for a patient requires the scope cards:read, or a scope to search Patients.");
        }
    }
}
