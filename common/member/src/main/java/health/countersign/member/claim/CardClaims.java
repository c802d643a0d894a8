package health.countersign.member.claim;

import com.fasterxml.jackson.databind.JsonNode;
import health.countersign.domain.CardId;
import health.countersign.domain.Section;
import health.countersign.fhir.claim.ClaimAccount;
import health.countersign.fhir.claim.ClaimIndex;
import health.countersign.member.access.ResourceAccessPolicy;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.rules.resource.FhirJsonCodec;
import health.countersign.rules.rule.ClaimReplacementFinder;
import health.countersign.store.ErasureTable;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.MissingContentTable;
import health.countersign.store.ledger.PartialCardTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The claims of one card, with their responses and payments.
 *
 * @param entries the claims that the caller may read, by their id on the card
 * @param replacements the id of each replaced claim, mapped to the id of its replacement
 * @param isComplete whether this organization has all related entries, and the caller may read them
 */
public record CardClaims(
        Map<String, CurrentResourceVersion> entries,
        ClaimIndex index,
        Map<String, String> replacements,
        boolean isComplete) {
    /** Loads the committed entries that the caller may read. */
    public static CardClaims of(ResourceAccessPolicy access, CardId card) {
        ResourceRepository resources = new ResourceRepository(access.session());
        List<CurrentResourceVersion> stored = ClaimIndex.TYPES.stream()
                .flatMap(type -> resources.ofCard(card, type).stream())
                .filter(entry -> !isConcealed(access, entry))
                .sorted(Comparator.comparing(CurrentResourceVersion::version))
                .toList();
        Map<String, CurrentResourceVersion> claims = new HashMap<>();
        List<JsonNode> trees = new ArrayList<>();
        stored.stream().filter(access::allows).forEach(entry -> {
            byte[] body = resources.content(entry).body().array();
            FhirJsonCodec.tryRead(body).ifPresent(trees::add);
            if (entry.type().equals("Claim")) {
                claims.put(entry.id(), entry);
            }
        });
        Map<String, String> replacements = ClaimReplacementFinder.findAmong(trees);
        boolean isComplete = trees.size() == stored.size() && !lacksEntries(access.session(), card);
        return new CardClaims(claims, new ClaimIndex(trees, replacements.keySet()), replacements, isComplete);
    }

    /** A confidential claim that is hidden from a guardian must not make the other claims look incomplete. */
    private static boolean isConcealed(ResourceAccessPolicy access, CurrentResourceVersion entry) {
        return !access.isVisible(entry)
                && RestrictedEntryAccess.findHeader(
                                access.session(), new ResourceRepository(access.session()).change(entry))
                        .filter(header -> header.isConfidentialClaim() && access.conceals(header))
                        .isPresent();
    }

    /** Returns whether this organization has not received some entries of a card, or billing data has been erased. */
    private static boolean lacksEntries(SqlSession session, CardId card) {
        return !new MissingContentTable(session).of(card).isEmpty()
                || new PartialCardTable(session)
                        .of(card).stream().anyMatch(cause -> cause != PartialCardTable.Cause.READER_ONLY)
                || new ErasureTable(session)
                        .of(card).stream()
                                .map(ErasureTable.LatestErasure::section)
                                .anyMatch(section -> section == Section.BILLING || section == Section.INSURANCE);
    }

    /** Returns the account of each claim by its id. Returns none if hidden or missing entries could make them wrong. */
    public Map<String, ClaimAccount> accounts() {
        Map<String, ClaimAccount> accounts = new HashMap<>();
        index.claims()
                .forEach(claim -> index.account(claim)
                        .ifPresent(account -> accounts.put(claim.path("id").asText(), account)));
        return isComplete ? accounts : Map.of();
    }
}
