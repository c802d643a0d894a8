package health.countersign.client;

import io.vertx.core.json.JsonObject;

/**
 * One version of a FHIR resource on a card.
 *
 * @param section the card's section, such as {@code medical}
 * @param type the FHIR resource type
 * @param id the resource's id on the card
 * @param version the id of the change that wrote this version; to update the resource, pass it in the new change's
 *     {@code bases} field
 * @param author the organization that wrote this version
 * @param confirmed whether the change is committed to the ledger
 * @param resource the resource as its author wrote it; decimals keep all their digits
 */
public record Entry(
        String section,
        String type,
        String id,
        String version,
        String author,
        boolean confirmed,
        JsonObject resource) {}
