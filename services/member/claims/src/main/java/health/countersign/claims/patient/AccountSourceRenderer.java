package health.countersign.claims.patient;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import health.countersign.domain.CardId;
import health.countersign.domain.ChangeId;
import health.countersign.domain.Header;
import health.countersign.member.billing.BillingEntryLoader;
import health.countersign.member.card.RestrictedEntryAccess;
import health.countersign.store.engine.SqlSession;
import health.countersign.store.entry.CurrentResourceVersion;
import health.countersign.store.entry.LinkedCardFinder;
import health.countersign.store.entry.ResourceRepository;
import health.countersign.store.ledger.RestrictedChangeTable;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Adds to rendered accounts where their sources are stored, and which claims are confidential. An account uses FHIR
 * ids, which can differ from the ids of the entries on a card.
 */
public final class AccountSourceRenderer {
    private final ResourceRepository resources;
    private final PatientClaims claims;
    private final Map<String, CurrentResourceVersion> stored = new HashMap<>();

    /**
     * Creates the renderer for one request.
     *
     * @param claims the claims of the card and its linked cards, from which the accounts were rendered
     */
    public AccountSourceRenderer(SqlSession session, CardId card, PatientClaims claims) {
        this.resources = new ResourceRepository(session);
        this.claims = claims;
        BillingEntryLoader.entriesOf(resources, new LinkedCardFinder(resources).of(card))
                .forEach(entry -> stored.put(entry.type() + "/" + entry.name(), entry));
    }

    public void addTo(ArrayNode accounts) {
        Map<String, JsonNode> byReference = new HashMap<>();
        claims.index().claims().forEach(claim -> byReference.put(reference(claim), claim));
        for (JsonNode account : accounts) {
            account.path("claims")
                    .forEach(row -> addToClaim(
                            (ObjectNode) row, byReference.get(row.path("claim").asText())));
        }
    }

    private void addToClaim(ObjectNode row, JsonNode claim) {
        row.put("confidential", isConfidential(resources, claims.entry(claim)));
        ArrayNode sources = row.putArray("sources");
        Stream.concat(
                        claims.index().responsesTo(claim).stream(),
                        claims.index().paymentsFor(claim).stream()
                                .map(payment -> payment.version().resource()))
                .map(AccountSourceRenderer::reference)
                .distinct()
                .filter(stored::containsKey)
                .forEach(source -> sources.addObject()
                        .put("source", source)
                        .put("card", stored.get(source).card().value())
                        .put("entry", stored.get(source).id()));
    }

    public static boolean isConfidential(ResourceRepository resources, CurrentResourceVersion entry) {
        ChangeId change = resources.change(entry);
        return new RestrictedChangeTable(resources.session())
                .key(change)
                .flatMap(key -> RestrictedEntryAccess.findHeader(resources.session(), change))
                .filter(Header::isConfidentialClaim)
                .isPresent();
    }

    public static String reference(JsonNode resource) {
        return resource.path("resourceType").asText() + "/"
                + resource.path("id").asText();
    }
}
