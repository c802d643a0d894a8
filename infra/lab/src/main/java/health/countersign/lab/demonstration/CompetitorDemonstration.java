package health.countersign.lab.demonstration;

import static health.countersign.lab.demonstration.DemonstrationContext.BILLING_OFFICE;
import static health.countersign.lab.demonstration.DemonstrationContext.HOSPITAL;
import static health.countersign.lab.demonstration.DemonstrationContext.INSURER;
import static health.countersign.lab.demonstration.DemonstrationContext.OTHER_HOSPITAL;

import health.countersign.domain.OrganizationId;
import health.countersign.lab.demonstration.DemonstrationStep.State;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Has the competitors of {@code up --network} try to read and to void one of the sample claims. It changes nothing. */
record CompetitorDemonstration(DemonstrationContext context) implements Demonstration {
    static final OrganizationId RIVAL_OFFICE = new OrganizationId("rival-office");

    private static final List<OrganizationId> OWNERS = List.of(HOSPITAL, BILLING_OFFICE, INSURER);
    private static final List<OrganizationId> COMPETITORS =
            List.of(OTHER_HOSPITAL, RIVAL_OFFICE, new OrganizationId("rival-insurer"));

    @Override
    public DemonstrationResult run(Consumer<DemonstrationStep> steps) throws IOException, TimeoutException {
        JsonObject claim = sampleClaim();
        String name = "Claim/" + claim.getString("id");
        boolean isExpected = true;
        for (OrganizationId member :
                Stream.concat(OWNERS.stream(), COMPETITORS.stream()).toList()) {
            int status = context.await(context.members().of(member).get("/fhir/" + name))
                    .status();
            isExpected &= status == (OWNERS.contains(member) ? 200 : 404);
            steps.accept(new DemonstrationStep(
                    member.value(),
                    status == 200 ? State.PASSED : State.FAILED,
                    context.nameOf(member) + (status == 200 ? " reads the claim" : " cannot read the claim"),
                    "Its service responds with HTTP status " + status + "."));
        }
        isExpected &= isVoidRefused(OTHER_HOSPITAL, claim, steps);
        isExpected &= isVoidRefused(RIVAL_OFFICE, claim, steps);
        return isExpected
                ? DemonstrationResult.success(
                        "Competitors can neither read nor change the claim",
                        "Even a hospital that shares the record gets no key, because the claim is encrypted for its"
                                + " provider, its office and its payer. A change needs the signatures of the provider"
                                + " and the payer.")
                : DemonstrationResult.unexpected("Only the provider, its office and the payer should have access.");
    }

    private JsonObject sampleClaim() throws IOException, TimeoutException {
        JsonArray found = new JsonObject(context.requireSuccess(
                                context.members().of(INSURER).get("/fhir/Claim?use=claim&_sort=_lastUpdated&_count=1"))
                        .body())
                .getJsonArray("entry", JsonArray.of());
        if (found.isEmpty()) {
            throw new IOException("the insurer has no claim");
        }
        return found.getJsonObject(0).getJsonObject("resource");
    }

    /** A competitor that shares the record gets 403. One that does not cannot even name the patient, and gets 422. */
    private boolean isVoidRefused(OrganizationId competitor, JsonObject claim, Consumer<DemonstrationStep> steps)
            throws TimeoutException {
        String patient = claim.getJsonObject("patient").getString("reference");
        boolean knowsPatient = context.await(context.members().of(competitor).get("/fhir/" + patient))
                .isSuccess();
        int status = voidAs(competitor, claim);
        steps.accept(new DemonstrationStep(
                "void-" + competitor,
                status == 200 ? State.PASSED : State.FAILED,
                context.nameOf(competitor) + " is given a copy of the claim, and tries to void it",
                "It %s the patient's record. Its service responds with HTTP status %d."
                        .formatted(knowsPatient ? "shares" : "does not have", status)));
        return status == (knowsPatient ? 403 : 422);
    }

    private int voidAs(OrganizationId competitor, JsonObject claim) throws TimeoutException {
        String name = "Claim/" + claim.getString("id");
        JsonObject voided = claim.copy().put("status", "cancelled");
        voided.remove("meta");
        JsonObject transaction = JsonObject.of("resourceType", "Bundle", "type", "transaction")
                .put(
                        "entry",
                        JsonArray.of(JsonObject.of(
                                "resource", voided, "request", JsonObject.of("method", "PUT", "url", name))));
        return context.await(context.members().of(competitor).post("/fhir", transaction.toBuffer(), Optional.empty()))
                .status();
    }
}
