package health.countersign.claims.account;

import health.countersign.domain.CardId;
import health.countersign.domain.OrganizationId;
import health.countersign.domain.Relationship;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.List;

/** Finds the providers that hold those bills of a patient that this organization cannot read. */
record OtherProviderFinder(ResourceAccessPolicy access) {
    /**
     * Returns the providers that the headers name, in ascending order. Only the patient and her guardians learn them,
     * and a confidential bill counts only if the caller may be told about withheld entries.
     */
    List<OrganizationId> of(List<CardId> cards) {
        RestrictedChangeTable restricted = new RestrictedChangeTable(access.session());
        return cards.stream()
                .filter(card ->
                        access.ownCards().contains(card) && access.caller().isPatientOrGuardian())
                .filter(card -> access.allows("Claim", card))
                .flatMap(card -> restricted.withheldClaims(card).stream())
                .flatMap(change -> RestrictedEntryAccess.findHeader(access.session(), change).stream())
                .filter(header -> header.isPayerRestricted() || !access.conceals(header))
                .flatMap(header -> header.relationship().stream())
                .map(Relationship::provider)
                .filter(provider -> !provider.equals(access.caller().organization()))
                .distinct()
                .sorted()
                .toList();
    }
}
