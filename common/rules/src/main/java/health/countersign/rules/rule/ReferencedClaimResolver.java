package health.countersign.rules.rule;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.Identifier;
import health.countersign.rules.CardEntry;
import health.countersign.rules.LookupKeys;
import health.countersign.rules.ProposedChange;
import health.countersign.rules.ReviewerCardView;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the claim or invoice to which a claim response or payment refers. The reference can be a literal reference or
 * an identifier.
 */
final class ReferencedClaimResolver {
    private static final Map<String, String> FIELDS =
            Map.of("ExplanationOfBenefit", "claim", "ClaimResponse", "request", "PaymentNotice", "request");
    /** The resource types that can be paid. */
    private static final List<String> PAYABLE = List.of("Claim", "Invoice", "Account", "ChargeItem");

    private ReferencedClaimResolver() {}

    /**
     * Returns the name of the field in which a claim response or payment references its claim. Returns empty for other
     * resource types.
     */
    static Optional<String> field(CardEntry entry) {
        return Optional.ofNullable(FIELDS.get(entry.type()));
    }

    /**
     * Returns the claim or invoice that a claim response or payment references. Returns empty if it is neither in the
     * proposed change nor on the card.
     */
    static Optional<CardEntry> of(CardEntry entry, ProposedChange change, ReviewerCardView card) {
        return field(entry).flatMap(field -> find(entry.resource().path(field), change, card));
    }

    /**
     * Returns the id of the claim or invoice that a claim response or payment refers to. If the reference gives a
     * business identifier instead of an id, the resource is looked up by that identifier. If the lookup finds nothing,
     * returns the identifier itself.
     */
    private static Optional<String> id(CardEntry entry, ProposedChange change, ReviewerCardView card) {
        JsonNode reference = entry.resource().path(FIELDS.getOrDefault(entry.type(), ""));
        String text = reference.path("reference").asText("");
        if (!text.isEmpty()) {
            return Optional.of(FhirReference.of(text).id());
        }
        return find(reference, change, card)
                .map(CardEntry::id)
                .or(() -> Identifier.at(reference, "identifier").stream()
                        .map(Identifier::toString)
                        .findFirst());
    }

    /**
     * Returns the other active claim responses or payments of the same type that refer to the same claim or invoice,
     * whether by id or by identifier.
     */
    static Stream<CardEntry> othersForSameClaim(CardEntry entry, ProposedChange change, ReviewerCardView card) {
        return id(entry, change, card).stream().flatMap(bill -> {
            Set<String> keys = new HashSet<>(Set.of(bill));
            field(entry)
                    .ifPresent(field -> keys.addAll(
                            LookupKeys.ofIdentifiers(entry.resource().path(field))));
            payables(Set.of(bill), change, card)
                    .filter(payable -> payable.id().equals(bill))
                    .forEach(payable -> keys.addAll(keysOf(payable)));
            return change.activeSiblings(entry, keys, card)
                    .filter(other -> id(other, change, card).equals(Optional.of(bill)));
        });
    }

    /** Returns the lookup keys of all resources that refer to the given one, whether by id or by identifier. */
    static Set<String> keysOf(CardEntry target) {
        Set<String> keys = new HashSet<>(LookupKeys.ofIdentifiers(target.resource()));
        keys.add(target.id());
        return keys;
    }

    private static Stream<CardEntry> payables(Set<String> keys, ProposedChange change, ReviewerCardView card) {
        return PAYABLE.stream()
                .flatMap(type -> Stream.concat(
                        change.entries(type).stream().filter(entry -> entry.hasAnyKey(keys)),
                        card.entries(type, keys)));
    }

    /** Finds the Claim, Invoice, Account or ChargeItem that a reference points to, in the change or on the card. */
    static Optional<CardEntry> find(JsonNode reference, ProposedChange change, ReviewerCardView card) {
        FhirReference local = FhirReference.of(reference.path("reference").asText(""));
        Optional<CardEntry> referred = local.isLocal() ? change.resolve(local, card) : Optional.empty();
        return referred.filter(entry -> PAYABLE.contains(entry.type()))
                .or(() -> findByIdentifier(reference, change, card));
    }

    /**
     * Finds a Claim, Invoice, Account or ChargeItem by identifier. Several can match, because a resubmitted claim may
     * keep its identifier. In that case, prefers a resource that is neither canceled nor entered in error.
     */
    private static Optional<CardEntry> findByIdentifier(
            JsonNode reference, ProposedChange change, ReviewerCardView card) {
        return !reference.has("identifier")
                ? Optional.empty()
                : payables(LookupKeys.ofIdentifiers(reference), change, card)
                        .filter(entry -> Identifier.anyMatch(entry.resource(), reference, Identifier::matches))
                        .min(Comparator.comparing(CardEntry::isWithdrawn));
    }
}
