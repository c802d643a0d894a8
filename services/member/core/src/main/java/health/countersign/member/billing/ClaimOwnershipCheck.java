package health.countersign.member.billing;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.account.PostingType;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.domain.Epoch;
import health.countersign.domain.Header;
import health.countersign.domain.OrganizationId;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.FoundReference;
import health.countersign.member.card.PayerAudience;
import health.countersign.member.identity.LocalMember;
import health.countersign.member.relationship.FirstAuthorFinder;
import health.countersign.member.relationship.RelationshipResolver;
import health.countersign.rules.CardEntry;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewerCardView;
import health.countersign.rules.billing.AffectedClaimFinder;
import health.countersign.store.engine.SqlSession;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Checks that a practice or a billing office has a part in each claim that it changes, replaces or records money on.
 * The claim's author, its provider and that provider's offices have a part. One refusal can block a change, so a
 * reviewer that cannot tell who has created the claim or a billed visit leaves the check to the others.
 */
public final class ClaimOwnershipCheck {
    private final Epoch epoch;
    private final Header reviewed;
    private final StoredEntryHistory history;
    private final CitedVisitFinder citedVisits;
    private final FirstAuthorFinder authors;
    private final RelationshipResolver resolver;

    public ClaimOwnershipCheck(LocalMember self, Epoch epoch, SqlSession session, Header reviewed) {
        this.epoch = epoch;
        this.reviewed = reviewed;
        this.history = new StoredEntryHistory(session, reviewed);
        this.citedVisits = new CitedVisitFinder(self, session);
        this.authors = new FirstAuthorFinder(session);
        this.resolver = new RelationshipResolver(epoch, session);
    }

    /** Returns whether the author may write one of the change's entries. */
    public boolean allows(CardEntry entry, ProposedChange change, ReviewerCardView card) {
        AffectedClaimFinder affected = new AffectedClaimFinder(change, card);
        if (entry.type().equals("Claim")) {
            return affected.ofClaim(entry).allMatch(this::hasPartIn);
        }
        if (ClaimIndex.RESPONSE_TYPES.contains(entry.type())) {
            return change.replacedVersion(entry, card).stream().noneMatch(this::isOtherInsurersResponse);
        }
        if (!ClaimIndex.PAYMENT_TYPES.contains(entry.type())) {
            return true;
        }
        Optional<CardEntry> stored = change.replacedVersion(entry, card);
        boolean withdrawsOwn = entry.isWithdrawn() && stored.filter(this::isOwn).isPresent();
        return withdrawsOwn
                || Stream.concat(Stream.of(entry), stored.stream())
                        .filter(version -> !isPayersPayment(version.resource()))
                        .flatMap(affected::ofPayment)
                        .allMatch(this::hasPartIn);
    }

    /** A successor can correct the responses of an insurer that has left the consortium. */
    private boolean isOtherInsurersResponse(CardEntry stored) {
        if (isOwn(stored)) {
            return false;
        }
        Header first = history.header(history.firstVersion(stored).change());
        return !first.author().equals(reviewed.author())
                && authors.isCreation(first)
                && epoch.members().contains(first.author())
                && Stream.of(first.author(), reviewed.author()).allMatch(new PayerAudience(epoch)::readsOnlyOwnClaims);
    }

    /** A second payer can pay a claim that the first one has forwarded to it. */
    private boolean isPayersPayment(JsonNode payment) {
        return new PayerAudience(epoch).isInsurer(reviewed.author())
                && ClaimIndex.parts(payment)
                        .allMatch(part -> PostingType.of(part).isEmpty());
    }

    private boolean isOwn(CardEntry stored) {
        return history.headerOf(stored).author().equals(reviewed.author());
    }

    private boolean hasPartIn(CardEntry claim) {
        if (isOwn(claim)) {
            return true;
        }
        Header first = history.header(history.firstVersion(claim).change());
        List<OrganizationId> parties = epoch.members(reviewed.parties());
        return first.author().equals(reviewed.author())
                || !authors.isCreation(first)
                || providersOf(claim, first).stream()
                        .allMatch(providers -> providers.contains(reviewed.author())
                                || providers.stream()
                                        .anyMatch(provider -> resolver.offices()
                                                .officesOf(provider, parties)
                                                .contains(reviewed.author())));
    }

    /** Returns the provider that a claim names, and the authors of its visits. Returns empty if one is unknown. */
    private Optional<Set<OrganizationId>> providersOf(CardEntry claim, Header first) {
        Map<String, Header> cited =
                new HashMap<>(citedVisits.headers(claim.version().orElseThrow()));
        cited.putAll(citedVisits.headers(history.firstVersion(claim).change()));
        Set<OrganizationId> providers = new HashSet<>();
        providers.add(resolver.resolve(first.card(), claim.resource(), first.author(), Optional::empty)
                .provider());
        List<Optional<OrganizationId>> recorders = FoundReference.at(claim.resource(), "item.encounter")
                .map(FoundReference::reference)
                .filter(FhirReference::isLocal)
                .map(FhirReference::id)
                .distinct()
                .map(visit -> authors.ofVisit(first.card(), visit, Optional.ofNullable(cited.get(visit))))
                .toList();
        recorders.forEach(recorder -> recorder.ifPresent(providers::add));
        return Optional.of(providers).filter(_ -> recorders.stream().allMatch(Optional::isPresent));
    }
}
