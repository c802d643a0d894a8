package health.countersign.lab.canary;

import static health.countersign.lab.canary.CanaryConsortium.AUTHOR;
import static health.countersign.lab.canary.CanaryConsortium.CLINIC;
import static health.countersign.lab.canary.CanaryConsortium.HOSPITAL;
import static health.countersign.lab.canary.CanaryConsortium.INSURER;
import static health.countersign.lab.canary.CanaryConsortium.MEMBERS;
import static health.countersign.lab.canary.CanaryConsortium.OFFICE;
import static health.countersign.lab.canary.CanaryConsortium.PROVIDERS;
import static health.countersign.lab.canary.CanaryConsortium.RIVAL_INSURER;
import static health.countersign.lab.canary.CanaryConsortium.RIVAL_OFFICE;
import static health.countersign.lab.canary.CanaryConsortium.WITHOUT_RIVALS;
import static health.countersign.platform.http.JsonTemplates.arrayAt;
import static health.countersign.platform.http.JsonTemplates.json;
import static health.countersign.processes.Eventually.eventually;
import static health.countersign.processes.Eventually.until;
import static org.assertj.core.api.Assertions.assertThat;

import health.countersign.domain.OrganizationId;
import health.countersign.lab.leak.CanaryScanner;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Shares facts, and then erases the medical section or the whole card. A card that is erased as a whole
 * also has a prior authorization and a paid claim, and its patient's name and numbers are markers.
 */
record ErasureScenario(CanaryPatient patient, boolean wholeCard) implements Scenario {
    @Override
    public void share() {
        patient.register(wholeCard ? MEMBERS : WITHOUT_RIVALS);
        for (InputFormat format : formats()) {
            Marker marker = patient.marker(format).erasedAfterReaching(AUTHOR, HOSPITAL, CLINIC);
            if (format == InputFormat.HOME_LOCATION) {
                marker.erasedAfterReaching(OFFICE, INSURER, RIVAL_OFFICE, RIVAL_INSURER);
            }
            format.send(patient, marker, false);
            if (format == InputFormat.HL7V2_RESULT) {
                marker.requireAfterSharing(Exposure.JOURNAL, AUTHOR, HOSPITAL);
                until(() ->
                        patient.consortium().wardMessages(HOSPITAL).toString().contains(marker.text()));
            }
        }
        if (wholeCard) {
            billAndSearch();
        }
        // This entry follows the claim, which would otherwise be confidential.
        InputFormat.CDA.send(patient, patient.marker("restricted").erasedAfterReaching(AUTHOR), true);
        patient.awaitDelivery(HOSPITAL, CLINIC);
    }

    /** Returns the formats to send. Only a card's erasure covers a Location, which is in {@code identity}. */
    private List<InputFormat> formats() {
        return wholeCard
                ? List.of(InputFormat.HOME_LOCATION, InputFormat.LARGE_ATTACHMENT, InputFormat.HL7V2_RESULT)
                : InputFormat.ALL.stream()
                        .filter(format -> format != InputFormat.HOME_LOCATION)
                        .toList();
    }

    private void billAndSearch() {
        OrganizationId[] members = MEMBERS.toArray(OrganizationId[]::new);
        for (String name : List.of("family-name", "record-number", "member-id")) {
            patient.marker(name).erasedAfterReaching(members);
        }
        for (String name : List.of("claim", "response", "request", "number")) {
            patient.marker(name).erasedAfterReaching(AUTHOR, OFFICE, INSURER);
        }
        X12Billing billing = new X12Billing(patient);
        billing.insure();
        billing.checkEligibility();
        AuthorizationClient client = new AuthorizationClient(patient);
        String evidence =
                patient.marker("evidence").erasedAfterReaching(AUTHOR, INSURER).text();
        client.authorize(patient.word("request"), "M54.5", client.largeNote(evidence), patient.word("number"));
        LocalDate day = patient.nextDay();
        patient.put(patient.visit(day));
        billing.bill(OFFICE, patient.word("claim"), day, "M545");
        billing.remit(OFFICE, patient.word("claim"), patient.word("response"), Optional.empty());
        // The provider's gateway writes a file too, which the erasure must remove.
        billing.awaitFile(AUTHOR, patient.word("claim"));
        for (OrganizationId member : List.of(AUTHOR, OFFICE, INSURER)) {
            ApiCaller staff = patient.consortium().staff(member);
            staff.await("/fhir/ClaimResponse?patient=" + patient.id(), patient.word("response"));
        }
        for (OrganizationId member : MEMBERS) {
            ApiCaller staff = patient.consortium().staff(member);
            staff.await("/fhir/Coverage?patient=" + patient.id(), patient.word("member-id"));
            staff.get("/fhir/Patient?family=" + patient.word("family-name"));
            // A search without a result is logged under no card.
            staff.get("/fhir/Coverage?status=cancelled&identifier=" + patient.word("member-id"));
        }
    }

    @Override
    public void protect() {
        JsonObject scope = json(wholeCard ? "{wholeCard: true}" : "{section: 'medical'}");
        String change = patient.author()
                .post("/v1/cards/%s/erasures".formatted(patient.card()), scope)
                .getString("change");
        List<OrganizationId> holders = wholeCard ? MEMBERS : PROVIDERS;
        for (OrganizationId holder : holders.subList(1, holders.size())) {
            ApiCaller staff = patient.consortium().staff(holder);
            staff.await("/v1/erasures", change);
            staff.require("POST", "/v1/erasures/%s/answer".formatted(change), json("{approve: true}"));
        }
        eventually(() -> assertThat(arrayAt(patient.author().get("/v1/proposals/" + change), "/erasure/receipts"))
                .hasSameSizeAs(holders));
        awaitGateways();
    }

    /** Waits for the gateways, which sign no receipt. */
    private void awaitGateways() {
        CanaryScanner scanner =
                new CanaryScanner(patient.markers().stream().map(Marker::text).toList());
        for (OrganizationId member : MEMBERS) {
            Path folder = patient.consortium().files().organization(member);
            patient.awaitProtection(() -> {
                Set<Object> found = new HashSet<>(X12Billing.filesWith(scanner, folder));
                new JournalReader(folder).visit((column, value) -> found.addAll(scanner.findAll(value)));
                return found.isEmpty();
            });
        }
    }
}
