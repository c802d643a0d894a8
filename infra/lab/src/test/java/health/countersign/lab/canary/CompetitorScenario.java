package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.HOSPITAL;
import static health.countersign.lab.canary.CanaryConsortium.INSURER;
import static health.countersign.lab.canary.CanaryConsortium.MEMBERS;
import static health.countersign.lab.canary.CanaryConsortium.OFFICE;
import static health.countersign.lab.canary.CanaryConsortium.RIVAL_INSURER;
import static health.countersign.lab.canary.CanaryConsortium.RIVAL_OFFICE;
import static health.countersign.lab.canary.CanaryPatient.reference;
import static health.countersign.platform.http.JsonTemplates.json;

import health.countersign.domain.OrganizationId;
import health.countersign.rules.resource.MemberReferenceResolver;
import io.vertx.core.json.JsonObject;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Has two hospitals bill one patient, each with its own office and its own plan. One of them also issues a self-pay
 * invoice. All members are parties of the card, but each bill must reach only its provider, its office and its payer.
 */
record CompetitorScenario(CanaryPatient patient) implements Scenario {

    @Override
    public void share() {
        patient.register(MEMBERS);
        MEMBERS.forEach(member -> patient.awaitAt(member, patient.resource()));
        billAndPay("own", AUTHOR, OFFICE, INSURER);
        billAndPay("rival", HOSPITAL, RIVAL_OFFICE, RIVAL_INSURER);
        JsonObject invoice = patient.entry(
                "Invoice",
                "{status: 'issued', issuer: ?, recipient: ?, date: '2026-04-10', totalGross: ?}",
                member(AUTHOR),
                reference(patient.resource()),
                dollars(80));
        write(OFFICE, "self-pay-invoice", invoice, AUTHOR, OFFICE);
    }

    private void billAndPay(String name, OrganizationId provider, OrganizationId office, OrganizationId payer) {
        JsonObject visit = patient.visit(patient.nextDay());
        put(provider, visit);
        patient.awaitAt(provider, visit);
        JsonObject claim =
                claimEntry("Claim", payer).mergeIn(json("""
                        {provider: ?, priority: {coding: [{code: 'normal'}]}, total: ?,
                         insurance: [{sequence: 1, focal: true, coverage: {display: 'Gold plan'}}],
                         item: [{sequence: 1, productOrService: {text: 'Office visit'}, encounter: [?]}]}
                        """, member(provider), dollars(200), reference(visit)));
        write(provider, name + "-claim", claim, provider, office, payer);
        JsonObject response = claimEntry("ClaimResponse", payer)
                .mergeIn(json(
                        "{request: ?, outcome: 'complete',"
                                + " total: [{category: {coding: [{code: 'benefit'}]}, amount: ?}]}",
                        reference(claim),
                        dollars(150)));
        write(payer, name + "-response", response, provider, office, payer);
        JsonObject payment = CanaryPatient.resource(
                "PaymentNotice",
                "{status: 'active', request: ?, response: ?, created: '2026-04-20', payment: {display: 'transfer'},"
                        + " recipient: ?, amount: ?}",
                reference(claim),
                reference(response),
                member(provider),
                dollars(150));
        write(payer, name + "-payment", payment, provider, office, payer);
    }

    /** Writes an entry whose identifier is a new marker, and waits until all of its readers have it. */
    private void write(OrganizationId author, String name, JsonObject entry, OrganizationId... readers) {
        Marker marker = patient.marker(name)
                .readBy(readers)
                .require(EnumSet.of(Exposure.CURRENT, Exposure.KAFKA), readers)
                .allow(Set.of(Exposure.GUARDIAN), readers);
        put(author, entry.mergeIn(json("{identifier: [{system: 'urn:oid:2.999.77.3', value: ?}]}", marker.text())));
        Stream.of(readers).forEach(reader -> patient.awaitAt(reader, entry));
    }

    private void put(OrganizationId author, JsonObject entry) {
        patient.consortium().staff(author).require("PUT", "/fhir/" + CanaryPatient.path(entry), entry);
    }

    private JsonObject claimEntry(String type, OrganizationId payer) {
        return CanaryPatient.resource(
                type,
                "{status: 'active', use: 'claim', type: {coding: [{code: 'professional'}]}, patient: ?,"
                        + " created: '2026-04-10', insurer: ?}",
                reference(patient.resource()),
                member(payer));
    }

    private static JsonObject member(OrganizationId member) {
        return json("{identifier: {system: ?, value: ?}}", MemberReferenceResolver.SYSTEM, member.value());
    }

    private static JsonObject dollars(int amount) {
        return JsonObject.of("value", amount, "currency", "USD");
    }

    @Override
    public void protect() {
        // A bill is protected from the start, and FeedSearch waits until every member has caught up.
    }
}
