package health.countersign.accounts.account;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.accounts.claim.ClaimIndex;
import health.countersign.fhir.value.FhirReference;
import health.countersign.fhir.value.Identifier;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The keys that relate a claim, a response or a payment to other entries of its patient. Two entries are related if one
 * {@linkplain #sought seeks} a key that the other {@linkplain #offered offers}, which is a symmetric relation. The
 * {@link AccountBook} of an entry and of all entries that are related to it, directly or not, has the same accounts for
 * them as that of the whole patient.
 *
 * @param names the ids and claim numbers by which other entries can refer to this one
 * @param references the ids and claim numbers to which this entry refers
 * @param care the visits and services by which {@link CareGrouper} joins claims
 */
public record AccountKeys(Set<String> names, Set<String> references, Set<String> care) {
    private static final String NAME = "name ";
    private static final String REFERENCE = "reference ";
    private static final ClaimIndex NO_ENTRIES = new ClaimIndex(List.of(), Set.of());

    public AccountKeys {
        names = Set.copyOf(names);
        references = Set.copyOf(references);
        care = Set.copyOf(care);
    }

    /**
     * Returns the keys of an entry.
     *
     * @param ids all ids by which a reference can name the entry
     * @param versions all versions, because an earlier one can have postings in another account
     */
    public static AccountKeys of(Collection<String> ids, List<JsonNode> versions) {
        Set<String> names = new HashSet<>(ids);
        Set<String> references = new HashSet<>();
        Set<String> care = new HashSet<>();
        for (JsonNode version : versions) {
            collectReferences(version, references);
            if (version.path("resourceType").asText().equals("Claim")) {
                numbers(version).forEach(names::add);
                BilledClaim claim = new BilledClaim(version, NO_ENTRIES, payment -> false);
                care.addAll(claim.visits());
                care.addAll(claim.services().keySet());
            }
        }
        return new AccountKeys(names, references, care);
    }

    /** Searches at any depth, because the readers of accounts accept arrays and objects in place of each other. */
    private static void collectReferences(JsonNode version, Set<String> references) {
        for (String field : List.of("request", "claim", "response", "payment")) {
            for (JsonNode reference : version.findValues(field)) {
                reference.findValuesAsText("reference").forEach(text -> addIds(text, references));
                // The identifier of a payment is the number of a check, which pays many accounts.
                if (!field.equals("payment")) {
                    numbers(reference).forEach(references::add);
                }
            }
        }
    }

    private static void addIds(String reference, Set<String> ids) {
        ids.add(FhirReference.of(reference).id());
        ids.add(FhirReference.of(reference.substring(reference.lastIndexOf("/Claim/") + 1))
                .id());
    }

    private static Stream<String> numbers(JsonNode holder) {
        return holder.isArray()
                ? holder.valueStream().flatMap(AccountKeys::numbers)
                : Identifier.at(holder, "identifier").stream().map(Identifier::value);
    }

    /** Returns the keys under which related entries find this one. */
    public Set<String> offered() {
        return withPrefixes(NAME, REFERENCE);
    }

    /** Returns the keys under which this entry finds related ones. Two claims with one number are not related. */
    public Set<String> sought() {
        return withPrefixes(REFERENCE, NAME);
    }

    private Set<String> withPrefixes(String ofNames, String ofReferences) {
        Set<String> keys = new HashSet<>(care);
        names.forEach(name -> keys.add(ofNames + name));
        references.forEach(reference -> keys.add(ofReferences + reference));
        return keys;
    }
}
